import API
import Encoding
import Simulation

/// Handles service-account tokens that predate the TokenRequest API. They are stored in a Secret and never expire.
///
/// Such a token is valid as long as its account exists and its Secret still holds it. The Secret
/// records the day of the token's last use, so that unused tokens can be found.
///
/// Upstream: kubernetes pkg/serviceaccount/legacy.go.
struct LegacyTokens: Sendable {
    let registry: Registry

    static let issuer = "kubernetes/serviceaccount"
    private static let lastUsed = "kubernetes.io/legacy-token-last-used"
    private static let invalidSince = "kubernetes.io/legacy-token-invalid-since"
    private static let secrets = GroupVersionResource(group: "", version: "v1", resource: "secrets")

    /// The claims that identify a token's account and Secret.
    struct Claims: Sendable {
        var namespace: String
        var secret: String
        var account: String
        var accountUID: String

        init?(_ claims: Value) {
            func claim(_ name: String) -> String? {
                claims["kubernetes.io/serviceaccount/" + name].string
            }
            guard let namespace = claim("namespace"), let secret = claim("secret.name"),
                let account = claim("service-account.name"), let uid = claim("service-account.uid")
            else { return nil }
            self.namespace = namespace
            self.secret = secret
            self.account = account
            accountUID = uid
        }
    }

    /// Whether the Secret referenced by `claims` is still valid and holds a token that satisfies `isSame`.
    func isKept(_ claims: Claims, isSame: @Sendable (String) -> Bool) async -> Bool {
        var secret = registry.cached(
            Self.secrets, namespace: claims.namespace, name: claims.secret)
        if secret == nil {
            let newest = try? await registry.newest(
                Self.secrets, namespace: claims.namespace, name: claims.secret)
            secret = newest.flatMap { $0 }
        }
        let labels = secret["metadata"]["labels"]
        guard let secret, secret["metadata"]["deletionTimestamp"] == nil,
            labels[Self.invalidSince].string ?? "" == "",
            let token = secret["data"]["token"].string.flatMap(Base64.decode),
            isSame(String(decoding: token, as: UTF8.self))
        else { return false }
        let today = Self.day(registry.simulation.now)
        if labels[Self.lastUsed].string != today { await note(today, on: claims) }
        return true
    }

    private func note(_ today: String, on claims: Claims) async {
        _ = try? await registry.store(Self.secrets)?.modify(
            namespace: claims.namespace, name: claims.secret,
            options: WriteOptions(user: .apiServer)
        ) { (old: Value) throws(Status) -> Value in
            var secret = old
            secret["metadata"]["labels"][Self.lastUsed] = .string(today)
            return secret
        }
    }

    /// Formats a date as `2023-03-15`.
    private static func day(_ instant: SimulatedInstant) -> String {
        String(CivilTime(instant).rfc3339.prefix(10))
    }

    /// The ConfigMap that records when the tracking of token use began. The cleanup of unused tokens needs that date.
    static func tracking(since instant: SimulatedInstant) -> Value {
        [
            "kind": "ConfigMap", "apiVersion": "v1",
            "metadata": [
                "name": "kube-apiserver-legacy-service-account-token-tracking",
                "namespace": "kube-system",
            ], "data": ["since": .string(day(instant))],
        ]
    }
}
