import NIOCore
import NIOWebSocket

/// Carries the messages of a port as plain bytes, without WebSocket's frames: for SPDY.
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

    /// The client closes after it has read the end of all streams, so give it a moment.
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
