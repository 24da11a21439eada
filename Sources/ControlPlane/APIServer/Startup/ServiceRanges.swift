import API
import Encoding
import Simulation

/// Maintains the ServiceCIDR `kubernetes` and marks every ServiceCIDR as ready. A ServiceCIDR
/// cannot be deleted while it is the only one that covers the address of some Service.
///
/// Upstream: kubernetes pkg/controlplane/controller/defaultservicecidr and
/// pkg/controller/servicecidrs.
final class ServiceRanges: ServerController {
    private let registry: Registry
    private let cidr: String
    private let follower: Follower

    private static let resource = GroupVersionResource(
        group: "networking.k8s.io", version: "v1", resource: "servicecidrs")
    private static let finalizer: Value = "networking.k8s.io/service-cidr-finalizer"
    private static let name = "kubernetes"

    init(_ registry: Registry, cidr: String) {
        self.registry = registry
        self.cidr = cidr
        follower = Follower(registry.simulation)
    }

    func follow() {
        for resource in [Self.resource, ClusterIPs.resource] {
            registry.store(resource)?.cache.onChange { [follower] _ in follower.wake() }
        }
    }

    /// The ranges that are ready, excluding the default range.
    static func further(in registry: Registry) -> [AddressRange] {
        registry.cachedList(resource).filter {
            $0["metadata"]["name"].string != name && condition(of: $0)["status"] == "True"
        }.flatMap(ranges)
    }

    private static func ranges(_ object: Value) -> [AddressRange] {
        (object["spec"]["cidrs"].array ?? []).compactMap(\.string)
            .compactMap(AddressRange.init(cidr:))
    }

    private static func condition(of range: Value) -> Value? {
        range["status"]["conditions"]?.item(where: "type", is: "Ready")
    }

    func run() async {
        await follower.run { () async throws(Status) in try await self.reconcile() }
    }

    private func reconcile() async throws(Status) {
        if registry.cached(Self.resource, name: Self.name) == nil {
            try await registry.ensure([
                "kind": "ServiceCIDR", "apiVersion": "networking.k8s.io/v1",
                "metadata": ["name": .string(Self.name), "finalizers": [Self.finalizer]],
                "spec": ["cidrs": [.string(cidr)]],
            ])
        }
        for range in registry.cachedList(Self.resource) {
            guard let step = step(of: range) else { continue }
            do throws(Status) {
                try await take(step, on: range["metadata"]["name"].string ?? "")
            } catch { if error.reason != .notFound { throw error } }
        }
    }

    /// The next action for a range.
    private enum Step {
        case hold
        case report(Value)
        case release
    }

    private func step(of range: Value) -> Step? {
        let isHeld = (range["metadata"]["finalizers"].array ?? []).contains(Self.finalizer)
        let condition = Self.condition(of: range)
        if range["metadata"]["deletionTimestamp"] == nil {
            if !isHeld { return .hold }
            return condition["status"].string == "True"
                ? nil : .report(self.condition("True", "", "Kubernetes Service CIDR is ready"))
        }
        guard isUsed(range) else { return isHeld ? .release : nil }
        return condition["status"].string == "False"
            ? nil
            : .report(
                self.condition(
                    "False", "Terminating",
                    "There are still IPAddresses referencing the ServiceCIDR, "
                        + "please remove them or create a new ServiceCIDR"))
    }

    private func condition(_ status: String, _ reason: String, _ message: String) -> Value {
        [
            "type": "Ready", "status": .string(status),
            "lastTransitionTime": .string(CivilTime(registry.simulation.now).rfc3339),
            "reason": .string(reason), "message": .string(message),
        ]
    }

    private func take(_ step: Step, on name: String) async throws(Status) {
        guard let store = registry.store(Self.resource) else { return }
        if case .report(let condition) = step {
            return try await store.apply(
                status: ["conditions": [condition]], to: name, as: "service-cidr-controller")
        }
        let isHeld = if case .hold = step { true } else { false }
        _ = try await store.modify(
            namespace: "", name: name,
            options: WriteOptions(user: .apiServer, fieldManager: "kube-controller-manager"),
            subresource: ""
        ) { (old: Value) throws(Status) in
            var range = old
            let others = (old["metadata"]["finalizers"].array ?? []).filter { $0 != Self.finalizer }
            let finalizers = isHeld ? others + [Self.finalizer] : others
            range["metadata"]["finalizers"] = finalizers.isEmpty ? nil : .array(finalizers)
            return range
        }
    }

    /// Whether an allocated address is covered only by this range, ignoring other ranges that are being deleted.
    private func isUsed(_ range: Value) -> Bool {
        let own = Self.ranges(range)
        let others = registry.cachedList(Self.resource).filter {
            $0["metadata"]["name"] != range["metadata"]["name"]
                && $0["metadata"]["deletionTimestamp"] == nil
        }.flatMap(Self.ranges)
        return registry.cachedList(ClusterIPs.resource).contains { object in
            guard let name = object["metadata"]["name"].string,
                let address = NetworkAddress(name)?.number
            else { return false }
            return own.contains { $0.contains(address) }
                && !others.contains { $0.contains(address) }
        }
    }
}
