import Encoding
import Settings
package import Labs
package import Cluster
import ContainerRuntime
import Machine
package import Session
package import Simulation
package import Transcript
package import UserFiles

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
/// 3. A cluster that is replaced is shut down, once no caller can still hold one of its terminals.
package final class LabSession {
    var state: SessionState
    /// The session that waits while a lab has a cluster of its own (`LabSession+Labs`).
    var aside: SessionState?
    /// The sessions that have been replaced since the last input.
    var dropped: [LearnerSession] = []
    var kept = Kept()
    /// Set if the learner sits in a class.
    var seat: ClassSeat?
    /// Set if clients outside can come in.
    var doorway: Doorway?
    /// Whether the last of `takeOutsideNews` was bad news.
    var hasSaidTrouble = false
    private(set) var learnersSeed: UInt64?
    package let texts: Texts
    package let workspace: Workspace?
    let store: ProgressStore?
    /// A lab that need not be read again when the recording opens it.
    private var known: Lab?
    /// How many clusters have been made.
    private var generations = 1
    /// Images that no registry has, as the learner was told.
    private var missedImages: Set<String> = []
    /// Asks the learner a question with yes or no; nil where nobody can answer.
    package var ask: ((String) -> Bool)?
    /// Continues in a snapshot that `Rewind` can start from; returns only if there is none.
    package var returnToSnapshot: ((Rewind) -> Void)?
    /// Hears of each command that the lab has taken, also in a replay.
    package var onTold: ((Told) -> Void)?
    /// Hears of each error and each wrong answer in a lab, but not in a replay.
    package var onStumble: ((Stumble) -> Void)?
    /// Hears of all that the terminals show, but not in a replay.
    package var onPrinted: (@Sendable (Printed) -> Void)? { didSet { attach() } }
    /// Whether a page shows the terminals that are not in front, so that the screen leaves them out.
    package var hasPanes = false { didSet { attach() } }
    private var hidden = HiddenOutput()
    /// How many columns Kubarium's own lines may have.
    package var columns: () -> Int = { 100 }
    /// The time of day, which only an exam's end depends on; nil where no exam can be sat.
    /// **Unit**: seconds since 1970.
    package var wallClock: (() -> Int)?
    var isReplaying = false
    /// Whether `skip` types a solution.
    var isSkipping = false
    /// Says whether Ctrl-C was pressed since the last call; nil where there is no keyboard.
    package var takeInterrupt: (() -> Bool)?
    /// Gives a proof the verdict that the teacher will get; nil where nothing is handed in.
    package var judge: HandIn.Judge?
    /// The last proof that `judge` has finished, and its verdict.
    var lastJudged: (text: String, verdict: Verdict)?
    /// Takes the text from an editor that `undo` drops; nil where the learner cannot reach a trash.
    package var trash: Trash?
    /// What the learner's seed was made from, as a sentence; nil in a class, whose word is secret.
    package var seedNote: String?
    /// Whether the proof goes to a device when the session ends: `--proof /dev/stdout`.
    package var streamsProof = false
    private var onShown: @Sendable (Shown) -> Void
    private var editor: SessionEditor.Edit?

    package var session: LearnerSession { state.session }
    package var progress: LabProgress { state.progress }
    /// Changes whenever `session` is another one.
    package var generation: Int { state.generation }
    package var workbench: LabWorkbench { state.workbench }

    /// What the lab's scorecard was given.
    package struct Told {
        package let command: Transcript.Command?
        package let result: ConsoleResult
        package let written: [String]
        /// The place of the step that was open.
        package let step: Int
    }

    /// A piece of output for the session's screen.
    package enum Shown: Sendable {
        /// Bytes of a program, at one of the terminals.
        case output([UInt8])
        /// A prompt with what was typed at it; `isPlayed` if it was not the learner who typed.
        case echo(String, isPlayed: Bool)
        /// Whole lines of Kubarium's own.
        case own(String)
    }

    /// Makes the session, and replays what `recording` has.
    ///
    /// `fresh` saves the boot, unless the recording has options or an earlier release's cluster; it must have
    /// the recording's seed and cluster. `known` is a lab that
    /// need not be read again if the recording opens it.
    ///
    /// **Throws** a sentence if the cluster cannot be made.
    package init(
        _ workbench: LabWorkbench, recording: SessionRecording, storage: ClusterStorage = .memory,
        workspace: Workspace? = nil, store: ProgressStore? = nil,
        fresh: LabWorkbench.FreshSession? = nil, known: Lab? = nil,
        onShown: @escaping @Sendable (Shown) -> Void = { _ in }
    ) throws(ClusterError) {
        let workbench = workbench.fitting(recording)
        (texts, self.known) = (workbench.texts, known)
        (self.workspace, self.store, self.onShown) = (workspace, store, onShown)
        let made: LabWorkbench.FreshSession
        if let fresh, recording.options.isEmpty,
            fresh.session.cluster.topology.behavior == workbench.topology.behavior
        {
            fresh.session.control.pace = recording.pace
            fresh.progress.spent = recording.spent
            made = fresh
        } else {
            made = try workbench.session(
                seed: recording.seed, pace: recording.pace, storage: storage,
                spent: recording.spent)
        }
        state = SessionState(made, workbench, for: recording, storage: storage, generation: 0)
        replay(recording.entries, until: nil)
        for note in session.cluster.startNotes { say("## \(note)\n") }
        attachWorkspace(remembering: nil)
    }

    /// Boots a cluster in memory for `recording`.
    ///
    /// **Throws** a sentence if the cluster cannot be made.
    func makeState(for recording: SessionRecording) throws(ClusterError) -> SessionState {
        let workbench = workbench.fitting(recording)
        let made = try workbench.session(
            seed: recording.seed, pace: recording.pace, spent: recording.spent)
        generations += 1
        return SessionState(made, workbench, for: recording, generation: generations)
    }

    /// The session so far, as data, without the workspace's files that it has not read.
    package var recording: SessionRecording { recording(of: session.neededInput) }

    /// The session so far, with a digest over all that it showed.
    package var proof: RecordingText { RecordingText(recording, outputs: state.outputs) }

    /// The same with every entry that was given to the session, to be compared with a replayed proof.
    package var replayedProof: RecordingText {
        RecordingText(recording(of: session.inputLog), outputs: state.outputs)
    }

    private func recording(of entries: [InputLogEntry]) -> SessionRecording {
        var recording = state.plan
        recording.entries = entries
        return recording
    }

    /// What was typed so far, command by command.
    package var commands: [String] { state.follower.marks.map(\.text) }

    /// The first line of the command that the recording's entry `index` belongs to.
    package func command(atEntry index: Int) -> String? {
        state.follower.marks.last { $0.index <= index }?.text
    }

    /// Says that the seed comes from `--learner` and `--class`: later labs get it, too, and `submit`
    /// prefers it. `seed` is that seed, if the open lab has a fixed one of its own.
    package func noteLearnersSeed(_ seed: UInt64? = nil) {
        learnersSeed = seed ?? state.plan.seed
        state.attempt.hasLearnersSeed = learnersSeed == state.plan.seed
    }

    /// Gives `entries` to the session without showing anything.
    package func replay(_ entries: [InputLogEntry], until end: SimulatedInstant?) {
        session.control.holdsReconciles = state.plan.release > 1
        session.control.hasContainerWords = state.plan.release > 2
        isReplaying = true
        hidden = HiddenOutput()
        session.replay(entries, until: end) { entry in track(entry.input, at: entry.terminal) }
        isReplaying = false
        attach()
    }

    /// Shows on something else from now on.
    package func show(on onShown: @escaping @Sendable (Shown) -> Void) {
        self.onShown = onShown
        attach()
    }

    /// Connects the open session with the screen and the editor.
    func attach() {
        for terminal in session.openTerminals { attach(terminal) }
        session.onTerminal = { [weak self] terminal in self?.attach(terminal) }
        session.onHiddenScript = { [weak self] in self?.shieldWorkspace() }
        session.takeInterrupt = { [weak self] in
            self?.isReplaying == false && self?.takeInterrupt?() == true
        }
        useEditor(editor)
        let place = session.cluster.topology.hostSecondsFromUTC
        session.simulation.onEndlessWork { [onShown] work in
            onShown(.own("## \(work.description(secondsFromUTC: place))\n"))
        }
    }

    private func attach(_ terminal: SessionTerminal) {
        let listener = listener(for: terminal.name)
        terminal.onShown {
            [
                onShown, playing = state.playing, hidden, hasPanes, control = session.control,
                unowned terminal
            ]
            shown in
            switch shown {
            case .output(let bytes): listener(bytes, false)
            case .echo(let text): listener(Array(text.utf8), true)
            }
            if hasPanes, terminal.name != control.terminal { return }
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
        session.editor.use(edit) { [weak self] in self?.saveWhileEditing() }
    }

    // MARK: - What comes in

    /// Types at a terminal. Files that have changed in the workspace folder come in before a line.
    package func type(_ input: SessionInput, at terminal: String) {
        shutDownDropped()
        if isExamOverdue { return closeExam() }
        guard case .line(let line) = input else { return feed(input, to: terminal) }
        takeFilesIn()
        if session.control.language != texts.language { feed(.language(texts.language), to: "") }
        guard let standing = session.existingTerminal(terminal), let prompt = standing.prompt,
            prompt != "> ", let request = PromptCommands.request(in: line, for: standing.reader)
        else { return feed(input, to: terminal) }
        onShown(.echo(prompt + line + "\n", isPlayed: false))
        listener(for: terminal)(Array((prompt + line + "\n").utf8), true)
        if let refusal = refusalOnRealCluster(of: request) { return say("## \(refusal)\n") }
        switch request.word {
        case PromptCommands.submit: submit(request.arguments.first)
        case PromptCommands.drill: drill(request.arguments)
        case PromptCommands.exam: exam(request.arguments)
        default:
            feed(.word(line), to: terminal)
            save()
        }
    }

    private func shutDownDropped() {
        for session in exchange(&dropped, with: []) { session.shutDown() }
    }

    /// Frees all its clusters. Nothing may use it later.
    package func shutDown() {
        dropped += [state, aside.take()].compactMap { $0?.session }
        shutDownDropped()
    }

    package func feed(_ input: SessionInput, to terminal: String) {
        if progress.lab != nil, Stamp.isOnTick(input) {
            session.simulation.settle()
            session.simulation.advance(to: Stamp.tick(notBefore: session.simulation.now))
        }
        if input == .told { spendSeenSolutions() }
        session.feed(input, to: terminal)
        track(input, at: terminal)
    }

    /// Does what an input means for those who follow; live and in a replay.
    private func track(_ input: SessionInput, at name: String) {
        switch input {
        case .line, .endOfFile:
            guard let terminal = session.existingTerminal(name) else { return }
            state.follower.typed(input, at: terminal, index: session.inputLog.count - 1)
        case .lab(let name):
            if let lab = known?.name == name ? known : try? workbench.library?.lab(name) {
                begin(lab)
            }
        case .labFile:
            // The lab's start comes after its files.
            let count = session.inputLog.count
            if state.labStart?.index == count - 1 { state.labStart?.index = count }
            if state.stepStart?.index == count - 1 { state.stepStart?.index = count }
        case .told: tell(name)
        case .word(let line):
            if let request = PromptCommands.request(in: line, for: .shellElsewhere) {
                grant(request, after: "")
            }
        case .open, .interrupt, .suspend, .editor, .editorFile, .outside, .file, .language, .knock,
            .courseTypes:
            break
        }
        for miss in progress.takeMisses() { stumble(.answer, over: [miss.text], at: miss.place) }
    }

    /// Opens a lab from outside; its introduction is what to show.
    package func open(_ lab: Lab) -> String {
        // The learner's own file of a name comes before the lab's.
        takeFilesIn()
        known = lab
        feed(.lab(lab.name), to: "")
        spendSeenSolutions()
        announceIfWithoutProof()
        if lab.drill != nil { save() }
        return OwnLines.wrapped(progress.introduction(texts), to: columns())
    }

    /// Opens a lab: its files are in the master's home then.
    func begin(_ lab: Lab) {
        session.control.isInExam = lab.isExam
        session.mayInterruptScripts = lab.course != nil
        if lab.course != nil { session.home.trustOnlyTypedWork() }
        say(progress.open(lab, texts, in: SessionConsole(session)))
        state.stamper = Stamper()
        passOverSetUp()
        state.labStart = nil
        noteStart()
        if !isReplaying { layOutLabFiles(missingToo: true) }
    }

    /// Keeps the remarks on images and settings from telling what the open step's set-up has done.
    private func passOverSetUp() {
        guard progress.active.step?.setUp != nil else { return }
        missedImages.formUnion(session.cluster.images.takeMissed().map(\.familiar))
        _ = session.cluster.settingNotes.take()
    }

    func noteStart() {
        guard let lab = progress.lab else { return }
        session.control.scene = progress.scene
        let now = SessionState.Start(
            index: session.inputLog.count, instant: session.simulation.now, lab: lab.name,
            step: progress.active.step?.name)
        if state.labStart == nil { state.labStart = now }
        let old = state.stepStart
        if old?.lab != now.lab || old?.step != now.step || state.labStart?.index == now.index {
            state.stepStart = now
            doorway?.forgetReads()
        }
    }

    // MARK: - Commands that are over

    /// A prompt stands again at the terminal: tells the lab about the command that is over, and
    /// grants what the learner wished for.
    package func finished(at name: String) {
        shutDownDropped()
        guard let terminal = session.existingTerminal(name), state.follower.isDue(at: terminal)
        else { return }
        feed(.told, to: name)
        save()
        if name.isEmpty, terminal.hasEnded { comeBack() }
    }

    private func tell(_ name: String) {
        guard let terminal = session.existingTerminal(name) else { return }
        let (command, result, shown) = state.follower.take(at: terminal)
        state.outputs.append(shown)
        state.toldKnocks = session.calls.knocks
        let console = SessionConsole(session)
        let (written, step) = (takeWritten(), progress.stepIndex)
        let news = progress.active.take(
            command, result, texts, files: { terminal.text(ofFile: $0) }, written: written,
            in: console)
        noteDetours(of: result.record)
        if !terminal.hasEnded { say(takeOutsideNews() ?? "") }
        sayWithStamp(news)
        if progress.stepIndex != step { passOverSetUp() }
        onTold?(Told(command: command, result: result, written: written, step: step))
        if command?.isOwn == false, result.exitCode ?? 0 != 0 {
            stumble(.error, over: result.output, at: step)
        }
        if command != nil, terminal.reader == .shellElsewhere,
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
        for (owner, settings) in session.cluster.settingNotes.take() {
            say("## \(texts.notSimulated(settings, of: owner))\n")
        }
        noteStart()
        if terminal.hasEnded, !name.isEmpty { session.control.terminal = "" }
        say(hidden.take(at: session.control.terminal))
        sayEndOfLab()
        for request in progress.takeRequests() { grant(request, after: news) }
    }

    /// Whether the states of the open step have come true since the last command. Asked while nobody
    /// types, so that it can be said at once.
    package var isStepReached: Bool {
        mayPeek && progress.active.isReached(in: SessionConsole(session, isPeeking: true))
    }

    /// Whether the open step waits only for states, and the terminal in front for a line.
    var mayPeek: Bool { progress.active.waitsForStates && isAtRest }

    /// Whether the terminal in front waits for a line, and its last command has been told.
    var isAtRest: Bool {
        guard let terminal = session.existingTerminal(session.control.terminal) else {
            return false
        }
        return terminal.isWaiting && !state.follower.isDue(at: terminal)
    }

    /// Tells the lab to look at the cluster.
    package func glance() {
        feed(.told, to: "")
        save()
    }

    /// What the learner has written since the last command was told: in an editor, in a request from
    /// outside, or in a file of the workspace that a program has now read.
    private func takeWritten() -> [String] {
        let entries = session.inputLog[min(state.toldEntries, session.inputLog.count)...]
        state.toldEntries = session.inputLog.count
        var edits: [FileEdit] = []
        var opened = session.editor.openedFiles[...]
        for entry in entries.reversed() {
            switch entry.input {
            case .editor(let saved):
                edits.append(FileEdit(from: opened.popLast()?.contents ?? [], to: saved ?? []))
            case .file(_, let bytes): edits.append(FileEdit(from: [], to: bytes ?? []))
            // An update sends back what the client has read.
            case .knock(let knock):
                guard case .request(let asked) = knock.input,
                    ["POST", "PATCH"].contains(asked.method)
                else { break }
                edits.append(FileEdit(from: [], to: asked.body))
            default: break
            }
        }
        return (edits + session.home.takeNewlyRead()).map(\.writtenText)
    }

    /// Says `news`. If a step has ended, the stamp follows the line that says so.
    func sayWithStamp(_ news: String) {
        let done = progress.stepIndex
        guard let lab = progress.lab, done > state.stamper.steps else { return say(news) }
        guard let stamp = nextStamp(lab) else { return say(news) }
        let line = texts.stepDone(lab.steps[done - 1].name, done, of: lab.steps.count) + "\n"
        say(news.replacing(line, with: line + stamp))
    }

    /// The stamp for all that has come in since the last one; nil where none is shown.
    func nextStamp(_ lab: Lab) -> String? {
        let stamp = state.stamper.next(
            lab, in: session, plan: state.plan, progress: progress, texts)
        // A seat hands in by itself, a kept cluster cannot be replayed, and a drill or a moment is handed in as a proof.
        return seat == nil && !state.storage.isKept && !lab.hasFixedSeed ? stamp : nil
    }

    /// Shows lines of our own, unless they are being said again by a replay.
    func say(_ text: String) {
        guard !text.isEmpty, !isReplaying else { return }
        onShown(.own(OwnLines.wrapped(text, to: columns())))
        listener(for: session.control.terminal)(Array(text.utf8), false)
    }

    /// Shows `text` without marks, and without wrapping it.
    func showAsItIs(_ text: String) { onShown(.output(Array(text.utf8))) }

    func say(lines: [String]) { say(lines.map { "## \($0)\n" }.joined()) }

    /// Types for the learner: what is typed is shown then.
    package func whilePlaying(_ body: () -> Void) {
        let playing = state.playing
        playing.value = true
        body()
        playing.value = false
    }
}
