import Etcd
import NIOCore
import NIOHTTP1
import NIOTLS

/// The answer to a request that is not gRPC.
package struct PlainAnswer: Sendable {
    let status: Int
    let contentType: String
    let body: [UInt8]

    package init(status: Int, contentType: String, body: [UInt8]) {
        self.status = status
        self.contentType = contentType
        self.body = body
    }

    /// A function that answers a request inside the simulation.
    package typealias Source =
        @Sendable (_ method: String, _ path: String, _ body: [UInt8]) async -> PlainAnswer
}

/// Takes a connection away from gRPC if its client has chosen HTTP/1.1, as curl does.
///
/// gRPC writes its first frame before the handshake ends, so this handler holds that frame back.
final class ProtocolSwitch: ChannelDuplexHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundIn = ByteBuffer

    private enum State {
        case undecided(held: [(NIOAny, EventLoopPromise<Void>?)])
        case grpc, plain
    }
    private var state = State.undecided(held: [])
    private let responder: PlainResponder

    init(_ entrance: SimulationEntrance, _ source: @escaping PlainAnswer.Source) {
        responder = PlainResponder(entrance: entrance, source: source)
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        switch state {
        case .undecided(let held): state = .undecided(held: held + [(data, promise)])
        case .grpc: context.write(data, promise: promise)
        case .plain: promise?.succeed()
        }
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        guard case TLSUserEvent.handshakeCompleted(let name) = event else {
            return context.fireUserInboundEventTriggered(event)
        }
        decide(name == "http/1.1" ? .plain : .grpc, context)
        guard case .plain = state else { return context.fireUserInboundEventTriggered(event) }
        let handlers: [any ChannelHandler] = [
            HTTPResponseEncoder(), ByteToMessageHandler(HTTPRequestDecoder()),
            NIOHTTPServerRequestAggregator(maxContentLength: Defaults.requestBytesMax), responder,
        ]
        do {
            try context.pipeline.syncOperations.addHandlers(handlers, position: .before(self))
        } catch { context.close(promise: nil) }
    }

    func channelInactive(context: ChannelHandlerContext) {
        decide(.grpc, context)
        context.fireChannelInactive()
    }

    private func decide(_ new: State, _ context: ChannelHandlerContext) {
        guard case .undecided(let held) = state else { return }
        state = new
        for (data, promise) in held { write(context: context, data: data, promise: promise) }
        context.flush()
    }
}

/// Answers one request, and closes the connection.
private final class PlainResponder: ChannelInboundHandler, Sendable {
    typealias InboundIn = NIOHTTPServerRequestFull
    typealias OutboundOut = HTTPServerResponsePart

    private let entrance: SimulationEntrance
    private let source: PlainAnswer.Source

    init(entrance: SimulationEntrance, source: @escaping PlainAnswer.Source) {
        self.entrance = entrance
        self.source = source
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let request = unwrapInboundIn(data)
        let method = request.head.method.rawValue
        let path = request.head.uri.prefix { $0 != "?" }
        let body = request.body.map { Array($0.readableBytesView) } ?? []
        context.eventLoop.makeFutureWithTask { [entrance, source] in
            try await entrance.ask { () async -> PlainAnswer in
                await source(method, String(path), body)
            }
        }.assumeIsolated().whenComplete { result in
            guard case .success(let answer) = result else { return context.close(promise: nil) }
            let head = HTTPResponseHead(
                version: .http1_1, status: HTTPResponseStatus(statusCode: answer.status),
                headers: [
                    "Content-Type": answer.contentType, "Content-Length": "\(answer.body.count)",
                    "Connection": "close",
                ])
            context.write(Self.wrapOutboundOut(.head(head)), promise: nil)
            context.write(
                Self.wrapOutboundOut(.body(.byteBuffer(ByteBuffer(bytes: answer.body)))),
                promise: nil)
            context.writeAndFlush(Self.wrapOutboundOut(.end(nil))).assumeIsolated().whenComplete {
                _ in
                context.close(promise: nil)
            }
        }
    }
}
