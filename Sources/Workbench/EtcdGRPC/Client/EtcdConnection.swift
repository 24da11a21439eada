import GRPCCore
import GRPCNIOTransportHTTP2Posix
import NIOCore
import NIOPosix
import NIOSSL
import NIOTLS
import Simulation
import Synchronization

/// One connection to one member, after the TLS handshake.
///
/// gRPC's own client hides why a connection fails. This type keeps the reason for error messages.
final class EtcdConnection: Sendable {
    let address: EtcdAddress
    private let client: GRPCClient<HTTP2ClientTransport.WrappedChannel>
    private let channel: any Channel
    private let handshake: Handshake

    private init(
        _ address: EtcdAddress, _ transport: HTTP2ClientTransport.WrappedChannel,
        _ channel: any Channel, _ handshake: Handshake, on executor: EventLoopExecutor
    ) {
        self.address = address
        self.channel = channel
        self.handshake = handshake
        let client = GRPCClient(transport: transport)
        self.client = client
        Task.detached(executorPreference: executor) { try? await client.runConnections() }
    }

    var isOpen: Bool { channel.isActive }

    /// The member's reason for closing an established connection, if the member gave a reason.
    var farewell: ConnectFailure? { handshake.failure }

    /// Closes the connection, which ends its calls.
    func close() { channel.close(promise: nil) }

    /// Closes the connection after its current calls have finished.
    func finish() { client.beginGracefulShutdown() }

    // MARK: - Opening

    /// Connects to a member, with TLS unless `tls` is nil. The timeout is shorter if other members can be tried.
    static func open(
        _ address: EtcdAddress, tls: NIOSSLContext?, _ timeouts: EtcdTimeouts, isOnlyOne: Bool,
        on executor: EventLoopExecutor
    ) async throws(ConnectFailure) -> EtcdConnection {
        let handshake = Handshake(executor.loop)
        let connection: EtcdConnection
        let limit = isOnlyOne ? timeouts.dial : min(timeouts.dial, Defaults.memberTimeoutMax)
        do {
            connection = try await connect(
                address, tls, timeouts, within: limit, handshake, executor)
        } catch {
            // The handshake never started, so end it here.
            handshake.end()
            throw ConnectFailure(error)
        }
        do { try await handshake.done(within: timeouts.dial, of: connection.channel) } catch {
            connection.close()
            throw ConnectFailure(error)
        }
        return connection
    }

    private static func connect(
        _ address: EtcdAddress, _ tls: NIOSSLContext?, _ timeouts: EtcdTimeouts,
        within limit: Duration, _ handshake: Handshake, _ executor: EventLoopExecutor
    ) async throws -> EtcdConnection {
        var configuration = HTTP2ClientTransport.WrappedChannel.Config.defaults
        configuration.http2.authority = address.hostAndPort
        configuration.http2.targetWindowSize = 1 << 20
        configuration.connection.keepalive = .init(
            time: timeouts.keepaliveTime, timeout: timeouts.keepaliveTimeout,
            allowWithoutCalls: false)
        let opened = Mutex<(any Channel)?>(nil)
        let transport = try await HTTP2ClientTransport.WrappedChannel.wrapping(
            config: configuration
        ) { configure in
            let configured = try await bootstrap(executor.loop, limit)
                .connect(host: address.host, port: address.port) { channel in
                    channel.eventLoop.makeCompletedFuture {
                        try prepare(channel, address, tls, handshake)
                        try channel.pipeline.syncOperations.addHandler(
                            PingAnswerer(behindPreface: false))
                    }.flatMap { configure(channel) }
                }
            opened.withLock { $0 = configured.channel }
            return configured
        }
        guard let channel = opened.withLock({ $0 }) else { throw ConnectFailure.other("EOF") }
        return EtcdConnection(address, transport, channel, handshake, on: executor)
    }

    private static func bootstrap(_ loop: any EventLoop, _ limit: Duration) -> ClientBootstrap {
        ClientBootstrap(group: loop)
            .connectTimeout(.nanoseconds(limit.nanoseconds))
            .channelOption(.socketOption(.tcp_nodelay), value: 1)
    }

    private static func prepare(
        _ channel: any Channel, _ address: EtcdAddress, _ tls: NIOSSLContext?,
        _ handshake: Handshake
    ) throws {
        guard let tls else { return handshake.succeed() }
        let operations = channel.pipeline.syncOperations
        let isNumber = (try? SocketAddress(ipAddress: address.host, port: 0)) != nil
        try operations.addHandler(
            try NIOSSLClientHandler(
                context: tls, serverHostname: isNumber ? nil : address.host))
        try operations.addHandler(HandshakeNoter(handshake))
    }

    // MARK: - Calls

    /// Makes a unary call. `sending` records whether the request may have reached the member.
    func unary<Request, Response>(
        _ method: EtcdMethod<Request, Response>, _ message: Request, _ metadata: Metadata,
        timeout: Duration, _ sending: SendingNote = SendingNote()
    ) async throws -> Response {
        var options = CallOptions.defaults
        options.timeout = timeout
        options.maxRequestMessageBytes = Defaults.responseBytesMax
        return try await client.unary(
            request: ClientRequest(message: message, metadata: metadata),
            descriptor: method.descriptor, serializer: sending.noting(method.request),
            deserializer: method.response, options: options
        ) { response in
            try response.message
        }
    }

    /// Sends `requests` as they come, and gives each answer to `receive`, until either side ends
    /// the stream or `receive` returns false.
    func stream<Request, Response>(
        _ method: EtcdMethod<Request, Response>, _ requests: AsyncStream<Request>,
        _ metadata: Metadata, _ receive: @escaping @Sendable (Response) async throws -> Bool
    ) async throws {
        var options = CallOptions.defaults
        options.maxRequestMessageBytes = Defaults.responseBytesMax
        try await client.bidirectionalStreaming(
            request: StreamingClientRequest(metadata: metadata) { writer in
                for await request in requests { try await writer.write(request) }
            },
            descriptor: method.descriptor, serializer: method.request,
            deserializer: method.response, options: options
        ) { response in
            for try await message in response.messages {
                if try await !receive(message) { return }
            }
        }
    }
}

/// Records whether a request was handed to the connection. An unsent request is safe to retry, even if it is a write.
final class SendingNote: Sendable {
    private let state = Atomic(false)

    var hasBegun: Bool { state.load(ordering: .acquiring) }

    /// Wraps `coding` to record when the message is encoded, which happens once a stream is open.
    func noting<Message>(_ coding: MessageCoding<Message>) -> MessageCoding<Message> {
        MessageCoding(
            encode: { [self] message in
                state.store(true, ordering: .releasing)
                return coding.encode(message)
            }, decode: coding.decode)
    }
}

/// The state of one connection's TLS handshake.
final class Handshake: Sendable {
    fileprivate struct State {
        var isDone = false
        var failure: ConnectFailure?
    }
    private let promise: EventLoopPromise<Void>
    private let state = Mutex(State())

    init(_ loop: any EventLoop) { promise = loop.makePromise() }

    var failure: ConnectFailure? { state.withLock(\.failure) }

    func succeed() {
        if state.withLock({ $0.finish() }) { promise.succeed() }
    }

    func fail(_ error: any Error) {
        let failure = ConnectFailure(error)
        let isFirst = state.withLock { state in
            if state.failure == nil { state.failure = failure }
            return state.finish()
        }
        if isFirst { promise.fail(failure) }
    }

    /// Fails the handshake if it has not finished yet.
    func end() { fail(ConnectFailure.other("EOF")) }

    func done(within limit: Duration, of channel: any Channel) async throws {
        let alarm = channel.eventLoop.scheduleTask(
            in: .nanoseconds(limit.nanoseconds)
        ) { self.fail(ConnectFailure.timedOut) }
        defer { alarm.cancel() }
        try await promise.futureResult.get()
    }
}

extension Handshake.State {
    /// Marks the handshake as finished. Returns false if it was finished already.
    fileprivate mutating func finish() -> Bool {
        defer { isDone = true }
        return !isDone
    }
}

/// Reports TLS events to a `Handshake`.
private final class HandshakeNoter: ChannelInboundHandler {
    typealias InboundIn = Any
    private let handshake: Handshake
    /// Whether the client has finished its handshake and is still waiting for the server's first bytes.
    private var awaitsFirstWord = false

    init(_ handshake: Handshake) { self.handshake = handshake }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if case TLSUserEvent.handshakeCompleted = event {
            awaitsFirstWord = true
        }
        context.fireUserInboundEventTriggered(event)
    }

    /// The server verifies the client certificate after the client has finished its handshake. Only
    /// the server's first bytes show that it accepted the certificate.
    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        awaitsFirstWord = false
        handshake.succeed()
        context.fireChannelRead(data)
    }

    func channelInactive(context: ChannelHandlerContext) {
        handshake.end()
        context.fireChannelInactive()
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        // The connection may be reset before the server's alert arrives.
        let isEnd = (error as? IOError).map { [ECONNRESET, EPIPE].contains($0.errnoCode) } ?? false
        handshake.fail(awaitsFirstWord && isEnd ? ConnectFailure.clientNotAccepted : error)
        context.fireErrorCaught(error)
    }
}
