import Foundation
import Session
import Simulation

/// A progress bar for work longer than a second, shown on standard error if that is a terminal.
///
/// The bar takes one line, and is erased at the end. It is not shown on a dumb terminal, which
/// cannot erase a line, or with a screen reader, which would read each update aloud.
package final class ProgressBar: Sendable {
    private struct State {
        /// When the work began; nil while there is none.
        var start: ContinuousClock.Instant?
        var lastLine = ""
    }

    private let name: String
    private let isShown: Bool
    private let write: @Sendable (String) -> Void
    private let state = Locked(State())

    private static let width = 30

    /// With `write`, the bar goes there instead of to standard error.
    package init(_ name: String, write: (@Sendable (String) -> Void)? = nil) {
        self.name = name
        self.write = write ?? { StandardError.write($0) }
        let variables = ProcessInfo.processInfo.environment
        isShown =
            write != nil
            || isatty(STDERR_FILENO) == 1 && variables["TERM"] != "dumb"
                && variables["KUBARIUM_SCREEN_READER"] == nil
    }

    /// Shows that `done` of `total` are done. The bar appears one second after the first call, and
    /// disappears when `done` reaches `total`.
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
