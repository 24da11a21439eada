import API
import APIServer
import Encoding

/// Decides which requests may go to somebody's real cluster: those that can change only one namespace.
struct NamespaceGuard {
    let namespace: String

    /// They reach into a container or a node, whatever their method is.
    private static let streams: Set<String> = ["attach", "exec", "portforward", "proxy"]
    /// They are questions that are sent with POST, and nothing is stored.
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
        // A server or a proxy before it may read such a path in another way.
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
