import Editors
import HostTerminal
import Labs
import Encoding
import Phrases
import Platform
import Simulation
import CReadline
import Foundation

/// GNU readline, and the Ctrl-C of the real keyboard.
///
/// While a line is typed, `onIdle` is called some ten times a second, so that the cluster goes on.
@MainActor
final class LineEditor {
    /// The result of reading a line.
    enum Input: Equatable {
        case line(String)
        case endOfFile
        case interrupt
    }

    private static var onIdle: () -> Void = {}
    private static var wasInterrupted = false
    /// Without a prompt, the row may begin with a program's question, which readline could not draw again.
    private static var mayRedraw = false
    /// The text with which the next line begins.
    private static var draft = ""
    static var complete: (_ line: String, _ cursor: Int) -> Completion = { _, cursor in
        Completion(start: cursor, candidates: [])
    }
    private var history: HistoryFile?
    private let isPlain: Bool
    private let withSubstitutes: (String) -> String
    private var isReading = false
    /// Whether a teacher can watch the screen, and so must not see a line before it is entered.
    var canBeWatched = false
    /// The lines that this run has added to the history.
    private(set) var typed: [String] = []
    /// The lines of a paste that `read` has not given yet.
    var pasted: ArraySlice<String> = []

    /// `isPlain` is for screen readers: nothing is ever drawn again. `withSubstitutes` replaces the passwords in a
    /// line, for the screen and the history.
    init(
        isPlain: Bool = false, history: HistoryFile? = nil,
        withSubstitutes: @escaping (String) -> String, onIdle: @escaping () -> Void
    ) {
        self.withSubstitutes = withSubstitutes
        Self.onIdle = onIdle
        self.history = history
        self.isPlain = isPlain
        CharacterLocale.ensureUTF8()
        creadline_prepare {
            MainActor.assumeIsolated { LineEditor.idle() }
            return 0
        }
        creadline_read_with { stream in
            // If a key follows Ctrl-C at once, `idle` has not seen the interrupt, and the key belongs to the next line.
            guard creadline_is_within_command() == 0, KeyboardSignals.takeInterrupt() else {
                return rl_getc(stream)
            }
            MainActor.assumeIsolated { LineEditor.wasInterrupted = true }
            return Int32(UInt8(ascii: "\n"))
        }
        creadline_begin_with {
            _ = rl_insert_text(MainActor.assumeIsolated { exchange(&LineEditor.draft, with: "") })
            return 0
        }
        if isPlain {
            creadline_be_plain { words, count, _ in CandidateList.show(words, Int(count)) }
        }
        creadline_complete_with { _, start, _ in ReadlineCompletion.matches(Int(start)) }
        using_history()
        stifle_history(Int32(HistoryFile.lineLimit))
        for line in history?.load() ?? [] { add_history(line) }
        KeyboardSignals.install()
    }

    private static func idle() {
        if KeyboardSignals.takeResumption() { creadline_resume() }
        if KeyboardSignals.takeInterrupt() {
            wasInterrupted = true
            creadline_abandon_line()
            return
        }
        StandingLine.run(isGuarded: mayRedraw, onIdle)
    }

    /// Reads a line behind `prompt`, with editing and history. The line begins as `draft`.
    ///
    /// Several pasted lines are one input, as in bash. But Kubarium's own words need an input of their own, so a paste
    /// with such a word is given line by line, and each line is shown again behind its prompt.
    func read(prompt: String, draft: String) -> Input {
        if pasted.isEmpty {
            let input = readKeys(prompt: prompt, draft: draft)
            guard case .line(let text) = input,
                case let lines = TextFile.lines(text).map(String.init),
                text.contains("\n"), lines.contains(where: { PromptWord(beginning: $0) != nil })
            else { return input }
            pasted = lines[...]
        }
        let line = pasted.removeFirst()
        Screen.show(prompt + withSubstitutes(line) + "\n")
        return .line(line)
    }

    /// Reads a line that neither the screen nor the history gets.
    func readPassword(prompt: String) -> Input {
        if let line = pasted.popFirst() {
            Screen.show(prompt + "\n")
            return .line(line)
        }
        Self.wasInterrupted = false
        Self.mayRedraw = false
        isReading = true
        defer { isReading = false }
        guard let text = creadline_read_without_echo(prompt) else { return .endOfFile }
        defer { free(text) }
        Screen.show("\n")
        return Self.wasInterrupted ? .interrupt : .line(String(cString: text))
    }

    func takePasted() -> [String] { Array(exchange(&pasted, with: [])) }

    /// Readline would otherwise show no keys on a terminal whose echo is off.
    func alwaysShowKeys() { creadline_always_echo() }

    private func readKeys(prompt: String, draft: String) -> Input {
        Self.wasInterrupted = false
        Self.draft = draft
        isReading = true
        Self.mayRedraw = !isPlain && !prompt.isEmpty
        creadline_erase_empty_line(0)
        defer { isReading = false }
        if canBeWatched { PrivateLine.open(prompt: prompt) }
        var forWatchers = ""
        defer { PrivateLine.close(showing: forWatchers) }
        guard let text = readline(prompt) else { return .endOfFile }
        defer { free(text) }
        if Self.wasInterrupted {
            forWatchers = "^C\n"
            return .interrupt
        }
        let line = String(cString: text)
        // Behind a line that fills its last row, readline relies on the terminal's own wrap. A copy of the screen
        // would then join the line with its output.
        let width = TextWidth.columns((prompt + line).parts(between: "\n").last ?? "")
        if isReading, width > 0, width % ScreenSize.current.columns == 0 {
            PrivateLine.showToLearner("\n")
        }
        let shown = withSubstitutes(line)
        if isReading { forWatchers = shown + "\n" }
        // What a program reads without a prompt is data, and not a command.
        guard !prompt.isEmpty else { return .line(line) }
        if shown != line, isReading, !isPlain { redraw(prompt + line, as: prompt + shown) }
        if HistoryFile.keeps(shown) { remember(shown) }
        return .line(line)
    }

    /// Erases `typed`, which stands directly above the cursor, and shows `text` in its place.
    private func redraw(_ typed: String, as text: String) {
        for line in typed.parts(between: "\n").reversed() {
            let rows = TextWidth.columns(line) / ScreenSize.current.columns + 1
            PrivateLine.showToLearner(CopiedText.codesErasingLine(rows: rows))
        }
        PrivateLine.showToLearner(text + "\n")
    }

    /// Calls `onIdle` each `period` from now on.
    func callIdle(every period: Duration) {
        creadline_call_hook_every(Int32(period.nanoseconds / 1000))
    }

    /// The number of bytes that have been typed but not yet read.
    static var unreadBytes: Int32 { TerminalDevice(STDIN_FILENO).unreadBytes }

    /// Takes an Enter, if it is the only complete line that has been typed while a command runs.
    static func takeEmptyLine() -> Bool {
        var byte: UInt8 = 0
        return unreadBytes == 1 && Foundation.read(STDIN_FILENO, &byte, 1) == 1
    }

    /// Takes what has been typed while a command ran, so that the next reader does not get it.
    static func takeUnread() -> String {
        var original = termios()
        guard tcgetattr(STDIN_FILENO, &original) == 0 else { return "" }
        // In line mode the system holds back a line that has not ended.
        var settings = original
        settings.c_lflag &= ~tcflag_t(ICANON)
        tcsetattr(STDIN_FILENO, TCSANOW, &settings)
        defer { tcsetattr(STDIN_FILENO, TCSANOW, &original) }
        var bytes = [UInt8](repeating: 0, count: Int(unreadBytes))
        let count = bytes.isEmpty ? 0 : Foundation.read(STDIN_FILENO, &bytes, bytes.count)
        return String(decoding: bytes.prefix(max(0, count)), as: UTF8.self)
    }

    /// Aborts the current `read`, which returns an empty line, and removes the prompt from the screen.
    ///
    /// Returns what was typed in it; nil if no line is being read.
    func setLineAside() -> String? {
        guard exchange(&isReading, with: false) else { return nil }
        let line = creadline_line().map { String(cString: $0) } ?? ""
        StandingLine.run(isGuarded: false) { PrivateLine.clear() }
        creadline_erase_empty_line(1)
        creadline_abandon_line()
        return line
    }

    /// Shows what `body` prints above the line being typed, which is drawn again below it.
    func showAbove(_ body: () -> Void) {
        guard isReading else { return body() }
        StandingLine.run(isGuarded: false) {
            PrivateLine.clear()
            body()
            PrivateLine.showAgain()
        }
    }

    /// Extends the in-memory history to `lines`, which are already in the history file.
    func recall(_ lines: [String]) {
        for line in lines.dropFirst(typed.count) { add_history(line) }
        typed = lines
    }

    /// Adds `line` to the history, unless it is the last one there.
    func remember(_ line: String) {
        if let last = creadline_last_line(), String(cString: last) == line { return }
        add_history(line)
        typed.append(line)
        history?.append(line)
    }
}
