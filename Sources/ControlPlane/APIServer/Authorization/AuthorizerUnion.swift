package import API

/// Asks several authorizers in order. The first one that has an opinion decides.
package struct AuthorizerUnion: Authorizer {
    package var authorizers: [any Authorizer]

    package init(_ authorizers: [any Authorizer]) { self.authorizers = authorizers }

    package func decide(_ request: AccessRequest) -> AccessDecision {
        // This group is always allowed, so that the administrator cannot be locked out of the cluster.
        if request.user.groups.contains("system:masters") { return AccessDecision(.allow) }
        var reasons: [String] = []
        for authorizer in authorizers {
            let decision = authorizer.decide(request)
            if decision.verdict != .noOpinion { return decision }
            if !decision.reason.isEmpty { reasons.append(decision.reason) }
        }
        return AccessDecision(.noOpinion, reasons.joined(separator: "\n"))
    }
}
