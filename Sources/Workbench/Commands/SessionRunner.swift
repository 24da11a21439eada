import HostTerminal
import Interaction
import Judging
import LabPrompt
import Migration
import PageBridge
import Platform
import SavedWork
import Tutor
import Cluster
import ArgumentParser
import Foundation
import Labs
import Phrases
import REPL
import Session
import Grading
import UserFiles

/// Opens a session and lets a person, or a pipe, type into it.
///
/// The prompt and its callbacks run on the main thread, which `main` never leaves.
@MainActor
struct SessionRunner {
    /// Where a session starts in a lab.
    enum Start: Sendable {
        /// At the first step, unless the learner chooses to continue an unfinished attempt.
        case ask
        case unfinished
        case attempt(Int)
        /// Resumes the unfinished attempt (outside exams) or else the latest one. With no attempt, starts a new one.
        case latest
    }

    /// Where the learner types.
    enum Place {
        /// At a terminal, or through a pipe.
        case terminal(TerminalOptions)
        /// In a page. `isAlone` is true for `kubarium web`, and false in a class.
        case seat(isAlone: Bool)
    }

    private let options: SessionOptions
    private let kept: KeptOptions
    private var language: LanguageOptions
    private let place: Place
    /// The labs, if any are installed. Without labs, the session still provides a cluster.
    private var library: LabLibrary?
    private let profile: Profile?
    var bridge: BridgeOptions?
    var downloads: DownloadOptions?
    var programs: ProgramOptions?
    /// Set if the lab is done on real Kubernetes.
    var real: RealCluster?
    /// The number of the task to review from the last exam.
    var reviewedTask: Int?
    /// The recording to replay before the first prompt, if no lab is opened.
    var prelude: SessionRecording?

    init(
        _ options: SessionOptions, _ kept: KeptOptions, _ language: LanguageOptions,
        _ place: Place, library: LabLibrary? = nil, profile: Profile? = nil
    ) {
        self.profile = profile
        self.library = library ?? (try? language.library())
        self.options = options
        self.kept = kept
        self.language = language
        self.place = place
    }

    private var isSeat: Bool { if case .seat = place { true } else { false } }

    private var isTerminal: Bool { !isSeat && isatty(STDIN_FILENO) == 1 }

    private func warn(_ sentence: String) {
        let line = "kubarium: \(sentence)\n"
        if isSeat { SeatFrontend.write(line) } else { StandardError.write(line) }
    }

    func run(lab: Lab?, from start: Start = .ask) throws {
        // Check the proof's path now, because a failure at the end would lose the whole session's work.
        try proof?.checkPlace()
        try bridge?.check()
        // A seat always begins with the learner's own cluster, and opens labs from there.
        guard let lab, !isSeat, let attempt = try attempt(at: lab, start) else {
            return try run(lab: lab, continuing: nil)
        }
        // A resumed attempt keeps its original language, unless `--lang` is given.
        var runner = self
        runner.language.lang = language.lang ?? attempt.recording.language
        runner.library?.language = runner.language.language
        let isSame = runner.language.language == language.language
        try runner.run(
            lab: isSame ? lab : (try? runner.library?.lab(lab.name)) ?? lab, continuing: attempt)
    }

    /// Whether the session runs on a teacher's computer, where the class word is secret.
    private var isInClass: Bool { if case .seat(isAlone: false) = place { true } else { false } }

    /// The file of `--proof`.
    private var proof: OutputFile? {
        kept.proof.map { OutputFile(path: $0, kind: .proof, texts: language.texts) }
    }

    private func run(lab: Lab?, continuing attempt: Attempts.Kept?) throws {
        // Snapshots are not possible if the process has other threads, or if the cluster is persistent.
        if isTerminal, bridge?.kubeconfig == nil, real == nil, !options.isKept {
            SnapshotKeeper.start()
        }
        let (host, interact) = try frontend()
        if let warning = kept.state.store?.load().warning { warn(warning) }
        let labSession = try open(
            attempt?.recording ?? prelude ?? recording(for: isSeat ? nil : lab), on: host)
        if let proof, !proof.isStream, proof.text != nil {
            warn(language.texts.goesToTrash(proof.path))
        }
        let bridge = try bridge?.open()
        defer { bridge?.close() }
        if let bridge {
            labSession.open(
                bridge.bridge,
                saying: language.texts.bridgeIsOpen(
                    bridge.server, file: bridge.file, context: bridge.context))
        }
        if isTerminal, lab == nil, reviewedTask == nil, prelude == nil {
            let width = WindowSize.current.width
            print(OwnLines.wrapped(language.texts.welcome(to: profile), to: width))
        }
        if isTerminal, attempt != nil {
            print(Texts.mark + language.texts.wentOn(labSession.commands.count))
        }
        fflush(nil)
        if let learner = options.learner {
            labSession.noteLearnersSeed(options.chosenSeed)
            if !isInClass, let word = options.classWord { enrol(learner, with: word) }
            try? kept.state.store?.remember(learner: learner)
        }
        if let attempt { labSession.resume(attempt) }
        if let reviewedTask { labSession.begin(withReviewOf: reviewedTask) }
        var settings = InteractiveSession.Settings()
        settings.lab = attempt == nil ? lab : nil
        settings.showsTask = attempt != nil && lab != nil
        settings.isAlone = isSeat && !isInClass
        settings.history = kept.state.folder.map(HistoryFile.init(folder:))
        if isSeat || isTerminal { settings.labs = (try? language.library())?.labels ?? [] }
        let code = interact(labSession, settings)
        labSession.save()
        if let proof, proof.isStream {
            try proof.write(labSession.proof.rendered, cause: "--proof")
        }
        throw ExitCode(labSession.isFileSaved ? code : 1)
    }

    /// Returns the host for the session, and the function that runs the session until it ends.
    private func frontend() throws(Failure) -> (
        host: any SessionHost, run: (LabSession, InteractiveSession.Settings) -> Int32
    ) {
        guard case .terminal(let screen) = place else {
            let seat = SeatFrontend()
            return (seat.host, seat.run)
        }
        let link = try screen.picture.link(in: language.texts.language)
        if isTerminal {
            let terminal = TerminalFrontend(screen.appearance, link: link)
            return (terminal.host, { terminal.run($0, settings: $1) })
        }
        let pipe = PipeHost(write: StandardOutput.show)
        return (
            pipe,
            { labSession, settings in
                if settings.showsTask { labSession.showTask() }
                return PipedSession(labSession, host: pipe).runStandardInput(lab: settings.lab)
            }
        )
    }

    /// Saves the name and the class word. Warns about a new combination, which may be a typo.
    private func enrol(_ learner: String, with word: String) {
        guard let store = kept.state.store, let seed = options.chosenSeed else { return }
        if let last = store.enrolments.last, store.enrolment(with: seed) == nil {
            warn(language.texts.otherEnrolment(last))
        }
        try? store.remember([Enrolment(learner: learner, word: word, seed: seed)])
    }

    /// Returns the attempt at `lab` to continue. With `--learner`, prefers an attempt with that learner's seed.
    private func unfinished(among attempts: Attempts, at lab: Lab) -> Int? {
        guard options.learner != nil, !lab.hasFixedSeed else { return attempts.unfinished }
        return attempts.unfinished {
            (try? attempts.session($0))?.recording.seed == options.chosenSeed
        }
            ?? attempts.unfinished
    }

    /// Returns the places where the learner's work is kept, as selected by the command-line options.
    private func environment() throws(Failure) -> SessionEnvironment {
        var environment = SessionEnvironment(
            store: kept.state.store, workspace: try options.openWorkspace(),
            judge: Judge.ofProofs(
                library, language.texts, keepsScreen: true, convertAndJudge: Migrator.verdict),
            wallClock: StateOptions.now)
        environment.learner = options.learner
        environment.trash = isInClass ? nil : .standard
        if isTerminal { environment.startFolder = try? Workspace(path: ".") }
        if !isSeat {
            environment.isOnOwnComputer = true
            environment.downloads = try downloads?.source(state: kept.state)
            environment.programs = try programs?.source(in: environment.workspace)
            environment.optionsToContinue =
                (options.workspace.map { ["--workspace", $0] } ?? [])
                + (programs?.allowProgram ?? []).flatMap { ["--allow-program", $0] }
        }
        environment.proofOutput = proof.map {
            $0.isStream ? .stream : .file(SessionFile(path: $0.path, cause: "--proof"))
        }
        if !isInClass, let learner = options.learner, let word = options.classWord {
            environment.seedNote = language.texts.gradedWithWord(word, learner: learner)
        }
        return environment
    }

    private func open(_ recording: SessionRecording, on host: any SessionHost) throws(Failure)
        -> LabSession
    {
        let environment = try environment()
        let storage: ClusterStorage = if let real { .real(real) } else { try options.storage() }
        if options.topology.holdsManyPods { LargeHeap.prepare() }
        do {
            var texts = language.texts
            texts.isBesideLesson = isSeat
            var workbench = LabWorkbench(library: library, texts: texts)
            if !host.isReadAloud {
                let write: (@Sendable (String) -> Void)? =
                    if isSeat { { SeatFrontend.write($0) } } else { nil }
                let start = ProgressBar("start", write: write)
                let replay = ProgressBar("replay", write: write)
                workbench.onBoot = { start.show($0, of: $1) }
                workbench.onReplay = { replay.show($0, of: $1) }
            }
            return try LabSession(
                workbench, recording: recording, storage: storage, host: host,
                environment: environment)
        } catch { throw Failure("\(error)", code: 1) }
    }

    private func recording(for lab: Lab?) -> SessionRecording {
        let pace = options.pace ?? (isTerminal || isSeat ? .real : .instant)
        if var prelude = lab?.prelude {
            prelude.pace = pace
            return prelude
        }
        let profile = lab?.profile ?? profile
        // The seed of a drill or an exam task is part of its name.
        var recording = SessionRecording(
            seed: (lab?.hasFixedSeed == true ? nil : options.chosenSeed) ?? lab?.seed
                ?? Session.Defaults.seed,
            nodeCount: profile?.topology.nodeCount ?? options.nodeCount,
            etcdMembers: profile?.topology.etcdMembers ?? options.etcdMembers ?? lab?.etcdMembers
                ?? 1,
            pace: pace)
        recording.profile = profile
        recording.options = lab.flatMap { $0.options.isEmpty ? nil : $0.options } ?? options.cluster
        return recording
    }

    /// Returns the attempt to resume, or nil to start a new attempt.
    private func attempt(at lab: Lab, _ start: Start) throws(Failure) -> Attempts.Kept? {
        switch start {
        case .ask:
            guard isTerminal, !options.isKept, real == nil,
                let attempts = kept.state.store?.attempts(at: lab),
                let number = unfinished(among: attempts, at: lab)
            else { return nil }
            do {
                var attempt = try attempts.session(number)
                guard let recording = options.continuing(attempt.recording) else { return nil }
                attempt.recording = recording
                sayOwner(of: number, at: lab)
                return Question.isYes(language.texts.goOn, language.texts) ? attempt : nil
            } catch {
                warn("\(error)")
                return nil
            }
        case .latest:
            let attempts = kept.state.store?.attempts(at: lab)
            let unfinished = lab.isExam ? nil : attempts?.unfinished
            guard let number = unfinished ?? attempts?.latest else { return nil }
            return try attempt(at: lab, .attempt(number))
        case .unfinished:
            let attempts = try kept.state.requiredStore().attempts(at: lab)
            guard let number = unfinished(among: attempts, at: lab) else {
                let word = library?.argument(for: lab) ?? lab.name
                throw Failure(
                    language.texts.nothingToContinue(word, hasWork: !attempts.proofs.isEmpty),
                    code: 1)
            }
            return try attempt(at: lab, .attempt(number))
        case .attempt(let number):
            let attempts = try kept.state.requiredStore().attempts(at: lab)
            guard attempts.numbers.contains(number) else {
                throw Failure(
                    "lab \(lab.label) has no attempt \(number) that can go on; "
                        + "see: kubarium attempts \(lab.label)", code: 1)
            }
            var attempt: Attempts.Kept
            do { attempt = try attempts.session(number) } catch {
                throw Failure(error.description, code: 1)
            }
            // Skip this check for a drill or an exam task, whose name alone determines the cluster.
            if lab.drill == nil {
                attempt.recording = try options.requireContinuing(attempt.recording)
            }
            sayOwner(of: number, at: lab)
            return attempt
        }
    }

    /// Prints the owner of the continued attempt, if known, because learners may share this computer.
    private func sayOwner(of number: Int, at lab: Lab) {
        guard lab.drill == nil, let store = kept.state.store else { return }
        let attempts = store.attempts(at: lab)
        let enrolment = attempts.seed(ofAttempt: number).flatMap(store.enrolment(with:))
        guard let owner = enrolment?.learner ?? attempts.owners[number] else { return }
        let word = library?.argument(for: lab) ?? lab.name
        let note = language.texts.attemptIsOf(owner, number, lab: word)
        warn(note)
    }
}
