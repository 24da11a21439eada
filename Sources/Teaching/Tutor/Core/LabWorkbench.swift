package import Labs
package import Cluster
package import Evidence
import Machine
package import Session
import Simulation

/// Boots clusters and prepares them for labs.
package struct LabWorkbench: Sendable {
    /// A session whose cluster has booted, and in which nothing has been typed yet.
    package typealias FreshSession = (session: LearnerSession, progress: LabProgress)

    package let library: LabLibrary?
    package let texts: Texts
    package var topology: Topology
    /// The release of Kubarium that is treated as current. A proof from this release must replay
    /// exactly as it was recorded.
    package var release = RecordingText.currentRelease
    /// Decides whether grading accepts each step that a proof claims to have finished.
    package var trust = ReceiptTrust.all
    /// Receives the boot progress of each cluster that this workbench starts.
    package var onBoot: Cluster.BootProgress = { _, _ in }
    /// Receives the progress of a replay, as for `--continue` or `undo`.
    package var onReplay: @Sendable (_ done: Int, _ total: Int) -> Void = { _, _ in }

    package init(library: LabLibrary?, texts: Texts, topology: Topology = .document) {
        self.library = library
        self.texts = texts
        self.topology = topology
    }

    /// Reads a saved session or a proof, in any format that the library reads.
    package func recording(_ text: String) throws(RecordingText.SyntaxError) -> SessionRecording {
        guard let library else { return try RecordingText.parse(text) }
        return try library.formats.recording(text)
    }

    /// Returns a copy of the workbench with the topology that `recording` was made on.
    package func fitting(_ recording: SessionRecording) -> LabWorkbench {
        var workbench = self
        workbench.topology = recording.options.applied(
            to: recording.profile?.topology
                ?? Topology(nodeCount: recording.nodeCount, etcdMembers: recording.etcdMembers))
        return workbench
    }

    /// Boots a session, and installs the prompt words, such as `check`, as programs on the master.
    /// Returns the session together with the object that tracks lab progress.
    ///
    /// - Parameter spent: The hints, solutions and answers that the learner has already used, as
    ///   keys of `UsedHelp`.
    package func session(
        seed: UInt64, pace: Pace, storage: ClusterStorage = .memory, spent: [String] = []
    ) throws(ClusterError) -> FreshSession {
        let simulation = try Cluster.world(seed: seed, storage: storage)
        let progress = LabProgress(simulation, spent: spent)
        var configuration = LearnerSession.Configuration(
            simulation: simulation, topology: topology, storage: storage, pace: pace,
            programs: PromptWord.programs(progress))
        configuration.onBoot = onBoot
        return (try LearnerSession(configuration), progress)
    }

    /// Boots the cluster that `lab` needs, puts the lab's files into the master's home, and returns a console.
    package func console(for lab: Lab) throws(ClusterError) -> SessionConsole {
        Self.console(for: lab, in: try session(for: lab).session)
    }

    /// The library's labs, except those that fail to load.
    package var readableLabs: [Lab] { library?.allLabs().labs ?? [] }

    /// Boots the cluster that `lab` needs. The lab's files are not copied to the master yet.
    package func session(for lab: Lab, storage: ClusterStorage = .memory) throws(ClusterError)
        -> FreshSession
    {
        var workbench = lab.profile == nil && lab.options.isEmpty ? self : fitting(lab.start)
        workbench.topology.etcdMembers = lab.etcdMembers
        return try workbench.session(seed: lab.seed, pace: .instant, storage: storage)
    }

    /// Prepares an unused `session` for `lab`, and returns its console.
    package static func console(
        for lab: Lab, in session: LearnerSession,
        commandLimit: Duration = Session.Defaults.commandLimit
    ) -> SessionConsole {
        layOut(lab, in: session)
        return SessionConsole(session, commandLimit: commandLimit)
    }

    /// Runs the set-up script of the lab's first step, and copies the lab's files to `/root` on the
    /// master. Existing files are kept.
    ///
    /// - Returns: The outcome of the set-up.
    @discardableResult
    package static func layOut(_ lab: Lab, in session: LearnerSession) -> Opening {
        let opening = lab.setUp(stepAt: 0, in: SessionConsole(session))
        for (name, contents) in lab.files.sorted(by: { $0.key < $1.key }) {
            let path = "/root/" + name
            if !session.master.files.exists(path) {
                session.feed(.labFile(path: path, contents: contents), to: "")
            }
        }
        return opening
    }
}
