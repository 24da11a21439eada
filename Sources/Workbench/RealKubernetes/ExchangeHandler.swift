import NIOCore
import NIOHTTP1
import NIOWebSocket

/// Sends one request and passes on its response as `RealServer.Event`s. After a 101, WebSocket
/// handlers replace it.
final class ExchangeHandler: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = HTTPClientResponsePart
    typealias InboundOut = RealServer.Event
    typealias OutboundOut = HTTPClientRequestPart

    private var head: HTTPRequestHead
    private let body: [UInt8]
    private var isSwitching = false
    private let codec: [any RemovableChannelHandler] = [
        HTTPRequestEncoder(),
        ByteToMessageHandler(HTTPResponseDecoder(leftOverBytesStrategy: .forwardBytes)),
        NIOHTTPRequestHeadersValidator(),
    ]

    /// The largest message, in bytes. Source: golang.org/x/net/websocket, `DefaultMaxPayloadBytes`.
    private static let largestMessage = 32 << 20

    init(_ head: HTTPRequestHead, body: [UInt8]) {
        self.head = head
        self.body = body
        if !body.isEmpty {
            self.head.headers.add(name: "Content-Length", value: String(body.count))
        }
    }

    /// Adds the HTTP/1.1 codec and this handler to a pipeline.
    func join(_ operations: ChannelPipeline.SynchronousOperations) throws {
        try operations.addHandlers(codec + [self])
    }

    func channelActive(context: ChannelHandlerContext) {
        context.write(wrapOutboundOut(.head(head)), promise: nil)
        if !body.isEmpty {
            context.write(
                wrapOutboundOut(.body(.byteBuffer(ByteBuffer(bytes: body)))), promise: nil)
        }
        context.writeAndFlush(wrapOutboundOut(.end(nil)), promise: nil)
        context.fireChannelActive()
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        switch unwrapInboundIn(data) {
        case .head(let head):
            isSwitching = head.status == .switchingProtocols
            context.fireChannelRead(wrapInboundOut(.head(head)))
        case .body(let buffer):
            context.fireChannelRead(wrapInboundOut(.bytes(Array(buffer.readableBytesView))))
        case .end where isSwitching: becomeWebSocket(context)
        case .end: context.fireChannelRead(wrapInboundOut(.end))
        }
    }

    private func becomeWebSocket(_ context: ChannelHandlerContext) {
        let operations = context.pipeline.syncOperations
        let handlers: [any ChannelHandler] = [
            WebSocketFrameEncoder(),
            ByteToMessageHandler(WebSocketFrameDecoder(maxFrameSize: Self.largestMessage)),
            NIOWebSocketFrameAggregator(
                minNonFinalFragmentSize: 0, maxAccumulatedFrameCount: .max,
                maxAccumulatedFrameSize: Self.largestMessage),
            MessageHandler(),
        ]
        do { try operations.addHandlers(handlers, position: .after(self)) } catch {
            return context.fireErrorCaught(error)
        }
        // Remove the decoder last, so that its leftover bytes go to the WebSocket handler.
        for handler in [self, codec[2], codec[0], codec[1]] {
            operations.removeHandler(handler, promise: nil)
        }
    }
}

/// The client's end of a WebSocket.
private final class MessageHandler: ChannelDuplexHandler {
    typealias InboundIn = WebSocketFrame
    typealias InboundOut = RealServer.Event
    typealias OutboundIn = [UInt8]
    typealias OutboundOut = WebSocketFrame

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let frame = unwrapInboundIn(data)
        switch frame.opcode {
        case .binary, .text:
            context.fireChannelRead(
                wrapInboundOut(.bytes(Array(frame.unmaskedData.readableBytesView))))
        case .ping: context.writeAndFlush(masked(.pong, frame.unmaskedData), promise: nil)
        case .connectionClose: context.fireChannelRead(wrapInboundOut(.end))
        default: break
        }
        // `NIOAsyncChannel` holds events until a read completes. Frames that arrived with the 101
        // get here after that read, and there may be no further read.
        context.fireChannelReadComplete()
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        context.write(masked(.binary, ByteBuffer(bytes: unwrapOutboundIn(data))), promise: promise)
    }

    private func masked(_ opcode: WebSocketOpcode, _ data: ByteBuffer) -> NIOAny {
        wrapOutboundOut(WebSocketFrame(fin: true, opcode: opcode, maskKey: .random(), data: data))
    }
}
