import API
import Encoding
import Simulation
import TestSupport
import Testing

@testable import Gateway

/// `exec` over SPDY, as client-go's older executor asks for it.
@Suite("Commands over SPDY", .contained, .serialized)
struct SPDYCommandTests {
    /// A command that echoes its input, writes a note to standard error, and exits with 3.
    private func makeServer() throws -> TestServer {
        try TestServer { simulation in
            { _ in
                let command = RemoteCommandRequest(
                    stdin: true, stdout: true, stderr: true, tty: false
                ) { () async throws(Status) -> RemoteSession in
                    let session = RemoteSession(simulation)
                    simulation.spawn("command") {
                        let input = (try? await session.standardInput.readAll()) ?? []
                        try? await session.standardOutput.write(input)
                        try? await session.standardError.write(Array("done".utf8))
                        session.standardOutput.closeWriting()
                        session.standardError.closeWriting()
                        session.finish(.exited(code: 3))
                    }
                    return session
                }
                return APIResponse(status: 101, body: .upgrade(.command(command)))
            }
        }
    }

    @Test("a client's protocol versions may arrive in one header, as joined by a proxy")
    func joinedVersions() throws {
        var request = APIRequest(method: "POST", path: "/exec")
        request.headers.append(
            "X-Stream-Protocol-Version", "v5.channel.k8s.io, v4.channel.k8s.io,channel.k8s.io")
        let handshake = try SPDYHandshake(request, offered: ["v4.channel.k8s.io"])
        #expect(handshake.version == "v4.channel.k8s.io")
    }

    private func opening(_ id: UInt32, _ kind: String) -> SPDYFrame {
        .synStream(id: id, headers: [SPDYHeader(name: "streamtype", value: kind)], isFinal: false)
    }

    @Test("each stream of a command is a separate SPDY stream, and is closed separately")
    func streams() throws {
        let server = try makeServer()
        defer { server.stop() }
        let client = try WebSocketClient(
            port: server.listener.port, path: "/exec",
            subprotocols: ["v5.channel.k8s.io", "v4.channel.k8s.io"], method: "POST", isPlain: true)
        defer { client.vanish() }
        #expect(client.next() == .answer(status: 101, subprotocol: "v4.channel.k8s.io", body: ""))
        var writer = SPDYWriter()
        for frame: SPDYFrame in [
            opening(1, "error"), opening(3, "stdin"), opening(5, "stdout"), opening(7, "stderr"),
            .ping(id: 9), .data(id: 3, bytes: Array("hello".utf8), isFinal: false),
            .data(id: 3, bytes: [], isFinal: true),
        ] { client.write(writer.bytes(of: frame)) }
        var reader = SPDYReader()
        var texts: [UInt32: String] = [:]
        var ends: Set<UInt32> = []
        var isPinged = false
        while ends.count < 4, case .message(let bytes)? = client.next() {
            for frame in try reader.read(bytes) {
                if frame == .ping(id: 9) { isPinged = true }
                guard case .data(let id, let bytes, let isFinal) = frame else { continue }
                texts[id, default: ""] += String(decoding: bytes, as: UTF8.self)
                if isFinal { ends.insert(id) }
            }
        }
        #expect(isPinged)
        #expect(ends == [1, 3, 5, 7])
        #expect(texts[5] == "hello")
        #expect(texts[7] == "done")
        #expect(texts[1]?.contains(#"{"reason":"ExitCode","message":"3"}"#) == true)
    }
}
