import API
import Kinds
import PKI
import Simulation

/// Makes service-account tokens and checks their signatures.
///
/// Source of the claims and their order: a recording of Kubernetes 1.36.
struct TokenIssuer: Sendable {
    let simulation: Simulation
    let key: SignedTokenKey
    /// The `iss` claim, and the audience of tokens for the API server.
    let issuer: String
    /// A cache from token to claims. Checking a signature costs as much as several requests.
    private let known: Confined<[String: Value]>

    /// The public keys whose signatures are accepted.
    private let publicKeys: [[UInt8]]
    /// The value of `--service-account-extend-token-expiration`.
    private let extendsExpiration: Bool

    init(
        simulation: Simulation, key: SignedTokenKey, issuer: String, publicKeys: [[UInt8]],
        extendsExpiration: Bool
    ) {
        self.simulation = simulation
        self.key = key
        self.issuer = issuer
        self.publicKeys = publicKeys
        self.extendsExpiration = extendsExpiration
        known = Confined(simulation, [:])
    }

    /// A token's service account and the objects that the token is bound to.
    struct Subject: Sendable {
        var namespace: String
        var serviceAccount: String
        var serviceAccountUID: String
        var pod: (name: String, uid: String)?
        /// The name of the pod's node, even if no such Node object exists.
        var podNode: String?
        var secret: (name: String, uid: String)?
        /// The pod's node. If the token has no pod, this is the node that the token is bound to.
        var node: (name: String, uid: String)?
    }

    /// Returns a token and the time at which its `lifetime` ends. The holder should renew the token before that time.
    ///
    /// A token that is mounted into a pod by admission stays valid for a year, because some programs read the
    /// token only once. In that token, the `warnafter` claim marks the end of `lifetime`.
    ///
    /// Upstream: kubernetes pkg/registry/core/serviceaccount/storage/token.go.
    ///
    /// `lifetime` is in seconds.
    func issue(
        to subject: Subject, audiences: [String], lifetime: Int
    ) throws(Status) -> (token: String, expiration: SimulatedInstant) {
        let now = simulation.now.secondsSinceEpoch
        let end = now + Int64(lifetime)
        var bound: Value = ["namespace": .string(subject.namespace)]
        if let node = subject.node { bound["node"] = Self.reference(node) }
        if let pod = subject.pod { bound["pod"] = Self.reference(pod) }
        if let secret = subject.secret { bound["secret"] = Self.reference(secret) }
        bound["serviceaccount"] = Self.reference(
            (subject.serviceAccount, subject.serviceAccountUID))
        let isExtended =
            extendsExpiration && subject.pod != nil
            && lifetime == TokenProjection.expirationSeconds
            && audiences.allSatisfy { $0 == issuer }
        if isExtended { bound["warnafter"] = .int(end) }
        let expiry = isExtended ? now + Int64(APIServerDefaults.tokenExpirationExtended) : end
        let account = "system:serviceaccount:\(subject.namespace):\(subject.serviceAccount)"
        let claims: Value = [
            "aud": .array(audiences.map(Value.string)), "exp": .int(expiry), "iat": .int(now),
            "iss": .string(issuer), "jti": .string(simulation.random("tokens").uuid()),
            "kubernetes.io": bound, "nbf": .int(now), "sub": .string(account),
        ]
        do {
            let token = try key.sign(claims: JSONWriter.compact(claims))
            if publicKeys.contains(key.publicKey) { remember(claims, of: token) }
            return (token, SimulatedInstant(secondsSinceEpoch: end))
        } catch { throw .internalError("\(error)") }
    }

    /// The claims of a token with a valid signature.
    func claims(of token: String) -> Value? {
        if let claims = known.value[token] { return claims }
        let signed = publicKeys.lazy.compactMap { SignedTokenKey.claims(of: token, by: $0) }
        guard let bytes = signed.first, let claims = try? JSONParser.parse(bytes) else {
            return nil
        }
        remember(claims, of: token)
        return claims
    }

    private func remember(_ claims: Value, of token: String) {
        if known.value.count >= 1024 { known.value.removeAll() }
        known.value[token] = claims
    }

    private static func reference(_ object: (name: String, uid: String)) -> Value {
        ["name": .string(object.name), "uid": .string(object.uid)]
    }
}
