import Encoding
package import Etcd
import GoCommandLine
package import Simulation

/// etcdctl 3.6: reads the command line, finds the command, runs it.
package enum EtcdctlCommand {
    /// Runs etcdctl against one store, which answers on port 2379 of any host.
    ///
    /// Returns the exit code. To end a `watch`, cancel the task.
    package static func run(
        arguments: [String], environment: [String: String] = [:], store: any EtcdService,
        input: (any ByteSource)? = nil, output: any ByteSink, error: any ByteSink,
        machine: (any EtcdctlMachine)? = nil, simulation: Simulation
    ) async -> Int32 {
        await run(
            arguments: arguments, environment: environment, input: input, output: output,
            error: error, machine: machine, simulation: simulation
        ) { endpoint throws(EtcdConnectionError) in
            guard endpoint.hostAndPort.hasSuffix(":2379") else {
                throw .unreachable(
                    "transport: Error while dialing: dial tcp \(endpoint.hostAndPort): "
                        + "connect: connection refused")
            }
            return store
        }
    }

    /// Runs etcdctl. `resolve` finds the store behind each endpoint, or says why there is none.
    ///
    /// `arguments` excludes the program's name. `input` and `machine` are nil if nothing can be read or written.
    /// `version` is the version that the program reports. If an environment variable still has its value from
    /// `presets`, the corresponding flag may override it.
    package static func run(
        arguments: [String], environment: [String: String] = [:], presets: [String: String] = [:],
        input: (any ByteSource)? = nil, output: any ByteSink, error: any ByteSink,
        machine: (any EtcdctlMachine)? = nil, simulation: Simulation,
        version: String = Defaults.version,
        resolve: @escaping EtcdResolver
    ) async -> Int32 {
        let invocation = Invocation(
            environment: environment, presets: presets, input: input, output: output, error: error,
            machine: machine, simulation: simulation, version: version,
            resolve: resolve)
        do throws(Exit) {
            try await invocation.run(arguments)
            return 0
        } catch {
            // If standard error is closed, there is no way to report that.
            try? await invocation.error.write(error.text)
            return error.status
        }
    }
}

/// One command line with its environment and streams.
private struct Invocation: Sendable {
    let environment: [String: String]
    let presets: [String: String]
    let input: (any ByteSource)?
    let output: any ByteSink
    let error: any ByteSink
    let machine: (any EtcdctlMachine)?
    let simulation: Simulation
    let version: String
    let resolve: EtcdResolver

    func run(_ words: [String]) async throws(Exit) {
        switch try CommandLineTarget(words) {
        case .help(let text):
            try await show(text)
        case .command(let command, let words):
            guard let verb = command.verb else {
                throw Exit(.error, "etcdctl \(command.path) is not supported by Kubarium")
            }
            var flags = try await parse(words, for: command)
            if flags.bool("help") {
                try await show(Help.command(command))
                return
            }
            if command.path != "version" { try readEnvironment(into: &flags) }
            var session = Session(
                simulation: simulation, flags: flags, environment: environment, input: input,
                output: output, error: error, machine: machine, resolve: resolve,
                format: try outputFormat(flags), version: version)
            session.user = try await user(session)
            try await verb(session)
        }
    }

    private func show(_ text: String) async throws(Exit) {
        do { try await output.write(text) } catch { throw Exit(.brokenPipe, lines: "") }
    }

    /// Parses the flags. For an invalid flag, the usage goes to standard output and the reason to standard error.
    private func parse(
        _ words: [String], for command: CommandDescription
    ) async throws(Exit) -> ParsedFlags {
        do {
            return try ParsedFlags(
                words, flags: command.flags + globalFlags + [helpFlag(of: command.path)])
        } catch {
            try await show(Help.command(command))
            throw Exit(.error, lines: "Error: \(error.text)\n\n")
        }
    }

    /// The user from `--user name[:password]`; prompts for a missing password.
    private func user(_ session: Session) async throws(Exit) -> (name: String, password: String)? {
        let name = session.flags.string("user")
        let password = session.flags.string("password")
        if name.isEmpty { return nil }
        if !password.isEmpty { return (name, password) }
        let parts = name.split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
        if parts.count == 2 { return (String(parts[0]), String(parts[1])) }
        var lines = LineReader(input)
        return (name, try await session.askPassword("Password: ", &lines))
    }

    private func outputFormat(_ flags: ParsedFlags) throws(Exit) -> OutputFormat {
        guard let format = OutputFormat(rawValue: flags.string("write-out")) else {
            throw Exit(.badFeature, "unsupported output format")
        }
        return format
    }

    /// Reads flags from the environment, such as `--cacert` from `ETCDCTL_CACERT`. Setting both is an error.
    ///
    /// Upstream: etcd pkg/flags/flag.go `SetPflagsFromEnv`.
    ///
    /// etcdctl prints that fatal error without a Go stack trace.
    private func readEnvironment(into flags: inout ParsedFlags) throws(Exit) {
        for flag in globalFlags {
            let upper = flag.name.uppercased().map { $0 == "-" ? "_" : $0 }
            let variable = "ETCDCTL_" + String(upper)
            guard let value = environment[variable], !value.isEmpty else { continue }
            if flags.values[flag.name] != nil {
                if value == presets[variable] { continue }
                throw shadowed(variable)
            }
            do { try flags.setFromEnvironment(flag, value) } catch {
                throw Exit(
                    .badArguments,
                    "invalid value \(GoText.quoted(value)) for \(variable): \(error.text)")
            }
        }
    }

    private func shadowed(_ variable: String) -> Exit {
        let time = CivilTime(simulation.now).rfc3339(fractionDigits: 6)
        return Exit(
            .error,
            lines: "{\"level\":\"fatal\",\"ts\":\"\(time)\",\"caller\":\"flags/flag.go:86\","
                + "\"msg\":\"conflicting environment variable is shadowed by corresponding "
                + "command-line flag (either unset environment variable or disable flag))\","
                + "\"environment-variable\":\"\(variable)\"}\n")
    }
}
