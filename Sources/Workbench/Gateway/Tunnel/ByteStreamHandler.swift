import NIOCore
import NIOWebSocket

/// Carries a port's messages as plain bytes without WebSocket framing, as SPDY requires.
///
/// Incoming bytes are delivered to the port in arbitrary pieces.
final class ByteStreamHandler: ChannelDuplexHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundIn = WebSocketFrame
    typealias OutboundOut = ByteBuffer
    private let port: WebSocketPort

    init(port: WebSocketPort) { self.port = port }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        port.deliver(Array(unwrapInboundIn(data).readableBytesView))
    }

    /// Backpressure: reads only as fast as the cluster consumes.
    func read(context: ChannelHandlerContext) {
        if port.hasRoom { context.read() }
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        context.write(wrapOutboundOut(unwrapOutboundIn(data).data), promise: promise)
    }

    /// On a `CloseOrder`, waits a moment before closing, so that the client can read the end of all streams.
    func triggerUserOutboundEvent(
        context: ChannelHandlerContext, event: Any, promise: EventLoopPromise<Void>?
    ) {
        guard event is CloseOrder else {
            return context.triggerUserOutboundEvent(event, promise: promise)
        }
        port.endInput()
        let channel = context.channel
        context.eventLoop.scheduleTask(in: Defaults.closeLinger) { channel.close(promise: nil) }
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) {
        port.wakeWriters()
        context.fireChannelWritabilityChanged()
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if event is IdleStateHandler.IdleStateEvent { return context.close(promise: nil) }
        context.fireUserInboundEventTriggered(event)
    }
}
