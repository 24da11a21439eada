import ArgumentParser
import Foundation
import Labs
import REPL
import Session

/// `kubarium`: a prompt on a fresh cluster.
struct PromptCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "prompt", abstract: "Open the prompt on a fresh cluster (the default).")

    @OptionGroup var session: SessionOptions
    @OptionGroup var kept: KeptOptions
    @OptionGroup var language: LanguageOptions
    @OptionGroup var terminal: TerminalOptions

    func validate() throws { try kept.validate(with: session) }

    func run() throws {
        let (options, kept, language, screen) = (session, self.kept, self.language, terminal)
        try MainActor.assumeIsolated {
            try SessionRunner(options, kept, language, screen).run(lab: nil)
        }
    }
}

/// `kubarium run N`: does a lab at the prompt.
struct RunCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "run", abstract: "Do lab N at the prompt.")

    @Argument(help: "The lab's number, as `kubarium labs` shows it, or a file that `record` wrote.")
    var lab: String
    @Flag(name: .customLong("continue"), help: "Go on with the unfinished session of this lab.")
    var continues = false
    @OptionGroup var session: SessionOptions
    @OptionGroup var kept: KeptOptions
    @OptionGroup var language: LanguageOptions
    @OptionGroup var terminal: TerminalOptions

    func validate() throws {
        try kept.validate(with: session)
        if continues,
            session.isKept || session.nodes != nil || session.etcdMembers != nil
                || session.chosenSeed != nil
        {
            throw ValidationError(
                "--continue takes seed, nodes and etcd members from the unfinished session")
        }
    }

    func run() throws {
        let (library, found) = try language.lab(lab)
        let (options, kept, language, screen) = (session, self.kept, self.language, terminal)
        let continues = self.continues
        try MainActor.assumeIsolated {
            try SessionRunner(options, kept, language, screen, library: library).run(
                lab: found, continues: continues)
        }
    }
}

/// Options for saving a session, shared by the commands that open a prompt.
struct KeptOptions: ParsableArguments {
    @Option(help: "Write a proof of the session to this file when it ends.")
    var proof: String?
    @OptionGroup var state: StateOptions

    func validate(with session: SessionOptions) throws {
        if proof != nil, session.isKept {
            throw ValidationError("--proof needs a fresh cluster, not one of --data-dir or --store")
        }
    }
}

/// Opens a session and lets a person, or a pipe, type into it.
///
/// `main` has not left the main thread; the prompt and its callbacks stay there, too.
@MainActor
private struct SessionRunner {
    private let options: SessionOptions
    private let kept: KeptOptions
    private let language: LanguageOptions
    private let isTerminal = isatty(STDIN_FILENO) == 1

    private let appearance: Appearance
    private let picture: PageOptions
    /// Without labs there is still a cluster to play with.
    private let library: LabLibrary?

    init(
        _ options: SessionOptions, _ kept: KeptOptions, _ language: LanguageOptions,
        _ screen: TerminalOptions, library: LabLibrary? = nil
    ) {
        self.library = library ?? (try? language.library())
        (self.options, self.kept, self.language) = (options, kept, language)
        (appearance, picture) = (screen.appearance, screen.picture)
    }

    func run(lab: Lab?, continues: Bool = false) throws {
        let proof = kept.proof.map { OutputFile(path: $0, kind: .proof, texts: language.texts) }
        // A refusal at the end would cost the whole session.
        try proof?.checkPlace()
        let page = try picture.feed()
        let store = kept.state.store
        let warning = store?.load().warning
        if let warning { StandardError.write("kubarium: \(warning)\n") }
        // An unfinished session is asked about, and never replaced by a look into the lab.
        let isKept = lab.map { store?.hasSession(of: $0) ?? false } ?? false
        let continues =
            continues
            || isTerminal && isKept && !options.isKept && options.chosenSeed == nil
                && Question.isYes(language.texts.goOn)
        let recording = try recording(lab, store, continues)
        let labSession: LabSession
        do {
            var workbench = LabWorkbench(
                library: library, texts: language.texts, topology: options.topology)
            let bar = ProgressBar("start")
            workbench.onBoot = { bar.show($0, of: $1) }
            labSession = try LabSession(
                workbench,
                recording: recording, storage: try options.storage(),
                workspace: try options.workspace.map { try Workspace(path: $0) }, store: store,
                onShown: isTerminal ? PromptLoop.printer(appearance) : StandardOutput.show)
        } catch { throw Failure("\(error)", code: 1) }
        announce(lab, labSession, continues)
        let opened = continues ? nil : lab
        let code =
            isTerminal
            ? promptLoop(labSession, page).run(lab: opened, showsTask: continues)
            : PipedSession(labSession, show: StandardOutput.show)
                .run(lines: StandardInputLines(), lab: opened)
        try proof?.write(labSession.proof.rendered)
        throw ExitCode(code)
    }

    private func promptLoop(_ labSession: LabSession, _ page: PageFeed?) -> PromptLoop {
        let labs = ((try? language.library())?.readableLabs().labs ?? []).map { String($0.number) }
        let folder = ProgressStore.folder(environment: ProcessInfo.processInfo.environment)
        let history = kept.state.noState ? nil : folder.map(HistoryFile.init(folder:))
        return PromptLoop(
            labSession, labs: labs, appearance: appearance, history: history, page: page)
    }

    private func recording(
        _ lab: Lab?, _ store: ProgressStore?, _ continues: Bool
    ) throws(Failure) -> SessionRecording {
        guard continues, let lab else {
            return SessionRecording(
                seed: options.chosenSeed ?? lab?.seed ?? Session.Defaults.seed,
                nodeCount: options.nodeCount,
                etcdMembers: options.etcdMembers ?? lab?.etcdMembers ?? 1,
                pace: options.pace ?? (isTerminal ? .real : .instant))
        }
        guard let store else { throw Failure("without state (--no-state) nothing is kept") }
        do { return try store.session(of: lab) } catch { throw Failure(error.description, code: 1) }
    }

    private func announce(
        _ lab: Lab?, _ labSession: LabSession, _ continues: Bool
    ) {
        guard isTerminal else { return }
        if lab == nil {
            print(language.texts.welcome)
        } else if continues {
            print("## " + language.texts.wentOn(labSession.commands.count))
        }
    }
}
