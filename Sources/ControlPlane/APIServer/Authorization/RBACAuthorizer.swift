import API
import Encoding
import Simulation

/// RBAC: allows a request if a role that is bound to the user has a matching rule.
///
/// There are no deny rules. Roles and bindings are read from the watch cache. `RBACIndex` indexes
/// the bindings by subject, so that a check reads only the user's own bindings.
///
/// Upstream: kubernetes plugin/pkg/auth/authorizer/rbac/rbac.go.
struct RBACAuthorizer: Authorizer {
    let index: RBACIndex

    func decide(_ request: AccessRequest) -> AccessDecision {
        var missing: [String] = []
        let allowing = index.firstGrant(of: request.user, namespace: request.namespace) { grant in
            if grant.rules == nil, !missing.contains(grant.binding.missingText) {
                missing.append(grant.binding.missingText)
            }
            return grant.rules?.contains { $0.allows(request) } == true
        }
        if let allowing { return AccessDecision(.allow, allowing.binding.reason) }
        guard !missing.isEmpty else { return AccessDecision(.noOpinion) }
        let text = missing.count == 1 ? missing[0] : "[" + missing.joined(separator: ", ") + "]"
        return AccessDecision(.noOpinion, "RBAC: " + text)
    }
}

/// A rule of a role, parsed for matching.
struct AccessRule: Sendable {
    var verbs: [String]
    var apiGroups: [String]
    var resources: [String]
    var resourceNames: [String]
    var nonResourceURLs: [String]

    init(
        verbs: [String], apiGroups: [String] = [], resources: [String] = [],
        resourceNames: [String] = [], nonResourceURLs: [String] = []
    ) {
        self.verbs = verbs
        self.apiGroups = apiGroups
        self.resources = resources
        self.resourceNames = resourceNames
        self.nonResourceURLs = nonResourceURLs
    }

    init(_ rule: Value) {
        func list(_ name: String) -> [String] { rule[name].array?.compactMap(\.string) ?? [] }
        verbs = list("verbs")
        apiGroups = list("apiGroups")
        resources = list("resources")
        resourceNames = list("resourceNames")
        nonResourceURLs = list("nonResourceURLs")
    }

    func allows(_ request: AccessRequest) -> Bool {
        guard Self.lists(verbs, request.verb) else { return false }
        guard request.isResourceRequest else { return allowsPath(request.path) }
        guard Self.lists(apiGroups, request.group) else { return false }
        guard allowsResource(request.resource, request.subresource) else { return false }
        return resourceNames.isEmpty || resourceNames.contains(request.name)
    }

    private static func lists(_ names: [String], _ name: String) -> Bool {
        names.contains { $0.hasSameBytes(as: name) || $0.hasSameBytes(as: "*") }
    }

    private func allowsResource(_ resource: String, _ subresource: String) -> Bool {
        if subresource.isEmpty { return Self.lists(resources, resource) }
        // `*/scale` matches that subresource of every resource.
        return Self.lists(resources, resource + "/" + subresource)
            || resources.contains("*/" + subresource)
    }

    private func allowsPath(_ path: String) -> Bool {
        nonResourceURLs.contains { url in
            url == "*" || url == path || (url.hasSuffix("*") && path.hasPrefix(url.dropLast()))
        }
    }
}
