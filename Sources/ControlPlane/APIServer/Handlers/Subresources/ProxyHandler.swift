import API
import Encoding
import Simulation

/// Handles the `proxy` subresource of pods, Services and nodes: forwards a request to a server in the cluster.
///
/// ```
///   /api/v1/namespaces/default/services/https:web:main/proxy/a/b?c=d
///                                       scheme name port      path and query, as they are
/// ```
/// Links in the responses are rewritten to go through the proxy (`ProxiedLinks`).
/// Differs: the `proxy` subresource does not forward WebSockets.
/// Upstream: kubernetes apimachinery/pkg/util/proxy, pkg/registry/core/{pod,service,node}/rest.
struct ProxyHandler: Sendable {
    let registry: Registry
    let kubelets: any KubeletConnection

    func handle(
        _ context: RequestContext, _ target: ResourceHandler.Target
    ) async throws(Status) -> APIResponse {
        let name = try ProxyName(target.name)
        let rest = Self.path(behind: context.request.path)
        let backend: ProxyBackend
        switch target.resource.resource.resource {
        case "pods": backend = try await pod(name, target)
        case "services": backend = try await service(name, target)
        default: backend = try await node(name, target)
        }
        if rest.isEmpty, ["GET", "HEAD"].contains(context.request.method) {
            return Self.redirect(context.request)
        }
        var request = context.request
        request.path = rest.isEmpty ? "/" : rest
        request.headers = Self.forwarded(context.request)
        let response = try await kubelets.proxy(request, to: backend)
        return try await ProxiedLinks(target: request.path, seenAs: context.request.path)
            .rewritten(response)
    }

    // MARK: - Where it goes

    private func pod(
        _ name: ProxyName, _ target: ResourceHandler.Target
    ) async throws(Status) -> ProxyBackend {
        let pod = try await target.store.get(namespace: target.namespace, name: name.name)
        let address = pod["status"]["podIP"].string ?? ""
        guard !address.isEmpty else { throw .badRequest("address not allowed") }
        let declared = pod["spec"]["containers"].array?.lazy
            .compactMap { $0["ports"].array?.first?["containerPort"].int }.first
        return ProxyBackend(
            isSecure: name.isSecure, address: address,
            port: try name.number ?? declared ?? name.usualPort)
    }

    private func node(
        _ name: ProxyName, _ target: ResourceHandler.Target
    ) async throws(Status) -> ProxyBackend {
        let node = try await target.store.get(namespace: "", name: name.name)
        let address = node["status"]["addresses"].array?
            .first { $0["type"].string == "InternalIP" }?["address"].string
        guard let address else { throw .badRequest("address not allowed") }
        let port = try name.number
        let kubelet = node["status"]["daemonEndpoints"]["kubeletEndpoint"]["Port"].int
        let isKubelet = port == nil || port == kubelet
        var backend = ProxyBackend(
            isSecure: name.isSecure || isKubelet, address: address,
            port: port ?? kubelet ?? Node.kubeletPort)
        if isKubelet { backend.identity = .kubeletClient }
        return backend
    }

    /// Finds an endpoint of a Service, given the number or the name of the Service's port.
    ///
    /// Differs: the Service proxy always uses the first ready endpoint; upstream picks one at
    /// random.
    private func service(
        _ name: ProxyName, _ target: ResourceHandler.Target
    ) async throws(Status) -> ProxyBackend {
        let service = try await target.store.get(namespace: target.namespace, name: name.name)
        // Endpoints refer to a Service port by name. An unnamed Service port matches an unnamed endpoint port.
        var portName = name.port
        if let number = Int(name.port) {
            let port = service["spec"]["ports"].array?.first { $0["port"].int == number }
            guard let port else {
                throw .serviceUnavailable(
                    "no service port \(number) found for service \(GoText.quoted(name.name))")
            }
            portName = port["name"].string ?? ""
        }
        let endpoints = GroupVersionResource(group: "", version: "v1", resource: "endpoints")
        let subsets = try? await registry.store(endpoints)?
            .get(namespace: target.namespace, name: name.name)["subsets"].array
        for subset in (subsets ?? nil) ?? [] {
            guard let address = subset["addresses"].array?.first?["ip"].string else { continue }
            for behind in subset["ports"].array ?? []
            where (behind["name"].string ?? "") == portName {
                return ProxyBackend(
                    isSecure: name.isSecure, address: address, port: behind["port"].int ?? 80)
            }
        }
        throw .serviceUnavailable(
            "no endpoints available for service \(GoText.quoted(name.name))")
    }

    // MARK: - What is passed on

    /// The still-encoded path after `/proxy`; empty if nothing follows.
    private static func path(behind path: String) -> String {
        let segments = path.split(separator: "/", omittingEmptySubsequences: false)
        guard let place = segments.dropFirst(4).firstIndex(of: "proxy"),
            place + 1 < segments.count
        else { return "" }
        return "/" + segments[(place + 1)...].joined(separator: "/")
    }

    private static func redirect(_ request: APIRequest) -> APIResponse {
        let query = URLQuery.format(request.query)
        let location = request.path + "/" + (query.isEmpty ? "" : "?" + query)
        return APIResponse(
            status: 301, headers: HTTPHeaders([("Location", location)]), body: .bytes([]))
    }

    /// The headers to forward, without those that are meant for the API server or the connection.
    static func forwarded(_ request: APIRequest) -> HTTPHeaders {
        let own: Set<String> = [
            "authorization", "connection", "keep-alive", "te", "trailer", "transfer-encoding",
            "upgrade", "proxy-authorization", "host", "content-length",
        ]
        var headers = HTTPHeaders()
        for (name, value) in request.headers.fields {
            let lower = name.lowercased()
            if own.contains(lower) || lower.hasPrefix("impersonate-") { continue }
            headers.append(name, value)
        }
        headers["X-Forwarded-For"] = request.peer.address.isEmpty ? nil : request.peer.address
        headers["X-Forwarded-Uri"] = request.path
        headers["X-Forwarded-Proto"] = "https"
        return headers
    }
}

/// The target of a proxy request, written as `name`, `name:port` or `scheme:name:port`.
///
/// Upstream: kubernetes apimachinery/pkg/util/net SplitSchemeNamePort.
struct ProxyName: Sendable {
    var isSecure = false
    var name: String
    var port = ""

    /// - Throws: 400 if `text` has none of the three forms.
    init(_ text: String) throws(Status) {
        let parts = text.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
        switch parts.count {
        case 1: name = parts[0]
        case 2:
            name = parts[0]
            port = parts[1]
        case 3 where ["", "http", "https"].contains(parts[0]):
            isSecure = parts[0] == "https"
            name = parts[1]
            port = parts[2]
        default: throw .badRequest("invalid proxy request \(GoText.quoted(text))")
        }
        guard !name.isEmpty else {
            throw .badRequest("invalid proxy request \(GoText.quoted(text))")
        }
    }

    var usualPort: Int { isSecure ? 443 : 80 }

    /// The port if it is a number; nil if there is none.
    ///
    /// - Throws: 400 if it is not a valid port number.
    var number: Int? {
        get throws(Status) {
            if port.isEmpty { return nil }
            guard let number = UInt16(port), number > 0 else {
                throw .badRequest("invalid port \(GoText.quoted(port))")
            }
            return Int(number)
        }
    }
}
