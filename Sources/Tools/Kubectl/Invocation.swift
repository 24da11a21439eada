import API
import Encoding
import Simulation

/// One run of a command: its arguments, its streams, and an API client created on first use.
final class Invocation: Sendable {
    let environment: KubectlEnvironment
    /// `kubectl create configmap`.
    let commandPath: String
    let flags: FlagValues
    /// The flags, except those that the command redefines. For example, in `create rolebinding --user=ann`, `--user`
    /// does not select a kubeconfig user.
    let globalFlags: FlagValues
    let arguments: [String]
    /// The number of arguments before `--`; nil if there is no `--`.
    let argumentsBeforeDash: Int?

    private struct Opened {
        var config: KubectlConfig?
        var client: RESTClient?
        var mapper: ResourceMapper?
        var warnings: Set<String> = []
    }
    private let opened: Confined<Opened>

    init(
        _ environment: KubectlEnvironment, path: String, _ parsed: FlagParser.Result,
        own: [String]
    ) {
        self.environment = environment
        commandPath = path
        flags = parsed.values
        globalFlags = parsed.values.without(own)
        arguments = parsed.arguments
        argumentsBeforeDash = parsed.argumentsBeforeDash
        opened = Confined(environment.simulation, Opened())
    }

    var simulation: Simulation { environment.simulation }
    var now: SimulatedInstant { environment.simulation.now }

    // MARK: - Streams

    /// Prints human-readable text, with control characters escaped.
    func print(_ text: String) async throws(KubectlError) {
        try await printData(TerminalText.escaped(text))
    }

    /// Prints machine-readable output unchanged: objects, templates, logs.
    func printData(_ text: String) async throws(KubectlError) {
        try await write(Array(text.utf8), to: environment.standardOutput)
    }

    func printError(_ text: String) async throws(KubectlError) {
        try await write(
            Array(TerminalText.escaped(text).utf8), to: environment.standardError)
    }

    func write(_ bytes: [UInt8], to sink: any ByteSink) async throws(KubectlError) {
        guard !bytes.isEmpty else { return }
        do { try await sink.write(bytes) } catch {
            switch error {
            case .cancelled: throw .interrupted
            case .broken, .noSpace: throw .exit(1)
            }
        }
    }

    /// Prints a warning from the server, unless it was printed before.
    func warn(_ text: String) async throws(KubectlError) {
        guard opened.value.warnings.insert(text).inserted else { return }
        try await printError("Warning: \(text)\n")
    }

    /// Throws if `--warnings-as-errors` is set and the server has sent a warning.
    func failOnWarnings() throws(KubectlError) {
        let count = opened.value.warnings.count
        guard globalFlags.bool("warnings-as-errors"), count > 0 else { return }
        throw .message("\(count) warning\(count == 1 ? "" : "s") received")
    }

    /// Reads one line of standard input, without the line ending.
    func readLine() async throws(KubectlError) -> String {
        var line: [UInt8] = []
        while line.count < 4096 {
            let byte: [UInt8]?
            do { byte = try await environment.standardInput.read(upTo: 1) } catch {
                throw .interrupted
            }
            guard let byte, byte != [10] else { break }
            line += byte
        }
        return String(decoding: line, as: UTF8.self)
    }

    func readInput() async throws(KubectlError) -> [UInt8] {
        do { return try await environment.standardInput.readAll() } catch { throw .interrupted }
    }

    // MARK: - The server

    func config() throws(KubectlError) -> KubectlConfig {
        if let config = opened.value.config { return config }
        let config = try KubeconfigResolution(environment, globalFlags).config()
        opened.value.config = config
        return config
    }

    func client() async throws(KubectlError) -> RESTClient {
        if let client = opened.value.client { return client }
        let config = try config()
        let transport = try await environment.client(config)
        let client = RESTClient(transport: transport, config: config, invocation: self)
        opened.value.client = client
        if globalFlags.bool("match-server-version") {
            try Version.requireSame(as: try await client.value("GET", "/version"))
        }
        return client
    }

    func mapper() async throws(KubectlError) -> ResourceMapper {
        if let mapper = opened.value.mapper { return mapper }
        let mapper = try await ResourceMapper.discover(
            try await client(), memory: environment.memory)
        opened.value.mapper = mapper
        return mapper
    }

    /// The namespace for commands. It comes from `--namespace`, or else from the context, or else it is `default`.
    func namespace() throws(KubectlError) -> String { try config().namespace }

    // MARK: - Common flags

    func usage(_ text: String) -> KubectlError { .usage(text, of: commandPath) }

    func dryRun() throws(KubectlError) -> DryRun {
        switch flags.string("dry-run") {
        case nil, "none": return .none
        case "client", "unchanged": return .client
        case "server": return .server
        case let other?:
            if GoText.bool(other) == true { return .client }
            if GoText.bool(other) == false { return .none }
            throw .message(
                "Invalid dry-run value (\(other)). Must be \"none\", \"server\", or \"client\".")
        }
    }
}

/// The `--dry-run` mode of a command that changes objects.
enum DryRun: Sendable {
    case none
    /// Only shows what would be sent.
    case client
    /// The server processes the request, but does not store the result.
    case server

    /// The suffix that marks a dry run in the line that reports an object.
    var suffix: String {
        switch self {
        case .none: ""
        case .client: " (dry run)"
        case .server: " (server dry run)"
        }
    }

    /// The query parameter for a server-side dry run.
    var query: [(String, String)] { self == .server ? [("dryRun", "All")] : [] }
}
