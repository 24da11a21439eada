import ArgumentParser
import Labs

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
    @Option(help: "Go on with this attempt, as `kubarium attempts N` numbers them.")
    var attempt: Int?
    @OptionGroup var session: SessionOptions
    @OptionGroup var kept: KeptOptions
    @OptionGroup var language: LanguageOptions
    @OptionGroup var terminal: TerminalOptions

    func validate() throws {
        try kept.validate(with: session)
        if continues || attempt != nil,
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
        let start: SessionRunner.Start =
            attempt.map { .attempt($0) } ?? (continues ? .unfinished : .ask)
        try MainActor.assumeIsolated {
            try SessionRunner(options, kept, language, screen, library: library).run(
                lab: found, from: start)
        }
    }
}

/// Options for saving a session, shared by the commands that open a prompt.
struct KeptOptions: ParsableArguments {
    @Option(help: "Write a proof of the session to this file, after each command.")
    var proof: String?
    @OptionGroup var state: StateOptions

    func validate(with session: SessionOptions) throws {
        if proof != nil, session.isKept {
            throw ValidationError("--proof needs a fresh cluster, not one of --data-dir or --store")
        }
    }
}
