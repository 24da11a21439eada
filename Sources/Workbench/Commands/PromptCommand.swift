import Practice
import Session
import Tutor
import Foundation
import Cluster
import ArgumentParser
import Labs

/// `kubarium`: a prompt on a fresh cluster.
struct PromptCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "prompt", abstract: "Open the prompt on a fresh cluster (the default).")

    @Option(
        help:
            "Start with the machines, add-ons and objects of a profile: minikube, bare, ha, upgrade, document, killercoda, killercoda-1node, killercoda-1node-4gb, or a file.",
        completion: .profiles)
    var profile: String?

    @OptionGroup var session: SessionOptions
    @OptionGroup var kept: KeptOptions
    @OptionGroup var language: LanguageOptions
    @OptionGroup var bridge: BridgeOptions
    @OptionGroup var downloads: DownloadOptions
    @OptionGroup var programs: ProgramOptions
    @OptionGroup var terminal: TerminalOptions

    func validate() throws {
        try kept.validate(with: session)
        if profile != nil, session.isKept || session.nodes != nil || session.etcdMembers != nil {
            throw ValidationError(
                "--profile makes a cluster of its own: it excludes --nodes, --etcd-members, --data-dir and --store"
            )
        }
    }

    /// Reads the profile called `word`. If no such profile comes with the labs, `word` is read as a file path.
    private func readProfile(_ word: String) throws(Failure) -> Profile {
        let library = try? language.library()
        let names = library?.profileNames ?? []
        guard names.contains(word) || FileManager.default.fileExists(atPath: word) else {
            throw Failure(
                "there is no profile or file \(word); the profiles are: \(names.joined(separator: ", "))"
            )
        }
        let named = names.contains(word) ? library?.shared("profiles/\(word).yaml") : nil
        let text = try UserFile.text(named ?? word)
        do { return try Profile(parsing: text) } catch { throw Failure("\(word): \(error)") }
    }

    func run() throws {
        let options = session
        let kept = self.kept
        let language = self.language
        let screen = terminal
        let profile = try profile.map(readProfile)
        let bridge = bridge
        let downloads = downloads
        let programs = programs
        try MainActor.assumeIsolated {
            var runner = SessionRunner(options, kept, language, .terminal(screen), profile: profile)
            runner.bridge = bridge
            runner.downloads = downloads
            runner.programs = programs
            try runner.run(lab: nil)
        }
    }
}

extension LabLibrary {
    /// The profile names that `--profile` accepts in place of a file.
    var profileNames: [String] {
        let files = [root, home].compactMap(\.self).flatMap {
            (try? FileManager.default.contentsOfDirectory(atPath: $0 + "/labs/profiles")) ?? []
        }
        return Set(files).sorted().map { $0.replacing(".yaml", with: "") }
    }
}

/// `kubarium run N`: does a lab at the prompt.
struct RunCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "run", abstract: "Do lab N at the prompt.")

    @Argument(
        help:
            "The lab's number, as `kubarium labs` shows it, COURSE/NUMBER, a scenario's folder, a drill's name, or a file that `record` wrote.",
        completion: .labs)
    var lab: String
    @Flag(name: .customLong("continue"), help: "Go on with the unfinished session of this lab.")
    var continues = false
    @Option(help: "Go on with this attempt, as `kubarium attempts N` numbers them.")
    var attempt: Int?
    @OptionGroup var session: SessionOptions
    @OptionGroup var kept: KeptOptions
    @OptionGroup var language: LanguageOptions
    @OptionGroup var bridge: BridgeOptions
    @OptionGroup var downloads: DownloadOptions
    @OptionGroup var programs: ProgramOptions
    @OptionGroup var real: RealClusterOptions
    @OptionGroup var terminal: TerminalOptions

    func validate() throws {
        try kept.validate(with: session)
        if real.cluster != nil {
            try session.requireOwnCluster(for: "--cluster")
            let isSimulated =
                continues || attempt != nil || kept.proof != nil || bridge.kubeconfig != nil
                || session.pace != nil || session.chosenSeed != nil || terminal.picture.page
            guard !isSimulated else {
                throw ValidationError(
                    "a real cluster cannot be replayed or paced: --cluster excludes --continue, --attempt, --proof, --kubeconfig, --pace, --seed, --learner and --page"
                )
            }
        }
        if continues || attempt != nil,
            session.isKept || session.nodes != nil || session.etcdMembers != nil
                || session.seed != nil
        {
            throw ValidationError(
                "--continue takes seed, nodes and etcd members from the unfinished session; leave out the options that set them, such as --seed"
            )
        }
    }

    func run() throws {
        let (library, found) = try language.lab(lab)
        if found.isStaged {
            try session.requireOwnCluster(for: "this lab")
        }
        if found.hasFixedSeed, session.seed ?? found.seed != found.seed {
            throw ValidationError("this lab has a seed of its own: leave out --seed")
        }
        if found.isExam || found.drill != nil && !kept.state.noState,
            let refusal = try kept.state.examRunner(library).refusal(toOpen: found)
        {
            throw Failure(refusal, code: 1)
        }
        let options = session
        let kept = self.kept
        let language = self.language
        let screen = terminal
        let start: SessionRunner.Start =
            attempt.map { .attempt($0) } ?? (continues ? .unfinished : .ask)
        func run(_ lab: Lab, on real: RealCluster?) throws {
            try MainActor.assumeIsolated { [bridge, downloads, programs] in
                var runner = SessionRunner(
                    options, kept, language, .terminal(screen), library: library)
                runner.bridge = bridge
                runner.real = real
                runner.downloads = downloads
                runner.programs = programs
                try runner.run(lab: lab, from: start)
            }
        }
        guard real.cluster != nil else { return try run(found, on: nil) }
        // Check the workspace first, so that an error leaves the real cluster unchanged.
        _ = try session.openWorkspace()
        try real.withNamespace(
            for: found, of: library, language.texts, takesInterrupt: isatty(STDIN_FILENO) != 1, run)
    }
}

/// Options for saving a session, shared by the commands that open a prompt.
struct KeptOptions: ParsableArguments {
    @Option(
        help: "Write a proof of the session to this file, after each command.", completion: .file())
    var proof: String?
    @OptionGroup var state: StateOptions

    func validate(with session: SessionOptions) throws {
        if proof != nil, session.isKept {
            throw ValidationError("--proof needs a fresh cluster, not one of --data-dir or --store")
        }
    }
}
