import Foundation
import Session
import Simulation

/// A progress bar for work that takes longer than a second. It is shown if standard error is a terminal.
///
/// The bar takes one line, and is erased at the end. It is not shown on a dumb terminal, which
/// cannot erase a line, or with a screen reader, which would read each update aloud.
package final class ProgressBar: Sendable {
    private struct State {
        /// When the work began. Nil while no work is in progress.
        var start: ContinuousClock.Instant?
        var lastLine = ""
    }

    private let name: String
    private let isShown: Bool
    private let write: @Sendable (String) -> Void
    private let state = Locked(State())

    private static let width = 30

    /// If `write` is given, the bar is passed to `write` instead of being written to standard error.
    package init(_ name: String, write: (@Sendable (String) -> Void)? = nil) {
        self.name = name
        self.write = write ?? { StandardError.write($0) }
        let variables = ProcessInfo.processInfo.environment
        isShown =
            write != nil
            || isatty(STDERR_FILENO) == 1 && variables["TERM"] != "dumb"
                && variables["KUBARIUM_SCREEN_READER"] == nil
    }

    /// Shows the progress as `done` out of `total`. The bar appears one second after the first
    /// call, and disappears when `done` reaches `total`.
    package func show(_ done: Int, of total: Int) {
        guard done < total else { return clear() }
        state.withLock { state in
            let start = state.start ?? .now
            state.start = start
            guard isShown, .now - start > .seconds(1) else { return }
            let line = Self.line(name, done, of: total)
            if line != state.lastLine { write("\r" + line) }
            state.lastLine = line
        }
    }

    /// Takes the bar away.
    package func clear() {
        state.withLock { state in
            let blanks = String(repeating: " ", count: state.lastLine.count)
            if !blanks.isEmpty { write("\r\(blanks)\r") }
            state = State()
        }
    }

    private static func line(_ name: String, _ done: Int, of total: Int) -> String {
        let filled = total > 0 ? min(width, width * done / total) : width
        let bar =
            String(repeating: "=", count: filled) + String(repeating: " ", count: width - filled)
        return "\(name) [\(bar)] \(done)/\(total)"
    }
}
