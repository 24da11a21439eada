import API
import APIServer
import Encoding

/// Allows a request to a real cluster only if it can change nothing outside one namespace.
struct NamespaceGuard {
    let namespace: String

    /// Subresources that give access to a container or a node, with any HTTP method.
    private static let streams: Set<String> = ["attach", "exec", "portforward", "proxy"]
    /// Resources that are sent with POST but only ask a question and store nothing.
    private static let reviews: Set<GroupResource> = [
        GroupResource(group: "authentication.k8s.io", resource: "selfsubjectreviews"),
        GroupResource(group: "authorization.k8s.io", resource: "selfsubjectaccessreviews"),
        GroupResource(group: "authorization.k8s.io", resource: "selfsubjectrulesreviews"),
    ]

    /// Whether `request` stores something if it succeeds.
    static func isWrite(_ request: APIRequest) -> Bool {
        let info = RequestInfo(request)
        return !["GET", "HEAD"].contains(request.method) && !reviews.contains(info.groupResource)
            && !streams.contains(info.subresource)
    }

    /// Why `request` must not be sent; nil if it may.
    func refusal(of request: APIRequest) -> Status? {
        let info = RequestInfo(request)
        // The server, or a proxy in front of it, might interpret an unusual path differently.
        let isPlain =
            request.path.hasPrefix("/") && !info.path.contains("//") && !info.path.contains("%")
            && !request.path.utf8.contains { $0 <= 32 || $0 == 127 || "?#\\".utf8.contains($0) }
            && !info.path.parts(between: "/").contains { $0 == "." || $0 == ".." }
        let acts =
            Self.isWrite(request) || Self.streams.contains(info.subresource) || info.verb == "proxy"
        let isInside = info.namespace == namespace && info.resource != "namespaces"
        if isPlain, isInside || !acts { return nil }
        return Status(
            code: 403, reason: .forbidden,
            message:
                "Kubarium has not sent this request: on a real cluster it changes only what is in "
                + "the namespace \(namespace). Name no other with -n, in a manifest or in the context; "
                + "for namespaces and other cluster-wide kinds, do the lab without --cluster")
    }
}
