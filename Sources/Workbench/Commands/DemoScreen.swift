import Phrases
import Authoring
import Foundation
import Labs

/// A screen that displays a demonstration.
protocol DemoScreen: AnyObject {
    /// Shows `text` in a terminal. `text` includes its own newlines.
    func write(_ text: String, to terminal: String)
    /// Shows a message from Kubarium. A split screen shows the message in the pane of `terminal`.
    func say(_ text: String, near terminal: String)
    func showPause(_ isPaused: Bool)
    /// Shows that a step has ended. The notice stays until `showPause(false)` is called.
    func showWait()
    /// Clears the screen after the demonstration has been rewound.
    func clear()
    /// `suspend` releases the screen for other output, and `resume` takes the screen back.
    func suspend()
    func resume()
    /// Adapts the screen to the window's current size.
    func refresh()
}

/// A scrolling screen that shows the terminals in turn. It also suits narrow windows and screen readers.
///
/// A line announces each switch to another terminal. Kubarium's own lines begin with `##`, so that
/// text copied from the screen can be judged.
final class ScrollingScreen: DemoScreen {
    private let texts: Texts
    private let hasTerminals: Bool
    /// Whether the terminal can move the cursor back, which is needed to erase the pause marker.
    private let canErase: Bool
    private var terminal = ""
    private var isAtLineStart = true
    /// Whether the screen shows the marker for a pause or a wait.
    private var hasMark = false
    private let output: (String) -> Void
    /// How wide the window is.
    private let columns: () -> Int

    /// `output` receives the text to show. `hasKeys` is true if a person can press keys.
    init(
        _ texts: Texts, hasTerminals: Bool, canErase: Bool, hasKeys: Bool = true,
        columns: @escaping () -> Int = { WindowSize.current.width },
        output: @escaping (String) -> Void = {
            FileHandle.standardOutput.write(Data($0.utf8))
        }
    ) {
        self.texts = texts
        self.hasTerminals = hasTerminals
        self.canErase = canErase
        self.output = output
        self.columns = columns
        if hasKeys { say(texts.demoKeys, near: "") }
    }

    func write(_ text: String, to terminal: String) {
        if hasTerminals, terminal != self.terminal {
            self.terminal = terminal
            say(texts.terminalTitle(terminal), near: terminal)
        }
        put(text)
    }

    func say(_ text: String, near terminal: String) {
        if !isAtLineStart { put("\n") }
        for line in TextWidth.fill(text, to: columns() - 3) {
            put(line.isEmpty ? "##\n" : "\(Texts.mark)\(line)\n")
        }
    }

    func showPause(_ isPaused: Bool) { show(mark: isPaused ? texts.demoPaused : nil) }

    func showWait() { show(mark: texts.demoWaits) }

    /// Replaces the pause marker with `new`. The next output erases the marker.
    private func show(mark new: String?) {
        guard canErase else { return }
        if hasMark { output("\u{1b}8\u{1b}[J") }
        hasMark = new != nil
        if let new { output("\u{1b}7 \u{1b}[7m \(new) \u{1b}[0m") }
    }

    func clear() {
        if canErase { put("\u{1b}[2J\u{1b}[H") }
        terminal = ""
        say(texts.demoBack, near: "")
    }

    func suspend() {
        show(mark: nil)
        if !isAtLineStart { put("\n") }
    }
    func resume() {}
    func refresh() {}

    private func put(_ text: String) {
        guard let last = text.last else { return }
        isAtLineStart = last == "\n"
        show(mark: nil)
        output(text)
    }
}

/// A screen that shows several terminals side by side. It redraws only the rows that have changed.
final class SplitScreen: DemoScreen {
    private let texts: Texts
    private var grid: PaneGrid
    private var drawn: [String] = []
    private var size = WindowSize.current
    private let usesColour: Bool

    init(_ texts: Texts, terminals: [String], usesColour: Bool) {
        self.texts = texts
        self.usesColour = usesColour
        grid = PaneGrid(
            names: terminals, firstTitle: texts.terminalTitle(""), width: size.width,
            height: size.height)
        grid.status = texts.demoKeys
        resume()
    }

    func write(_ text: String, to terminal: String) {
        grid.write(text, to: terminal)
        draw()
    }

    func say(_ text: String, near terminal: String) {
        if !grid.isAtLineStart(terminal) { grid.write("\n", to: terminal) }
        for line in TextWidth.fill(text, to: grid.paneWidth - 3) {
            grid.write("\(Texts.mark)\(line)\n", to: terminal)
        }
        draw()
    }

    func showPause(_ isPaused: Bool) {
        grid.status = (isPaused ? "[\(texts.demoPaused)]   " : "") + texts.demoKeys
        draw()
    }

    func showWait() {
        grid.status = "[\(texts.demoWaits)]   " + texts.demoKeys
        draw()
    }

    func clear() {
        grid.clear()
        draw()
    }

    /// Leaves the terminal's alternate screen, which brings back the earlier content.
    func suspend() { put("\u{1b}[?25h\u{1b}[?1049l") }

    func resume() {
        put("\u{1b}[?1049h\u{1b}[?25l\u{1b}[2J")
        drawn = []
        draw()
    }

    func refresh() {
        let now = WindowSize.current
        guard now != size else { return }
        size = now
        grid.width = now.width
        grid.height = now.height
        put("\u{1b}[2J")
        drawn = []
        draw()
    }

    private func draw() {
        let rows = grid.rows
        var text = ""
        for (index, row) in rows.enumerated()
        where index >= drawn.count || drawn[index] != row {
            let isBar = index == 0 || index == rows.count - 1
            text += "\u{1b}[\(index + 1);1H"
            text += isBar && usesColour ? "\u{1b}[7m\(row)\u{1b}[0m" : row
        }
        drawn = rows
        put(text)
    }

    private func put(_ text: String) {
        if !text.isEmpty { FileHandle.standardOutput.write(Data(text.utf8)) }
    }
}
