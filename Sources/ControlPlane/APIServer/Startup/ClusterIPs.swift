import API
import Simulation

/// Keeps an IPAddress for every cluster IP, with a reference to the Service that holds it.
///
/// ```
/// service default/web, clusterIP 10.96.7.1  ─▶  IPAddress 10.96.7.1, parentRef
/// services/default/web
/// ```
/// Upstream: kubernetes pkg/registry/core/service/ipallocator/controller/repairip.go.
final class ClusterIPs: ServerController {
    private let registry: Registry
    private let follower: Follower
    private let servicesByAddress: CacheIndex
    /// Addresses that may have been allocated, released or reassigned since the last pass.
    private let pending: Confined<Set<String>>

    static let resource = GroupVersionResource(
        group: "networking.k8s.io", version: "v1", resource: "ipaddresses")
    private static let services = GroupVersionResource(
        group: "", version: "v1", resource: "services")
    private static let managerLabel = "ipaddress.kubernetes.io/managed-by"
    private static let manager = "ipallocator.k8s.io"

    init(_ registry: Registry) {
        self.registry = registry
        follower = Follower(registry.simulation)
        servicesByAddress = Self.servicesByAddress(in: registry)
        pending = Confined(registry.simulation, [])
    }

    static func servicesByAddress(in registry: Registry) -> CacheIndex {
        CacheIndex(services, in: registry) { address(of: $0).map { [$0] } ?? [] }
    }

    /// Whether a user has reserved `address` by creating its IPAddress.
    static func isReserved(_ address: String, in registry: Registry) -> Bool {
        registry.cached(resource, name: address).map { !isManaged($0) } ?? false
    }

    private static func isManaged(_ address: Value) -> Bool {
        address["metadata"]["labels"][managerLabel].string == manager
    }

    // MARK: - Following

    func follow() {
        registry.store(Self.services)?.cache.onChange { [weak self] change in
            self?.note(change) { Self.address(of: $0) }
        }
        registry.store(Self.resource)?.cache.onChange { [weak self] change in
            self?.note(change) { $0["metadata"]["name"].string }
        }
    }

    private func note(_ change: CacheEvent?, _ address: (Value) -> String?) {
        if let change {
            pending.value.formUnion(
                [change.previous, change.object].compactMap { $0 }
                    .compactMap(address))
        } else {
            let all = registry.cachedList(Self.services).compactMap(Self.address)
            let known = registry.cachedList(Self.resource).compactMap {
                $0["metadata"]["name"].string
            }
            pending.value.formUnion(all + known)
        }
        follower.wake()
    }

    private static func address(of service: Value) -> String? {
        guard let address = service["spec"]["clusterIP"].string, !address.isEmpty,
            address != "None"
        else { return nil }
        return address
    }

    func run() async {
        await follower.run { () async throws(Status) in try await self.reconcile() }
    }

    // MARK: - Mending

    private func reconcile() async throws(Status) {
        let due = pending.value
        pending.value = []
        do throws(Status) { try await mend(due) } catch {
            pending.value.formUnion(due)
            throw error
        }
    }

    private func mend(_ due: Set<String>) async throws(Status) {
        if due.isEmpty { return }
        var parents: [String: Value] = [:]
        for address in due {
            guard let service = servicesByAddress.last(address) else { continue }
            parents[address] = [
                "resource": "services", "namespace": service["metadata"]["namespace"] ?? "",
                "name": service["metadata"]["name"] ?? "",
            ]
        }
        for address in due.sorted() { try await mend(address, parent: parents[address]) }
    }

    private func mend(_ address: String, parent: Value?) async throws(Status) {
        if let present = registry.cached(Self.resource, name: address) {
            guard Self.isManaged(present), present["spec"]["parentRef"] != parent else { return }
            // `parentRef` is immutable, so the IPAddress is deleted and recreated.
            do throws(Status) {
                _ = try await registry.store(Self.resource)?.delete(
                    namespace: "", name: address, options: DeleteOptions(), user: .apiServer)
            } catch { if error.reason != .notFound { throw error } }
        }
        guard let parent else { return }
        try await registry.ensure([
            "kind": "IPAddress", "apiVersion": "networking.k8s.io/v1",
            "metadata": [
                "name": .string(address),
                "labels": [
                    "ipaddress.kubernetes.io/ip-family": "IPv4",
                    Self.managerLabel: .string(Self.manager),
                ],
            ], "spec": ["parentRef": parent],
        ])
    }
}
