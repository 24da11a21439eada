import ArgumentParser
import Foundation
import Labs
import Phrases
import Session
import Userland
import WhatIf

/// `kubarium what-if PATH...`: simulates events on the user's manifests while traffic is running.
struct WhatIfCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "what-if",
        abstract: "See whether your Services lose requests in a rollout, a drain or a failure.",
        discussion:
            "Exit codes: 0 no finding, 1 a finding, 2 bad input, 3 no finding, but a part was not judged."
    )

    enum Format: String, ExpressibleByArgument, CaseIterable { case text, json }

    @Argument(
        help: "Manifests, folders of them, kustomizations or charts; - is standard input.",
        completion: .file())
    var paths: [String]
    @Option(
        help: ArgumentHelp(
            "Only these, with commas: \(TrialEvent.allCases.map(\.rawValue).joined(separator: ", ")).",
            valueName: "names"))
    var events: String?
    @Option(
        help: ArgumentHelp("Send traffic only to these Services, with commas.", valueName: "names"))
    var services: String?
    @Option(
        name: .shortAndLong,
        help: ArgumentHelp("The namespace of the objects that name none.", valueName: "name"))
    var namespace = Setup().namespace
    @Option(
        help: "How many nodes the cluster has, the control plane's included: 2 to 50; usually 4.")
    var nodes: Int?
    @Option(
        name: [.long, .customShort("f")],
        help: ArgumentHelp("A values file for the chart; may be repeated.", valueName: "file"),
        completion: .file())
    var values: [String] = []
    @Option(help: ArgumentHelp("A value for the chart; may be repeated.", valueName: "key=value"))
    var set: [String] = []
    @Option(help: ArgumentHelp("How long a stand-in takes until it listens.", valueName: "time"))
    var start = StandInHabits().startText
    @Option(
        help: ArgumentHelp(
            "What a stand-in does on SIGTERM: finish, exit or ignore.", valueName: "habit"))
    var onSigterm = StandInHabits().onSigterm.rawValue
    @Option(help: "The same seed gives the same report.")
    var seed = Setup().seed
    @Option(help: "The form of the report.")
    var format = Format.text
    @Option(
        help: ArgumentHelp(
            "Open the prompt at the moment of a finding, as in web:rollout.",
            valueName: "service:event"))
    var open: String?
    @OptionGroup var language: LanguageOptions
    @OptionGroup var terminal: TerminalOptions

    func validate() throws {
        if let nodes, !Setup.nodeCounts.contains(nodes) {
            throw ValidationError("--nodes is 2 to 50")
        }
        if namespace.isEmpty { throw ValidationError("--namespace needs a name") }
        if open == nil, terminal.picture.page { throw ValidationError("--page needs --open") }
        if open != nil, format != .text { throw ValidationError("--open excludes --format") }
        if open != nil, paths.contains("-") {
            throw ValidationError(
                "--open needs the keyboard; save the manifests to a file, and name it")
        }
    }

    func run() throws {
        do {
            let study = try Study(setup())
            if let open { return try openPrompt(at: open, of: study) }
            let report = try study.report()
            // `--open` cannot read the manifests from standard input.
            let call = paths.contains("-") ? nil : Self.call
            print(
                format == .json ? report.json(command: call) : report.text(command: call),
                terminator: "")
            if report.findingCount > 0 { throw ExitCode(1) }
            if !report.isComplete { throw ExitCode(3) }
        } catch let error as InputError { throw Failure(error.message) }
    }

    private func setup() throws(Failure) -> Setup {
        var setup = Setup()
        setup.paths = paths
        setup.valuesFiles = values
        setup.settings = set
        if let events {
            let chosen = try Self.words(events).map(Self.event)
            setup.events = TrialEvent.allCases.filter(chosen.contains)
            if chosen.isEmpty { throw Failure("--events needs the name of an event") }
        }
        setup.services = Self.words(services ?? "")
        setup.namespace = namespace
        do { setup.habits = try StandInHabits(start: start, onSigterm: onSigterm) } catch {
            throw Failure(error.message)
        }
        setup.chosenNodeCount = nodes
        setup.seed = seed
        setup.language = language.language
        return setup
    }

    private static func words(_ list: String) -> [String] {
        list.split { $0 == "," || $0 == " " }.map(String.init)
    }

    private static func event(_ name: String) throws(Failure) -> TrialEvent {
        guard let event = TrialEvent(rawValue: name) else {
            let names = TrialEvent.allCases.map(\.rawValue).joined(separator: ", ")
            throw Failure("there is no event \(name); the events are: \(names)")
        }
        return event
    }

    /// The command line, without `--format`.
    private static var call: String {
        let line = (["kubarium"] + CommandLine.arguments.dropFirst().map(LabLibrary.quoted))
        return line.joined(separator: " ").replacing(#/ --format[ =]\w+/#, with: "")
    }

    private func openPrompt(at place: String, of study: Study) throws {
        let (target, name) = place.halves(at: ":") ?? (place, "")
        let prelude = try study.session(showing: target, in: name.isEmpty ? nil : Self.event(name))
        let greeting = Phrase(
            "The cluster stands at that moment. Look with `traffic`, `kubectl get pods -A -o wide` and `why`; `sleep 10` goes on.",
            "集群停在了那一刻。可以用 `traffic`、`kubectl get pods -A -o wide` 和 `why` 查看；`sleep 10` 让时间继续。")
        print(Texts.mark + greeting.text(in: language.language))
        let options = try SessionOptions.parse([])
        let kept = try KeptOptions.parse(["--no-state"])
        try MainActor.assumeIsolated { [language, terminal] in
            var runner = SessionRunner(options, kept, language, .terminal(terminal))
            runner.prelude = prelude
            try runner.run(lab: nil)
        }
    }
}
