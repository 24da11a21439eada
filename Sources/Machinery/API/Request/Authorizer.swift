/// A question to the authorizers: may this user perform this action?
///
/// Upstream: kubernetes apiserver/pkg/authorization/authorizer/interfaces.go Attributes.
package struct AccessRequest: Hashable, Sendable {
    package var user: UserInfo
    package var verb: String
    package var group = ""
    package var version = ""
    package var resource = ""
    package var subresource = ""
    package var namespace = ""
    package var name = ""
    /// The field selector of a list or watch request, such as `spec.nodeName=server5-node1`.
    package var fieldSelector = ""
    /// The path of a non-resource request: `/healthz`.
    package var path = ""
    package var isResourceRequest: Bool

    /// Creates a request for access to a resource.
    package init(
        user: UserInfo, verb: String, group: String, version: String = "", resource: String,
        subresource: String = "", namespace: String = "", name: String = ""
    ) {
        self.user = user
        self.verb = verb
        self.group = group
        self.version = version
        self.resource = resource
        self.subresource = subresource
        self.namespace = namespace
        self.name = name
        isResourceRequest = true
    }

    /// Creates a request for access to a non-resource path.
    package init(user: UserInfo, verb: String, path: String) {
        self.user = user
        self.verb = verb
        self.path = path
        isResourceRequest = false
    }

    package init(user: UserInfo, info: RequestInfo) {
        if info.isResourceRequest {
            self.init(
                user: user, verb: info.verb, group: info.group, version: info.version,
                resource: info.resource, subresource: info.subresource,
                namespace: info.namespace, name: info.name)
        } else {
            self.init(user: user, verb: info.verb, path: info.path)
        }
    }

    /// Omits the fields that rarely differ between two requests.
    package func hash(into hasher: inout Hasher) {
        hasher.combine(user.username)
        hasher.combine(isResourceRequest ? resource : path)
        hasher.combine(namespace)
        hasher.combine(name)
    }
}

/// An authorizer's decision, with the reason that appears in `kubectl auth can-i` and in a 403 response.
package struct AccessDecision: Sendable {
    package enum Verdict: Sendable { case allow, deny, noOpinion }
    package var verdict: Verdict
    package var reason: String

    package init(_ verdict: Verdict, _ reason: String = "") {
        self.verdict = verdict
        self.reason = reason
    }
    package var isAllowed: Bool { verdict == .allow }
}

/// Decides who may do what.
package protocol Authorizer: Sendable {
    func decide(_ request: AccessRequest) -> AccessDecision
}
