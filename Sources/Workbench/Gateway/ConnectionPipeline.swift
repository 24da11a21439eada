import API
import NIOCore
import NIOHTTP1
import NIOHTTP2
import NIOSSL

/// Builds the handlers of one accepted connection.
///
/// ```
///   socket ─ PlainHTTPDetector ─ TLS ─ WriteJoiner
///     ├─ http/1.1: codec, pipelining ─ RequestHandler
///     │     after an upgrade: frames ─ WebSocketHandler
///     └─ h2: frames ─ a channel per stream: codec ─ RequestHandler
/// ```
struct ConnectionPipeline: Sendable {
    let tls: NIOSSLContext
    /// DER certificates that are appended to every client's certificate chain.
    let intermediates: [[UInt8]]
    let pipeline: RequestPipeline

    func configure(_ channel: any Channel) -> EventLoopFuture<Void> {
        let state = ConnectionState()
        channel.eventLoop.scheduleTask(in: TimeAmount(pipeline.timeouts.head)) {
            if !state.isNegotiated { channel.close(promise: nil) }
        }
        do {
            let operations = channel.pipeline.syncOperations
            try operations.addHandler(PlainHTTPDetector())
            try operations.addHandler(TLSSettings.makeHandler(tls, state))
            try operations.addHandler(WriteJoiner())
        } catch { return channel.eventLoop.makeFailedFuture(error) }
        return channel.configureHTTP2SecureUpgrade(
            h2ChannelConfigurator: { channel in
                channel.eventLoop.makeCompletedFuture { try configureHTTP2(channel, state) }
            },
            http1ChannelConfigurator: { channel in
                channel.eventLoop.makeCompletedFuture { try configureHTTP1(channel, state) }
            })
    }

    private func configureHTTP1(_ channel: any Channel, _ state: ConnectionState) throws {
        let peer = negotiatedPeer(channel, state)
        let operations = channel.pipeline.syncOperations
        // The handlers are ordered from the socket inwards. An upgrade removes them in reverse order.
        let codec: [any RemovableChannelHandler] = [
            ByteToMessageHandler(
                HTTPRequestDecoder(
                    leftOverBytesStrategy: .forwardBytes, informationalResponseStrategy: .drop,
                    limitConfiguration: Self.headerLimits)),
            HTTPResponseEncoder(), HTTPServerPipelineHandler(), NIOHTTPResponseHeadersValidator(),
            MalformedRequestHandler(),
        ]
        for handler in codec { try operations.addHandler(handler) }
        try operations.addHandler(
            RequestHandler(pipeline: pipeline, peer: peer, codec: codec.reversed()))
        try operations.addHandler(ErrorCloser())
    }

    private static var headerLimits: NIOHTTPDecoderLimitConfiguration {
        var limits = NIOHTTPDecoderLimitConfiguration()
        limits.maxHeaderFieldSize = Defaults.headerBytesMax
        limits.maxHeaderListSize = Defaults.headerBytesMax
        return limits
    }

    private func configureHTTP2(_ channel: any Channel, _ state: ConnectionState) throws {
        let peer = negotiatedPeer(channel, state)
        var connection = NIOHTTP2Handler.ConnectionConfiguration()
        connection.initialSettings = [
            HTTP2Setting(parameter: .maxConcurrentStreams, value: Defaults.streamsMax),
            HTTP2Setting(parameter: .maxHeaderListSize, value: Defaults.headerBytesMax),
        ]
        connection.maximumSequentialContinuationFrames = Defaults.continuationsMax
        connection.controlFrameRateLimit.maximumCount = Defaults.controlFramesMax
        var stream = NIOHTTP2Handler.StreamConfiguration()
        stream.streamResetFrameRateLimit.maximumCount = Defaults.resetsMax
        stream.streamResetFrameRateLimit.windowLength = TimeAmount(pipeline.timeouts.resetsWindow)
        stream.targetWindowSize = 1 << 20
        stream.outboundBufferSizeHighWatermark = 65_536
        stream.outboundBufferSizeLowWatermark = 32_768
        let manager = NIOHTTP2ServerConnectionManagementHandler(
            eventLoop: channel.eventLoop,
            configuration: .init(
                maxIdleTime: TimeAmount(pipeline.timeouts.idle), maxAge: nil,
                // No keepalive: a local client cannot vanish unnoticed, but it may be suspended for a while.
                maxGraceTime: .seconds(10), keepalive: nil))
        _ = try channel.pipeline.syncOperations.configureHTTP2Pipeline(
            mode: .server, connectionConfiguration: connection, streamConfiguration: stream,
            streamDelegate: manager.http2StreamDelegate
        ) { stream in
            stream.eventLoop.makeCompletedFuture {
                let operations = stream.pipeline.syncOperations
                try operations.addHandler(HTTP2FramePayloadToHTTP1ServerCodec())
                try operations.addHandler(RequestHandler(pipeline: pipeline, peer: peer, codec: []))
                try operations.addHandler(ErrorCloser())
            }
        }
        try channel.pipeline.syncOperations.addHandler(manager)
        try channel.pipeline.syncOperations.addHandler(ErrorCloser())
    }

    /// Records that the TLS handshake is complete, and returns the peer for the connection's requests.
    private func negotiatedPeer(_ channel: any Channel, _ state: ConnectionState) -> APIRequest.Peer
    {
        let leaf = try? channel.pipeline.syncOperations.nioSSL_peerCertificate()?.toDERBytes()
        state.noteNegotiated(leaf: leaf)
        var chain = state.certificates
        if !chain.isEmpty { chain.insert(contentsOf: intermediates, at: 1) }
        var peer = APIRequest.Peer(
            certificateChain: chain, address: channel.remoteAddress?.ipAddress ?? "127.0.0.1")
        peer.port = channel.remoteAddress?.port ?? 0
        return peer
    }
}

/// The last handler of every pipeline: closes the connection after an unhandled error.
final class ErrorCloser: ChannelInboundHandler {
    typealias InboundIn = Any

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        context.close(promise: nil)
    }
}
