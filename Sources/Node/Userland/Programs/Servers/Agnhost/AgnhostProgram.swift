import Encoding
import Machine
import PodNetwork
import Simulation

/// `agnhost`: the program in Kubernetes' test image; tutorials use its servers too.
///
/// Differs: `agnhost` has only some of the real three dozen commands; the others fail with an error
/// that names them.
/// Source: the description of the image registry.k8s.io/e2e-test-images/agnhost.
struct AgnhostProgram: Program {
    typealias Command = @Sendable (Process, AgnhostFlags) async -> Int32

    private static let commands: [String: Command] = [
        "connect": ResolverCommands.connect, "dns-server-list": ResolverCommands.servers,
        "dns-suffix": ResolverCommands.suffixes, "etc-hosts": ResolverCommands.hosts,
        "grpc-health-checking": { await GRPCHealthServer($0, $1).run() },
        "guestbook": { await GuestbookServer($0, $1).run() },
        "inclusterclient": { await InClusterClient($0, $1).run() },
        "liveness": liveness, "logs-generator": logs,
        "mounttest": { await MountReport($0).run($1) },
        "netexec": { await NetexecServer($0, $1).run() },
        "nettest": { await NettestServer($0, $1).run() },
        "pause": pause,
        "port-forward-tester": { process, _ in await PortForwardTester(process).run() },
        "porter": { await PorterServer($0, $1).run() },
        "serve-hostname": serveHostname, "test-webserver": webServer,
        "test-service-account-issuer-discovery": { await IssuerDiscovery($0, $1).run() },
        "webhook": { await AdmissionWebhook($0).run($1) },
        "crd-conversion-webhook": { await ConversionWebhook($0).run($1) },
    ]

    func run(_ process: Process) async -> Int32 {
        process.endOnRequest()
        let words = Array(process.arguments.dropFirst())
        let names = (Self.commands.keys + ["entrypoint-tester"]).sorted()
        switch words.first {
        case nil, "help", "--help", "-h":
            try? await process.output.write(
                "Usage:\n  agnhost [command]\n\nAvailable Commands:\n"
                    + names.map { "  \($0)\n" }.joined())
            return 0
        case "entrypoint-tester":
            let line = process.arguments.joined(separator: " ")
            try? await process.output.write("[\(line)]\n")
            return 0
        case let name?:
            guard let command = Self.commands[name] else {
                try? await process.error.write(
                    "agnhost: the command \"\(name)\" is not supported by Kubarium's image\n")
                return 1
            }
            return await command(process, AgnhostFlags(words.dropFirst()))
        }
    }

    // MARK: - Short commands

    private static let pause: Command = { process, _ in
        try? await process.output.write("Paused\n")
        return await PauseProgram().run(process)
    }

    /// Serves the host name over HTTP, or over TCP or UDP with `--tcp` or `--udp`.
    private static let serveHostname: Command = { process, flags in
        let server = AgnhostServer(process)
        let port = flags.number("port", 9376)
        let hostname = process.machine.hostname
        if flags["udp"] == "true" {
            do throws(SocketError) {
                try process.answerDatagrams(to: port) { _, _ in hostname.bytes }
            } catch {
                await server.log("listen udp :\(port): bind: \(error.text.lowercased())")
                return 1
            }
            guard flags["tcp"] == "true" else { return await PauseProgram().run(process) }
        }
        if flags["tcp"] == "true" {
            guard let listener = await server.listen(port) else { return 1 }
            while let connection = try? await listener.accept() {
                try? await connection.write(hostname.bytes)
                connection.close()
            }
            return AgnhostServer.ended
        }
        return await server.serve(on: port) { _, _ in .text(hostname).repeatable }
    }

    /// Reports itself as healthy for the first ten seconds, as the tutorial about probes expects.
    private static let liveness: Command = { process, _ in
        let started = process.simulation.now
        return await AgnhostServer(process).serve(on: 8080) { request, _ in
            let age = started.duration(to: process.simulation.now)
            switch request.path {
            case "/started": return .text(GoDuration.text(age))
            case "/healthz" where age > .seconds(10):
                let seconds = Double(age.components.attoseconds / 1_000_000_000) / 1e9
                return .text("error: \(Double(age.components.seconds) + seconds)", status: 500)
            case "/healthz": return .text("ok")
            case "/redirect": return .redirect(to: FormFields(request)["loc"] ?? "/")
            default: return .notFound
            }
        }
    }

    /// Serves the container's own files, and lists its directories.
    private static let webServer: Command = { process, flags in
        await AgnhostServer(process).serve(on: flags.number("port", 80)) { request, _ in
            let path = process.resolve(request.path)
            if let names = try? process.files.list(path) {
                let links = names.map { name in
                    let isDirectory =
                        (try? process.files.stat("\(path)/\(name)"))?.kind == .directory
                    let shown = name + (isDirectory ? "/" : "")
                    return "<a href=\"\(shown)\">\(shown)</a>\n"
                }
                return .text("<pre>\n\(links.joined())</pre>\n")
            }
            guard let body = try? process.files.read(path) else { return .notFound }
            return HTTPResponse(
                status: 200, headers: HTTPHeaders([("Content-Length", String(body.count))]),
                body: body)
        }
    }

    /// Prints the requested number of lines, spread evenly over the requested duration.
    private static let logs: Command = { process, flags in
        let count = flags.number("log-lines-total", 0)
        guard count > 0 else {
            try? await process.error.write("Invalid total number of lines: \(count)\n")
            return 1
        }
        let span = flags["run-duration"].flatMap { GoDuration.parse($0) } ?? .seconds(0)
        let random = process.simulation.random("logs-generator \(process.machine.hostname)")
        for line in 0..<count {
            let verb = ["GET", "POST", "PUT"][random.int(in: 0..<3)]
            let namespace = ["default", "kube-system", "ns"][random.int(in: 0..<3)]
            let time = TimeFormat.render(CivilTime(process.simulation.now), "%m%d %H:%M:%S")
            try? await process.output.write(
                "I\(time).000000       1 logs_generator.go:76] \(line) \(verb) /api/v1/namespaces/"
                    + "\(namespace)/pods/p\(random.int(in: 100..<1000)) "
                    + "\(random.int(in: 200..<600))\n")
            guard (try? await process.simulation.sleep(for: span / count)) != nil else {
                return AgnhostServer.ended
            }
        }
        return 0
    }
}

/// Parses flags of the forms `--name=value`, `--name value` and `--name`.
struct AgnhostFlags: Sendable {
    private var values: [(name: String, value: String)] = []
    /// Words that belong to no flag.
    private(set) var operands: [String] = []

    init(_ words: ArraySlice<String>) {
        var rest = words
        while let word = rest.popFirst() {
            guard word.hasPrefix("-") else {
                operands.append(word)
                continue
            }
            let halves = word.drop { $0 == "-" }.split(separator: "=", maxSplits: 1)
            let name = String(halves.first ?? "")
            if halves.count > 1 {
                values.append((name, String(halves[1])))
            } else if let next = rest.first, !next.hasPrefix("-") || Int(next) != nil {
                values.append((name, next))
                rest.removeFirst()
            } else {
                values.append((name, "true"))
            }
        }
    }

    var names: [String] { values.map(\.name) }

    subscript(name: String) -> String? { values.last { $0.name == name }?.value }

    func number(_ name: String, _ usual: Int) -> Int { self[name].flatMap { Int($0) } ?? usual }

    /// All flags, in command-line order.
    var all: [(name: String, value: String)] { values }
}
