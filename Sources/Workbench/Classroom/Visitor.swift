import API
import NIOCore
import NIOWebSocket
import PageData
import Phrases

/// One browser's WebSocket. Each message is JSON in a text frame.
final class Visitor: ChannelInboundHandler {
    typealias InboundIn = WebSocketFrame

    /// The seat that this browser shows.
    var seat: Seat?
    var isTeacher = false
    var isProjector = false
    /// The poll tally that was last sent to this browser.
    var tally: Value?
    /// The lab whose grid a teacher is viewing, and the grid that was last sent.
    var gridLab: LabKey?
    var grid = Value.null
    var paste = Paste()
    /// The file that a teacher's page is sending.
    var upload = Paste(limit: Defaults.uploadBytes)
    private var isRefused = false
    private let channel: any Channel
    private let room: Room

    init(_ channel: any Channel, in room: Room) {
        self.channel = channel
        self.room = room
    }

    var address: String { channel.remoteAddress?.ipAddress ?? "" }
    var hasJoined: Bool { isTeacher || isProjector || seat != nil }

    func send(_ type: ToPage, _ value: Value) {
        send(line: JSONWriter.text(type.message(value)))
    }
    func tell(_ text: Phrase) { send(.notice, .string(text.text(in: room.settings.language))) }
    func send(line: String) { write(.text, ByteBuffer(string: line)) }

    /// Sends `reason`, and closes the connection. If `isReplaced` is true, the page does not offer to rejoin.
    func refuse(_ reason: Phrase, isReplaced: Bool = false) {
        send(isReplaced ? .replaced : .refused, .string(reason.text(in: room.settings.language)))
        isRefused = true
        room.leave(self)
        channel.close(promise: nil)
    }

    private func write(_ opcode: WebSocketOpcode, _ data: ByteBuffer) {
        // Disconnect a browser that has fallen behind. It reconnects and receives the current state.
        guard channel.isWritable else { return channel.close(promise: nil) }
        channel.writeAndFlush(WebSocketFrame(fin: true, opcode: opcode, data: data), promise: nil)
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let frame = unwrapInboundIn(data)
        switch frame.opcode {
        case .text where !isRefused:
            let message =
                (try? JSONParser.parse(Array(frame.unmaskedData.readableBytesView))) ?? .null
            if FromPage(of: message) == .ping {
                send(.pong, .null)
            } else {
                room.receive(message, from: self)
            }
        case .ping: write(.pong, frame.unmaskedData)
        case .pong: break
        case .connectionClose:
            // The answer repeats the status code. Source: RFC 6455 §5.5.1.
            var data = frame.unmaskedData
            write(.connectionClose, data.readSlice(length: 2) ?? ByteBuffer())
            context.close(promise: nil)
        default: context.close(promise: nil)
        }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        context.close(promise: nil)
    }
    func channelInactive(context: ChannelHandlerContext) { room.leave(self) }
}
