import Encoding
import NIOCore
import NIOHTTP1
import Simulation

/// The simulation's end of one connection (HTTP/1.1) or stream (HTTP/2). Used on its event loop only.
///
/// `write` does not wait, so call `waitUntilWritable` before each write to keep the buffered data
/// bounded. After the client has disconnected, writes do nothing.
final class ResponseChannel: Sendable {
    private struct State {
        /// How many bytes were written since the writers last yielded to other clients.
        var burstBytes = 0
        /// Created when the first writer has to wait.
        var writers: WaitQueue?
        var whenGone: (@Sendable () -> Void)?
    }
    let channel: any Channel
    private let simulation: Simulation
    private let state: Confined<State>

    init(_ channel: any Channel, _ simulation: Simulation) {
        self.channel = channel
        self.simulation = simulation
        state = Confined(simulation, State())
    }

    var isGone: Bool { !channel.isActive }

    // MARK: - Answers

    func send(_ head: HTTPResponseHead, body: [UInt8]) {
        guard let pipeline else { return }
        pipeline.write(NIOAny(HTTPServerResponsePart.head(head)), promise: nil)
        for start in stride(from: 0, to: body.count, by: Defaults.pieceBytes) {
            if start > 0 { pipeline.flush() }
            let piece = channel.allocator.buffer(bytes: body[start...].prefix(Defaults.pieceBytes))
            pipeline.write(NIOAny(HTTPServerResponsePart.body(.byteBuffer(piece))), promise: nil)
        }
        pipeline.writeAndFlush(NIOAny(HTTPServerResponsePart.end(nil)), promise: nil)
    }

    /// Sends the head of an answer whose body comes in parts.
    func begin(_ head: HTTPResponseHead) {
        pipeline?.writeAndFlush(NIOAny(HTTPServerResponsePart.head(head)), promise: nil)
    }

    func write(_ bytes: [UInt8]) {
        write(bytes) { NIOAny(HTTPServerResponsePart.body(.byteBuffer($0))) }
    }

    /// Converts `bytes` to a message with `wrap`, and sends that message.
    func write(_ bytes: [UInt8], as wrap: (ByteBuffer) -> NIOAny) {
        state.value.burstBytes += bytes.count
        pipeline?.writeAndFlush(wrap(channel.allocator.buffer(bytes: bytes)), promise: nil)
    }

    func end() {
        state.value.whenGone = nil
        pipeline?.writeAndFlush(NIOAny(HTTPServerResponsePart.end(nil)), promise: nil)
    }

    /// Responds with 101. The connection then carries WebSocket messages or plain bytes.
    func upgrade(
        _ head: HTTPResponseHead, isText: Bool = false, isWebSocket: Bool = true
    ) -> WebSocketPort {
        let port = WebSocketPort(self, simulation, isText: isText)
        pipeline?.triggerUserOutboundEvent(
            UpgradeOrder(head: head, port: port, isWebSocket: isWebSocket), promise: nil)
        return port
    }

    /// Closes the connection (or the stream) without an answer.
    func abort() { pipeline?.close(promise: nil) }

    /// The channel's pipeline. Nil after the client has disconnected, because the event loop may have ended too.
    var pipeline: ChannelPipeline.SynchronousOperations? {
        isGone ? nil : channel.pipeline.syncOperations
    }

    // MARK: - The client's pace

    /// Suspends the calling task until more can be written; false if the client is gone, or the task
    /// is cancelled while it waits.
    func waitUntilWritable() async -> Bool {
        while !isGone {
            if state.value.burstBytes >= Defaults.burstBytesMax {
                // Yield, or a fast client would hold the simulation at this instant and block other requests.
                channel.eventLoop.execute { [self] in
                    state.value.burstBytes = 0
                    wakeWriters()
                }
            } else if channel.isWritable {
                return true
            }
            let writers = state.value.writers ?? WaitQueue(simulation)
            state.value.writers = writers
            do { try await writers.wait() } catch { return false }
        }
        return false
    }

    /// Wakes the tasks that wait until the channel is writable.
    func wakeWriters() { state.value.writers?.wakeAll() }

    /// Sets an action to run if the client disconnects before the response ends, or has already disconnected.
    func whenGone(_ action: @escaping @Sendable () -> Void) {
        if isGone { simulation.inject(action) } else { state.value.whenGone = action }
    }

    func clientIsGone() {
        wakeWriters()
        if let action = state.value.whenGone.take() { simulation.inject(action) }
    }
}

extension Gzip {
    /// Whether an `Accept-Encoding` header names gzip. The parsing is as simple as upstream's.
    static func isAccepted(by header: String?) -> Bool {
        (header ?? "").split(separator: ",").contains {
            $0.drop { $0 == " " }.prefix { $0 != " " } == "gzip"
        }
    }
}
