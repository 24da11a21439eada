import API
import NIOCore
import NIOHTTP1
import NIOWebSocket

/// Collects the requests of one connection (HTTP/1.1) or of one stream (HTTP/2), one at a time,
/// hands each to the simulation, and enforces the client timeouts.
///
/// ```
///            head                end, or too much          end of the answer
///   idle ───────────▶ collecting ─────────────────▶ answering ───────────────▶ idle, or closed
/// ```
final class RequestHandler: ChannelDuplexHandler, RemovableChannelHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias OutboundIn = HTTPServerResponsePart
    typealias OutboundOut = HTTPServerResponsePart

    private enum State {
        case idle
        case collecting(HTTPRequestHead, [UInt8])
        case answering
    }
    private let pipeline: RequestPipeline
    private let peer: APIRequest.Peer
    private let isHTTP2: Bool
    /// The HTTP/1.1 handlers in front of this one. An upgrade removes them together with this handler.
    private let codec: [any RemovableChannelHandler]
    private var state = State.idle
    private var answer: ResponseChannel?
    private var keepsAlive = true
    /// Whether the response began before the whole request was read.
    private var isDiscarding = false
    private var hasBodyDeadline = false
    private var deadline: Alarm?

    /// `codec` is empty for a stream of HTTP/2.
    init(
        pipeline: RequestPipeline, peer: APIRequest.Peer, codec: [any RemovableChannelHandler]
    ) {
        self.pipeline = pipeline
        self.codec = codec
        self.peer = peer
        isHTTP2 = codec.isEmpty
    }

    func handlerAdded(context: ChannelHandlerContext) {
        let channel = context.channel
        answer = ResponseChannel(channel, pipeline.simulation)
        deadline = Alarm(on: context.eventLoop) { channel.close(promise: nil) }
        // An HTTP/2 stream exists only once its headers have arrived, so it needs no header timeout.
        if !isHTTP2 { deadline?.set(pipeline.timeouts.head) }
    }

    // MARK: - From the client

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        switch unwrapInboundIn(data) {
        case .head(let head): begin(head, context)
        case .body(let buffer): collect(buffer)
        case .end:
            if case .collecting(let head, let body) = state { dispatch(head, body) }
            isDiscarding = false
        }
    }

    /// Sets the body's deadline. This is done late because most requests arrive in one read and need no deadline.
    func channelReadComplete(context: ChannelHandlerContext) {
        if case .collecting = state, !hasBodyDeadline {
            hasBodyDeadline = true
            deadline?.set(pipeline.timeouts.body)
        }
        context.fireChannelReadComplete()
    }

    private func begin(_ head: HTTPRequestHead, _ context: ChannelHandlerContext) {
        // No other request can follow an upgrade request.
        keepsAlive =
            head.isKeepAlive && head.version != .http1_0 && !head.headers.contains(name: "upgrade")
        state = .collecting(head, [])
        hasBodyDeadline = false
        if !isHTTP2, head.headers.first(name: "expect")?.lowercased() == "100-continue" {
            let go = HTTPResponseHead(version: .http1_1, status: .continue)
            context.writeAndFlush(wrapOutboundOut(.head(go)), promise: nil)
        }
    }

    private func collect(_ buffer: ByteBuffer) {
        guard case .collecting(let head, var body) = state else { return }
        state = .idle  // Avoids a copy of the body when it grows.
        buffer.withUnsafeReadableBytes { body += $0.prefix(Defaults.bodyBytesMax - body.count) }
        if body.count >= Defaults.bodyBytesMax {
            isDiscarding = true
            keepsAlive = false
            dispatch(head, body)
        } else {
            state = .collecting(head, body)
        }
    }

    private func dispatch(_ head: HTTPRequestHead, _ body: [UInt8]) {
        state = .answering
        deadline?.suspend()
        guard let answer else { return }
        pipeline.serve(RequestTranslation.request(head, body: body, peer: peer), answer)
    }

    // MARK: - To the client

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        switch unwrapOutboundIn(data) {
        case .head(var head):
            if !keepsAlive, !isHTTP2, head.status != .continue {
                head.headers.replaceOrAdd(name: "Connection", value: "close")
            }
            context.write(wrapOutboundOut(.head(head)), promise: promise)
        case .body: context.write(data, promise: promise)
        case .end:
            finish(context, data, promise)
        }
    }

    private func finish(
        _ context: ChannelHandlerContext, _ data: NIOAny, _ promise: EventLoopPromise<Void>?
    ) {
        state = .idle
        let channel = context.channel
        let mustLinger = isDiscarding
        var sent = promise
        if mustLinger || (!keepsAlive && !isHTTP2) {
            sent = promise ?? context.eventLoop.makePromise(of: Void.self)
            sent?.futureResult.whenComplete { _ in
                guard mustLinger else { return channel.close(promise: nil) }
                channel.eventLoop.scheduleTask(in: Defaults.refusalLinger) {
                    channel.close(promise: nil)
                }
            }
        } else if !isHTTP2 {
            deadline?.set(pipeline.timeouts.idle)
        }
        context.writeAndFlush(data, promise: sent)
    }

    // MARK: - Another protocol

    func triggerUserOutboundEvent(
        context: ChannelHandlerContext, event: Any, promise: EventLoopPromise<Void>?
    ) {
        guard let order = event as? UpgradeOrder, !isHTTP2 else {
            return context.triggerUserOutboundEvent(event, promise: promise)
        }
        deadline?.cancel()
        answer = nil
        let operations = context.pipeline.syncOperations
        context.writeAndFlush(wrapOutboundOut(.head(order.head)), promise: nil)
        do {
            try operations.addHandlers(Self.handlers(for: order), position: .after(self))
        } catch { return context.close(promise: promise) }
        operations.removeHandler(self, promise: promise)
        // Remove the decoder last, so that its leftover bytes go to the new protocol's handler.
        for handler in codec { operations.removeHandler(handler, promise: nil) }
    }

    private static func handlers(for order: UpgradeOrder) -> [any ChannelHandler] {
        let idle = IdleStateHandler(allTimeout: Defaults.streamIdleMax)
        guard order.isWebSocket else { return [idle, ByteStreamHandler(port: order.port)] }
        let decoder = WebSocketFrameDecoder(maxFrameSize: Defaults.messageBytesMax)
        return [
            ByteToMessageHandler(decoder), WebSocketFrameEncoder(),
            WebSocketProtocolErrorHandler(), idle, WebSocketHandler(port: order.port),
        ]
    }

    // MARK: - Events of the connection

    func channelWritabilityChanged(context: ChannelHandlerContext) {
        if context.channel.isWritable { answer?.wakeWriters() }
        context.fireChannelWritabilityChanged()
    }

    func channelInactive(context: ChannelHandlerContext) {
        deadline.take()?.cancel()
        answer?.clientIsGone()
        answer = nil
        context.fireChannelInactive()
    }
}
