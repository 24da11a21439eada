import API

/// A value of `--authorization-mode`.
package enum AuthorizationMode: String, Sendable {
    case node = "Node"
    case rbac = "RBAC"
    case alwaysAllow = "AlwaysAllow"
    case alwaysDeny = "AlwaysDeny"

    func authorizer(_ registry: Registry, _ index: RBACIndex) -> any Authorizer {
        switch self {
        case .node: NodeAuthorizer(registry: registry)
        case .rbac: RBACAuthorizer(index: index)
        case .alwaysAllow: FixedAuthorizer(decision: AccessDecision(.allow))
        case .alwaysDeny:
            FixedAuthorizer(decision: AccessDecision(.noOpinion, "Everything is forbidden."))
        }
    }
}

private struct FixedAuthorizer: Authorizer {
    let decision: AccessDecision

    func decide(_ request: AccessRequest) -> AccessDecision { decision }
}
