import Cluster
package import Labs
package import Practice
package import SavedWork
import Session
import Simulation
import Tutor

extension LabSession {
    /// The simulated time that a command gets to finish if it is still running when the exam ends.
    private static let lastCommandLimit = Duration.seconds(60)

    /// Rebuilds a saved attempt as `--continue` does, but shows no output. Commands that were still
    /// running are finished or interrupted.
    fileprivate static func restore(
        _ attempt: Attempts.Kept, at lab: Lab, on workbench: LabWorkbench
    ) throws -> TutorCore {
        let labSession = try LabSession(workbench, recording: attempt.recording, known: lab)
        labSession.resume(attempt)
        labSession.silently { labSession.endCommands() }
        labSession.shutDownDropped()
        return labSession.core
    }

    /// Waits for each running command to finish. A command that takes too long is interrupted with
    /// Ctrl-C.
    func endCommands() {
        let session = session
        for terminal in session.openTerminals where !terminal.isWaiting && !terminal.hasEnded {
            let workBefore = session.simulation.workTime
            _ = awaitPrompt(of: terminal, in: session, limit: Self.lastCommandLimit) {
                session.simulation.workTime - workBefore > Session.Defaults.commandWork
            }
        }
        for terminal in session.openTerminals where isDue(at: terminal) {
            judgeCommand(at: terminal.name)
        }
    }
}

extension ExamCloser {
    /// `now` is in seconds since 1970.
    package init(_ library: LabLibrary, _ store: ProgressStore, now: Int) {
        self.init(library, store, now: now, restore: LabSession.restore)
    }
}

extension ExamRunner {
    /// `now` is in seconds since 1970.
    package init(_ library: LabLibrary, _ store: ProgressStore, now: Int) {
        self.init(library, store, now: now, restore: LabSession.restore)
    }
}
