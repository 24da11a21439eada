import API
import Encoding
import Simulation

/// Forwards requests to the extension API servers that serve their API groups.
///
/// ```
/// client ─▶ authentication, authorization ─▶ Aggregator ─▶ Service ─▶ extension API server (a pod)
///                                             X-Remote-User: alice, X-Remote-Group: dev
///                                             and the front proxy's client certificate
/// ```
/// The extension server trusts the headers because of the certificate, so the user's own
/// credentials are not forwarded.
///
/// Upstream: kubernetes kube-aggregator/pkg/apiserver/handler_proxy.go.
final class Aggregator: Sendable {
    private let registry: Registry
    private let connection: any KubeletConnection
    private let services: Confined<[GroupVersion: RemoteAPIService]>

    static let resource = GroupVersionResource(
        group: "apiregistration.k8s.io", version: "v1", resource: "apiservices")

    init(_ registry: Registry, connection: any KubeletConnection) {
        self.registry = registry
        self.connection = connection
        services = Confined(registry.simulation, [:])
    }

    /// Watches the APIServices. Call it after the built-in resources are registered.
    func follow() {
        registry.store(Self.resource)?.cache.onChange { [weak self] _ in
            guard let self else { return }
            let remote = registry.cachedList(Self.resource).compactMap { RemoteAPIService($0) }
            services.value = Dictionary(
                remote.map { ($0.groupVersion, $0) }, uniquingKeysWith: { first, _ in first })
        }
    }

    /// The APIServices that are backed by extension API servers, sorted by name.
    var remoteServices: [RemoteAPIService] {
        services.value.values.sorted { $0.name < $1.name }
    }

    /// The extension server's response; nil if no extension server serves the request's path.
    func respond(_ context: RequestContext) async throws(Status) -> APIResponse? {
        guard !services.value.isEmpty,
            let service = services.value[Self.groupVersion(of: context.info.path)]
        else { return nil }
        guard service.isAvailable else {
            return APIResponse(
                status: 503, headers: HTTPHeaders([("Content-Type", "text/plain; charset=utf-8")]),
                body: .bytes(Array("service unavailable\n".utf8)))
        }
        return try await ask(service, context.request, as: context.user)
    }

    /// Sends a request to the server behind `service`, even if it is not marked as available.
    func ask(
        _ service: RemoteAPIService, _ request: APIRequest, as user: UserInfo
    ) async throws(Status) -> APIResponse {
        let services = GroupVersionResource(group: "", version: "v1", resource: "services")
        guard
            let address = registry.cached(
                services, namespace: service.namespace, name: service.service)?["spec"][
                    "clusterIP"
                ].string
        else { throw .serviceUnavailable("service \(service.service) not found") }
        var backend = ProxyBackend(isSecure: true, address: address, port: service.port)
        backend.identity = .frontProxy
        if let authorities = service.authorities {
            backend.verification = ProxyBackend.Verification(
                serverName: service.serverName, authorities: authorities)
        }
        let trees = TreeTranslation(simulation: registry.simulation, request)
        var forwarded = trees.request
        forwarded.headers = Self.headers(forwarded, user)
        return try await trees.response(connection.proxy(forwarded, to: backend))
    }

    private static func headers(_ request: APIRequest, _ user: UserInfo) -> HTTPHeaders {
        var headers = ProxyHandler.forwarded(request)
        // Drops client-supplied identity headers, which must not be trusted.
        for name in headers.fields.map(\.name) where name.lowercased().hasPrefix("x-remote-") {
            headers[name] = nil
        }
        headers["X-Remote-User"] = user.username
        if !user.uid.isEmpty { headers["X-Remote-Uid"] = user.uid }
        for group in user.groups { headers.append("X-Remote-Group", group) }
        for (name, values) in user.extra.sorted(by: { $0.key < $1.key }) {
            let key = "X-Remote-Extra-" + URLQuery.encode(name)
            for value in values { headers.append(key, value) }
        }
        return headers
    }

    private static func groupVersion(of path: String) -> GroupVersion {
        let steps = path.parts(between: "/", omittingEmpty: true)
        guard steps.count >= 3, steps[0] == "apis" else {
            return GroupVersion(group: "", version: "")
        }
        return GroupVersion(group: steps[1], version: steps[2])
    }
}
