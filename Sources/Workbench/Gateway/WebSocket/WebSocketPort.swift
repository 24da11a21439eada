import NIOCore
import NIOHTTP1
import NIOWebSocket
import Simulation

/// Passes WebSocket messages both ways between a connection and the simulation. Used on its event loop only.
///
/// ```
///   socket ─ deliver ─▶ inbox ─ receive ─▶ simulation      a full inbox stops the reading
///   socket ◀──────────────────── send ──── simulation      a slow client stops the sender
/// ```
/// After the client has disconnected, `receive` returns nil and `send` returns false.
final class WebSocketPort: Sendable {
    private static let messageOverhead = 64
    private let client: ResponseChannel
    private let opcode: WebSocketOpcode
    private let inbox: Mailbox<[UInt8]>
    /// The size of the inbox in bytes, plus `messageOverhead` for each message.
    private let inboxBytes: Confined<Int>

    /// If `isText` is true, messages are sent in text frames instead of binary frames.
    init(_ client: ResponseChannel, _ simulation: Simulation, isText: Bool) {
        self.client = client
        opcode = isText ? .text : .binary
        inbox = Mailbox(simulation)
        inboxBytes = Confined(simulation, 0)
        guard !client.isGone else {
            endInput()
            return
        }
        client.channel.closeFuture.whenComplete { _ in
            self.endInput()
            client.clientIsGone()
        }
    }

    // MARK: - For the simulation

    /// The client's next message; nil once there will be none.
    func receive() async -> [UInt8]? {
        guard let message = try? await inbox.next() else { return nil }
        inboxBytes.value -= message.count + Self.messageOverhead
        if hasRoom { client.pipeline?.read() }
        return message
    }

    /// Sends a message as soon as there is room; false if the client is gone.
    func send(_ message: [UInt8]) async -> Bool {
        guard await client.waitUntilWritable() else { return false }
        client.write(message) { NIOAny(WebSocketFrame(fin: true, opcode: opcode, data: $0)) }
        return true
    }

    /// Closes the connection cleanly, after the pending messages.
    func close() {
        client.pipeline?.triggerUserOutboundEvent(CloseOrder(code: .normalClosure), promise: nil)
    }

    /// Sets an action to run when the client disconnects, or at once if it already has.
    func whenGone(_ action: @escaping @Sendable () -> Void) { client.whenGone(action) }

    // MARK: - For the connection

    /// Whether more should be read from the socket.
    var hasRoom: Bool { inboxBytes.value < Defaults.inboxBytesMax }

    func deliver(_ message: [UInt8]) {
        inboxBytes.value += message.count + Self.messageOverhead
        inbox.send(message)
    }

    func endInput() { inbox.finish() }

    /// Wakes the tasks that wait until the connection is writable.
    func wakeWriters() { client.wakeWriters() }
}

/// Tells the request handler to send this response and then carry the port's messages.
struct UpgradeOrder: Sendable {
    var head: HTTPResponseHead
    var port: WebSocketPort
    /// Whether messages travel in WebSocket's frames, or as plain bytes.
    var isWebSocket: Bool
}

/// Tells the WebSocket handler to send a close frame.
struct CloseOrder: Sendable {
    var code: WebSocketErrorCode
}
