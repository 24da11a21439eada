import Labs
import SavedWork
package import Session
package import Simulation

/// The data that a new cluster, or a snapshot of the process, needs to finish an `undo` or a `reset`.
package struct Rewind: Codable, Sendable {
    /// The number of entries at the start of the recording that are kept.
    package let index: Int
    /// The simulated time to which the cluster returns.
    package let instant: SimulatedInstant
    /// The entries to replay: the kept entries, followed by an entry for each file that has since
    /// changed outside Kubarium, for example in the workspace folder.
    package let entries: [InputLogEntry]
    let usedHelp: [String]
    let clues: ClueLog
    let message: [String]
    let hadPrediction: Bool
    /// The name of the step that was open before the rewind. Nil if no step was open.
    let openStep: String?
    let files: Files
    let attempt: SessionState.AttemptState
    let saverMemory: WorkSaver.Memory
    /// The notes that have been shown and must not be repeated.
    let said: Set<String>
    let substitutes: PasswordSubstitutes
    /// Whether Kubarium types the open step's solution after the rewind, because the learner asked
    /// for `skip`.
    let thenSkips: Bool

    /// The effects of a rewind on the workspace folder.
    struct Files: Codable {
        let mirror: Mirror.Memory?
        /// The files that the reverted commands have written or removed.
        let changed: [String]
        /// The files that were changed outside Kubarium since the first reverted command. The
        /// rewind leaves these files alone.
        let spared: Set<String>
        /// The command that `undo` reverts. That command's file changes are also reverted in the
        /// workspace folder. Nil for other rewinds, such as `reset`, which do not revert files in
        /// the folder.
        let undone: String?
    }
}
