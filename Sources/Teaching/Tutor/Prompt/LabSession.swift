package import Cluster
import Encoding
import Evidence
package import Labs
package import Session
import Simulation
package import UserFiles
import Userland

/// A `TutorCore` at a live prompt: shows its events, saves its work, and does the duties that it leaves.
///
/// ```
///   prompt, pipe ── type, finished ──▶ TutorCore ──▶ events ──▶ EventPrinter ──▶ onShown
///                                          ▲            ├─────▶ onEvents: the page
///                    undo, reset, lab N:   │            └─────▶ duties
///                    another core ─────────┘
/// ```
/// **Invariants**
/// 1. What the learner did outside (files of the workspace folder) is never taken back.
/// 2. A cluster that is replaced is shut down, once no caller can still hold one of its terminals.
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
    var dispatcher: ClientDispatcher?
    /// Whether the last of `takeOutsideNews` was bad news.
    var hasSaidTrouble = false
    private(set) var learnersSeed: UInt64?
    package let texts: Texts
    package let workspace: Workspace?
    let store: ProgressStore?
    /// A lab that need not be read again when the recording opens it.
    var known: Lab?
    /// How many clusters have been made.
    private var generations = 1
    /// Asks the learner a question with yes or no; nil where nobody can answer.
    package var ask: ((String) -> Bool)?
    /// Continues in a snapshot that `Rewind` can start from; returns only if there is none.
    package var returnToSnapshot: ((Rewind) -> Void)?
    /// Hears the events of each input, but not in a replay.
    package var onEvents: (([TutorEvent]) -> Void)?
    /// Called after each command of a solution that Kubarium has typed.
    package var onPlayed: ((LabSession) -> Void)?
    /// Hears of all that the terminals show, but not in a replay.
    package var onPrinted: (@Sendable (Printed) -> Void)? { didSet { attach() } }
    /// Set if each terminal has a screen of its own, as in a page.
    package var panes: (any Panes)? { didSet { attach() } }
    private var hidden = HiddenOutput()
    private let echo = SavedFileEcho()
    /// How many columns Kubarium's own lines may have.
    package var columns: () -> Int = { 100 }
    /// Whether a person reads Kubarium's own lines, and no script.
    package var isAtTerminal = false { didSet { useEditor(editor) } }
    /// The time of day, which only an exam's end depends on; nil where no exam can be sat.
    /// **Unit**: seconds since 1970.
    package var wallClock: (() -> Int)?
    /// Whether Kubarium types unseen, to rebuild an attempt.
    private var isSilent = false
    /// How many entries of the log a demonstration's script has made. `undo` leaves them alone.
    package var scriptEntries = 0
    /// The latest look at the open step in a copy of the process.
    var peeked: Peeked?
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

    package var core: TutorCore { state.core }
    package var session: LearnerSession { core.session }
    package var progress: LabProgress { core.progress }
    package var workbench: LabWorkbench { core.workbench }
    /// Changes whenever `session` is another one.
    package var generation: Int { state.generation }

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
    /// `fresh` and `known` are as for a `TutorCore`.
    ///
    /// **Throws** a sentence if the cluster cannot be made.
    package init(
        _ workbench: LabWorkbench, recording: SessionRecording, storage: ClusterStorage = .memory,
        workspace: Workspace? = nil, store: ProgressStore? = nil,
        fresh: LabWorkbench.FreshSession? = nil, known: Lab? = nil,
        onShown: @escaping @Sendable (Shown) -> Void = { _ in }
    ) throws(ClusterError) {
        (texts, self.known) = (workbench.texts, known)
        (self.workspace, self.store, self.onShown) = (workspace, store, onShown)
        state = SessionState(
            try TutorCore(workbench, for: recording, storage: storage, fresh: fresh, known: known),
            storage: storage, generation: 0, goesOn: !recording.entries.isEmpty)
        replay(recording.entries, until: nil)
        say(lines: session.cluster.startNotes)
        attachWorkspace(remembering: nil)
    }

    /// Boots a cluster in memory for `recording`.
    ///
    /// **Throws** a sentence if the cluster cannot be made.
    func makeState(for recording: SessionRecording) throws(ClusterError) -> SessionState {
        let core = try TutorCore(workbench, for: recording, known: known)
        generations += 1
        return SessionState(core, generation: generations, goesOn: !recording.entries.isEmpty)
    }

    package var recording: SessionRecording { core.recording }

    package var proof: RecordingText { core.proof }

    /// What was typed so far, command by command.
    package var commands: [String] { core.follower.marks.map(\.text) }

    /// Says that the seed comes from `--learner` and `--class`: later labs get it, too, and `submit`
    /// prefers it. `seed` is that seed, if the open lab has a fixed one of its own.
    package func noteLearnersSeed(_ seed: UInt64? = nil) {
        learnersSeed = seed ?? core.plan.seed
        state.attempt.hasLearnersSeed = learnersSeed == core.plan.seed
    }

    /// Gives `entries` to the session without showing anything.
    func replay(_ entries: [InputLogEntry], until end: SimulatedInstant?) {
        detach()
        let (report, total) = (workbench.onReplay, entries.count(where: \.input.isLine))
        var begun = 0
        core.replay(entries, until: end) { entry, _ in
            guard entry.input.isLine else { return }
            report(begun, total)
            begun += 1
        }
        report(total, total)
        attach()
    }

    /// Runs `body`, which types, without showing anything and without doing any duty.
    func silently<Result>(_ body: () -> Result) -> Result {
        if isSilent { return body() }
        detach()
        isSilent = true
        defer {
            isSilent = false
            attach()
        }
        return body()
    }

    private func detach() {
        hidden = HiddenOutput()
        for terminal in session.openTerminals { terminal.onShown { _ in } }
        (session.onTerminal, session.onHiddenScript, session.takeInterrupt) = (nil, nil, nil)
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
        // A hidden script might replace the learner's work.
        session.onHiddenScript = { [weak self] in self?.giveFilesOut() }
        session.takeInterrupt = { [weak self] in self?.takeInterrupt?() == true }
        useEditor(editor)
        let place = session.cluster.topology.hostSecondsFromUTC
        session.simulation.onEndlessWork { [onShown] work in
            onShown(.own(OwnLines.marked([work.description(secondsFromUTC: place)])))
        }
    }

    private func attach(_ terminal: SessionTerminal) {
        let listener = listener(for: terminal.name)
        terminal.onShown {
            [
                onShown, playing = state.playing, hidden, echo, panes, control = session.control,
                unowned terminal
            ]
            shown in
            switch shown {
            case .output(let bytes): listener(bytes, false)
            case .echo(let text): listener(Array(text.utf8), true)
            }
            if panes?.take(shown, of: terminal.name) == true { return }
            switch shown {
            case .output(let bytes)
            where panes == nil && terminal.name != control.terminal && terminal.isWaiting:
                hidden.add(bytes, at: terminal.name)
            case .output(let bytes): echo.shown(bytes).forEach(onShown)
            case .echo(let text): onShown(.echo(text, isPlayed: playing.value))
            }
        }
    }

    /// Sets what opens the learner's editor.
    package func useEditor(_ edit: SessionEditor.Edit?) {
        editor = edit
        var edit = edit
        if isAtTerminal, let inner = edit {
            edit = { [echo, texts] request in
                let saved = inner(request)
                echo.note(request.name, from: request.contents ?? [], to: saved, texts)
                return saved
            }
        }
        session.editor.use(edit) { [weak self] in self?.saveWhileEditing() }
    }

    // MARK: - What comes in

    /// Types at a terminal. Files that have changed in the workspace folder come in before a line.
    package func type(_ input: SessionInput, at terminal: String) {
        shutDownDropped()
        if isExamOverdue { return closeExam() }
        guard case .line(let line) = input else { return _ = feed(input, to: terminal) }
        // An exam may end while this line runs.
        defer { if progress.lab?.isExam == true { saveWhileEditing() } }
        takeFilesIn()
        if session.control.language != texts.language { feed(.language(texts.language), to: "") }
        guard let standing = session.existingTerminal(terminal), let prompt = standing.prompt,
            prompt != "> ", let request = PromptRequest(line: line, for: standing.reader)
        else { return _ = feed(input, to: terminal) }
        onShown(.echo(prompt + line + "\n", isPlayed: false))
        listener(for: terminal)(Array((prompt + line + "\n").utf8), true)
        if let refusal = core.refusalOnRealCluster(of: request) { return say(refusal) }
        guard request.word.isRecorded else { return grant(request) }
        // No shell reads this line, so nothing else would report what the terminal's jobs have shown.
        let step = progress.active.step?.name
        if request.word == .check, !standing.outputParts.isEmpty { feed(.told, to: terminal) }
        if progress.active.step?.name == step { feed(.word(line), to: terminal) }
        save()
    }

    /// Types `line` after `pause`, waits for its end, and tells the lab: the whole turn of a caller without a keyboard.
    ///
    /// A command that outlasts `limit`, or for which `isCutShort` comes true, gets a Ctrl-C, and then
    /// `onInterrupt` is called.
    package func enter(
        _ line: String, at name: String, after pause: Duration = Session.Defaults.typingPause,
        limit: Duration = Session.Defaults.commandLimit,
        until isCutShort: () -> Bool = { false }, onInterrupt: () -> Void = {}
    ) {
        let (session, terminal) = (session, session.terminal(name))
        session.advance(until: { false }, limit: pause)
        type(.line(line), at: name)
        if !awaitPrompt(of: terminal, in: session, limit: limit, until: isCutShort) {
            onInterrupt()
        }
        finished(at: name)
    }

    /// Lets the cluster run until `terminal` waits for input. Returns false if that took a Ctrl-C.
    func awaitPrompt(
        of terminal: SessionTerminal, in session: LearnerSession,
        limit: Duration = Session.Defaults.commandLimit, until isCutShort: () -> Bool
    ) -> Bool {
        let isDone = { terminal.isWaiting || terminal.hasEnded }
        session.advance(until: { isDone() || isCutShort() }, limit: limit)
        if isDone() { return true }
        feed(.interrupt, to: terminal.name)
        session.advance(until: isDone, limit: Session.Defaults.interruptLimit)
        return false
    }

    private func shutDownDropped() {
        for session in exchange(&dropped, with: []) { session.shutDown() }
    }

    /// Frees all its clusters. Nothing may use it later.
    package func shutDown() {
        dropped += [state, aside.take()].compactMap { $0?.core.session }
        shutDownDropped()
    }

    @discardableResult
    package func feed(_ input: SessionInput, to terminal: String) -> [TutorEvent] {
        if progress.lab != nil, Stamp.isOnTick(input) {
            session.simulation.settle()
            session.simulation.advance(to: Stamp.tick(notBefore: session.simulation.now))
        }
        if input == .told, !isSilent { countSeenSolutions() }
        let start = core.stepStart?.instant
        let events = core.take(input, at: terminal)
        if core.stepStart?.instant != start { dispatcher?.forgetReads() }
        guard !isSilent, !events.isEmpty else { return events }
        if let ended = events.endedCommand {
            noteDetours(of: ended.result.record)
            if session.existingTerminal(terminal)?.hasEnded == false {
                say(lines: [takeOutsideNews()].compactMap(\.self))
            }
        }
        show(events)
        if input == .told { say(lines: hidden.take(at: session.control.terminal)) }
        onEvents?(events)
        events.duties.forEach(perform)
        return events
    }

    /// Opens a lab from outside; its introduction is what to show.
    package func open(_ lab: Lab) -> String {
        // The learner's own file of a name comes before the lab's.
        takeFilesIn()
        (known, core.known) = (lab, lab)
        feed(.lab(lab.name), to: "")
        layOutLabFiles(missingToo: true)
        countSeenSolutions()
        announceIfWithoutProof()
        if lab.drill != nil { save() }
        return text(of: progress.introduction(texts))
    }

    // MARK: - Commands that are over

    /// A prompt stands again at the terminal: tells the lab about the command that is over, and
    /// grants what the learner wished for.
    @discardableResult
    package func finished(at name: String) -> [TutorEvent] {
        shutDownDropped()
        guard let terminal = session.existingTerminal(name), core.follower.isDue(at: terminal)
        else { return [] }
        let events = feed(.told, to: name)
        save()
        if name.isEmpty, terminal.hasEnded {
            say(lines: openStepReminder(isQuitting: aside == nil))
            comeBack()
        }
        return events
    }

    /// Whether the terminal in front waits for a line, and its last command has been told.
    var isAtRest: Bool {
        guard let terminal = session.existingTerminal(session.control.front) else {
            return false
        }
        return terminal.isWaiting && !core.follower.isDue(at: terminal)
    }

    // MARK: - What goes out

    /// Shows `events` as lines of Kubarium's own.
    func show(_ events: [TutorEvent]) { show(own: text(of: events)) }

    private func text(of events: [TutorEvent]) -> String {
        let events = events.compactMap { event -> TutorEvent? in
            guard case .stamp = event, let lab = progress.lab else { return event }
            // A seat hands in by itself, a kept cluster cannot be replayed, and a drill or a moment is handed in as a proof.
            if seat != nil || state.storage.isKept || lab.hasFixedSeed { return nil }
            guard state.attempt.hasBrokenStamps else { return event }
            let note = texts.noStampAfterChange(lab)
            return kept.said.insert(note).inserted ? .notes([note]) : nil
        }
        return OwnLines.wrapped(
            EventPrinter(texts: texts, isForTerminal: isAtTerminal).text(of: events), to: columns())
    }

    /// Shows lines that are marked and wrapped already.
    func show(own text: String) {
        guard !text.isEmpty, !isSilent else { return }
        panes?.follow(session, before: text)
        onShown(.own(text))
        listener(for: session.control.front)(Array(text.utf8), false)
    }

    /// Shows `text` without marks, and without wrapping it.
    func showAsItIs(_ text: String) { onShown(.output(Array(text.utf8))) }

    package func say(_ sentence: String) { say(lines: [sentence]) }

    func say(lines: [String]) { show([.notes(lines)]) }

    /// Types for the learner: what is typed is shown then.
    package func whilePlaying(_ body: () -> Void) {
        let playing = state.playing
        playing.value = true
        body()
        playing.value = false
    }
}
