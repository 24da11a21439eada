package import Cluster
import Encoding
package import Evidence
package import Labs
import Machine
import Phrases
package import Session
package import Simulation
import Transcript

/// A session, its open lab and the learner's progress: everything that a replay rebuilds.
///
/// ```
///   input ──▶ LearnerSession ──▶ CommandFollower ──▶ LabProgress ──▶ events
///                  │ recording                            │ receipts
///                  └───────────────▶ proof ◀──────────────┘
/// ```
/// **Invariants**
/// 1. The tutor's state depends only on the recording, so a replay produces the same events as the
///    original session.
/// 2. The tutor prints nothing, saves nothing, and reads only the lab's files. At an interactive
///    prompt, `LabSession` does the printing and saving.
package final class TutorCore {
    package let session: LearnerSession
    package let progress: LabProgress
    package let workbench: LabWorkbench
    let gapReporter: GapReporter
    /// The header of the session's recording, with the seed and the cluster's layout.
    /// `plan.entries` is empty, because the entries are kept in the session's input log.
    package var plan: SessionRecording
    /// A lab that is already loaded. If the recording opens a lab with the same name, this lab is
    /// used instead of the library's lab.
    package var known: Lab?
    /// If true, the learner must use `answer` to confirm a goal's value that appeared in output longer than a screen.
    ///
    /// False when grading text that was copied from a terminal, or when grading a proof without a `Seal`.
    package var asksForAnswers = true
    package private(set) var follower = CommandFollower()
    /// The positions in the recording at which the open lab and the open step began.
    package private(set) var labStart: Start?
    package private(set) var stepStart: Start?
    /// The number of entries at the start of the recording that `undo` must keep. Those entries
    /// restore an earlier attempt, or hold the work that is under review.
    package private(set) var carriedEntries = 0
    /// Whether a step was credited from an earlier attempt without being solved on this cluster. If
    /// so, the objects that the step creates may be missing.
    package private(set) var hasPassedStep = false
    /// Whether the learner is reviewing work after its deadline.
    package private(set) var isInReview = false
    /// How many inputs from clients outside Kubarium, such as a real kubectl, have been checked
    /// against the lab's goals.
    package private(set) var judgedClientInputs = 0
    /// How many entries of the recording have been checked against the lab's goals.
    private var judgedEntries = 0
    /// The output of each finished command. A proof contains a digest of each output.
    package private(set) var outputs: [[UInt8]] = []
    /// The learner's last command, not counting prompt words such as `hint`.
    private(set) var lastTyped: EndedCommand?
    /// What `check --all` would have shown at the last `check`.
    package var rulesOfLastCheck: [String] = []
    var testResults = TestResults()
    /// How many times the learner has asked for a solution.
    var requestsForSolution = 0
    /// The cached translation of a lab's questions. `questions` is nil if this version of the lab has no translation.
    private var translated: (lab: String, questions: [LabQuestion]?)?

    package var texts: Texts { workbench.texts }
    package var console: SessionConsole { SessionConsole(session) }

    /// A place in the recording.
    package struct Start {
        /// The number of entries that precede this place.
        package var index: Int
        package var instant: SimulatedInstant
        package var lab: String
        /// The name of the open step; nil once all are done.
        package var step: String?
    }

    /// Boots the cluster of `recording`. Call `replay` to run the recording's entries.
    ///
    /// - Parameter fresh: An already booted session with the recording's seed and cluster, to use
    ///   instead of booting again. `fresh` is ignored if the recording has cluster options.
    /// - Throws: If the cluster cannot be created.
    package init(
        _ workbench: LabWorkbench, for recording: SessionRecording,
        storage: ClusterStorage = .memory, fresh: LabWorkbench.FreshSession? = nil,
        known: Lab? = nil
    ) throws(ClusterError) {
        let workbench = workbench.fitting(recording)
        if let fresh, recording.options.isEmpty,
            fresh.session.cluster.topology.profile == recording.profile
        {
            fresh.session.control.pace = recording.pace
            fresh.progress.usedHelp = recording.spent
            (session, progress) = fresh
        } else {
            (session, progress) = try workbench.session(
                seed: recording.seed, pace: recording.pace, storage: storage, spent: recording.spent
            )
        }
        self.workbench = workbench
        self.known = known
        gapReporter = GapReporter(session, progress, workbench.texts)
        plan = recording
        plan.entries = []
        session.runTest = { [weak self] in self?.outcome(of: $0, isPeeking: $1) }
    }

    // MARK: - The session as data

    /// The session's recording so far. A file from the learner's real workspace folder is included
    /// only if a simulated program has read the file.
    package var recording: SessionRecording { recording(of: session.neededInput) }

    /// The summary that ends a proof: the finished steps of the open lab, their points, and the
    /// help that was used. Nil if no lab is open.
    package var seal: Seal? {
        guard let lab = progress.lab else { return nil }
        let receipts = progress.receipts(of: lab)
        var seal = Seal(
            release: RecordingText.currentRelease, lab: lab.name, version: lab.version,
            receipts: receipts,
            openSteps: lab.steps.map(\.name).filter { name in !receipts.contains { $0.step == name }
            },
            understanding: progress.understanding)
        seal.labSeed = lab.ownSeed
        seal.total = lab.points
        seal.spent = progress.usedHelp
        return seal
    }

    /// The text that is saved so that the session can be continued: the recording and the `seal`,
    /// without digests of command output.
    ///
    /// The text omits the `exit` that ended Kubarium, so that a continued session has the same
    /// shell, variables and directory.
    package var saved: RecordingText {
        var text = session.text(under: plan, seal: seal?.lines ?? [])
        if let quit = follower.marks.last, quit.isQuit, stepStart?.index ?? 0 <= quit.index,
            session.existingTerminal("")?.hasEnded == true,
            session.inputLog[quit.index...].dropFirst().map(\.input).filter({ !$0.isAnswer })
                == [.commandFinished]
        {
            text.recording.entries.removeLast(session.inputLog.count - quit.index)
        }
        return text
    }

    /// The text of the proof: the recording, a digest of each command's output, and the `seal`.
    package var proof: RecordingText {
        var text = session.text(under: plan, seal: seal?.lines ?? [])
        text.outputs = outputs
        return text
    }

    /// Like `proof`, but also includes the workspace files that no program has read. After
    /// replaying a handed-in proof, the judge compares that proof with this text.
    package var replayedProof: RecordingText {
        RecordingText(recording(of: session.inputLog), outputs: outputs, seal: seal?.lines ?? [])
    }

    private func recording(of entries: [InputLogEntry]) -> SessionRecording {
        var recording = plan
        recording.entries = entries
        return recording
    }

    /// The first line of the command that the recording's entry `index` belongs to.
    package func command(atEntry index: Int) -> String? {
        follower.marks.last { $0.index <= index }?.text
    }

    // MARK: - Input

    /// Passes one input to the session, and returns the resulting events.
    package func receive(_ input: SessionInput, at terminal: String) -> [TutorEvent] {
        session.feed(input, to: terminal)
        return follow(input, at: terminal)
    }

    /// Records that the command at `terminal` has finished, and checks the command against the
    /// lab's goals.
    ///
    /// If no command was running at `terminal`, the goals are checked against the cluster's state
    /// and against the actions of background jobs and outside clients.
    package func finishCommand(at terminal: String) -> [TutorEvent] {
        session.feed(.commandFinished, to: terminal)
        return follow(.commandFinished, at: terminal)
    }

    /// Replays `entries`, each at its recorded simulated time. `onEntry` receives each entry with
    /// the events that the entry caused.
    package func replay(
        _ entries: [InputLogEntry], until end: SimulatedInstant? = nil,
        onEntry: (InputLogEntry, [TutorEvent]) -> Void = { _, _ in }
    ) {
        defer { wordQuestions(in: workbench.library?.language) }
        session.replay(entries, until: end) { entry in
            switch entry.input {
            case .line, .word, .commandFinished: wordQuestions(in: session.control.language)
            default: break
            }
            onEntry(entry, follow(entry.input, at: entry.terminal))
        }
    }

    /// Switches the open lab's questions to their wording in `language`.
    ///
    /// A translation has different options and answers, so a replay must use the wording that the
    /// learner read.
    private func wordQuestions(in language: Language?) {
        guard let lab = progress.lab, !lab.questions.isEmpty, let language,
            var library = workbench.library
        else { return }
        if language == library.language { return progress.reword(lab.questions) }
        if translated?.lab != lab.name {
            library.language = language
            let other = try? library.lab(lab.name)
            translated = (lab.name, other?.version == lab.version ? other?.questions : nil)
        }
        progress.reword(translated?.questions ?? lab.questions)
    }

    /// Applies the newest entry of the recording to the lab. Live input and a replay both pass through here.
    private func follow(_ input: SessionInput, at name: String) -> [TutorEvent] {
        var events: [TutorEvent] = []
        let index = session.newestInputIndex
        progress.entryInstant = index < 0 ? session.simulation.now : session.inputLog[index].instant
        switch input {
        case .line, .endOfFile:
            guard let terminal = session.existingTerminal(name) else { return [] }
            follower.typed(input, at: terminal, index: index)
        case .lab(let name):
            session.programs.setRestartCommand("kubarium run \(name) --continue")
            if let lab = known?.name == name ? known : try? workbench.library?.lab(name) {
                events = begin(lab)
            }
        case .labFile:
            // Move `labStart` and `stepStart` past the entry that adds a lab's file, so that
            // `reset` keeps the file.
            if labStart?.index == index { labStart?.index = index + 1 }
            if stepStart?.index == index { stepStart?.index = index + 1 }
        case .commandFinished: events = judgeCommand(at: name)
        case .word(ClosingEntry.check.rawValue): events = check(hasNews: false)
        case .word(ClosingEntry.review.rawValue): beginReview()
        case .word(let line):
            events = PromptRequest(line: line, for: .shellElsewhere).map { respond(to: $0) } ?? []
        case .carried(let step):
            if progress.step?.name == step.name { hasPassedStep = true }
            progress.carry(step, texts, in: console)
            carriedEntries = session.inputLog.count
            stepStart = nil
            passOverSetUp()
            noteStart()
        case .open, .interrupt, .suspend, .editor, .editorFile, .outside, .file, .language, .client,
            .courseTypes, .download, .answer:
            break
        }
        return events
            + progress.takeMisses().flatMap { stumble(.answer, over: [$0.text], at: $0.place) }
    }

    private func begin(_ lab: Lab) -> [TutorEvent] {
        session.control.refuseInsight(because: lab.refusalOfInsight)
        session.mayInterruptScripts = lab.course != nil
        if lab.course != nil { session.home.trustOnlyTypedWork() }
        let events = progress.open(lab, texts, asksForAnswers: asksForAnswers, in: console)
        labStart = nil
        passOverSetUp()
        noteStart()
        return events
    }

    private func beginReview() {
        isInReview = true
        session.control.refuseInsight(because: nil)
        carriedEntries = session.inputLog.count
        labStart = nil
        noteStart()
    }

    /// Discards the pending notes about missing features and images after a step's hidden set-up
    /// script has run. The notes could reveal what the script did.
    func passOverSetUp() {
        // Also discard the notes in a Killercoda scenario, which reports the missing features of
        // its set-up when a step opens.
        guard progress.active.step?.setUp != nil || progress.lab?.course?.kind == .scenario else {
            return
        }
        gapReporter.dismissAll()
    }

    func noteStart() {
        guard let lab = progress.lab else { return }
        session.control.scene = progress.scene
        let now = Start(
            index: session.inputLog.count, instant: session.simulation.now, lab: lab.name,
            step: progress.active.step?.name)
        if labStart == nil { labStart = now }
        if stepStart?.lab != now.lab || stepStart?.step != now.step || labStart?.index == now.index
        {
            stepStart = now
        }
    }

    // MARK: - Judging a command

    /// Checks the finished command against the lab's goals. Then answers any prompt words in the
    /// same line, such as `check` in `kubectl apply -f pod.yaml; check`.
    private func judgeCommand(at name: String) -> [TutorEvent] {
        guard let terminal = session.existingTerminal(name) else { return [] }
        let (command, result, shown) = follower.take(at: terminal)
        outputs.append(shown)
        if result.record.mayHaveChanged || judgedClientInputs != session.calls.inputCount {
            testResults.outdate()
        }
        judgedClientInputs = session.calls.inputCount
        var ended = EndedCommand(
            command: command, result: result, written: takeWritten(), step: progress.stepIndex,
            hasNamedCause: session.control.takeWhyFoundCause())
        // An ordinary command continues a paused lesson by one phase. `exit` continues the lesson
        // only to show the end of the lab. For a prompt word such as `hint`, `respond(to:)`
        // decides. `progress.active` below is the progress of the optional steps if the learner has
        // opened them, and otherwise `progress` itself.
        let advance: StepPresenter.Advance? =
            command == nil || progress.hasRequests ? nil : terminal.hasEnded ? .end : .nextPhase
        ended.slip = slips(at: terminal).slip(
            behind: ended, place: progress.active.scorecard?.openFacts.first?.place)
        if command?.isOwn == false, !ended.isEmptyLine { lastTyped = ended }
        var news = progress.active.observe(
            ended, advance: advance, texts, files: { terminal.text(ofFile: $0) }, in: console)
        if isBlind { news.removeAll { if case .advice = $0 { true } else { false } } }
        var events = [TutorEvent.commandEnded(ended)]
        if progress.stepIndex != ended.step { passOverSetUp() }
        if command?.isOwn == false, result.exitCode ?? 0 != 0 {
            events += stumble(.error, over: result.output, at: ended.step)
        }
        // Put the lab's events last, because they may end with a task or a question.
        events += .of(TutorEvent.notes, gapReporter.remarks(on: ended, at: terminal)) + news
        noteStart()
        if terminal.hasEnded, !name.isEmpty { session.control.terminal = "" }
        // If the same line has finished a step, do not apply `hint`, `solution` or `skip` to the
        // next step. The learner meant the step that was on the screen.
        let isOtherStep = progress.stepIndex != ended.step && progress.step != nil
        for request in progress.takeRequests() {
            events +=
                isOtherStep && [.hint, .solution, .skip].contains(request.word)
                ? .note(texts.doneMeanwhile(request.word))
                : respond(to: request, hasNews: !news.isEmpty)
        }
        return events
    }

    func slips(at terminal: SessionTerminal) -> SlipFinder {
        SlipFinder(session: session, terminal: terminal, lab: progress.active.lab)
    }

    /// Returns an event that records a learner's mistake for the teacher. The event quotes the
    /// first of `lines` that starts with "error", or else the last line.
    package func stumble(_ kind: Stumble.Kind, over lines: [String], at step: Int) -> [TutorEvent] {
        let lines = lines.map(\.trimmed).filter { !$0.isEmpty }
        guard let lab = progress.lab,
            let line = lines.first(where: { $0.lowercased().hasPrefix("error") }) ?? lines.last
        else { return [] }
        return [.stumble(Stumble(lab: lab, step: step, kind: kind, text: String(line.prefix(200))))]
    }

    /// Returns the texts that the learner has written since the last command was checked. A text
    /// comes from an editor, from the request body of an outside client, or from a workspace file
    /// that a program has just read.
    private func takeWritten() -> [String] {
        let entries = session.inputLog[min(judgedEntries, session.inputLog.count)...]
        judgedEntries = session.inputLog.count
        var edits: [FileEdit] = []
        var opened = session.editor.openedFiles[...]
        for entry in entries.reversed() {
            switch entry.input {
            case .editor(let saved):
                edits.append(FileEdit(from: opened.popLast()?.contents ?? [], to: saved ?? []))
            case .file(_, let bytes): edits.append(FileEdit(from: [], to: bytes ?? []))
            // Consider only POST and PATCH requests. A PUT mostly repeats what the client has read.
            case .client(let sent):
                guard case .request(let asked) = sent.input,
                    ["POST", "PATCH"].contains(asked.method)
                else { break }
                edits.append(FileEdit(from: [], to: asked.body))
            default: break
            }
        }
        return (edits + session.home.takeNewlyRead()).map(\.writtenText)
    }
}
