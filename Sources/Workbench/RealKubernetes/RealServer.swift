import API
import Cluster
import Encoding
import Foundation
import NIOCore
import NIOHTTP1
import NIOPosix
import NIOSSL
import Synchronization

/// A real API server. Each request has a connection of its own, so none meets one that has gone stale.
final class RealServer: Sendable {
    /// What comes from the server.
    enum Event: Sendable {
        case head(HTTPResponseHead)
        /// A part of the body, or one message of a WebSocket.
        case bytes([UInt8])
        case end
    }

    private struct Login: Sendable {
        let credentials: Credentials
        let tls: NIOSSLContext?
    }

    let config: RealKubeconfig
    private let login = Mutex<Login?>(nil)
    /// A plugin blocks its thread, and runs once for all who wait.
    private let logins = DispatchQueue(label: "credentials")

    private static let connectLimit = TimeAmount.seconds(5)

    init(_ config: RealKubeconfig) { self.config = config }

    /// Sends `request`, and gives `take` all that comes. With `subprotocols` it asks for a WebSocket, which then
    /// carries `messages`. `onLogin` is called once the credentials are at hand.
    ///
    /// **Throws** Go's words for why the server did not answer, or stopped.
    func exchange(
        _ request: APIRequest, subprotocols: [String], messages: AsyncStream<[UInt8]>,
        onLogin: @Sendable () -> Void, take: @Sendable (Event) async -> Void
    ) async throws(ClusterError) {
        let login = try await currentLogin()
        onLogin()
        let handler =
            { [head = head(of: request, subprotocols, login.credentials)] in
                ExchangeHandler(head, body: request.body.encoded)
            } as @Sendable () -> ExchangeHandler
        let name = config.serverName ?? config.host
        let isAddress = (try? SocketAddress(ipAddress: name, port: 0)) != nil
        do {
            let channel = try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
                .connectTimeout(Self.connectLimit)
                .channelOption(.socketOption(.so_keepalive), value: 1)
                .connect(host: config.host, port: config.port) { channel in
                    channel.eventLoop.makeCompletedFuture {
                        let operations = channel.pipeline.syncOperations
                        if let tls = login.tls {
                            try operations.addHandler(
                                NIOSSLClientHandler(
                                    context: tls, serverHostname: isAddress ? nil : name))
                        }
                        try handler().join(operations)
                        return try NIOAsyncChannel<Event, [UInt8]>(
                            wrappingChannelSynchronously: channel)
                    }
                }
            try await channel.executeThenClose { inbound, outbound in
                let writer = Task {
                    for await message in messages { try await outbound.write(message) }
                }
                defer { writer.cancel() }
                for try await event in inbound {
                    if case .head(let head) = event, head.status == .unauthorized {
                        self.login.withLock { $0 = nil }
                    }
                    await take(event)
                    if case .end = event { return }
                }
                throw ClusterError("unexpected EOF")
            }
        } catch { throw failure(error) }
    }

    private func head(of request: APIRequest, _ subprotocols: [String], _ credentials: Credentials)
        -> HTTPRequestHead
    {
        var head = HTTPRequestHead(
            version: .http1_1, method: HTTPMethod(rawValue: request.method),
            uri: config.prefix + request.target)
        let own = [
            "host", "connection", "upgrade", "content-length", "transfer-encoding",
            "accept-encoding",
        ]
        for (name, value) in request.headers.fields where !own.contains(name.lowercased()) {
            head.headers.add(name: name, value: value)
        }
        let host = config.host.contains(":") ? "[\(config.host)]" : config.host
        head.headers.add(name: "Host", value: "\(host):\(config.port)")
        if let token = credentials.token, !token.isEmpty,
            !head.headers.contains(name: "Authorization")
        {
            head.headers.add(name: "Authorization", value: "Bearer \(token)")
        }
        guard !subprotocols.isEmpty else { return head }
        head.method = .GET
        head.headers.replaceOrAdd(name: "Accept", value: "*/*")
        head.headers.add(contentsOf: [
            ("Connection", "Upgrade"), ("Upgrade", "websocket"), ("Sec-WebSocket-Version", "13"),
            ("Sec-WebSocket-Key", Base64.encode((0..<16).map { _ in .random(in: 0...255) })),
            ("Sec-WebSocket-Protocol", subprotocols.joined(separator: ", ")),
        ])
        return head
    }

    // MARK: - Credentials

    private func currentLogin() async throws(ClusterError) -> Login {
        try await withCheckedContinuation { continuation in
            logins.async { [self] in
                continuation.resume(
                    returning: Result { () throws(ClusterError) in try freshLogin() })
            }
        }.get()
    }

    private func freshLogin() throws(ClusterError) -> Login {
        if let known = login.withLock({ $0 }), known.credentials.expiry > Date() { return known }
        let credentials = try config.source.fetch()
        let fresh = Login(
            credentials: credentials, tls: config.isSecure ? try tls(credentials) : nil)
        login.withLock { $0 = fresh }
        return fresh
    }

    private func tls(_ credentials: Credentials) throws(ClusterError) -> NIOSSLContext {
        var settings = TLSConfiguration.makeClientConfiguration()
        settings.minimumTLSVersion = .tlsv12
        // A server that is away sends no goodbye.
        settings.shutdownTimeout = .milliseconds(100)
        if config.skipsVerification { settings.certificateVerification = .none }
        do {
            if let authority = config.authority {
                settings.trustRoots = .certificates(try NIOSSLCertificate.fromPEMBytes(authority))
            }
            if let certificate = credentials.certificate {
                settings.certificateChain = try NIOSSLCertificate.fromPEMBytes(certificate).map {
                    .certificate($0)
                }
                settings.privateKey = .privateKey(
                    try NIOSSLPrivateKey(bytes: credentials.key ?? [], format: .pem))
            }
            return try NIOSSLContext(configuration: settings)
        } catch {
            throw ClusterError(
                "the certificates or the key of the context \(config.context) are not PEM, or do not belong together"
            )
        }
    }

    private func failure(_ error: any Error) -> ClusterError {
        let dial = "dial tcp \(config.host):\(config.port)"
        func words(_ error: (any Error)?) -> String {
            (error as? IOError).map { String(cString: strerror($0.errnoCode)).lowercased() }
                ?? "i/o timeout"
        }
        switch error {
        case let error as ClusterError: return error
        case let error as NIOConnectionError where error.connectionErrors.isEmpty:
            return ClusterError("dial tcp: lookup \(config.host): no such host")
        case let error as NIOConnectionError:
            return ClusterError("\(dial): connect: \(words(error.connectionErrors.last?.error))")
        case ChannelError.connectTimeout: return ClusterError("\(dial): i/o timeout")
        case is IOError: return ClusterError("read tcp: \(words(error))")
        case is NIOSSLExtraError:
            return ClusterError(
                "tls: failed to verify certificate: it is not valid for \(config.serverName ?? config.host)"
            )
        case NIOSSLError.handshakeFailed(let reason)
        where "\(reason)".contains("CERTIFICATE_VERIFY_FAILED"):
            return ClusterError(
                "tls: failed to verify certificate: x509: certificate signed by unknown authority")
        case NIOSSLError.handshakeFailed: return ClusterError("tls: handshake failure")
        default: return ClusterError("unexpected EOF")
        }
    }
}
