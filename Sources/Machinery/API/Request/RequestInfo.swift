import Encoding

/// What a request asks for, read from its method, path and query alone.
///
/// ```
/// GET /api/v1/namespaces/default/pods/web/log
///     verb get, version v1, namespace default, resource pods, name web, subresource log
/// ```
/// Authorization and audit see only this information about a request.
///
/// Upstream: kubernetes apiserver/pkg/endpoints/request/requestinfo.go NewRequestInfo.
package struct RequestInfo: Hashable, Sendable {
    /// False for `/version`, `/healthz` and the discovery paths.
    package var isResourceRequest = false
    /// The decoded path, without the query.
    package var path: String
    /// `get`, `list`, `watch`, `create`, `update`, `patch`, `delete`, `deletecollection`; the
    /// method in lower case for a non-resource request.
    package var verb: String
    /// `api` or `apis` for an API path; empty for other paths.
    package var prefix = ""
    package var group = ""
    package var version = ""
    package var namespace = ""
    package var resource = ""
    package var subresource = ""
    package var name = ""
    /// The path's segments, starting with the resource.
    package var parts: [String] = []

    package var groupVersionResource: GroupVersionResource {
        GroupVersionResource(group: group, version: version, resource: resource)
    }
    package var groupResource: GroupResource { groupVersionResource.groupResource }

    package init(
        method: String, path: String, query: [(name: String, value: String)] = []
    ) {
        self.path = URLQuery.decode(path) ?? path
        verb = ""
        defer { if !isResourceRequest { verb = method.lowercased() } }
        // No resource path begins with two slashes.
        if self.path.hasPrefix("//") { return }
        // An encoded slash separates segments like a plain one. An empty segment is treated as a name that matches
        // nothing.
        var segments = self.path.parts(between: "/")[...]
        if segments.first == "" { segments.removeFirst() }
        while segments.last == "" { segments.removeLast() }
        guard var rest = readGroup(segments), !rest.isEmpty else { return }
        isResourceRequest = true
        verb = Self.verb(for: method)
        if rest.first == "watch" || rest.first == "proxy" {
            // The deprecated form `/api/v1/watch/pods`.
            guard rest.count > 1 else {
                isResourceRequest = false
                return
            }
            verb = rest.removeFirst()
        }
        readNames(rest)
        adjustVerb(query)
    }

    package init(_ request: APIRequest) {
        self.init(method: request.method, path: request.path, query: request.query)
    }

    /// The segments after the group and version; nil for a non-resource path.
    private mutating func readGroup(_ segments: ArraySlice<String>) -> ArraySlice<String>? {
        var rest = segments
        guard let first = rest.popFirst(),
            first == "api" && rest.count >= 2 || first == "apis" && rest.count >= 3
        else { return nil }
        prefix = first
        if first == "apis" { group = rest.removeFirst() }
        version = rest.removeFirst()
        return rest
    }

    private mutating func readNames(_ segments: ArraySlice<String>) {
        var rest = segments
        if rest.first == "namespaces", rest.count > 1 {
            namespace = rest[rest.startIndex + 1]
            // `/namespaces/x/status` addresses the namespace; `/namespaces/x/pods` its contents.
            if let next = rest.dropFirst(2).first, next != "status", next != "finalize" {
                rest = rest.dropFirst(2)
            }
        }
        parts = Array(rest)
        resource = parts[0]
        if parts.count >= 2 { name = parts[1] }
        if parts.count >= 3, verb != "proxy" { subresource = parts[2] }
    }

    /// A request without a name is a list, a watch or a `deletecollection`.
    private mutating func adjustVerb(_ query: [(name: String, value: String)]) {
        if name.isEmpty, verb == "get" {
            verb = Self.asksToWatch(query) ? "watch" : "list"
        }
        if name.isEmpty, verb == "delete" { verb = "deletecollection" }
        guard name.isEmpty, verb == "list" || verb == "watch",
            let text = query.first(where: { $0.name == "fieldSelector" })?.value,
            let wanted = (try? FieldSelector(parsing: text))?.exactValue(of: "metadata.name"),
            Names.pathSegment(wanted).isEmpty
        else { return }
        // A request whose field selector matches one name is treated as a request for that object.
        name = wanted
    }

    private static func asksToWatch(_ query: [(name: String, value: String)]) -> Bool {
        guard let value = query.first(where: { $0.name == "watch" })?.value else { return false }
        return !["false", "0"].contains(value.lowercased())
    }

    private static func verb(for method: String) -> String {
        switch method {
        case "POST": "create"
        case "GET", "HEAD": "get"
        case "PUT": "update"
        case "PATCH": "patch"
        case "DELETE": "delete"
        default: ""
        }
    }
}
