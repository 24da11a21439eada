package import Simulation

/// A token with which a new node finds its cluster and asks for its first certificate.
///
/// ```
///   07401b.f395accd246ae52d     Secret kube-system/bootstrap-token-07401b
///   id     secret                 token-id, token-secret, expiration, usage-bootstrap-...
/// ```
/// Upstream: kubernetes staging/src/k8s.io/cluster-bootstrap/token/api.
package struct BootstrapToken: Sendable {
    package static let secretType = "bootstrap.kubernetes.io/token"
    package static let secretNamePrefix = "bootstrap-token-"

    package let id: String
    package let secret: String
    /// When the token expires; nil if it never does.
    package let expiration: SimulatedInstant?
    /// Whether the token can be used to authenticate.
    package let authenticates: Bool
    /// Whether the cluster signs with the token to prove its identity.
    package let signs: Bool
    package let extraGroups: [String]

    /// Nil unless the Secret holds a token, and is named after the token's ID.
    package init?(_ object: Secret) {
        func text(_ key: String) -> String? {
            object.bytes(key).map { String(decoding: $0, as: UTF8.self) }
        }
        guard object.type == Self.secretType, !object.metadata.isBeingDeleted,
            let id = text("token-id"), object.metadata.name == Self.secretNamePrefix + id,
            let secret = text("token-secret"), !secret.isEmpty
        else { return nil }
        self.id = id
        self.secret = secret
        // An unreadable expiration counts as expired.
        expiration = text("expiration").flatMap {
            $0.isEmpty
                ? nil
                : CivilTime(rfc3339: $0)?.instant ?? SimulatedInstant(nanosecondsSinceEpoch: 0)
        }
        authenticates = text("usage-bootstrap-authentication") == "true"
        signs = text("usage-bootstrap-signing") == "true"
        extraGroups = (text("auth-extra-groups") ?? "").split(separator: ",").map(String.init)
    }

    package func isOver(at now: SimulatedInstant) -> Bool { expiration.map { $0 <= now } ?? false }
}
