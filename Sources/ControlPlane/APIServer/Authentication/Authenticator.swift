import API
import Digests
import Encoding
import PKI
import Simulation

/// Identifies the user of a request. This is the first stage of every request.
///
/// ```
///   front proxy ──▶ client certificate ──▶ bearer token ──▶ anonymous
///   X-Remote-User    CN = user, O = groups  token file,       system:anonymous
///                                           bootstrap token,
///                                           service account
/// ```
/// A certificate from the cluster's CA takes precedence over a bearer token. An invalid certificate or token
/// gives 401 instead of anonymous access. Any other kind of `Authorization` header is ignored.
struct Authenticator: Sendable {
    private let configuration: APIServerProcess.Configuration
    private let certificates: CertificateAuthenticator
    private let tokens: TokenAuthenticator
    private let bootstrapTokens: BootstrapTokenAuthenticator
    private let frontProxies: RequestHeaderAuthenticator

    init(
        _ configuration: APIServerProcess.Configuration, registry: Registry,
        tokens: TokenAuthenticator
    ) {
        self.configuration = configuration
        self.tokens = tokens
        certificates = CertificateAuthenticator(
            registry.simulation,
            authorities: configuration.clientAuthorities + configuration.hiddenAuthorities)
        bootstrapTokens = BootstrapTokenAuthenticator(registry: registry)
        frontProxies = RequestHeaderAuthenticator(
            registry.simulation, authorities: configuration.frontProxyAuthorities)
    }

    /// - Throws: 401 for credentials that are not valid.
    func authenticate(_ request: APIRequest) async throws(Status) -> UserInfo {
        let chain = request.peer.certificateChain
        if let user = frontProxies.user(of: request) ?? certificates.user(of: chain) { return user }
        if let token = Self.bearerToken(request) {
            if let user = configuration.tokenFile.user(of: token) { return user }
            if configuration.acceptsBootstrapTokens, let user = bootstrapTokens.user(of: token) {
                return user
            }
            guard let user = await tokens.user(of: token) else { throw .unauthorized }
            return user
        }
        if !configuration.clientAuthorities.isEmpty, let failure = certificates.failure(of: chain) {
            await configuration.onBadCertificate(failure)
            throw .unauthorized
        }
        guard configuration.acceptsAnonymous else { throw .unauthorized }
        return .anonymous
    }

    private static func bearerToken(_ request: APIRequest) -> String? {
        guard let header = request.headers["Authorization"] else { return nil }
        let space = UInt8(ascii: " ")
        let parts = header.utf8.split(separator: space, maxSplits: 1)
        guard parts.count == 2, Substring(parts[0]).lowercased() == "bearer" else { return nil }
        let token = Substring(parts[1].drop { $0 == space })
        return token.isEmpty ? nil : String(token)
    }
}

/// Authenticates by client certificate: the common name is the user, organizations are the groups.
///
/// Upstream: kubernetes apiserver/pkg/authentication/request/x509.
final class CertificateAuthenticator: Sendable {
    private let simulation: Simulation
    private let verifier: CertificateVerifier
    /// Caches the user of each leaf certificate (DER), because a verification costs as much as a hundred reads.
    private let known: Confined<[Leaf: Holder]>

    private struct Holder {
        var user: UserInfo
        var validity: ClosedRange<SimulatedInstant>
    }

    /// Only the last bytes are hashed. They are part of the signature, so they differ between certificates.
    private struct Leaf: Hashable {
        let bytes: [UInt8]

        func hash(into hasher: inout Hasher) {
            hasher.combine(bytes.withUnsafeBufferPointer { $0.word(at: max(0, $0.count - 8)) })
        }
    }

    init(_ simulation: Simulation, authorities: [[UInt8]]) {
        self.simulation = simulation
        verifier = CertificateVerifier(roots: authorities)
        known = Confined(simulation, [:])
    }

    /// The verification error of a certificate; nil if it is valid or there is no certificate.
    func failure(of chain: [[UInt8]]) -> CertificateVerifier.Failure? {
        if chain.isEmpty { return nil }
        do { _ = try verifier.verifyClient(chain: chain, now: simulation.now) } catch {
            return error
        }
        return nil
    }

    /// The certificate's user; nil if there is no certificate, the CA did not sign it, or it is not
    /// valid now.
    func user(of chain: [[UInt8]]) -> UserInfo? {
        guard let leaf = chain.first.map(Leaf.init) else { return nil }
        let now = simulation.now
        if let cached = known.value[leaf], cached.validity.contains(now) {
            Routine.pass?.holds(until: cached.validity.upperBound)
            return cached.user
        }
        guard let subject = try? verifier.verifyClient(chain: chain, now: now) else { return nil }
        let user = UserInfo(
            username: subject.commonName, groups: subject.organizations + ["system:authenticated"],
            extra: [
                "authentication.kubernetes.io/credential-id": [
                    "X509SHA256=" + Digest.sha256.hex(leaf.bytes)
                ]
            ])
        if known.value.count >= 1024 { known.value.removeAll() }
        known.value[leaf] = Holder(user: user, validity: subject.notBefore...subject.notAfter)
        return user
    }
}
