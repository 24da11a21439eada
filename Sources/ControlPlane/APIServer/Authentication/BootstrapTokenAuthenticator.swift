import API
import Simulation

/// Authenticates by bootstrap token. A new node uses such a token to request its first certificate.
///
/// ```
/// Authorization: Bearer 07401b.f395accd246ae52d
///                       id     secret   ─▶ Secret bootstrap-token-07401b in kube-system
/// ```
/// Upstream: kubernetes plugin/pkg/auth/authenticator/token/bootstrap.
struct BootstrapTokenAuthenticator: Sendable {
    let registry: Registry

    private static let groupPrefix = "system:bootstrappers:"

    /// The token's user; nil unless the token is a currently valid bootstrap token.
    func user(of token: String) -> UserInfo? {
        guard token.utf8.count == 6 + 1 + 16 else { return nil }
        let parts = token.split(separator: ".", omittingEmptySubsequences: false).map(String.init)
        guard parts.count == 2, Self.isWord(parts[0], length: 6), Self.isWord(parts[1], length: 16)
        else { return nil }
        let found = registry.cached(
            Secret.resource, namespace: "kube-system",
            name: BootstrapToken.secretNamePrefix + parts[0])
        guard let found, let known = BootstrapToken(Secret(found)), known.secret == parts[1],
            known.authenticates, !known.isOver(at: registry.simulation.now),
            known.extraGroups.allSatisfy({ $0.hasPrefix(Self.groupPrefix) })
        else { return nil }
        return UserInfo(
            username: "system:bootstrap:\(known.id)",
            groups: ["system:bootstrappers"] + Set(known.extraGroups).sorted()
                + ["system:authenticated"])
    }

    private static func isWord(_ text: String, length: Int) -> Bool {
        text.utf8.count == length
            && text.utf8.allSatisfy {
                (UInt8(ascii: "a")...UInt8(ascii: "z")).contains($0)
                    || (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0)
            }
    }
}
