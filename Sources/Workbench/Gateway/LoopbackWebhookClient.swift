import APIServer
import NIOCore
import NIOHTTP1
import NIOPosix
import NIOSSL

/// Posts requests to webhooks that listen on this machine.
///
/// Only loopback addresses are called, because a teaching cluster must not access the real network.
enum LoopbackWebhookClient {
    /// Returns the body of the webhook's answer, or the failure. The future itself never fails, and
    /// completes within the target's timeout.
    static func post(_ body: [UInt8], to target: WebhookTarget) -> EventLoopFuture<
        Result<[UInt8], WebhookFailure>
    > {
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        let address: LoopbackAddress
        do { address = try LoopbackAddress(target.url) } catch {
            return loop.makeSucceededFuture(.failure(error))
        }
        let promise = loop.makePromise(of: [UInt8].self)
        send(body, to: address, of: target, completing: promise)
        return promise.futureResult.map { .success($0) }.recover { .failure(failure($0, address)) }
    }

    private static func send(
        _ body: [UInt8], to address: LoopbackAddress, of target: WebhookTarget,
        completing promise: EventLoopPromise<[UInt8]>
    ) {
        let limit = TimeAmount(target.timeout)
        promise.futureResult.eventLoop.scheduleTask(in: limit) {
            promise.fail(WebhookFailure("context deadline exceeded"))
        }
        let context: NIOSSLContext
        do { context = try Self.tls(target.authorities) } catch {
            return promise.fail(WebhookFailure("unable to load root certificates: \(error)"))
        }
        let connected = ClientBootstrap(group: promise.futureResult.eventLoop)
            .connectTimeout(limit)
            .channelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    let operations = channel.pipeline.syncOperations
                    try operations.addHandler(
                        NIOSSLClientHandler(
                            context: context,
                            serverHostname: address.isName ? address.host : nil))
                    try operations.addHTTPClientHandlers()
                    try operations.addHandler(WebhookExchange(body, address, promise))
                }
            }.connect(host: address.host, port: address.port)
        connected.whenFailure { promise.fail($0) }
        promise.futureResult.whenComplete { _ in
            connected.whenSuccess { $0.close(promise: nil) }
        }
    }

    private static func tls(_ authorities: String) throws -> NIOSSLContext {
        var settings = TLSConfiguration.makeClientConfiguration()
        if !authorities.isEmpty {
            settings.trustRoots = .certificates(
                try NIOSSLCertificate.fromPEMBytes(Array(authorities.utf8)))
        }
        settings.verifySignatureAlgorithms = TLSSettings.signatures
        return try NIOSSLContext(configuration: settings)
    }

    /// Translates the error of a real socket into the message that kube-apiserver would give.
    private static func failure(_ error: any Error, _ address: LoopbackAddress) -> WebhookFailure {
        if let failure = error as? WebhookFailure { return failure }
        if error is NIOSSLError || error is NIOSSLExtraError {
            return WebhookFailure(
                "tls: failed to verify certificate: x509: certificate signed by unknown authority")
        }
        if error is NIOConnectionError {
            return WebhookFailure(
                "dial tcp \(address.host):\(address.port): connect: connection refused")
        }
        return WebhookFailure("EOF")
    }
}

/// The parts of `https://127.0.0.1:8443/validate?timeout=10s`.
struct LoopbackAddress: Hashable, Sendable {
    let host: String
    let port: Int
    /// The path and the query.
    let target: String

    var isName: Bool { host == "localhost" }

    /// - Throws: If the URL does not name this machine's loopback address.
    init(_ url: String) throws(WebhookFailure) {
        let parts = url.split(separator: "/", maxSplits: 3, omittingEmptySubsequences: false)
        guard parts.count >= 3, parts[0] == "https:" else {
            throw WebhookFailure("unsupported protocol scheme")
        }
        let authority = parts[2].prefix { $0 != "?" }.split(separator: ":")
        host = authority.first.map(String.init) ?? ""
        port = authority.count > 1 ? Int(authority[1]) ?? 0 : 443
        guard ["localhost", "127.0.0.1"].contains(host), (1...65_535).contains(port) else {
            throw WebhookFailure("only https://127.0.0.1 and https://localhost can be called")
        }
        target = "/" + (parts.count > 3 ? parts[3] : "")
    }
}

/// Sends one request and collects its answer.
private final class WebhookExchange: ChannelInboundHandler {
    typealias InboundIn = HTTPClientResponsePart
    typealias OutboundOut = HTTPClientRequestPart

    private let body: [UInt8]
    private let address: LoopbackAddress
    private let promise: EventLoopPromise<[UInt8]>
    private var status = 0
    private var answer: [UInt8] = []

    init(_ body: [UInt8], _ address: LoopbackAddress, _ promise: EventLoopPromise<[UInt8]>) {
        self.body = body
        self.address = address
        self.promise = promise
    }

    func channelActive(context: ChannelHandlerContext) {
        let head = HTTPRequestHead(
            version: .http1_1, method: .POST, uri: address.target,
            headers: [
                "Host": "\(address.host):\(address.port)", "Content-Type": "application/json",
                "Accept": "application/json, */*", "User-Agent": "kube-apiserver-admission",
                "Content-Length": String(body.count), "Connection": "close",
            ])
        context.write(wrapOutboundOut(.head(head)), promise: nil)
        context.write(
            wrapOutboundOut(.body(.byteBuffer(ByteBuffer(bytes: body)))), promise: nil)
        context.writeAndFlush(wrapOutboundOut(.end(nil)), promise: nil)
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        switch unwrapInboundIn(data) {
        case .head(let head): status = Int(head.status.code)
        case .body(let buffer):
            guard answer.count + buffer.readableBytes <= Defaults.bodyBytesMax else {
                return promise.fail(WebhookFailure("http: request body too large"))
            }
            answer += buffer.readableBytesView
        case .end:
            if status == 200 {
                promise.succeed(answer)
            } else {
                promise.fail(WebhookFailure(status: status))
            }
        }
    }

    func channelInactive(context: ChannelHandlerContext) { promise.fail(WebhookFailure("EOF")) }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        promise.fail(error)
        context.close(promise: nil)
    }
}
