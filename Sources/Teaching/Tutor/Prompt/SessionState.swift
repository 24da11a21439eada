import Labs
import Cluster
import Session
import Simulation

/// Everything that belongs to one cluster at the prompt. A change of lab exchanges it as a whole.
struct SessionState {
    let session: LearnerSession
    let progress: LabProgress
    let workbench: LabWorkbench
    let storage: ClusterStorage
    /// Tells this cluster from all others of the process.
    let generation: Int
    /// What the session was made from; its entries are those of the session's own log.
    var plan: SessionRecording
    var follower = CommandFollower()
    var stamper = Stamper()
    /// What each `told` found shown.
    var outputs: [[UInt8]] = []
    /// How many entries of the recording the lab has been told about.
    var toldEntries = 0
    /// How many knocks of clients outside were among them.
    var toldKnocks = 0
    /// Where the open lab and the open step began.
    var labStart: Start?
    var stepStart: Start?
    /// Whether Kubarium types for the learner.
    let playing: Confined<Bool>
    var mirror: Mirror?
    var attempt: Attempt
    /// Set while the session, as it was last saved, is beyond what a judge takes.
    var excess: Excess?

    /// A place in the recording.
    struct Start {
        /// How many entries were before it.
        var index: Int
        var instant: SimulatedInstant
        var lab: String
        /// The name of the open step; nil once all are done.
        var step: String?
    }

    /// How the session is saved. It is not part of the recording, so it outlives `undo`.
    struct Attempt: Codable {
        /// The `generation` of the attempt's first cluster.
        var identity: Int
        /// Its number among `Attempts`; nil until it is first saved.
        var number: Int?
        /// How many steps were done when the last proof was saved.
        var provedSteps = 0
        /// How many questions were understood then.
        var provedAnswers = 0
        /// How many steps were done at the last proof that the folder of state could not take.
        var unsavedSteps: Int?
        /// The first entry of the command since which the session has an `Excess`.
        var excessEntry: Int?
        /// Whether it carries on an earlier attempt, and so is more than a look.
        var goesOn = false
        var hasLearnersSeed = false
    }

    /// A state at whose prompt nothing of `recording` has been typed yet.
    init(
        _ made: LabWorkbench.FreshSession, _ workbench: LabWorkbench,
        for recording: SessionRecording,
        storage: ClusterStorage = .memory, generation: Int
    ) {
        (session, progress) = made
        (self.workbench, self.storage, self.generation) = (workbench, storage, generation)
        plan = recording
        plan.entries = []
        playing = Confined(session.simulation, false)
        attempt = Attempt(identity: generation, goesOn: !recording.entries.isEmpty)
    }
}
