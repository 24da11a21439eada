import API
import Encoding
import Simulation

/// Authenticates by service-account token.
///
/// A token is valid if its signature is correct, it has not expired, its audience is the API server, and the objects
/// that it is bound to still exist with the same uid. These objects are the service account and, optionally, a pod,
/// secret or node. An object that is being deleted is treated as existing until a minute after its `deletionTimestamp`.
///
/// Upstream: kubernetes pkg/serviceaccount/claims.go.
final class TokenAuthenticator: Sendable {
    private let simulation: Simulation
    private let registry: Registry
    private let issuer: TokenIssuer

    init(_ simulation: Simulation, registry: Registry, issuer: TokenIssuer) {
        self.simulation = simulation
        self.registry = registry
        self.issuer = issuer
    }

    /// The token's user; nil if the token is not currently valid for this server.
    func user(of token: String) async -> UserInfo? {
        guard let claims = claims(of: token) else { return nil }
        return try? await user(of: claims, audiences: [issuer.issuer])
    }

    /// The claims of a token with a valid signature.
    func claims(of token: String) -> Value? { issuer.claims(of: token) }

    /// A token's audiences. A token without `aud` has this server as its audience.
    func audiences(of claims: Value) -> [String] {
        claims["aud"].array?.compactMap(\.string) ?? [issuer.issuer]
    }

    /// The reason for rejecting a token that has a valid signature. A TokenReview reports this reason.
    struct Rejection: Error {
        let reason: String

        static let invalidated = Rejection(reason: "service account token has been invalidated")
    }

    /// Checks audience, time and bindings.
    func user(of claims: Value, audiences: [String]) async throws(Rejection) -> UserInfo {
        let named = self.audiences(of: claims)
        guard named.contains(where: audiences.contains) else {
            func list(_ names: [String]) -> String {
                "[" + names.map(GoText.quoted).joined(separator: " ") + "]"
            }
            throw Rejection(
                reason:
                    "token audiences \(list(named)) is invalid for the target audiences \(list(audiences))"
            )
        }
        if claims["iss"].string == LegacyTokens.issuer {
            guard let user = await legacyUser(of: claims) else {
                throw Rejection(reason: "Token has been invalidated")
            }
            return user
        }
        guard claims["iss"].string == issuer.issuer else { throw .invalidated }
        let now = Int(simulation.now.secondsSinceEpoch)
        guard let end = claims["exp"].int, now < end else {
            throw Rejection(reason: "service account token has expired")
        }
        Routine.pass?.holds(until: SimulatedInstant(secondsSinceEpoch: Int64(end)))
        guard let start = claims["nbf"].int, now >= start else {
            throw Rejection(reason: "service account token is not valid yet")
        }
        let bound = claims["kubernetes.io"]
        let namespace = bound["namespace"].string ?? ""
        try await check(bound["serviceaccount"], "serviceaccounts", in: namespace)
        if let pod = bound["pod"] {
            try await check(pod, "pods", in: namespace)
        } else if let secret = bound["secret"] {
            try await check(secret, "secrets", in: namespace)
        } else if let node = bound["node"] {
            // The node must exist only if the token is bound to the node itself, not to a pod.
            try await check(node, "nodes", in: "")
        }
        return Self.user(claims)
    }

    /// - Throws: If the object that the token is bound to no longer exists.
    private func check(_ reference: Value?, _ resource: String, in namespace: String)
        async throws(Rejection)
    {
        let name = reference["name"].string ?? ""
        let uid = reference["uid"].string ?? ""
        if await exists(resource, namespace, name, uid: uid) { return }
        guard resource == "serviceaccounts" else { throw .invalidated }
        let account = registry.cached(
            GroupVersionResource(group: "", version: "v1", resource: resource),
            namespace: namespace, name: name)
        guard let current = account["metadata"]["uid"].string else {
            throw Rejection(reason: "serviceaccounts \(GoText.quoted(name)) not found")
        }
        throw current == uid
            ? .invalidated
            : Rejection(reason: "service account UID (\(current)) does not match claim (\(uid))")
    }

    private func legacyUser(of claims: Value) async -> UserInfo? {
        guard let named = LegacyTokens.Claims(claims),
            await exists(
                "serviceaccounts", named.namespace, named.account, uid: named.accountUID,
                leeway: .zero),
            // Comparing the claims is enough, because tokens contain nothing random.
            await LegacyTokens(registry: registry).isKept(
                named, isSame: { self.claims(of: $0) == claims })
        else { return nil }
        return Self.user(named.namespace, named.account, uid: named.accountUID)
    }

    /// Whether the object exists. An object is treated as gone once its `deletionTimestamp` is older than `leeway`.
    ///
    /// Asks the cache first, and etcd only if the cache lacks the object.
    private func exists(
        _ resource: String, _ namespace: String, _ name: String, uid: String,
        leeway: Duration = APIServerDefaults.tokenDeletionLeeway
    ) async -> Bool {
        let resource = GroupVersionResource(group: "", version: "v1", resource: resource)
        var metadata = registry.cached(resource, namespace: namespace, name: name)["metadata"]
        if metadata["uid"].string != uid {
            let newest = try? await registry.newest(resource, namespace: namespace, name: name)
            metadata = newest.flatMap { $0 }["metadata"]
        }
        guard metadata["uid"].string == uid else { return false }
        guard let text = metadata["deletionTimestamp"].string, let time = CivilTime(rfc3339: text)
        else { return true }
        return simulation.now <= time.instant.advanced(by: leeway)
    }

    private static func user(_ claims: Value) -> UserInfo {
        let bound = claims["kubernetes.io"]
        var extra: [String: [String]] = [:]
        let facts = [
            (
                "authentication.kubernetes.io/credential-id",
                claims["jti"].string.map { "JTI=" + $0 }
            ),
            ("authentication.kubernetes.io/node-name", bound["node"]["name"].string),
            ("authentication.kubernetes.io/node-uid", bound["node"]["uid"].string),
            ("authentication.kubernetes.io/pod-name", bound["pod"]["name"].string),
            ("authentication.kubernetes.io/pod-uid", bound["pod"]["uid"].string),
        ]
        for (key, fact) in facts { extra[key] = fact.map { [$0] } }
        let account = bound["serviceaccount"]
        return user(
            bound["namespace"].string ?? "", account["name"].string ?? "",
            uid: account["uid"].string ?? "", extra: extra)
    }

    private static func user(
        _ namespace: String, _ name: String, uid: String, extra: [String: [String]] = [:]
    ) -> UserInfo {
        UserInfo(
            username: "system:serviceaccount:\(namespace):\(name)", uid: uid,
            groups: [
                "system:serviceaccounts", "system:serviceaccounts:\(namespace)",
                "system:authenticated",
            ], extra: extra)
    }
}
