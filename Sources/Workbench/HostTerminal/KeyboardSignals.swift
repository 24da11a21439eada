import Foundation
import Synchronization

/// Handles signals from the keyboard and the outer shell as bash does at its prompt.
///
/// Ctrl-C and Ctrl-Z are recorded for the loop that drives the cluster. Ctrl-\ does nothing. If another process stops
/// this one, the line editor must set up the keyboard again. SIGHUP and SIGTERM end the process.
package enum KeyboardSignals {
    // A signal handler may only set these flags.
    private static let interrupt = Atomic<Bool>(false)
    private static let resumption = Atomic<Bool>(false)
    private static let suspension = Atomic<Bool>(false)
    /// The signal that will end the process when `lending` returns, or 0 if there is none.
    private static let ending = Atomic<Int32>(0)

    package static func install() {
        // Initialize the static flags now, because initializing them in a signal handler is unsafe.
        _ = takeInterrupt()
        _ = takeResumption()
        _ = takeSuspension()
        signal(SIGINT) { _ in KeyboardSignals.interrupt.store(true, ordering: .relaxed) }
        signal(SIGCONT) { _ in KeyboardSignals.resumption.store(true, ordering: .relaxed) }
        signal(SIGQUIT, SIG_IGN)
        signal(SIGTSTP) { _ in KeyboardSignals.suspension.store(true, ordering: .relaxed) }
    }

    /// Whether a Ctrl-C is waiting to be handled. This check is cheap enough to run at every simulation step.
    package static var hasInterrupt: Bool { interrupt.load(ordering: .relaxed) }

    package static func takeInterrupt() -> Bool { interrupt.exchange(false, ordering: .relaxed) }

    /// Whether the process was stopped and has been resumed since the last call.
    package static func takeResumption() -> Bool { resumption.exchange(false, ordering: .relaxed) }

    /// Ignores Ctrl-Z while `body` runs, because readline would otherwise suspend the process.
    package static func ignoringSuspension<Result>(_ body: () -> Result) -> Result {
        let former = signal(SIGTSTP, SIG_IGN)
        _ = takeSuspension()
        defer { signal(SIGTSTP, former) }
        return body()
    }

    package static func takeSuspension() -> Bool { suspension.exchange(false, ordering: .relaxed) }

    /// Whether SIGHUP or SIGTERM has come during `lending`.
    package static var isEnding: Bool { ending.load(ordering: .relaxed) != 0 }

    /// Hands the terminal to another program while `body` runs. Ctrl-Z then stops both processes as one job.
    ///
    /// SIGHUP and SIGTERM are deferred until `body` returns, so that `body` can save the other program's work.
    package static func lending<Result>(_ body: () -> Result) -> Result {
        ending.store(0, ordering: .relaxed)
        let former = signal(SIGTSTP, SIG_DFL)
        let actions = [SIGHUP, SIGTERM].map { number in
            var action = sigaction()
            sigaction(number, nil, &action)
            signal(number) { KeyboardSignals.ending.store($0, ordering: .relaxed) }
            return (number, action)
        }
        defer {
            signal(SIGTSTP, former)
            for (number, var action) in actions { sigaction(number, &action, nil) }
            if isEnding { kill(getpid(), ending.load(ordering: .relaxed)) }
        }
        return body()
    }
}
