import CReadline
import Foundation
import Simulation

/// Keeps the line that a learner is typing from a teacher who watches, because the line may hold a password.
///
/// While a line is open, what readline draws is for the learner only, and what `Screen` shows is for all. A
/// watcher sees the prompt, and gets the line when the learner has entered it. Outside a seat, no line is open.
package enum PrivateLine {
    /// The prompt of the open line.
    private static let prompt = Locked<String?>(nil)

    /// Call it before readline draws `prompt`.
    package static func open(prompt: String) {
        self.prompt.withLock { $0 = prompt }
        showToWatchers(prompt)
    }

    /// Shows `text` to the watchers, behind the prompt. Does nothing unless a line is open.
    package static func close(showing text: String) {
        guard prompt.withLock({ exchange(&$0, with: nil) }) != nil else { return }
        write(Audience.watchers.mark + text.utf8 + Audience.all.mark)
    }

    /// Removes the line that readline has drawn, and the watchers' prompt.
    package static func clear() {
        creadline_clear_line()
        showToWatchers("\r\u{1b}[K")
    }

    /// Draws what `clear` has removed, on a row of its own.
    package static func showAgain() {
        creadline_show_line_again()
        prompt.withLock { $0 }.map(showToWatchers)
    }

    /// Shows `text` as readline's own output is shown: not to the watchers of an open line.
    package static func showToLearner(_ text: String) { write(Array(text.utf8)) }

    /// Shows `bytes` to the learner and to the watchers.
    static func showToAll(_ bytes: [UInt8]) {
        write(isOpen ? Audience.all.mark + bytes + Audience.learner.mark : bytes)
    }

    private static var isOpen: Bool { prompt.withLock { $0 != nil } }

    private static func showToWatchers(_ text: String) {
        if isOpen { write(Audience.watchers.mark + text.utf8 + Audience.learner.mark) }
    }

    private static func write(_ bytes: [UInt8]) {
        // Readline writes through C's buffer, and its output must not fall behind a mark.
        fflush(nil)
        // A closed terminal must not crash the process while it still saves work.
        try? FileHandle.standardOutput.write(contentsOf: Data(bytes))
    }
}
