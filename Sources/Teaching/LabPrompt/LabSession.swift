package import Cluster
import Encoding
import Evidence
package import Labs
package import Practice
package import SavedWork
package import Session
package import Simulation
package import Tutor
import Userland

/// The tutor at a live prompt. It passes input to a `TutorCore`, shows the resulting events, and performs their
/// actions.
///
/// ```
/// caller ── type, finished ──▶ LabSession ── receive, finishCommand ──▶ TutorCore
///                                  │        ◀───────── events ─────────
///                                  ├──▶ SessionOutput ──▶ SessionHost
///                                  ├──▶ perform(PromptAction), such as undo or another lab
///                                  └──▶ WorkspaceSync, WorkSaver
/// ```
/// **Invariants**
/// 1. `undo` never reverts what the learner did outside Kubarium, such as editing a file in the workspace folder.
/// 2. A replaced cluster is not shut down until the next input, because a caller may still hold one
///    of that cluster's terminals.
package final class LabSession {
    package let texts: Texts
    let host: any SessionHost
    let environment: SessionEnvironment
    let participant = Participant()
    package let output: SessionOutput
    let saver: WorkSaver
    let adviser: HandInAdviser
    let backgroundJudge = BackgroundJudge()

    /// The open cluster.
    package var state: SessionState { didSet { output.state = state } }
    /// The cluster that the learner uses outside labs. That cluster is kept here while a lab is
    /// open.
    var aside: SessionState?
    /// The sessions that have been replaced since the last input. They are shut down at the next
    /// input.
    var dropped: [LearnerSession] = []
    /// The number of clusters that this session has created so far.
    private var generations = 1
    /// A lab that is already loaded. If a recording opens a lab with the same name, this lab is
    /// used instead of the library's lab.
    package var known: Lab?
    /// Serves clients outside Kubarium, such as a real kubectl. Nil if the session accepts no
    /// outside clients.
    var dispatcher: ClientDispatcher?
    /// Whether the last message of ``takeOutsideNews()`` reported a problem.
    var hasSaidTrouble = false
    /// The number of entries at the start of the recording that were typed by a demo script, not by
    /// the learner.
    var scriptEntries = 0
    /// The cached result of the latest check of the goals in a forked copy of the process.
    var peeked: Peeked?
    /// Whether `skip` is typing a solution.
    var isSkipping = false
    /// The substitutes that replace the learner's passwords in the session's input.
    var substitutes = PasswordSubstitutes()
    /// The substitutes that were assigned since the last command was judged.
    var newSubstitutes: [String] = []
    /// The exam report and the task review that were shown last. The web page displays both.
    package var shownResults = ShownResults()

    package var core: TutorCore { state.core }
    package var session: LearnerSession { core.session }
    package var progress: LabProgress { core.progress }
    package var workbench: LabWorkbench { core.workbench }
    /// A number that changes whenever `session` is replaced.
    package var generation: Int { state.generation }

    package var store: ProgressStore? { environment.store }
    /// The real folder that is kept in sync with the master's home directory.
    package var workspace: Workspace? { environment.workspace }
    var judge: HandIn.Judge? { environment.judge(on: host, texts) }
    var seat: ClassSeat? { participant.seat }

    /// Synchronizes the master's home directory in the open cluster with the real workspace folder.
    var sync: WorkspaceSync {
        WorkspaceSync(state: state, workspace: workspace, output: output, isSkipping: isSkipping) {
            self.feed($0, to: "")
        }
    }

    /// A piece of output for the session's screen.
    package enum Shown: Sendable {
        /// Output of a program in one of the terminals.
        case output([UInt8])
        /// A prompt and the line that was typed after it. `isPlayed` is true if Kubarium typed the
        /// line for the learner.
        case echo(String, isPlayed: Bool)
        /// Complete lines of a message from Kubarium itself.
        case own(String)
    }

    /// Creates the session, and replays the entries of `recording`.
    ///
    /// `fresh` and `known` are passed on to the `TutorCore`.
    ///
    /// - Throws: If the cluster cannot be created.
    package init(
        _ workbench: LabWorkbench, recording: SessionRecording, storage: ClusterStorage = .memory,
        host: any SessionHost = UnattendedHost(),
        environment: SessionEnvironment = SessionEnvironment(),
        fresh: LabWorkbench.FreshSession? = nil, known: Lab? = nil
    ) throws(ClusterError) {
        let core = try TutorCore(
            workbench, for: recording, storage: storage, fresh: fresh, known: known)
        let state = SessionState(
            core, storage: storage, generation: 0, goesOn: !recording.entries.isEmpty)
        self.state = state
        self.host = host
        self.environment = environment
        self.known = known
        texts = workbench.texts
        output = SessionOutput(state, host: host, texts: texts)
        saver = WorkSaver(environment, for: participant, output: output, texts: texts)
        adviser = HandInAdviser(
            environment, for: participant, saver: saver, host: host, workbench: workbench)
        replay(recording.entries, until: nil)
        say(lines: session.cluster.startNotes)
        sync.attach(remembering: nil)
    }

    /// Boots a cluster in memory for `recording`.
    ///
    /// - Throws: If the cluster cannot be created.
    func makeState(for recording: SessionRecording) throws(ClusterError) -> SessionState {
        let core = try TutorCore(workbench, for: recording, known: known)
        generations += 1
        return SessionState(core, generation: generations, goesOn: !recording.entries.isEmpty)
    }

    package var recording: SessionRecording { core.recording }

    package var proof: RecordingText { core.proof }

    /// Returns what `check --all` would have shown at the learner's last `check`. A second call
    /// returns no lines until the learner types `check` again.
    package func takeRulesOfCheck() -> [String] { exchange(&state.core.rulesOfLastCheck, with: []) }

    /// The first line of each command that was typed so far.
    package var commands: [String] { core.follower.marks.map(\.text) }

    /// Records that the session's seed is the learner's personal seed from `--learner` and
    /// `--class`. Later labs then use that seed, and `submit` prefers attempts with that seed.
    ///
    /// - Parameter seed: The personal seed. Pass it only if the open lab has a fixed seed.
    package func noteLearnersSeed(_ seed: UInt64? = nil) {
        participant.ownSeed = seed ?? core.plan.seed
        state.attempt.hasLearnersSeed = participant.ownSeed == core.plan.seed
    }

    /// Replays `entries` in the session, without showing any output.
    package func replay(_ entries: [InputLogEntry], until end: SimulatedInstant?) {
        detach()
        progress.waits = host.isTerminal
        let report = workbench.onReplay
        let total = entries.count(where: \.input.isLine)
        var begun = 0
        core.replay(entries, until: end) { entry, _ in
            guard entry.input.isLine else { return }
            report(begun, total)
            begun += 1
        }
        report(total, total)
        // A click on the web page's **Next step** button is not recorded, so the replay stops at
        // the last step's result. Continue past that result, which the learner has already read.
        if texts.isBesideLesson, progress.active.shown.phase == .see {
            _ = progress.active.goOn(.nextPhase, texts)
        }
        attach()
    }

    /// Runs `body` without showing any output and without performing any action.
    func silently<Result>(_ body: () -> Result) -> Result {
        if output.isSilent { return body() }
        detach()
        output.isSilent = true
        defer {
            output.isSilent = false
            attach()
        }
        return body()
    }

    private func detach() {
        output.detach()
        session.onHiddenScript = nil
        session.takeInterrupt = nil
        session.withholdsSolutions = nil
        session.downloads.use(nil)
        session.programs.useRecording()
    }

    /// Connects the open session with the host's screen, keyboard and editor.
    func attach() {
        output.attach()
        // Copy the learner's changed files to the workspace folder before a lab's set-up script can
        // overwrite those files.
        session.onHiddenScript = { [weak self] in self?.sync.giveFilesOut() }
        session.takeInterrupt = { [weak self] in self?.host.takeInterrupt() == true }
        session.withholdsSolutions = { [weak self] in self?.withholdsSolutions == true }
        session.downloads.use(environment.downloads)
        session.programs.use(environment.programs)
        session.editor.use(output.editor()) { [weak self] in self?.saveRecording() }
    }

    // MARK: - Input

    /// Passes the learner's input to a terminal. Before passing on a line, this method replaces the
    /// line's passwords, and copies changed workspace files to the master's home directory.
    package func type(_ input: SessionInput, at terminal: String) {
        shutDownDropped()
        if isExamOverdue { return closeExam() }
        guard case .line(let typed) = input else { return _ = feed(input, to: terminal) }
        let line = withSubstitutes(typed, at: terminal)
        // Save the recording at once, because the exam may end before this command finishes.
        defer { if progress.lab?.isExam == true { saveRecording() } }
        let typedAt = workspace == nil ? nil : session.existingTerminal(terminal)
        sync.takeFilesIn(named: typedAt?.workspaceNames(in: line) ?? [])
        if session.control.language != texts.language { feed(.language(texts.language), to: "") }
        let command: String = progress.answerCommand(for: line) ?? line
        guard let standing = session.existingTerminal(terminal), let prompt = standing.prompt,
            prompt != "> ",
            let request = PromptRequest(
                line: command, for: standing.reader, isInContainer: standing.isInContainer)
        else { return _ = feed(.line(line), to: terminal) }
        output.showTyped(prompt + line + "\n", at: terminal)
        if let refusal = core.refusalOnRealCluster(of: request) { return say(refusal) }
        guard request.word.isRecorded else {
            return core.dispatch(request).actions.forEach(perform)
        }
        // `check` bypasses the shell here, so the pending output of background jobs has not been
        // checked against the goals. Check that output first.
        let step = progress.active.step?.name
        if request.word == .check, !standing.outputParts.isEmpty {
            judgeCommand(at: terminal)
        }
        if progress.active.step?.name == step { feed(.word(command), to: terminal) }
        save()
    }

    /// Types `line` after `pause`, waits until the command has finished, and checks the lab's
    /// goals. Use this method if no person is typing, as in a script.
    ///
    /// If the command runs longer than `limit`, or `isCutShort` returns true, the command receives
    /// Ctrl-C and `onInterrupt` is called.
    package func enter(
        _ line: String, at name: String, after pause: Duration = Session.Defaults.typingPause,
        limit: Duration = Session.Defaults.commandLimit,
        until isCutShort: () -> Bool = { false }, onInterrupt: () -> Void = {}
    ) {
        let session = session
        let terminal = session.terminal(name)
        session.pause(for: pause)
        type(.line(line), at: name)
        if !awaitPrompt(of: terminal, in: session, limit: limit, until: isCutShort) {
            onInterrupt()
        }
        finished(at: name)
    }

    /// Runs the cluster until `terminal` waits for input. Returns false if the command had to be interrupted.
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

    func shutDownDropped() {
        for session in exchange(&dropped, with: []) { session.shutDown() }
    }

    /// Shuts down all clusters of the session. The session must not be used afterwards.
    package func shutDown() {
        dropped += [state, aside.take()].compactMap { $0?.core.session }
        shutDownDropped()
    }

    /// Gives the tutor one input, shows the resulting events, and performs their actions.
    ///
    /// For the end of a command, use ``judgeCommand(at:)``.
    @discardableResult
    package func feed(_ input: SessionInput, to terminal: String) -> [TutorEvent] {
        let events = askTutor { $0.receive(input, at: terminal) }
        guard !output.isSilent, !events.isEmpty else { return events }
        show(events)
        host.didCause(events)
        events.actions.forEach(perform)
        return events
    }

    /// Calls the tutor through `call`. If the call opens another step, the earlier read requests of
    /// outside clients are forgotten, so that those requests cannot meet the new step's goals.
    private func askTutor(_ call: (TutorCore) -> [TutorEvent]) -> [TutorEvent] {
        let start = core.stepStart?.instant
        progress.waits = host.isTerminal
        let events = call(core)
        if core.stepStart?.instant != start { dispatcher?.forgetReads() }
        return events
    }

    /// Opens `lab` on the current cluster. Returns the lab's introduction, which the caller must
    /// show.
    package func open(_ lab: Lab) -> String {
        // Copy the workspace's files in first, because a workspace file takes precedence over a
        // lab's file of the same name.
        sync.takeFilesIn()
        known = lab
        core.known = lab
        feed(.lab(lab.name), to: "")
        sync.layOutLabFiles(missingToo: true)
        countSeenSolutions()
        announceIfWithoutProof()
        if lab.drill != nil { save() }
        return output.text(of: progress.introduction(texts))
    }

    // MARK: - Finished commands

    /// Judges the command that has just finished at a terminal, and saves the work. Does nothing if no command has
    /// finished.
    @discardableResult
    package func finished(at name: String) -> [TutorEvent] {
        shutDownDropped()
        guard let terminal = session.existingTerminal(name), core.follower.isDue(at: terminal)
        else { return [] }
        let events = judgeCommand(at: name)
        save()
        if name.isEmpty, terminal.hasEnded {
            say(lines: openStepReminder(isQuitting: aside == nil))
            comeBack()
        }
        return events
    }

    /// Has the tutor check the last command at `terminal` against the lab's goals
    /// (`TutorCore.finishCommand`), shows the result, and performs the resulting actions. The type
    /// `Judge`, which grades hand-ins, takes no part in that check.
    ///
    /// If no command has run there, the tutor judges only the cluster's state.
    @discardableResult
    package func judgeCommand(at terminal: String) -> [TutorEvent] {
        if !output.isSilent { countSeenSolutions() }
        let events = askTutor { $0.finishCommand(at: terminal) }
        guard !output.isSilent, let ended = events.endedCommand else { return events }
        noteDetours(of: ended.result.record)
        if session.existingTerminal(terminal)?.hasEnded == false {
            say(lines: [takeOutsideNews()].compactMap(\.self))
        }
        announceSubstitutes(at: terminal)
        show(events)
        adviseOnRealFile(after: ended)
        sayDownloadProblems()
        sayProgramProblems(session.programs.takeProblems())
        output.showHiddenOutput()
        host.didCause(events)
        events.actions.forEach(perform)
        return events
    }

    /// Whether the active terminal is waiting for input, and its last command has been checked
    /// against the lab's goals.
    var isAtRest: Bool {
        guard let terminal = session.existingTerminal(session.control.front) else {
            return false
        }
        return terminal.isWaiting && !core.follower.isDue(at: terminal)
    }

    // MARK: - Saving

    /// Saves everything that the last command has changed.
    package func save() {
        sync.giveFilesOut()
        // Do not save work after the exam has ended, because `ExamCloser` grades whatever is on
        // disk.
        if !isPastExam { saver.save(state) }
        // Retry a failed save of an exam task. If the retry fails too, the next `exam` command
        // reports the error.
        if isPastExam || progress.lab?.isExam != true { try? saver.saveUnsavedTask() }
    }

    /// Saves the recording while a command is still running. For example, text that the learner
    /// saves in an editor reaches the disk before the editor exits.
    private func saveRecording() {
        if !isPastExam { saver.saveRecording(state) }
    }

    /// The file to which the session's proof is written after each command, as with `--proof FILE`.
    package var file: SessionFile? { saver.memory.file }

    /// False if the last write to `file` failed.
    package var isFileSaved: Bool { saver.memory.fileProblem == nil }

    // MARK: - Output

    /// Shows `events` as messages from Kubarium.
    func show(_ events: [TutorEvent]) { output.show(own: output.text(of: events)) }

    /// Shows `sentence` as a message from Kubarium.
    package func say(_ sentence: String) { output.say(sentence) }

    func say(lines: [String]) { output.say(lines: lines) }

    /// Runs `body`, in which Kubarium types for the learner. The typed lines are shown on the screen.
    package func whilePlaying(_ body: () -> Void) {
        let playing = state.playing
        playing.value = true
        body()
        playing.value = false
    }
}
