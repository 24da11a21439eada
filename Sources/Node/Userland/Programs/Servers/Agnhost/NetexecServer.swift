import API
import Encoding
import Machine
import PodNetwork
import Simulation

/// `agnhost netexec`: a test server that describes itself and its client, and calls other servers.
///
/// ```
///   /          NOW: the time        /hostname   the pod's name
///   /clientip  caller's address     /echo       msg=text&code=200
///   /healthz   200                  /readyz     200 until it is asked to end
///   /header    key=name             /redirect   location=...&code=
///   /shell     cmd=line             /exit       code=1&wait=5s: ends the container
///   /dial      host=&port=&protocol=http|udp&request=hostname&tries=1
/// ```
/// Over UDP it answers `hostname`, `clientip` and `echo TEXT`.
/// Differs: `agnhost netexec` has no `/upload` and no SCTP.
struct NetexecServer: Sendable {
    private let server: AgnhostServer
    private let flags: AgnhostFlags
    private let isEnding: Confined<Bool>

    init(_ process: Process, _ flags: AgnhostFlags) {
        server = AgnhostServer(process)
        self.flags = flags
        isEnding = Confined(process.simulation, false)
    }

    private var process: Process { server.process }

    func run() async -> Int32 {
        let port = flags.number("http-port", 8080)
        let udpPort = flags.number("udp-port", 8081)
        guard let listener = await server.listen(port) else { return 1 }
        await server.log("Started HTTP server on port \(port)")
        if (1...65_535).contains(udpPort) {
            do throws(SocketError) {
                try process.answerDatagrams(to: udpPort) { datagram, sender in
                    Self.answer(datagram, from: sender, hostname: process.machine.hostname)
                }
                await server.log("Started UDP server on port  \(udpPort)")
            } catch {
                await server.log("listen udp :\(udpPort): bind: \(error.text.lowercased())")
                return 1
            }
        }
        delayShutdown(listener)
        let code = Confined(process.simulation, AgnhostServer.ended)
        await HTTPServer(
            process.simulation, tls: server.certificate(flags["tls-cert-file"])
        ) { request, connection in
            var request = request
            if let other = flags["http-override"] { request.target = other }
            if request.path == "/exit" { await exit(FormFields(request), listener, code) }
            return await answer(request, FormFields(request), connection)
        }.serve(listener)
        return code.value
    }

    /// With `--delay-shutdown`, the server keeps serving for that many seconds after SIGTERM.
    private func delayShutdown(_ listener: Listener) {
        let seconds = flags.number("delay-shutdown", 0)
        guard seconds > 0 else { return }
        process.handle(.terminate) { [simulation = process.simulation, isEnding] in
            guard !isEnding.value else { return }
            isEnding.value = true
            simulation.spawn("delayed shutdown") {
                guard (try? await simulation.sleep(for: .seconds(seconds))) != nil else { return }
                listener.close()
            }
        }
    }

    private func exit(
        _ query: FormFields, _ listener: Listener, _ code: Confined<Int32>
    ) async {
        code.value = query["code"].flatMap { Int32($0) } ?? 0
        if let wait = query["wait"].flatMap({ GoDuration.parse($0) }) {
            try? await process.simulation.sleep(for: wait)
        }
        listener.close()
    }

    // MARK: - Answers

    private func answer(
        _ request: HTTPRequest, _ query: FormFields, _ connection: Connection
    ) async -> HTTPResponse {
        let path = request.path
        if path == "/echo" {
            let message = query["msg"] ?? ""
            let code = query["code"] ?? ""
            await server.log("GET /echo?msg=\(message)&code=\(code)")
            let status = Int(code) ?? 200
            // Go sends a 1xx status as an interim response, and then the body with status 200.
            return .text(message, status: (100..<200).contains(status) ? 200 : status)
        }
        await server.log("GET \(path)")
        switch path {
        case "/":
            let time = CivilTime(process.simulation.now)
            return .text("NOW: " + TimeFormat.render(time, "%Y-%m-%d %H:%M:%S") + " +0000 UTC")
        case "/hostname", "/hostName": return .text(process.machine.hostname)
        case "/clientip": return .text(connection.remote.description)
        case "/healthz", "/exit": return .text("")
        case "/readyz": return .text("", status: isEnding.value ? 503 : 200)
        case "/header": return .text(request.headers[query["key"] ?? ""] ?? "")
        case "/redirect":
            return .redirect(
                to: query["location"] ?? "/", status: query["code"].flatMap { Int($0) } ?? 302)
        case "/shell": return await shell(query["shellCommand"] ?? query["cmd"] ?? "")
        case "/dial": return await dial(query)
        default: return .notFound
        }
    }

    private static func answer(
        _ datagram: [UInt8], from sender: PodNetwork.Endpoint, hostname: String
    ) -> [UInt8]? {
        let words = text(datagram).split(whereSeparator: \.isWhitespace).map(String.init)
        switch words.first?.lowercased() {
        case "hostname": return hostname.bytes
        case "clientip": return sender.description.bytes
        case "echo": return words.dropFirst().joined(separator: " ").bytes
        default: return nil
        }
    }

    private func shell(_ line: String) async -> HTTPResponse {
        let output = CollectingSink(process.simulation)
        let streams = Process.Streams(
            input: FixedSource(process.simulation), output: output, error: output)
        var result = Object()
        do {
            let executable = try process.machine.executable(
                for: ["/bin/sh", "-c", line], path: SimulatedMachine.defaultPath,
                workingDirectory: process.workingDirectory)
            let child = process.machine.processes.start(
                executable.program, arguments: executable.arguments,
                environment: process.environment, workingDirectory: process.workingDirectory,
                streams: streams, on: process.machine, parent: process.id)
            let code = try await child.wait()
            if !output.text.isEmpty { result["output"] = .string(output.text) }
            if code != 0 { result["error"] = .string("exit status \(code)") }
        } catch {
            result["error"] = .string("\(error)")
        }
        return .text(JSONWriter.text(.object(result), sortedKeys: true))
    }
}

/// `/dial`: calls another server several times and reports all results.
extension NetexecServer {
    private func dial(_ query: FormFields) async -> HTTPResponse {
        guard let host = query["host"], !host.isEmpty else {
            return .text("host parameter is required\n", status: 400)
        }
        guard let port = query["port"].flatMap({ Int($0) }), (1...65_535).contains(port) else {
            return .text("port parameter is required\n", status: 400)
        }
        let request = query["request"] ?? ""
        let kind = query["protocol"] ?? "http"
        guard ["http", "udp"].contains(kind) else {
            return .text("unsupported protocol. \(kind)\n", status: 400)
        }
        var responses: [Value] = []
        var errors: [Value] = []
        for _ in 0..<min(max(query["tries"].flatMap { Int($0) } ?? 1, 1), 1000) {
            do {
                let answer =
                    kind == "http"
                    ? try await askHTTP(host, port, request) : try await askUDP(host, port, request)
                responses.append(.string(answer))
            } catch let failure as WebClient.Failure {
                errors.append(.string(failure.text))
            } catch {
                break
            }
        }
        var result = Object()
        if !errors.isEmpty { result["errors"] = .array(errors) }
        if !responses.isEmpty { result["responses"] = .array(responses) }
        return .text(JSONWriter.text(.object(result)))
    }

    private func askHTTP(_ host: String, _ port: Int, _ request: String) async throws -> String {
        let path = request.hasPrefix("/") ? String(request.dropFirst()) : request
        return text(
            try await WebClient(process: process).get("http://\(host):\(port)/\(path)").body)
    }

    private func askUDP(_ host: String, _ port: Int, _ request: String) async throws -> String {
        let address = try await WebClient(process: process).resolve(host)
        do throws(SocketError) {
            return text(
                try await process.network.ask(
                    request.bytes, of: PodNetwork.Endpoint(address, port)))
        } catch {
            throw try WebClient.failure(error, "read udp \(address):\(port)")
        }
    }
}
