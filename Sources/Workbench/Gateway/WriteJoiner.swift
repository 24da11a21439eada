import NIOCore

/// Joins the small writes of one turn of the simulation, so that they become one TLS record and one system call.
///
/// NIOSSL encrypts each buffer separately. A response has two buffers (head and body), and each chunk of a watch has
/// three (length, data and line end). Over HTTP/2, many responses share a connection.
final class WriteJoiner: ChannelOutboundHandler {
    typealias OutboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    /// The most bytes that one TLS record holds.
    static let recordBytes = 16_384

    private var held: ByteBuffer?
    /// Whether bytes were passed on since the last flush. If so, the next flush is not delayed.
    private var hasPassedOn = false
    private var isFlushDue = false

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        let buffer = unwrapOutboundIn(data)
        if (held?.readableBytes ?? 0) + buffer.readableBytes > Self.recordBytes { passOn(context) }
        held.setOrWriteImmutableBuffer(buffer)
        if promise != nil { passOn(context, promise: promise) }
    }

    func flush(context: ChannelHandlerContext) {
        if hasPassedOn { return flushNow(context) }
        guard !isFlushDue else { return }
        isFlushDue = true
        context.eventLoop.assumeIsolated().execute { if self.isFlushDue { self.flushNow(context) } }
    }

    func close(context: ChannelHandlerContext, mode: CloseMode, promise: EventLoopPromise<Void>?) {
        flushNow(context)
        context.close(mode: mode, promise: promise)
    }

    private func flushNow(_ context: ChannelHandlerContext) {
        passOn(context)
        hasPassedOn = false
        isFlushDue = false
        context.flush()
    }

    private func passOn(_ context: ChannelHandlerContext, promise: EventLoopPromise<Void>? = nil) {
        guard let buffer = held.take() else { return }
        hasPassedOn = true
        context.write(wrapOutboundOut(buffer), promise: promise)
    }
}
