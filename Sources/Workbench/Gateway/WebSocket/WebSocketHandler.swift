import NIOCore
import NIOWebSocket

/// Assembles the frames of one WebSocket into messages for its port, and answers pings.
///
/// ```
///            text, binary                 goodbye of either side          its answer, or too late
///   open ───────────────────▶ port   open ───────────────────────▶ closing ─────────────────▶ end
/// ```
final class WebSocketHandler: ChannelDuplexHandler {
    typealias InboundIn = WebSocketFrame
    typealias OutboundIn = WebSocketFrame
    typealias OutboundOut = WebSocketFrame
    private let port: WebSocketPort
    /// The fragments of the current message that have arrived so far.
    private var fragments: [UInt8]?
    private var isClosing = false

    init(port: WebSocketPort) { self.port = port }

    // MARK: - From the client

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let frame = unwrapInboundIn(data)
        // After this handler has sent a close frame, it ignores everything except the peer's close frame.
        if isClosing, frame.opcode != .connectionClose { return }
        guard frame.maskKey != nil, !frame.rsv1, !frame.rsv2, !frame.rsv3 else {
            return close(context, .protocolError)
        }
        switch frame.opcode {
        case .text, .binary, .continuation: collect(frame, context)
        case .ping:
            // Drop the pong if the client is not reading.
            guard context.channel.isWritable else { return }
            let pong = WebSocketFrame(fin: true, opcode: .pong, data: frame.unmaskedData)
            context.writeAndFlush(wrapOutboundOut(pong), promise: nil)
        case .pong: return
        case .connectionClose: answerClose(frame, context)
        default: close(context, .protocolError)
        }
    }

    private func collect(_ frame: WebSocketFrame, _ context: ChannelHandlerContext) {
        let isContinuation = frame.opcode == .continuation
        guard isContinuation == (fragments != nil) else { return close(context, .protocolError) }
        var message = fragments ?? []
        fragments = nil  // Avoids a copy of the fragments when they grow.
        message += frame.unmaskedData.readableBytesView
        guard message.count <= Defaults.messageBytesMax else {
            return close(context, .messageTooLarge)
        }
        if frame.fin { port.deliver(message) } else { fragments = message }
    }

    private func answerClose(_ frame: WebSocketFrame, _ context: ChannelHandlerContext) {
        port.endInput()
        if isClosing { return context.close(promise: nil) }
        var data = frame.unmaskedData
        close(context, data.readWebSocketErrorCode() ?? .normalClosure)
        context.close(promise: nil)
    }

    /// Backpressure: reads only as fast as the cluster consumes.
    func read(context: ChannelHandlerContext) {
        if port.hasRoom || isClosing { context.read() }
    }

    // MARK: - To the client

    func triggerUserOutboundEvent(
        context: ChannelHandlerContext, event: Any, promise: EventLoopPromise<Void>?
    ) {
        guard let order = event as? CloseOrder else {
            return context.triggerUserOutboundEvent(event, promise: promise)
        }
        close(context, order.code)
    }

    private func close(_ context: ChannelHandlerContext, _ code: WebSocketErrorCode) {
        guard !isClosing else { return }
        isClosing = true
        port.endInput()
        var data = context.channel.allocator.buffer(capacity: 2)
        data.write(webSocketErrorCode: code)
        context.writeAndFlush(
            wrapOutboundOut(WebSocketFrame(fin: true, opcode: .connectionClose, data: data)),
            promise: nil)
        context.read()
        let channel = context.channel
        context.eventLoop.scheduleTask(in: Defaults.closeLinger) { channel.close(promise: nil) }
    }

    // MARK: - Events of the connection

    func channelWritabilityChanged(context: ChannelHandlerContext) {
        port.wakeWriters()
        context.fireChannelWritabilityChanged()
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if event is IdleStateHandler.IdleStateEvent { return close(context, .goingAway) }
        context.fireUserInboundEventTriggered(event)
    }
}
