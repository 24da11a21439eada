import Foundation
import Synchronization

/// Handles signals from the keyboard and the outer shell as bash does at its prompt.
///
/// Ctrl-C and Ctrl-Z are recorded for the loop that drives the cluster; Ctrl-\ does nothing. After a
/// stop from outside, the line editor must take the keyboard again. SIGHUP and SIGTERM end the
/// process.
enum KeyboardSignals {
    // All that a signal handler may do is to set these.
    private static let interrupt = Atomic<Bool>(false)
    private static let resumption = Atomic<Bool>(false)
    private static let suspension = Atomic<Bool>(false)

    static func install() {
        // The first access makes the values, which a handler must not.
        _ = takeInterrupt()
        _ = takeResumption()
        signal(SIGINT) { _ in KeyboardSignals.interrupt.store(true, ordering: .relaxed) }
        signal(SIGCONT) { _ in KeyboardSignals.resumption.store(true, ordering: .relaxed) }
        signal(SIGQUIT, SIG_IGN)
        signal(SIGTSTP, SIG_IGN)
    }

    /// Whether Ctrl-C was pressed and nobody has taken it yet. Cheap enough for each step of a run.
    static var hasInterrupt: Bool { interrupt.load(ordering: .relaxed) }

    static func takeInterrupt() -> Bool { interrupt.exchange(false, ordering: .relaxed) }

    /// Whether the process was stopped and goes on.
    static func takeResumption() -> Bool { resumption.exchange(false, ordering: .relaxed) }

    /// Records Ctrl-Z while `body` runs; readline would stop the process for it.
    static func hearingSuspension(_ body: () -> Void) {
        _ = takeSuspension()
        let former = signal(SIGTSTP) { _ in
            KeyboardSignals.suspension.store(true, ordering: .relaxed)
        }
        defer { signal(SIGTSTP, former) }
        body()
    }

    static var hasSuspension: Bool { suspension.load(ordering: .relaxed) }

    static func takeSuspension() -> Bool { suspension.exchange(false, ordering: .relaxed) }

    /// Lets another program have the terminal: Ctrl-Z stops it and us together, as one job.
    static func lending<Result>(_ body: () -> Result) -> Result {
        let former = signal(SIGTSTP, SIG_DFL)
        defer { signal(SIGTSTP, former) }
        return body()
    }
}
