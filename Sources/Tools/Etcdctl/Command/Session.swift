import Encoding
import Etcd
import Simulation

/// How results are printed.
enum OutputFormat: String, Sendable { case simple, json, fields, table, protobuf }

/// One run of etcdctl: its flags, arguments and output streams.
///
/// Printing is here; requests to etcd are in `Session+Requests`.
struct Session: Sendable {
    let simulation: Simulation
    var flags: ParsedFlags
    let environment: [String: String]
    let input: (any ByteSource)?
    let output: any ByteSink
    let error: any ByteSink
    let machine: (any EtcdctlMachine)?
    let resolve: EtcdResolver
    let format: OutputFormat
    /// The program's own version, whatever the server's is.
    let version: String
    /// The credentials from `--user`; nil without the flag.
    var user: (name: String, password: String)?

    var arguments: [String] { flags.arguments }

    var endpoints: [EtcdEndpoint] {
        flags.strings("endpoints").map { address in
            EtcdEndpoint(
                address: address, cacert: flags.string("cacert"), cert: flags.string("cert"),
                key: flags.string("key"),
                skipsVerification: flags.bool("insecure-skip-tls-verify"),
                commandTimeout: flags.duration("command-timeout"),
                dialTimeout: flags.duration("dial-timeout"),
                keepaliveTime: flags.duration("keepalive-time"),
                keepaliveTimeout: flags.duration("keepalive-timeout"))
        }
    }

    // MARK: - Printing

    func print(_ bytes: [UInt8]) async throws(Exit) {
        do { try await output.write(bytes) } catch {
            throw Exit(error == .cancelled ? .cancelled : .brokenPipe, lines: "")
        }
    }

    func print(_ line: String) async throws(Exit) { try await print(Array((line + "\n").utf8)) }

    func complain(_ line: String) async throws(Exit) {
        do { try await error.write(line + "\n") } catch {
            throw Exit(error == .cancelled ? .cancelled : .brokenPipe, lines: "")
        }
    }

    /// Prints a response that has only a header. `simple` is the text for the simple format.
    func show(_ header: ResponseHeader, simple: String) async throws(Exit) {
        switch format {
        case .simple: try await print(simple)
        case .json: try await print(jsonObject([("header", header.json)]))
        case .fields: try await print(Array(header.fields.utf8))
        case .table: throw unsupportedFormat()
        case .protobuf: try await print(HeaderMessage(header))
        }
    }

    /// Prints the response in its protobuf encoding.
    func print(_ message: some WireMessage) async throws(Exit) {
        try await print(message.wireBytes)
    }

    func unsupportedFormat() -> Exit {
        Exit(.badFeature, "\(format.rawValue) not supported as output format")
    }

    /// A line of etcd's own log on standard error.
    func log(_ message: String, _ fields: [(String, String)]) async throws(Exit) {
        try await complain(logLine("info", caller: "snapshot/v3_snapshot.go", message, fields))
    }

    private func logLine(
        _ level: String, logger: String? = nil, caller: String, _ message: String,
        _ fields: [(String, String)]
    ) -> String {
        let time = CivilTime(simulation.now).rfc3339(fractionDigits: 6)
        let head: [(String, String?)] = [
            ("level", jsonString(level)), ("ts", jsonString(time)),
            ("logger", logger.map(jsonString)), ("caller", jsonString(caller)),
            ("msg", jsonString(message)),
        ]
        return jsonObject(head + fields.map { ($0.0, jsonString($0.1)) })
    }

    /// The line that etcd's client logs when a request finally fails.
    func warning(
        _ method: String, endpoint: String? = nil, code: String, _ description: String,
        logger: String = "etcd-client"
    ) -> String {
        let address = endpoint ?? endpoints.first?.hostAndPort ?? ""
        // The real client's target name contains a memory address.
        let pointer = simulation.random("etcdctl").int(in: 0x1_0000_0000..<0x40_0000_0000)
        let target = "etcd-endpoints://0x\(String(pointer, radix: 16))000/\(address)"
        let line = logLine(
            "warn", logger: logger, caller: "v3/retry_interceptor.go:65",
            "retrying of unary invoker failed",
            [("target", target), ("method", "/etcdserverpb." + method)])
        // Appended by hand, because `attempt` is the only numeric field.
        let error = jsonString("rpc error: code = \(code) desc = \(description)")
        return line.dropLast() + ",\"attempt\":0,\"error\":\(error)}"
    }

    // MARK: - Other programs

    /// Runs a user-supplied command to completion, and returns its exit code.
    ///
    /// - Throws: Why it cannot be started.
    func execute(
        _ command: [String], _ variables: [(name: String, value: String)]
    ) async throws(Exit) -> Int32 {
        guard let machine else { throw Exit(.error, "etcdctl has no programs to run here") }
        do { return try await machine.execute(command, variables: variables) } catch {
            throw Exit(.error, error.reason)
        }
    }

    // MARK: - Time

    func sleep(_ duration: Duration) async throws(Exit) {
        do { try await simulation.sleep(for: duration) } catch {
            throw Exit(.cancelled, lines: "")
        }
    }

    /// The current reading of the clock that requests are timed with.
    var time: Duration {
        machine?.stopwatch ?? .nanoseconds(simulation.now.nanosecondsSinceEpoch)
    }

    func waitForTimeout() async throws(Exit) {
        try await sleep(flags.duration("command-timeout"))
    }

    /// Starts a stopwatch. The returned closure gives the elapsed time in Go's format.
    ///
    /// The request durations that etcdctl prints in the simulation are random, because
    /// requests take no time there.
    func startStopwatch() -> @Sendable () -> String {
        guard let machine, let start = machine.stopwatch else {
            let nanoseconds = simulation.random("etcdctl").int(in: 1_100_000..<3_900_000)
            return { GoDuration.exactText(.nanoseconds(nanoseconds)) }
        }
        return { GoDuration.exactText((machine.stopwatch ?? start) - start) }
    }
}
