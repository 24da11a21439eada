import API
import Encoding
import NIOHTTP1
import Simulation

/// A command in a real container. Each message of its WebSocket begins with the number of a stream.
///
/// Upstream: kubernetes apimachinery/pkg/util/remotecommand/constants.go.
struct RealCommand: Sendable {
    static let subprotocols = ["v5.channel.k8s.io", "v4.channel.k8s.io"]

    private enum Stream: UInt8 {
        case input, output, error, status, size
        /// Marks the end of the stream whose number follows. Only protocol version 5 has this marker.
        case end = 255
    }

    let simulation: Simulation
    let exchange: RealExchange
    let subprotocol: String?

    func offer(for request: APIRequest) -> RemoteCommandRequest {
        func asks(_ name: String) -> Bool { request.parameter(name) == "true" }
        let hasInput = asks("stdin")
        let size = request.terminal?.size
        return RemoteCommandRequest(
            stdin: hasInput, stdout: asks("stdout"), stderr: asks("stderr"), tty: asks("tty")
        ) {
            let session = RemoteSession(simulation, hasInput: hasInput)
            if let size {
                send(
                    JSONWriter.compact([
                        "Width": .int(Int64(size.columns)), "Height": .int(Int64(size.rows)),
                    ]), on: .size)
            }
            simulation.spawn("real command output") {
                session.finish(await carryOutput(to: session))
            }
            simulation.spawn("real command input") {
                while let bytes = try? await session.standardInput.read() {
                    send(bytes, on: .input)
                }
                if hasInput, subprotocol == Self.subprotocols[0] {
                    send([Stream.input.rawValue], on: .end)
                }
                try? await session.waitForDeparture()
                exchange.closeReading()
            }
            return session
        }
    }

    private func send(_ bytes: [UInt8], on stream: Stream) {
        exchange.send([stream.rawValue] + bytes)
    }

    private func carryOutput(to session: RemoteSession) async -> RemoteSession.Outcome {
        var report: [UInt8] = []
        while let message = await exchange.nextBytes() {
            let bytes = Array(message.dropFirst())
            switch message.first.flatMap(Stream.init) {
            case .output?: try? await session.standardOutput.write(bytes)
            case .error?: try? await session.standardError.write(bytes)
            case .status?: report += bytes
            case .input?, .size?, .end?, nil: break
            }
        }
        guard let status = try? JSONParser.parse(report) else {
            return .failed(
                .serviceUnavailable(
                    "lost connection to the container: " + (exchange.failure ?? "EOF")))
        }
        if status["status"] == "Success" { return .exited(code: 0) }
        let code = status["details"]["causes"].array?.first { $0["reason"] == "ExitCode" }
        return code["message"].string.flatMap { Int($0) }.map { .exited(code: $0) }
            ?? .failed(.plainInternal(status.text("message")))
    }
}

/// Connects to a real pod's ports, with one WebSocket per connection. Stream 0 carries data, and
/// stream 1 carries errors. Each stream begins with the port number.
///
/// Upstream: kubernetes pkg/kubelet `cri/streaming/portforward/websocket.go`.
struct RealPorts: PodPorts {
    let transport: RealTransport
    let request: APIRequest

    func connect(to port: Int) async throws(PortForwardFailure) -> any ByteChannel {
        var request = request
        request.query = [(name: "ports", value: String(port))]
        let exchange = transport.begin(request, subprotocols: ["v4.channel.k8s.io"])
        guard let head = try? await exchange.head() else {
            throw PortForwardFailure(exchange.failure ?? "lost connection to pod")
        }
        guard head.status == .switchingProtocols else {
            let body = (try? await exchange.readAll()) ?? []
            throw PortForwardFailure(
                (try? JSONParser.parse(body))["message"].string ?? head.status.reasonPhrase)
        }
        let connection = Connection(exchange: exchange, incoming: BytePipe(transport.simulation))
        transport.simulation.spawn("real port") { await connection.carry() }
        return connection
    }

    private struct Connection: ByteSource, ByteSink {
        let exchange: RealExchange
        let incoming: BytePipe

        func carry() async {
            defer { incoming.closeWriting() }
            var unwanted = 2
            while let message = await exchange.nextBytes() {
                guard message.first == 0 else { continue }
                let bytes = Array(message.dropFirst(1 + Swift.exchange(&unwanted, with: 0)))
                guard (try? await incoming.write(bytes)) != nil else { return }
            }
        }

        func read(upTo limit: Int) async throws(CancellationError) -> [UInt8]? {
            try await incoming.read(upTo: limit)
        }

        func write(_ bytes: [UInt8]) async throws(WriteError) { exchange.send([0] + bytes) }

        func closeReading() {
            incoming.closeReading()
            exchange.closeReading()
        }
    }
}
