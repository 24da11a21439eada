import Encoding

/// Verbs on resources, as a `may only` state lists them: `get,list pods,services in shop`.
package struct Permission: Sendable, Hashable, CustomStringConvertible {
    package let verbs: [String]
    package let resources: [String]
    /// `*` for all namespaces; nil for the namespace of the condition.
    package let namespace: String?

    package init(verbs: [String], resources: [String], namespace: String? = nil) {
        self.verbs = verbs
        self.resources = resources
        self.namespace = namespace
    }

    init?(parsing text: String) {
        guard let match = text.wholeMatch(of: /(\S+) (\S+)(?: in (\S+))?/) else { return nil }
        self.init(
            verbs: String(match.1).parts(between: ","),
            resources: String(match.2).parts(between: ","), namespace: match.3.map(String.init))
    }

    /// Whether this permission includes `verb` on `resource`. A `*` in its lists matches any text.
    package func allows(_ verb: String, on resource: String) -> Bool {
        verbs.contains(where: verb.fits(wildcard:))
            && resources.contains(where: resource.fits(wildcard:))
    }

    /// Whether any request can use `verb` on `resource`. For example, a role may grant `list` on `pods/log`, but no
    /// such request exists, because a subresource belongs to one object.
    package static func isRequest(_ verb: String, on resource: String) -> Bool {
        guard let subresource = resource.splitOnce("/")?.1, verb != "*", !resource.hasPrefix("/")
        else { return true }
        return verbsOfSubresources[subresource]?.contains(verb)
            ?? !["list", "watch", "deletecollection"].contains(verb)
    }

    private static let verbsOfSubresources = [
        "log": ["get"], "exec": ["get", "create"], "attach": ["get", "create"],
        "portforward": ["get", "create"], "eviction": ["create"], "binding": ["create"],
        "token": ["create"], "scale": ["get", "update", "patch"],
        "status": ["get", "update", "patch"],
    ]

    package var description: String {
        verbs.joined(separator: ",") + " " + resources.joined(separator: ",")
            + (namespace.map { " in " + $0 } ?? "")
    }
}
