import NIOCore
import NIOSSL
import PKI
import Synchronization

/// The gateway's TLS configuration.
///
/// The gateway requests a client certificate and passes it to the API server unverified, so that
/// authentication happens in one place and by the cluster's clock.
enum TLSSettings {
    /// The allowed signature algorithms. BoringSSL enables Ed25519 only if it is listed explicitly.
    static let signatures: [SignatureAlgorithm] = [
        .ecdsaSecp256R1Sha256, .ed25519, .ecdsaSecp384R1Sha384, .ecdsaSecp521R1Sha512,
        .rsaPssRsaeSha256, .rsaPssRsaeSha384, .rsaPssRsaeSha512, .rsaPkcs1Sha256,
        .rsaPkcs1Sha384, .rsaPkcs1Sha512,
    ]

    /// The TLS handshake lists `authorities` (DER), so that a client knows which certificate to present.
    ///
    /// - Throws: If the identity's certificate or key cannot be read.
    static func makeContext(_ identity: Identity, authorities: [[UInt8]]) throws -> NIOSSLContext {
        let chain = try identity.chain.map {
            NIOSSLCertificateSource.certificate(try NIOSSLCertificate(bytes: $0, format: .der))
        }
        let key = try NIOSSLPrivateKey(bytes: Array(identity.privateKeyPEM.utf8), format: .pem)
        var settings = TLSConfiguration.makeServerConfiguration(
            certificateChain: chain, privateKey: .privateKey(key))
        settings.minimumTLSVersion = .tlsv12
        settings.applicationProtocols = ["h2", "http/1.1"]
        settings.certificateVerification = .optionalVerification
        settings.trustRoots = .certificates(
            try authorities.map { try NIOSSLCertificate(bytes: $0, format: .der) })
        settings.shutdownTimeout = .milliseconds(Int64(Defaults.farewellMillis))
        settings.sendCANameList = true
        settings.signingSignatureAlgorithms = [.ecdsaSecp256R1Sha256, .ed25519]
        settings.verifySignatureAlgorithms = signatures
        return try NIOSSLContext(configuration: settings)
    }

    /// Creates the TLS handler for one connection. The handler records the client's certificates in `connection`.
    static func makeHandler(_ context: NIOSSLContext, _ connection: ConnectionState)
        -> NIOSSLServerHandler
    {
        NIOSSLServerHandler(
            context: context,
            customVerificationCallback: { certificates, promise in
                connection.noteCertificates(certificates.compactMap { try? $0.toDERBytes() })
                promise.succeed(.certificateVerified)
            })
    }
}

/// What is known of one connection before its first request.
final class ConnectionState: Sendable {
    private struct State {
        var certificates: [[UInt8]] = []
        var isNegotiated = false
    }
    private let state = Mutex(State())

    /// The client's DER certificates, leaf first.
    var certificates: [[UInt8]] { state.withLock(\.certificates) }

    var isNegotiated: Bool { state.withLock(\.isNegotiated) }

    func noteCertificates(_ chain: [[UInt8]]) { state.withLock { $0.certificates = chain } }

    /// Uses `leaf` if no chain was seen, because a resumed session does not send the chain again.
    func noteNegotiated(leaf: [UInt8]?) {
        state.withLock {
            $0.isNegotiated = true
            if $0.certificates.isEmpty, let leaf { $0.certificates = [leaf] }
        }
    }
}
