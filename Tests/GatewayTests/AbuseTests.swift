import API
import Foundation
import Gateway
import TestSupport
import Testing

/// Sends hostile requests. Each must get a clear answer, and the server must keep running.
@Suite(
    "Abuse of the gateway", .contained, .serialized,
    .enabled(if: FileManager.default.isExecutableFile(atPath: "/usr/bin/curl")))
struct AbuseTests {
    /// A server that echoes the method, the raw path and the size of the body.
    private static func echo(_ timeouts: ClientTimeouts = ClientTimeouts()) throws -> TestServer {
        try TestServer(timeouts: timeouts) { _ in
            { request in
                var count = 0
                if case .bytes(let bytes) = request.body { count = bytes.count }
                return text("\(request.method) \(request.path) \(count)")
            }
        }
    }

    /// Sends `lines` unchanged over TLS, and returns the server's output until it closes the connection.
    private func converse(with server: TestServer, _ lines: String) throws -> String {
        let answer = try converse(with: server, Array(lines.utf8), speaking: "http/1.1")
        return String(decoding: answer, as: UTF8.self)
    }

    /// Sends raw bytes, and reads until `isEnough` accepts the answer.
    private func converse(
        with server: TestServer, _ bytes: [UInt8], speaking version: String,
        until isEnough: (Data) -> Bool = { _ in false }
    ) throws -> Data {
        let process = Process()
        process.executableURL = URL(fileURLWithPath: "/usr/bin/openssl")
        process.arguments = [
            "s_client", "-quiet", "-ign_eof", "-connect", "127.0.0.1:\(server.listener.port)",
            "-alpn", version,
        ]
        let input = Pipe()
        process.standardInput = input
        process.standardOutput = Pipe()
        process.standardError = FileHandle.nullDevice
        signal(SIGPIPE, SIG_IGN)
        try process.run()
        try? input.fileHandleForWriting.write(contentsOf: Data(bytes))
        defer { try? input.fileHandleForWriting.close() }
        let output = try #require(process.standardOutput as? Pipe)
        var answer = Data()
        while !isEnough(answer) {
            let more = output.fileHandleForReading.availableData
            if more.isEmpty { break }
            answer += more
        }
        kill(process.processIdentifier, SIGKILL)
        process.waitUntilExit()
        return answer
    }

    @Test("a flood of headers is refused with 431 or ends the stream")
    func headerFlood() throws {
        let server = try Self.echo()
        defer { server.stop() }
        let flood = (0..<5000).map { "X-\($0): \(String(repeating: "a", count: 100))" }
        try flood.joined(separator: "\n").write(
            to: server.directory.appendingPathComponent("flood"), atomically: true, encoding: .utf8)
        let many = try server.curl("/", ["--http1.1", "-H", "@flood", "-w", " %{http_code}"])
        #expect(many.hasSuffix("431"), "\(many)")
        // Slightly over the limit. curl would refuse to send this header.
        let large = String(repeating: "b", count: 1 << 20)
        let single = try converse(with: server, "GET / HTTP/1.1\r\nX: \(large)\r\n\r\n")
        #expect(single.contains("431 Request Header Fields Too Large"), "\(single)")
        let target = "/" + String(repeating: "a", count: 1_100_000)
        let answer = try converse(with: server, Self.request(for: target), speaking: "h2")
        #expect(!Self.frames([UInt8](answer)).contains { $0.type == 0 })
        #expect(try server.curl("/a") == "GET /a 0")
    }

    /// A long request line matters because `exec` sends its command there.
    @Test(
        "a script of 100 KB fits into a request's line",
        .enabled(if: FileManager.default.isExecutableFile(atPath: "/usr/bin/openssl")))
    func longTarget() throws {
        let server = try TestServer { _ in { text("\($0.path.utf8.count) bytes") } }
        defer { server.stop() }
        let target = "/" + String(repeating: "a", count: 99_999)
        let lines = "GET \(target) HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"
        #expect(try converse(with: server, lines).hasSuffix("100000 bytes"))
        let answer = try converse(with: server, Self.request(for: target), speaking: "h2") {
            Self.frames([UInt8]($0)).contains { $0.type == 0 }
        }
        let body = Self.frames([UInt8](answer)).first { $0.type == 0 }?.payload
        #expect(body == Array("100000 bytes".utf8))
    }

    /// Returns the HTTP/2 preface, followed by a request that is split into HEADERS and CONTINUATION frames.
    private static func request(for target: String) -> [UInt8] {
        // HPACK encodes a length with seven bits per byte.
        var head: [UInt8] = [0x82, 0x87, 0x41, 1, UInt8(ascii: "x"), 0x04, 0x7f]
        var rest = target.utf8.count - 127
        while rest >= 128 {
            head.append(UInt8(rest % 128) | 128)
            rest /= 128
        }
        head += [UInt8(rest)] + target.utf8
        var bytes = Array("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".utf8)
        // The client's SETTINGS, and its acknowledgement of the server's.
        bytes += frame(type: 4, stream: 0, []) + frame(type: 4, flags: 1, stream: 0, [])
        for start in stride(from: 0, to: head.count, by: 16_000) {
            let end = min(start + 16_000, head.count)
            let flags: UInt8 = (start == 0 ? 1 : 0) | (end == head.count ? 4 : 0)
            bytes += frame(
                type: start == 0 ? 1 : 9, flags: flags, stream: 1, Array(head[start..<end]))
        }
        return bytes
    }

    @Test(
        "bytes that are not a request are answered with 400, and the connection is closed",
        .enabled(if: FileManager.default.isExecutableFile(atPath: "/usr/bin/openssl")),
        arguments: [
            "nonsense\r\n\r\n", "GET / HTTP/9.9\r\n\r\n", "GET  HTTP/1.1\r\n\r\n",
            "GET / HTTP/1.1\r\nHost x\r\n\r\n",
            "POST / HTTP/1.1\r\nHost: x\r\nContent-Length: -1\r\n\r\n",
            "POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 1\r\nContent-Length: 2\r\n\r\n",
            "POST / HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n",
            "POST / HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n"
                + "Content-Length: 3\r\n\r\n3\r\nabc\r\n0\r\n\r\n",
            "GET / HTTP/1.1\r\nX-Null: a\0b\r\n\r\n",
        ])
    func noRequest(_ sent: String) throws {
        let server = try Self.echo()
        defer { server.stop() }
        let answer = try converse(with: server, sent)
        #expect(answer.hasPrefix("HTTP/1.1 400 Bad Request\r\n"), "\(answer)")
        #expect(answer.hasSuffix("\r\n\r\n400 Bad Request"), "\(answer)")
        #expect(try server.curl("/a") == "GET /a 0")
    }

    @Test(
        "pipelined requests are answered in order",
        .enabled(if: FileManager.default.isExecutableFile(atPath: "/usr/bin/openssl")))
    func pipelining() throws {
        let server = try Self.echo()
        defer { server.stop() }
        var lines = (0..<50).map { "GET /\($0) HTTP/1.1\r\nHost: x\r\n\r\n" }.joined()
        lines += "GET /last HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"
        let answer = try converse(with: server, lines)
        let bodies = answer.split(separator: "\r\n\r\n").dropFirst().map {
            $0.prefix { !$0.isNewline && $0 != "H" }
        }
        #expect(bodies == (0..<50).map { "GET /\($0) 0" } + ["GET /last 0"])
    }

    @Test("chunked bodies and 100 Continue work, and methods and paths arrive unchanged")
    func oddities() throws {
        let server = try Self.echo()
        defer { server.stop() }
        for version in GatewayTests.versions {
            let file = server.directory.appendingPathComponent("body")
            try Data(count: 70_000).write(to: file)
            let body = [version, "-X", "POST", "--data-binary", "@body"]
            #expect(
                try server.curl("/c", body + ["-H", "Expect: 100-continue"]) == "POST /c 70000")
            if version == "--http1.1" {
                let chunked = body + ["-H", "Transfer-Encoding: chunked"]
                #expect(try server.curl("/c", chunked) == "POST /c 70000")
            }
            for method in ["OPTIONS", "TRACE", "PROPFIND", "BREW"] {
                let answer = try server.curl("/m", [version, "-X", method, "-w", " %{http_code}"])
                #expect(
                    answer == "\(method) /m 0 200"
                        || (version == "--http1.1" && answer.hasPrefix("400 ")), "\(answer)")
            }
            for path in ["/a/../b", "//a", "/a//b/", "/a%2fb", "/%00", "/%zz", "/%ff%fe"] {
                let answer = try server.curl(path, [version, "--path-as-is"])
                #expect(answer.hasPrefix("GET /"), "\(path): \(answer)")
            }
        }
    }

    @Test("a connection stays usable after many streams, including immediately cancelled ones")
    func streams() throws {
        let server = try Self.echo()
        defer { server.stop() }
        let many = [
            "--http2", "--no-progress-meter", "-Z", "--parallel-max", "300", "-o", "/dev/null",
        ]
        let codes = try server.curl("/[1-600]", many + ["-w", "%{http_code}\n"])
        #expect(codes == String(repeating: "200\n", count: 600))
        #expect(try server.curl("/a") == "GET /a 0")
    }

    @Test(
        "a client that opens streams only to reset them gets ENHANCE_YOUR_CALM and is disconnected",
        .enabled(if: FileManager.default.isExecutableFile(atPath: "/usr/bin/openssl")))
    func rapidReset() throws {
        // A slow machine cannot read enough resets within the usual window.
        var timeouts = ClientTimeouts()
        timeouts.resetsWindow = .seconds(600)
        let server = try Self.echo(timeouts)
        defer { server.stop() }
        let answer = [UInt8](
            try converse(with: server, Self.resets(of: 4000), speaking: "h2"))
        // The GOAWAY frame has the last stream ID, followed by the error code ENHANCE_YOUR_CALM.
        let farewell = Self.frames(answer).first { $0.type == 7 }
        #expect(farewell?.payload.dropFirst(4).prefix(4) == [0, 0, 0, 11])
        #expect(try server.curl("/a") == "GET /a 0")
    }

    @Test(
        "a client that cancels many streams, as a busy watcher does, keeps the connection",
        .enabled(if: FileManager.default.isExecutableFile(atPath: "/usr/bin/openssl")))
    func manyResets() throws {
        let server = try Self.echo()
        defer { server.stop() }
        // DATA on stream 0 is a protocol error, which must be the only reason for closing.
        let last = Self.frame(type: 0, stream: 0, [0])
        let answer = [UInt8](
            try converse(with: server, Self.resets(of: 600) + last, speaking: "h2"))
        let farewell = Self.frames(answer).first { $0.type == 7 }
        #expect(farewell?.payload.dropFirst(4).prefix(4) == [0, 0, 0, 1])
    }

    /// Returns the HTTP/2 preface, followed by `count` streams that are each opened and immediately reset.
    private static func resets(of count: UInt32) -> [UInt8] {
        var bytes = Array("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".utf8)
        bytes += frame(type: 4, stream: 0, [])
        // GET https://x/ in HPACK's static table; then RST_STREAM with CANCEL.
        let head: [UInt8] = [0x82, 0x87, 0x84, 0x41, 1, UInt8(ascii: "x")]
        for stream in stride(from: 1, to: 2 * count, by: 2) {
            bytes += frame(type: 1, flags: 5, stream: stream, head)
            bytes += frame(type: 3, stream: stream, [0, 0, 0, 8])
        }
        return bytes
    }

    /// A frame of HTTP/2 (RFC 9113, section 4.1).
    private static func frame(
        type: UInt8, flags: UInt8 = 0, stream: UInt32, _ payload: [UInt8]
    ) -> [UInt8] {
        let id = (0..<4).map { UInt8(truncatingIfNeeded: stream >> (24 - 8 * $0)) }
        let size = (0..<3).map { UInt8(truncatingIfNeeded: payload.count >> (16 - 8 * $0)) }
        return size + [type, flags] + id + payload
    }

    private static func frames(_ bytes: [UInt8]) -> [(type: UInt8, payload: [UInt8])] {
        var frames: [(UInt8, [UInt8])] = []
        var rest = bytes[...]
        while rest.count >= 9 {
            let head = Array(rest.prefix(9))
            let size = Int(head[0]) << 16 + Int(head[1]) << 8 + Int(head[2])
            rest = rest.dropFirst(9)
            guard rest.count >= size else { break }
            frames.append((head[3], Array(rest.prefix(size))))
            rest = rest.dropFirst(size)
        }
        return frames
    }
}
