import Encoding
import API
import Dispatch
import Foundation
import Gateway
import PKI
import Simulation
import TestSupport
import Testing

@Suite(
    "Gateway", .contained, .serialized,
    .enabled(if: FileManager.default.isExecutableFile(atPath: "/usr/bin/curl")))
struct GatewayTests {
    static let versions = ["--http1.1", "--http2"]

    @Test("both versions of HTTP carry a request and its answer", arguments: versions)
    func roundTrip(version: String) throws {
        let server = try TestServer { _ in
            { request in
                var body: [UInt8] = []
                if case .bytes(let bytes) = request.body { body = bytes }
                let query = request.query.map { "\($0.name)=\($0.value)" }.joined(separator: " ")
                return text(
                    "\(request.method) \(request.path) [\(query)] "
                        + "\(request.headers["X-Test"] ?? "-") \(body.count) "
                        + "\(request.peer.certificateChain.isEmpty ? 0 : 1)",
                    status: 201)
            }
        }
        defer { server.stop() }
        #expect(
            try server.curl("/api/v1/pods?a=1&b=x%20y", [version, "-H", "X-Test: yes"])
                == "GET /api/v1/pods [a=1 b=x y] yes 0 0")
        // OpenSSL may send the authority along with the leaf.
        let certificate = ["--cert", "client.crt", "--key", "client.key"]
        let posted = try server.curl("/p", [version, "-d", "12345"] + certificate)
        #expect(posted == "POST /p [] - 5 1")
        let head = try server.curl("/h", [version, "-I"])
        #expect(head.contains(" 201"))
        #expect(head.lowercased().contains("content-length: 16"))
        let status = try server.curl("/s", [version, "-o", "/dev/null", "-w", "%{http_version}"])
        #expect(status == (version == "--http2" ? "2" : "1.1"))
    }

    @Test("a multi-piece response arrives whole and in order", arguments: versions)
    func longAnswer(version: String) throws {
        let numbers = (0..<100_000).map(String.init).joined(separator: " ")
        let server = try TestServer { _ in { _ in text(numbers) } }
        defer { server.stop() }
        #expect(try server.curl("/", [version]) == numbers)
    }

    @Test("the API server gets the client's certificate unchanged")
    func peerCertificate() throws {
        let server = try TestServer { _ in
            { request in text(Base64.encode(request.peer.certificateChain.first ?? [])) }
        }
        defer { server.stop() }
        let shown = try server.curl("/", ["--cert", "client.crt", "--key", "client.key"])
        #expect(shown == Base64.encode(server.client.chain[0]))
    }

    @Test("outside clients cannot request the internal value-tree format")
    func valueTree() throws {
        let server = try TestServer { _ in { text($0.headers["Accept"] ?? "") } }
        defer { server.stop() }
        let both = "application/json, APPLICATION/vnd.kubarium.value-tree"
        #expect(try server.curl("/", ["-H", "Accept: \(both)"]) == "application/json")
        #expect(
            try server.curl("/", ["-H", "Accept: \(MediaType.valueTree)"])
                == "application/x-not-offered")
    }

    @Test(
        "an oversized body is truncated to the limit plus one byte, and gets a response",
        arguments: versions
    )
    func largeBody(version: String) throws {
        let server = try TestServer { _ in
            { request in
                guard case .bytes(let bytes) = request.body else { return text("none") }
                return text(String(bytes.count), status: 413)
            }
        }
        defer { server.stop() }
        let file = server.directory.appendingPathComponent("large")
        try Data(count: 5 << 20).write(to: file)
        let answer = try server.curl("/", [version, "-X", "POST", "--data-binary", "@large"])
        #expect(answer.hasPrefix("3145729"))
        try Data(count: 3 << 20).write(to: file)
        #expect(
            try server.curl("/", [version, "-X", "POST", "--data-binary", "@large"]) == "3145728")
    }

    /// Answers each request with a watch of the objects `{"n":1}`, `{"n":2}` and so on.
    private static func watchServer(events: Int, every pause: Duration) throws -> TestServer {
        try TestServer { simulation in
            { _ in
                let stream = WatchStream(simulation)
                simulation.spawn("events") {
                    for index in 1...events {
                        let object: Value = ["n": .int(Int64(index))]
                        stream.send(WatchEvent(type: .added, object: object))
                        try? await simulation.sleep(for: pause)
                    }
                    stream.end()
                }
                return APIResponse(status: 200, body: .watch(stream))
            }
        }
    }

    @Test("events of a watch arrive as they happen", arguments: versions)
    func watch(version: String) throws {
        let server = try Self.watchServer(events: 3, every: .milliseconds(100))
        defer { server.stop() }
        let lines = (1...3).map { #"{"type":"ADDED","object":{"n":\#($0)}}"# + "\n" }
        #expect(try server.curl("/watch", [version]) == lines.joined())
        // A chunked terminator after a HEAD response would be read as the next response.
        let head = try server.curl("/watch", [version, "-I"]).lowercased()
        #expect(head.contains("content-length: 0") && !head.contains("chunked"))
    }

    @Test("a busy watch delivers every event once and in order", arguments: versions)
    func busyWatch(version: String) throws {
        let server = try Self.watchServer(events: 300, every: .microseconds(500))
        defer { server.stop() }
        let lines = (1...300).map { #"{"type":"ADDED","object":{"n":\#($0)}}"# + "\n" }
        #expect(try server.curl("/watch", [version]) == lines.joined())
    }

    @Test(
        "a watch ends when its client disconnects, and waits while its client does not read",
        arguments: versions)
    func abort(version: String) throws {
        let stopped = DispatchSemaphore(value: 0)
        let server = try TestServer { simulation in
            { _ in
                let stream = WatchStream(simulation) { stopped.signal() }
                let big = String(repeating: "x", count: 100_000)
                for _ in 0..<200 {
                    stream.send(WatchEvent(type: .added, object: ["s": .string(big)]))
                }
                return APIResponse(status: 200, body: .watch(stream))
            }
        }
        defer { server.stop() }
        let process = try server.start("/watch", [version])
        let pipe = try #require(process.standardOutput as? Pipe)
        #expect(try pipe.fileHandleForReading.read(upToCount: 100)?.isEmpty == false)
        #expect(stopped.wait(timeout: .now() + 0.2) == .timedOut)
        // Use SIGKILL, because a process started from a dispatch thread may have SIGTERM blocked.
        kill(process.processIdentifier, SIGKILL)
        #expect(stopped.wait(timeout: .now() + 5) == .success)
        #expect(try server.curl("/watch", ["-m", "1", "-o", "/dev/null"]).contains("timed out"))
        #expect(stopped.wait(timeout: .now() + 5) == .success)
    }

    @Test("concurrent clients each get their own response")
    func concurrency() throws {
        let server = try TestServer { simulation in
            { request in
                try? await simulation.sleep(for: .milliseconds(20))
                return text(request.path + "\n")
            }
        }
        defer { server.stop() }
        let clients = try (0..<12).map { index in
            try server.start(
                "/c\(index)/[1-40]", [index % 2 == 0 ? "--http1.1" : "--http2"])
        }
        for (index, process) in clients.enumerated() {
            let expected = (1...40).map { "/c\(index)/\($0)\n" }.joined()
            #expect(try TestServer.output(of: process) == expected)
        }
    }

    @Test(
        "plain HTTP gets an error message, and connections are closed while the API server is down")
    func refusals() throws {
        let server = try TestServer { _ in nil }
        defer { server.stop() }
        let process = Process()
        process.executableURL = URL(fileURLWithPath: "/usr/bin/curl")
        process.arguments = ["-sS", "--http1.0", "http://127.0.0.1:\(server.listener.port)/api"]
        process.standardOutput = Pipe()
        try process.run()
        #expect(
            try TestServer.output(of: process)
                == "Client sent an HTTP request to an HTTPS server.\n")
        #expect(try server.curl("/", ["--http1.1"]).contains("Empty reply from server"))
    }

    @Test("a port in use is refused with a message")
    func busyPort() throws {
        let server = try TestServer { _ in nil }
        defer { server.stop() }
        let error = #expect(throws: GatewayError.self) {
            _ = try GatewayListener(
                simulation: server.simulation, driver: server.listener.driver,
                identity: server.client, port: server.listener.port
            ) { nil }
        }
        #expect(error?.description.contains("is in use; choose another with --port") == true)
    }
}
