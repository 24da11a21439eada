import API
import Cluster
import Encoding
import Foundation
import NIOCore
import NIOHTTP1
import NIOPosix
import NIOSSL
import Synchronization

/// A real API server. Each request opens a new connection, so no request can use a stale connection.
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
        let tls: (context: NIOSSLContext, trust: RealTrust)?
    }

    let config: RealKubeconfig
    private let login = Mutex<Login?>(nil)
    /// A serial queue, because an exec plugin blocks its thread and should run once for all waiting requests.
    private let logins = DispatchQueue(label: "credentials")

    private static let connectLimit = TimeAmount.seconds(5)

    init(_ config: RealKubeconfig) { self.config = config }

    /// Sends `request`, and passes each event of the response to `take`. With `subprotocols` it opens a
    /// WebSocket and sends `messages`. `onLogin` is called when the credentials are available.
    ///
    /// - Throws: Go's error message if the server did not answer, or stopped answering.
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
        let refusal = Refusal()
        do {
            let channel = try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
                .connectTimeout(Self.connectLimit)
                .channelOption(.socketOption(.so_keepalive), value: 1)
                .connect(host: config.host, port: config.port) { channel in
                    channel.eventLoop.makeCompletedFuture {
                        let operations = channel.pipeline.syncOperations
                        if let tls = login.tls {
                            try operations.addHandler(Self.handler(tls.context, tls.trust, refusal))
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
        } catch { throw refusal.reason.withLock { $0 } ?? failure(error) }
    }

    /// Why one connection's certificate was refused. The TLS library says only that its handshake has failed.
    private final class Refusal: Sendable {
        let reason = Mutex<ClusterError?>(nil)
    }

    private static func handler(_ context: NIOSSLContext, _ trust: RealTrust, _ refusal: Refusal)
        throws
        -> NIOSSLClientHandler
    {
        try NIOSSLClientHandler(
            context: context, serverHostname: trust.address == nil ? trust.name : nil,
            customVerificationCallback: { chain, verdict in
                verdict.completeWithTask {
                    let reason = await trust.refusal(of: chain)
                    refusal.reason.withLock { $0 = reason }
                    return reason == nil ? .certificateVerified : .failed
                }
            })
    }

    private func head(of request: APIRequest, _ subprotocols: [String], _ credentials: Credentials)
        -> HTTPRequestHead
    {
        var head = HTTPRequestHead(
            version: .http1_1, method: HTTPMethod(rawValue: request.method),
            uri: config.prefix + request.target)
        let own =
            [
                "host", "connection", "upgrade", "content-length", "transfer-encoding",
                "accept-encoding",
            ] + (config.isSecure ? [] : ["authorization"])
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

    private func tls(_ credentials: Credentials) throws(ClusterError) -> (
        NIOSSLContext, RealTrust
    ) {
        var settings = TLSConfiguration.makeClientConfiguration()
        settings.minimumTLSVersion = .tlsv12
        // Do not wait long for the TLS shutdown of a server that is unreachable.
        settings.shutdownTimeout = .milliseconds(100)
        // `RealTrust` checks the chain and the name.
        settings.certificateVerification =
            config.skipsVerification ? .none : .noHostnameVerification
        settings.trustRoots = .certificates([])
        // The curves and signature algorithms of Go's client.
        settings.curves = [.x25519, .secp256r1, .secp384r1, .secp521r1]
        settings.verifySignatureAlgorithms = [
            .rsaPssRsaeSha256, .ecdsaSecp256R1Sha256, .ed25519, .rsaPssRsaeSha384,
            .rsaPssRsaeSha512,
            .rsaPkcs1Sha256, .rsaPkcs1Sha384, .rsaPkcs1Sha512, .ecdsaSecp384R1Sha384,
            .ecdsaSecp521R1Sha512,
        ]
        do {
            let trust = try RealTrust(
                authority: config.authority, name: config.serverName ?? config.host)
            if let certificate = credentials.certificate {
                settings.certificateChain = try NIOSSLCertificate.fromPEMBytes(certificate).map {
                    .certificate($0)
                }
                settings.privateKey = .privateKey(
                    try NIOSSLPrivateKey(bytes: credentials.key ?? [], format: .pem))
            }
            return (try NIOSSLContext(configuration: settings), trust)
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
        case let error as NIOSSLExtraError where error == .invalidSNIHostname:
            return ClusterError("tls: \(config.serverName ?? config.host) is not a host's name")
        case NIOSSLError.handshakeFailed: return ClusterError("tls: handshake failure")
        default: return ClusterError("unexpected EOF")
        }
    }
}
