package import Cluster
import ContainerRuntime
import Machine
package import Session
import Simulation
import Transcript

/// A session, its open lab and the learner's progress: everything that a replay rebuilds.
///
/// ```
///   prompt, pipe ── type ──▶ LearnerSession ──▶ screens ──▶ onShown
///        │                        │ recording
///        └───── finished ──▶ CommandFollower ──▶ LabProgress: steps, points, requests
///                                                    │
///            undo, reset: a shorter recording ◀──────┘
///            replayed into a new session
/// ```
/// **Invariants**
/// 1. Session and progress are a function of the recording: the lab's checks run in the replay too,
///    at the recorded instants (`SessionInput.told`).
/// 2. What the learner did outside (files of the workspace folder) is never taken back.
package final class LabSession {
    package internal(set) var session: LearnerSession
    package internal(set) var progress: LabProgress
    package let texts: Texts
    private(set) var workbench: LabWorkbench
    private(set) var storage: ClusterStorage
    let store: ProgressStore?
    private let known: Lab?
    package internal(set) var workspace: Workspace?
    /// What the session was made from; its entries are those of the session's own log.
    var plan: SessionRecording
    var follower = CommandFollower()
    /// What each `told` found shown.
    var outputs: [[UInt8]] = []
    /// How many entries of the recording the lab has been told about.
    private var toldEntries = 0
    /// Images that no registry has, as the learner was told.
    private var missedImages: Set<String> = []
    /// The session that waits while a lab has a cluster of its own (`LabSession+Labs`).
    var aside: Stay?
    /// Whether a kept session of the open lab is the one that goes on here.
    var goesOn = false
    /// Asks the learner a question with yes or no; nil where nobody can answer.
    package var ask: ((String) -> Bool)?
    /// Continues in a snapshot that `Rewind` can start from; returns only if there is none.
    package var returnToSnapshot: ((Rewind) -> Void)?
    private var hidden = HiddenOutput()
    /// How many columns Kubarium's own lines may have.
    package var columns: () -> Int = { 100 }
    /// Where the open lab and the open step began.
    var labStart: Start?
    var stepStart: Start?
    var isReplaying = false
    private var onShown: @Sendable (Shown) -> Void
    private var playing: Confined<Bool>
    private var editor: SessionEditor.Edit?

    /// A piece of output for the session's screen.
    package enum Shown: Sendable {
        /// Bytes of a program, at one of the terminals.
        case output([UInt8])
        /// A prompt with what was typed at it; `isPlayed` if it was not the learner who typed.
        case echo(String, isPlayed: Bool)
        /// Whole lines of Kubarium's own.
        case own(String)
    }

    /// A place in the recording.
    struct Start {
        /// How many entries were before it.
        var index: Int
        var instant: SimulatedInstant
        var lab: String
        var step: Int
    }

    /// Makes the session, and replays what `recording` has.
    ///
    /// `fresh` saves the boot; it must have the recording's seed and cluster. `known` is a lab that
    /// need not be read again if the recording opens it.
    ///
    /// **Throws** a sentence if the cluster cannot be made.
    package init(
        _ workbench: LabWorkbench, recording: SessionRecording, storage: ClusterStorage = .memory,
        workspace: Workspace? = nil, store: ProgressStore? = nil,
        fresh: LabWorkbench.FreshSession? = nil, known: Lab? = nil,
        onShown: @escaping @Sendable (Shown) -> Void = { _ in }
    ) throws(ClusterError) {
        (self.workbench, texts, self.storage) = (
            workbench.fitting(recording), workbench.texts, storage
        )
        (self.workspace, self.store, self.onShown) = (workspace, store, onShown)
        (plan, self.known) = (recording, known)
        plan.entries = []
        goesOn = !recording.entries.isEmpty
        if let fresh {
            fresh.session.control.pace = recording.pace
            fresh.progress.spent = recording.spent
            (session, progress) = fresh
        } else {
            (session, progress) = try self.workbench.session(
                seed: recording.seed, pace: recording.pace, storage: storage,
                spent: recording.spent)
        }
        playing = Confined(session.simulation, false)
        replay(recording.entries, until: nil)
    }

    /// Switches to a new session in memory; returns the previous one.
    ///
    /// **Throws** a sentence if the cluster cannot be made; then nothing has changed.
    func sitDown(at recording: SessionRecording) throws(ClusterError) -> Stay {
        let fitting = workbench.fitting(recording)
        let made = try fitting.session(
            seed: recording.seed, pace: recording.pace, spent: recording.spent)
        let before = stay
        workspace?.forgetSession()
        (workbench, storage, plan) = (fitting, .memory, recording)
        plan.entries = []
        goesOn = !recording.entries.isEmpty
        (session, progress) = made
        startOver()
        replay(recording.entries, until: nil)
        return before
    }

    /// Everything that belongs to one session.
    struct Stay {
        fileprivate var session: LearnerSession
        fileprivate var progress: LabProgress
        fileprivate var workbench: LabWorkbench
        fileprivate var storage: ClusterStorage
        fileprivate var plan: SessionRecording
        fileprivate var follower: CommandFollower
        fileprivate var outputs: [[UInt8]]
        fileprivate var toldEntries: Int
        fileprivate var starts: (lab: Start?, step: Start?)
        fileprivate var playing: Confined<Bool>
    }

    private var stay: Stay {
        Stay(
            session: session, progress: progress, workbench: workbench, storage: storage,
            plan: plan, follower: follower, outputs: outputs, toldEntries: toldEntries,
            starts: (labStart, stepStart), playing: playing)
    }

    /// Goes back to a session that was set aside, as it was then.
    func goBack(to stay: Stay) {
        (session, progress, workbench) = (stay.session, stay.progress, stay.workbench)
        (storage, plan, follower) = (stay.storage, stay.plan, stay.follower)
        (outputs, toldEntries, playing) = (stay.outputs, stay.toldEntries, stay.playing)
        (labStart, stepStart) = stay.starts
        workspace?.forgetSession()
        session.editor.use(editor)
    }

    /// The session so far, as data.
    package var recording: SessionRecording {
        var recording = plan
        recording.entries = session.inputLog
        return recording
    }

    /// The session so far, with a digest over all that it showed.
    package var proof: RecordingText { RecordingText(recording, outputs: outputs) }

    /// What was typed so far, command by command.
    package var commands: [String] { follower.marks.map(\.text) }

    // MARK: - Making it again

    /// Rebuilds the session and the progress from their initial settings.
    func rebuild(_ rewind: Rewind) throws(ClusterError) {
        (session, progress) = try workbench.session(seed: plan.seed, pace: plan.pace)
        startOver()
        complete(rewind)
    }

    /// Replays the entries of `rewind` that this session has not had yet, without showing them.
    package func complete(_ rewind: Rewind) {
        (plan.spent, progress.spent) = (rewind.spent, rewind.spent)
        if let memory = rewind.workspace { workspace?.memory = memory }
        for terminal in session.openTerminals { terminal.onShown { _ in } }
        session.onTerminal = nil
        replay(Array(rewind.entries.dropFirst(session.inputLog.count)), until: rewind.instant)
        say(rewind.message)
    }

    /// Writes the files and the progress of a command that has ended.
    package func save() {
        workspace?.exportFiles(from: session.master.files)
        sayNotesOfWorkspace()
        keep()
    }

    /// Whether the session can be taken back; one with a stored cluster cannot.
    package var canRewind: Bool { !storage.isKept }

    /// Forgets what followed the session before.
    private func startOver() {
        playing = Confined(session.simulation, false)
        follower = CommandFollower()
        (outputs, toldEntries) = ([], 0)
        (labStart, stepStart) = (nil, nil)
    }

    private func replay(_ entries: [InputLogEntry], until end: SimulatedInstant?) {
        session.control.holdsReconciles = plan.release > 1
        isReplaying = true
        hidden = HiddenOutput()
        session.replay(entries, until: end) { entry in track(entry.input, at: entry.terminal) }
        isReplaying = false
        attach()
        session.onTerminal = { [weak self] terminal in self?.attach(terminal) }
        session.editor.use(editor)
    }

    /// Shows on something else from now on.
    package func show(on onShown: @escaping @Sendable (Shown) -> Void) {
        self.onShown = onShown
        attach()
    }

    private func attach() {
        for terminal in session.openTerminals { attach(terminal) }
        let place = session.cluster.topology.hostSecondsFromUTC
        session.simulation.onEndlessWork { [onShown] work in
            onShown(.own("## \(work.description(secondsFromUTC: place))\n"))
        }
    }

    private func attach(_ terminal: SessionTerminal) {
        terminal.onShown {
            [onShown, playing, hidden, control = session.control, unowned terminal] shown in
            switch shown {
            case .output(let bytes) where terminal.name != control.terminal && terminal.isWaiting:
                hidden.add(bytes, at: terminal.name)
            case .output(let bytes): onShown(.output(bytes))
            case .echo(let text): onShown(.echo(text, isPlayed: playing.value))
            }
        }
    }

    /// Sets what opens the learner's editor.
    package func useEditor(_ edit: SessionEditor.Edit?) {
        editor = edit
        session.editor.use(edit)
    }

    // MARK: - What comes in

    /// Types at a terminal. Files that have changed in the workspace folder come in before a line.
    package func type(_ input: SessionInput, at terminal: String) {
        if case .line = input { takeFilesIn() }
        if case .line(let line) = input, let prompt = session.existingTerminal(terminal)?.prompt,
            PromptCommands.request(in: line, behind: prompt) != nil
        {
            onShown(.echo(prompt + line + "\n", isPlayed: false))
            return feed(.word(line), to: terminal)
        }
        feed(input, to: terminal)
    }

    /// Brings what has changed in the workspace folder to the master.
    private func takeFilesIn() {
        workspace?.exportFiles(from: session.master.files)
        let changes = workspace?.takeChanges() ?? []
        for change in changes { feed(change, to: "") }
        workspace?.took(changes, into: session.master.files)
        sayNotesOfWorkspace()
    }

    private func sayNotesOfWorkspace() {
        for note in workspace?.takeNotes() ?? [] { say("## \(note)\n") }
    }

    func feed(_ input: SessionInput, to terminal: String) {
        session.feed(input, to: terminal)
        track(input, at: terminal)
    }

    /// Does what an input means for those who follow; live and in a replay.
    private func track(_ input: SessionInput, at name: String) {
        switch input {
        case .line, .endOfFile:
            guard let terminal = session.existingTerminal(name) else { return }
            follower.typed(input, at: terminal, index: session.inputLog.count - 1)
        case .lab(let name):
            if let lab = known?.name == name ? known : try? workbench.library?.lab(name) {
                begin(lab)
            }
        case .labFile:
            // The lab's start comes after its files.
            let count = session.inputLog.count
            if labStart?.index == count - 1 { labStart?.index = count }
            if stepStart?.index == count - 1 { stepStart?.index = count }
        case .told: tell(name)
        case .word(let line):
            let prompt = session.existingTerminal(name)?.prompt ?? ""
            if let request = PromptCommands.request(in: line, behind: prompt) {
                grant(request, after: "")
            }
        case .open, .interrupt, .editor, .file: break
        }
    }

    /// Opens a lab from outside; its introduction is what to show.
    package func open(_ lab: Lab) -> String {
        // The learner's own file of a name comes before the lab's.
        takeFilesIn()
        feed(.lab(lab.name), to: "")
        return OwnLines.wrapped(progress.introduction(texts), to: columns())
    }

    /// Opens a lab: its files are in the master's home then.
    func begin(_ lab: Lab) {
        progress.open(lab)
        if lab.etcdMembers != plan.etcdMembers { say("## \(texts.otherEtcd(lab))\n") }
        labStart = nil
        noteStart()
        if isReplaying { return }
        for (name, contents) in lab.files.sorted(by: { $0.key < $1.key }) {
            let path = "/root/" + name
            if session.master.files.exists(path) { continue }
            feed(.labFile(path: path, contents: contents), to: "")
        }
    }

    private func noteStart() {
        guard let lab = progress.lab else { return }
        let now = Start(
            index: session.inputLog.count, instant: session.simulation.now, lab: lab.name,
            step: progress.stepIndex)
        if labStart == nil { labStart = now }
        if stepStart?.lab != now.lab || stepStart?.step != now.step || labStart?.index == now.index
        {
            stepStart = now
        }
    }

    // MARK: - Commands that are over

    /// A prompt stands again at the terminal: tells the lab about the command that is over, and
    /// grants what the learner wished for.
    package func finished(at name: String) {
        guard let terminal = session.existingTerminal(name), follower.isDue(at: terminal) else {
            return
        }
        feed(.told, to: name)
        save()
        if name.isEmpty, terminal.hasEnded { comeBack() }
    }

    private func tell(_ name: String) {
        guard let terminal = session.existingTerminal(name) else { return }
        let (command, result, shown) = follower.take(at: terminal)
        outputs.append(shown)
        let console = SessionConsole(session)
        let news =
            if let command {
                progress.take(
                    command, result, texts, files: { terminal.text(ofFile: $0) },
                    written: takeWritten(), in: console)
            } else {
                progress.settle(texts, in: console)
            }
        say(news)
        if command?.prompt.isHost == false,
            result.output.contains(where: { $0.contains(" kubectl: ") && $0.hasSuffix("not found") }
            )
        {
            say("## \(texts.kubectlInContainer)\n")
        }
        for reference in session.cluster.images.takeMissed()
        where missedImages.insert(reference.familiar).inserted {
            let name = reference.familiar
            let isBuilt = session.cluster.machines.contains { $0.hasDockerImage(name) }
            say("## \(isBuilt ? texts.unpushedImage(name) : texts.noSuchImage(name))\n")
        }
        noteStart()
        if terminal.hasEnded, !name.isEmpty { session.control.terminal = "" }
        say(hidden.take(at: session.control.terminal))
        if progress.hasJustEnded { say(nextLab) }
        for request in progress.takeRequests() { grant(request, after: news) }
    }

    /// Whether the states of the open step have come true since the last command. Asked while nobody
    /// types, so that it can be said at once.
    package var isStepReached: Bool {
        guard progress.waitsForStates,
            let terminal = session.existingTerminal(session.control.terminal), terminal.isWaiting,
            !follower.isDue(at: terminal)
        else { return false }
        return progress.isReached(in: SessionConsole(session, isPeeking: true))
    }

    /// Tells the lab to look at the cluster.
    package func glance() {
        feed(.told, to: "")
        keep()
    }

    /// What was written into files since the last command was told: in an editor, or outside.
    private func takeWritten() -> [String] {
        let entries = session.inputLog[min(toldEntries, session.inputLog.count)...]
        toldEntries = session.inputLog.count
        return entries.compactMap { entry in
            switch entry.input {
            case .editor(let bytes?), .file(_, let bytes?): String(decoding: bytes, as: UTF8.self)
            default: nil
            }
        }
    }

    /// Keeps what the learner has reached, for the next run.
    private func keep() {
        guard let store else { return }
        if let problem = store.merge(progress.book) { say("## \(problem)\n") }
        guard let lab = progress.lab, !storage.isKept else { return }
        // A look into a lab must not cost the session that was kept of it.
        let isALook = progress.book.isEmpty && !goesOn && store.hasSession(of: lab)
        if isALook { return }
        if !progress.book.isEmpty, let problem = store.keepProof(proof, of: lab) {
            say("## \(problem)\n")
        }
        if progress.step == nil {
            store.forget(lab)
        } else if let problem = store.keep(recording, for: lab) {
            say("## \(problem)\n")
        }
    }

    /// Shows lines of our own, unless they are being said again by a replay.
    func say(_ text: String) {
        if !text.isEmpty, !isReplaying { onShown(.own(OwnLines.wrapped(text, to: columns()))) }
    }

    /// Types for the learner: what is typed is shown then.
    func whilePlaying(_ body: () -> Void) {
        playing.value = true
        body()
        playing.value = false
    }
}
