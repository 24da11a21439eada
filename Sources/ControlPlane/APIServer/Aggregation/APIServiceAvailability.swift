import API
import Encoding
import Simulation

/// Checks whether the servers behind APIServices are available, and which resources they serve.
///
/// ```
///   Service there? ─▶ its port? ─▶ somebody behind it? ─▶ GET /apis/GROUP/VERSION ─▶ Available
/// ```
/// The resources of those servers are added to this server's discovery documents.
///
/// Upstream: kubernetes kube-aggregator/pkg/controllers/status/remote/remote_available_controller.go.
final class APIServiceAvailability: ServerController {
    private let registry: Registry
    private let aggregator: Aggregator
    private let follower: Follower

    /// How often a server is checked even without a change.
    private static let recheck = Duration.seconds(30)
    /// The timeout for a server's response. Source: upstream's discovery client.
    private static let answerLimit = Duration.seconds(5)
    /// The delay before a retry. A new endpoint appears in the API before kube-proxy has rules for it.
    private static let retryPause = Duration.seconds(2)
    private static let discoveryFailure = "FailedDiscoveryCheck"

    private static func core(_ name: String) -> GroupVersionResource {
        GroupVersionResource(group: "", version: "v1", resource: name)
    }

    private struct Verdict {
        var isAvailable = false
        var reason: String
        var message: String
        var resources: [APIResource] = []
        /// The server's OpenAPI v3 document; nil if it has none.
        var document: Value?
    }

    init(_ registry: Registry, aggregator: Aggregator) {
        self.registry = registry
        self.aggregator = aggregator
        follower = Follower(registry.simulation)
    }

    /// Watches the objects that affect availability. Call it after the built-in resources are registered.
    func follow() {
        for resource in [Aggregator.resource, Self.core("services"), Self.core("endpoints")] {
            registry.store(resource)?.cache.onChange { [follower, aggregator] _ in
                let isRegistration = resource == Aggregator.resource
                if isRegistration || !aggregator.remoteServices.isEmpty { follower.wake() }
            }
        }
    }

    func run() async {
        await withTaskGroup(of: Void.self) { group in
            group.addTask { [self] in
                await follower.run { () async throws(Status) in try await self.reconcile() }
            }
            group.addTask { [self] in
                await Routine(registry.simulation, every: Self.recheck).run {
                    if !aggregator.remoteServices.isEmpty { follower.wake() }
                    return .repeats
                }
            }
        }
    }

    private func reconcile() async throws(Status) {
        guard try await checkAll().contains(Self.discoveryFailure),
            (try? await registry.simulation.sleep(for: Self.retryPause)) != nil
        else { return }
        _ = try await checkAll()
    }

    /// Checks each APIService and updates its condition. Returns the `reason` of each condition.
    private func checkAll() async throws(Status) -> [String] {
        var reasons: [String] = []
        var resources: [APIResource] = []
        var documents: [String: Value] = [:]
        let services = aggregator.remoteServices
        for service in services {
            let verdict = await judge(service)
            reasons.append(verdict.reason)
            resources += verdict.resources
            documents["apis/\(service.groupVersion)"] = verdict.document
            try await write(verdict, to: service)
        }
        registry.setRemote(services.map(\.groupVersion), resources, documents: documents)
        return reasons
    }

    // MARK: - The checks

    private func judge(_ remote: RemoteAPIService) async -> Verdict {
        let name = remote.service
        let namespace = remote.namespace
        guard let service = registry.cached(Self.core("services"), namespace: namespace, name: name)
        else {
            return Verdict(
                reason: "ServiceNotFound",
                message: "service/\(name) in \(GoText.quoted(namespace)) is not present")
        }
        let port = (service["spec"]["ports"].array ?? []).first { $0["port"].int == remote.port }
        guard let port else {
            return Verdict(
                reason: "ServicePortError",
                message: "service/\(name) in \(GoText.quoted(namespace)) is not listening on port "
                    + "\(remote.port)")
        }
        let endpoints = registry.cached(Self.core("endpoints"), namespace: namespace, name: name)
        if endpoints == nil {
            return Verdict(
                reason: "EndpointsNotFound",
                message: "cannot find endpointslices for service/\(name) in "
                    + GoText.quoted(namespace))
        }
        let isReady = (endpoints["subsets"].array ?? []).contains { subset in
            !(subset["addresses"].array ?? []).isEmpty
                && (subset["ports"].array ?? []).contains { $0["name"] == port["name"] }
        }
        guard isReady else {
            return Verdict(
                reason: "MissingEndpoints",
                message: "endpoints for service/\(name) in \(GoText.quoted(namespace)) have no "
                    + "addresses with port name \(GoText.quoted(port["name"].string ?? ""))")
        }
        return await withTaskGroup(of: Verdict?.self) { group in
            group.addTask { [self] in await discover(remote) }
            group.addTask { [registry] in
                try? await registry.simulation.sleep(for: Self.answerLimit)
                return nil
            }
            defer { group.cancelAll() }
            let first = await group.next() ?? nil
            return first ?? Self.failure(of: remote, "context deadline exceeded")
        }
    }

    private func discover(_ remote: RemoteAPIService) async -> Verdict {
        let problem: String
        do throws(Status) {
            let answer = try await get(remote.path, of: remote)
            if let list = answer.value {
                return Verdict(
                    isAvailable: true, reason: "Passed", message: "all checks passed",
                    resources: APIResource.list(list, in: remote.groupVersion),
                    document: try await get("/openapi/v3" + remote.path, of: remote).value)
            }
            problem = "bad status: \(answer.status)"
        } catch { problem = error.message }
        return Self.failure(of: remote, problem)
    }

    private static func failure(of remote: RemoteAPIService, _ problem: String) -> Verdict {
        Verdict(
            reason: Self.discoveryFailure,
            message: "failing or missing response from https://\(remote.serverName):\(remote.port)"
                + "\(remote.path): \(problem)")
    }

    /// The server's response; the value is nil unless the request succeeded.
    private func get(
        _ path: String, of remote: RemoteAPIService
    ) async throws(Status) -> (status: Int, value: Value?) {
        let request = APIRequest(
            method: "GET", path: path, headers: HTTPHeaders([("Accept", MediaType.valueTree)]))
        let response = try await aggregator.ask(remote, request, as: .apiServer)
        guard response.status == 200, case .value(let value) = response.body else {
            return (response.status, nil)
        }
        return (response.status, value)
    }

    private func write(_ verdict: Verdict, to service: RemoteAPIService) async throws(Status) {
        let value = registry.cached(Aggregator.resource, name: service.name)
        let old = value["status"]["conditions"]?.item(where: "type", is: "Available")
        var condition: Value = [
            "type": "Available", "status": verdict.isAvailable ? "True" : "False",
            "lastTransitionTime": .string(CivilTime(registry.simulation.now).rfc3339),
            "reason": .string(verdict.reason), "message": .string(verdict.message),
        ]
        if old["status"] == condition["status"] {
            condition["lastTransitionTime"] = old["lastTransitionTime"]
        }
        guard condition != old else { return }
        do throws(Status) {
            _ = try await registry.store(Aggregator.resource)?.modify(
                namespace: "", name: service.name,
                options: WriteOptions(user: .apiServer, fieldManager: "kube-apiserver"),
                subresource: "status"
            ) { [condition] (object) throws(Status) in
                var object = object
                let others = (object["status"]["conditions"].array ?? []).filter {
                    $0["type"] != "Available"
                }
                object["status"]["conditions"] = .array(others + [condition])
                return object
            }
        } catch { if error.reason != .notFound { throw error } }
    }
}

extension APIResource {
    /// The resources that an APIResourceList names, each with its subresources.
    static func list(_ document: Value, in place: GroupVersion) -> [APIResource] {
        var resources: [APIResource] = []
        func texts(_ value: Value?) -> [String] { (value.array ?? []).compactMap(\.string) }
        for entry in document["resources"].array ?? [] {
            let name = entry["name"].string ?? ""
            let kind = GroupVersionKind(
                group: entry["group"].string ?? place.group,
                version: entry["version"].string ?? place.version, kind: entry["kind"].string ?? "")
            let parts = name.split(separator: "/", maxSplits: 1).map(String.init)
            if parts.count > 1 {
                guard let index = resources.firstIndex(where: { $0.name == parts[0] }) else {
                    continue
                }
                resources[index].subresources.append(
                    Subresource(
                        name: parts[1], kind: kind, hasOwnGroup: entry["group"] != nil,
                        verbs: texts(entry["verbs"])))
                continue
            }
            resources.append(
                APIResource(
                    group: place.group, version: place.version, name: name,
                    singularName: entry["singularName"].string ?? "", kind: kind.kind,
                    isNamespaced: entry["namespaced"].bool ?? false,
                    shortNames: texts(entry["shortNames"]), categories: texts(entry["categories"]),
                    verbs: texts(entry["verbs"]),
                    storageVersionHash: entry["storageVersionHash"].string ?? ""))
        }
        return resources
    }
}
