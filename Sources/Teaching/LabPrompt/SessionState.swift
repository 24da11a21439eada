import Cluster
import Labs
import Session
import Simulation
package import Tutor

/// The state that belongs to one cluster at the prompt. Opening another lab replaces the whole
/// object.
package final class SessionState {
    let core: TutorCore
    let storage: ClusterStorage
    /// A number that is unique among the clusters of this process.
    let generation: Int
    /// Whether Kubarium is typing for the learner.
    let playing: Confined<Bool>
    var mirror: Mirror?
    var attempt: AttemptState
    /// The size limit for proofs that the session exceeded at the last save. Nil if the session was
    /// within all limits.
    var excess: Excess?
    /// The files of the master's home directory as they were last saved, and the number of the
    /// attempt under which they were saved.
    var savedFiles: (number: Int, files: [String: HomeRecord.File])?

    package var progress: LabProgress { core.progress }

    /// The results of an attempt. Kubarium saves a new proof whenever the results improve.
    struct Score: Codable, Equatable {
        var steps = 0
        /// How many quiz questions the learner answered correctly at the first try.
        var answers = 0
        var points = 0

        /// Whether this score is better than `other`. Additional correct answers count as an
        /// improvement only if at least one step is done.
        func isFurther(than other: Score) -> Bool {
            steps > other.steps || steps > 0 && answers > other.answers || points > other.points
        }
    }

    /// A value for detecting whether the learner has done anything new. A read-only command changes
    /// the value only if it improves the score.
    package struct Work: Codable, Equatable {
        let changingCommands: Int
        let score: Score
    }

    package var work: Work {
        Work(changingCommands: core.follower.changingCommands, score: Score(progress))
    }

    /// Bookkeeping for saving the attempt. These values are not part of the recording, and `undo`
    /// keeps them.
    struct AttemptState: Codable {
        /// Identifies the attempt across `undo`, which replaces the cluster. The value is the
        /// `generation` of the attempt's first cluster.
        var identity: Int
        /// The attempt's number in `Attempts`; nil until the attempt is first saved.
        var number: Int?
        /// The score of the last proof that was saved.
        var proved = Score()
        /// The counter that orders the lab's attempts by their most recent change. Nil until a new
        /// attempt is first saved. See `Attempts.Summary.lastChange`.
        var lastChange: Int?
        /// The value of `work` when `lastChange` was last updated.
        var workAtLastChange: Work?
        /// The number of finished steps in the last proof that could not be written to the state folder.
        var unsavedSteps: Int?
        /// The index of the first recorded entry of the command that made the session too large or
        /// too slow for a proof.
        var excessEntry: Int?
        /// Whether the attempt continues an earlier attempt. If so, `--continue` treats the attempt
        /// as containing work, even if the learner has changed nothing since.
        var goesOn = false
        var hasLearnersSeed = false
        /// The names of the files that were restored from the continued attempt. These files must
        /// be saved again, because replaying this attempt might not recreate them.
        var earlierFiles: [String] = []
    }

    /// - Parameter goesOn: Whether the recording of `core` has entries that have not been replayed yet.
    init(_ core: TutorCore, storage: ClusterStorage = .memory, generation: Int, goesOn: Bool) {
        self.core = core
        self.storage = storage
        self.generation = generation
        playing = Confined(core.session.simulation, false)
        attempt = AttemptState(identity: generation, goesOn: goesOn)
    }
}

extension SessionState.Score {
    /// The score of the open lab.
    init(_ progress: LabProgress) {
        steps = progress.lab.map(progress.book.doneSteps) ?? 0
        answers = progress.understanding?.understood ?? 0
        points = progress.points
    }
}
