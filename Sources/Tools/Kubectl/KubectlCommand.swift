import Client
import Encoding
import GoCommandLine
import Simulation

/// The entry point: runs one kubectl command line.
///
/// ```
/// words ─▶ CommandResolution ─▶ FlagParser ─▶ Invocation ─▶ the command's body
///                                                              │
///          exit code ◀── KubectlError.report on stderr ◀───────┘
/// ```
package enum KubectlCommand {
    /// Runs `kubectl <arguments>` and gives its exit code; 130 after Ctrl-C (the task is cancelled).
    package static func run(
        _ arguments: [String], in environment: KubectlEnvironment
    ) async -> Int32 {
        await run(arguments, in: environment, onFlagRead: nil)
    }

    /// The names of kubectl's commands, as its help lists them.
    package static var commandNames: [String] { CommandTree.root.subcommands.map(\.name) }

    /// The indices of the words that are flag values. For `get -n web po`, the only such index is 2.
    package static func flagValues(in words: [String]) -> Set<Int> {
        let flags = CommandResolution(CommandTree.root, words).command.flags + GlobalFlags.all
        var values: Set<Int> = []
        for (index, word) in words.enumerated() where !values.contains(index) {
            if word == "--" { break }
            if CommandResolution.takesNext(word, flags) { values.insert(index + 1) }
        }
        return values
    }

    /// Runs kubectl, and calls `onFlagRead` with the name of each flag that the command reads.
    static func run(
        _ arguments: [String], in environment: KubectlEnvironment,
        onFlagRead: (@Sendable (String) -> Void)?
    ) async -> Int32 {
        do {
            try await start(arguments, environment, onFlagRead)
            return 0
        } catch {
            if Task.isCancelled { return 130 }
            // Standard error may be closed. The exit code is the same in that case.
            try? await environment.standardError.write(TerminalText.escaped(error.report))
            return error.exitCode
        }
    }

    private static func start(
        _ arguments: [String], _ environment: KubectlEnvironment,
        _ onFlagRead: (@Sendable (String) -> Void)?
    ) async throws(KubectlError) {
        let resolution = CommandResolution(CommandTree.root, arguments)
        let command = resolution.command
        if resolution.path == CommandTree.root.name, let word = arguments.first,
            !word.hasPrefix("-")
        {
            // cobra looks for the command before it reads a flag.
            let parsed = try FlagParser(GlobalFlags.all, command: resolution.path).parse(
                [word], onRead: nil)
            return try await showGroup(
                command, Invocation(environment, path: resolution.path, parsed, own: []))
        }
        if let reason = command.refusal {
            throw .message("\(resolution.path) is not supported by Kubarium: \(reason)")
        }
        let parser = FlagParser(command.flags + GlobalFlags.all, command: resolution.path)
        let parsed = try parser.parse(resolution.words, onRead: onFlagRead)
        let invocation = Invocation(
            environment, path: resolution.path, parsed, own: command.flags.map(\.name))
        if parsed.values.bool("help") {
            return try await invocation.print(HelpText.of(command, path: resolution.path))
        }
        for warning in parsed.warnings { try await invocation.printError(warning + "\n") }
        if resolution.words.prefix(while: { $0 != "--" }).contains("--dry-run") {
            let warning = "--dry-run is deprecated and can be replaced with --dry-run=client."
            try await invocation.printError(
                Klog.line(.warning, at: invocation.now, "helpers.go:731", warning) + "\n")
        }
        guard let body = command.body else { return try await showGroup(command, invocation) }
        let missing = command.required.filter { !parsed.values.isSet($0) }
        if !missing.isEmpty {
            let names = missing.map { "\"\($0)\"" }.joined(separator: ", ")
            throw .message("required flag(s) \(names) not set")
        }
        TypedWork.noteSubcommand(resolution.path.parts(between: " ").dropFirst())
        try await body(invocation)
        try invocation.failOnWarnings()
    }

    /// Handles a command group: prints its subcommands, or an error for an unknown one.
    private static func showGroup(
        _ command: CommandSpec, _ invocation: Invocation
    ) async throws(KubectlError) {
        guard let word = invocation.arguments.first else {
            return try await invocation.print(HelpText.of(command, path: invocation.commandPath))
        }
        guard command.name == "kubectl" else {
            throw invocation.usage("unknown command \"\(word)\"")
        }
        var text = "unknown command \"\(word)\" for \"kubectl\""
        let near = Suggestion.near(word, among: command.subcommands.map(\.name))
        if !near.isEmpty {
            text += "\n\nDid you mean this?\n" + near.map { "\t\($0)\n" }.joined()
        }
        throw .message(text)
    }
}
