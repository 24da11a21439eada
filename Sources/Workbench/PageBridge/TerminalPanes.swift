import HostTerminal
import LabPrompt
import Phrases
package import Session
import Simulation
import Tutor

/// Gives each terminal of a seat its own screen in the page, although the seat has one pseudo-terminal.
///
/// A `PaneMark` in the output says to which screen all that follows belongs. The terminal in front has the
/// keyboard, and with it readline, the pager and the editors.
package final class TerminalPanes: Panes {
    private struct State {
        var front = ""
        /// The `control` of the session that was followed last.
        weak var control: SessionControl?
        /// The prompt line that is shown in each terminal that is not in front, by the terminal's name.
        var standing: [String: String] = [:]
        /// What Kubarium has said since the last prompt.
        var ownLines = ""
        /// The terminals that have a screen.
        var open: [String] = []

        /// Returns the codes that clear the screens of ended terminals, so that a new terminal of the same name starts
        /// empty.
        mutating func forget(allBut names: [String]) -> String {
            let ended = exchange(&open, with: names).filter { !$0.isEmpty && !names.contains($0) }
            for name in ended { standing[name] = nil }
            return ended.map { PaneMark.text(for: $0) + "\u{1B}c" }.joined()
        }
    }

    private static let eraseLine = "\r\u{1B}[K"
    private let state = Locked(State())

    /// A seat's earlier process may have ended with another terminal in front.
    package init() { Screen.show(PaneMark.text(for: "")) }

    package func take(_ shown: SessionTerminal.Shown, of terminal: String) -> Bool {
        guard terminal != state.withLock({ $0.front }) else { return false }
        guard PageWorkPane.Tool(rawValue: terminal) == nil else { return true }
        switch shown {
        case .output(let bytes): show(bytes, at: terminal)
        case .echo(let text): show(Array(text.utf8), at: terminal)
        }
        return true
    }

    package func follow(_ session: LearnerSession, before own: String) {
        let control = session.control
        let open = session.openTerminals.filter { !$0.hasEnded }.map(\.name)
        let text = state.withLock { state in
            let isReplaced = state.control !== control && state.control != nil
            // After `undo` the keyboard stays where it was, if that terminal is still open.
            if isReplaced, open.contains(state.front) { control.front = state.front }
            let former = state.front
            let unread = state.ownLines
            state.control = control
            state.front = control.front
            state.ownLines = unread + own
            var text = state.forget(allBut: open)
            guard former != state.front || !text.isEmpty else { return "" }
            text += PaneMark.text(for: state.front)
            if state.standing.removeValue(forKey: state.front) != nil { text += Self.eraseLine }
            // Repeat Kubarium's last lines, which would otherwise disappear with the closed pane.
            return isReplaced && former != state.front ? text + unread : text
        }
        Screen.show(text)
    }

    /// Notes that the learner has a prompt, and so has seen everything above it.
    package func noteRead() { state.withLock { $0.ownLines = "" } }

    /// Shows the prompt of each waiting terminal that is not in front, and the start of its line in `drafts`.
    package func showPrompts(of session: LearnerSession, drafts: [String: String], columns: Int) {
        let open = session.openTerminals.filter { !$0.hasEnded }.map(\.name)
        let (front, standing, resets) = state.withLock {
            ($0.front, $0.standing, $0.forget(allBut: open))
        }
        if !resets.isEmpty { Screen.show(resets + PaneMark.text(for: front)) }
        for terminal in session.openTerminals
        where terminal.name != front && PageWorkPane.Tool(rawValue: terminal.name) == nil {
            guard terminal.isWaiting, let prompt = terminal.prompt, !prompt.isEmpty else {
                continue
            }
            // Limit the line to one row, which can still be erased after the width has changed.
            var line = (prompt + drafts[terminal.name, default: ""]).prefix { !$0.isNewline }
                .prefix(columns)
            while TextWidth.columns(String(line)) >= columns { line.removeLast() }
            guard standing[terminal.name] != String(line) else { continue }
            // A draft may hold a password, which a teacher who watches must not see.
            let draft =
                Audience.learner.mark + line.dropFirst(prompt.count).utf8 + Audience.all.mark
            show(Array(line.prefix(prompt.count).utf8) + draft, at: terminal.name)
            state.withLock { $0.standing[terminal.name] = String(line) }
        }
    }

    private func show(_ bytes: [UInt8], at terminal: String) {
        let (front, hadLine) = state.withLock {
            ($0.front, $0.standing.removeValue(forKey: terminal) != nil)
        }
        let start = PaneMark.text(for: terminal) + (hadLine ? Self.eraseLine : "")
        Screen.show(Array(start.utf8) + bytes + Array(PaneMark.text(for: front).utf8))
    }
}

/// Says in a seat's output to which terminal all that follows belongs. `page/shared/terminal-panes.js` reads it.
package enum PaneMark {
    private static let start = "\u{1B}]7770;"

    package static func text(for terminal: String) -> String { start + terminal + "\u{7}" }

    /// The last whole mark in `output`; empty if there is none.
    package static func last(in output: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        let place = output.indices.last {
            output[$0] == 27 && output[$0...].starts(with: start.utf8)
        }
        guard let place, let end = output[place...].firstIndex(of: 7) else { return [] }
        return output[place...end]
    }
}
