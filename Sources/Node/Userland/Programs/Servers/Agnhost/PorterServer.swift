import API
import Encoding
import Machine
import PodNetwork
import Simulation

/// `agnhost porter`: serves fixed texts on ports that environment variables specify.
///
/// `SERVE_PORT_80=foo` answers `foo` on port 80; `SERVE_TLS_PORT_443` does the same over TLS.
struct PorterServer: Sendable {
    private let server: AgnhostServer
    private let tellsMethod: Bool

    init(_ process: Process, _ flags: AgnhostFlags) {
        server = AgnhostServer(process)
        tellsMethod = flags["json-response"] == "true"
    }

    func run() async -> Int32 {
        let environment = server.process.environment
        let tls = server.certificate(environment["CERT_FILE"] ?? "/localhost.crt")
        await withTaskGroup(of: Void.self) { group in
            for (name, value) in environment {
                if let port = Int(name.dropPrefix("SERVE_PORT_") ?? "") {
                    group.addTask { await serve(value, on: port, tls: nil) }
                } else if let port = Int(name.dropPrefix("SERVE_TLS_PORT_") ?? "") {
                    group.addTask { await serve(value, on: port, tls: tls) }
                }
            }
            // The program keeps running even if no port is configured.
            group.addTask { _ = await PauseProgram().run(server.process) }
        }
        return AgnhostServer.ended
    }

    private func serve(_ value: String, on port: Int, tls: TLSServerOptions?) async {
        _ = await server.serve(on: port, tls: tls) { [tellsMethod] request, _ in
            guard tellsMethod else { return .text(value) }
            var response = HTTPResponse.text(
                JSONWriter.text(["Method": .string(request.method), "Body": .string(value)]))
            response.headers["Content-Type"] = "application/json"
            return response
        }
    }
}

extension String {
    /// What follows `prefix`; nil if the text does not begin with it.
    func dropPrefix(_ prefix: String) -> Substring? {
        hasPrefix(prefix) ? dropFirst(prefix.count) : nil
    }
}

/// `agnhost port-forward-tester`: serves one client on `BIND_PORT`, configured by the environment.
///
/// The server first waits for the text in `EXPECTED_CLIENT_DATA`, if set, and then sends `CHUNKS` pieces.
struct PortForwardTester: Sendable {
    private let server: AgnhostServer

    init(_ process: Process) { server = AgnhostServer(process) }

    private func number(_ name: String) -> Int {
        server.process.environment[name].flatMap { Int($0) } ?? 0
    }

    func run() async -> Int32 {
        guard let listener = await server.listen(number("BIND_PORT")) else { return 1 }
        guard let connection = try? await listener.accept() else { return AgnhostServer.ended }
        defer { connection.close() }
        await say("Accepted client connection")
        let expected = (server.process.environment["EXPECTED_CLIENT_DATA"] ?? "").bytes
        if !expected.isEmpty {
            let got = (try? await connection.read(upTo: expected.count)) ?? []
            if got.count != expected.count {
                await say(
                    "Expected to read \(expected.count) bytes from client, but got \(got.count) "
                        + "instead. err=EOF")
                return 2
            }
            if got != expected {
                await say("Expected to read \"\(text(expected))\", but got \"\(text(got))\"")
                return 3
            }
            await say("Received expected client data")
        }
        let piece = [UInt8](repeating: UInt8(ascii: "x"), count: number("CHUNK_SIZE"))
        for _ in 0..<number("CHUNKS") {
            guard (try? await connection.write(piece)) != nil else { return 4 }
            let pause = Duration.milliseconds(number("CHUNK_INTERVAL"))
            guard (try? await server.process.simulation.sleep(for: pause)) != nil else {
                return AgnhostServer.ended
            }
        }
        connection.closeWriting()
        await say("Done")
        return 0
    }

    private func say(_ line: String) async { try? await server.process.output.write(line + "\n") }
}
