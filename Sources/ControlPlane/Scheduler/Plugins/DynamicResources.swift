import API
import Client
import Encoding
import Simulation

/// Whether a node has the devices that a pod claims.
///
/// Upstream: kubernetes pkg/scheduler/framework/plugins/dynamicresources, its Filter.
struct DynamicResources: FilterPlugin {
    let name = "DynamicResources"

    func applies(to pod: PodInfo) -> Bool { !pod.devices.isEmpty }

    func filter(_ pod: PodInfo, _ node: NodeInfo) -> Rejection? {
        if pod.devices.isEmpty { return nil }
        for claim in pod.devices.allocated {
            guard let selector = claim.allocation?["nodeSelector"] else { continue }
            if !ResourceSlice.Place.selector(selector).includes(node.node) {
                return Rejection(["resourceclaim not available on the node"], isResolvable: true)
            }
        }
        if pod.devices.choice(on: node.node) != nil { return nil }
        return Rejection(["cannot allocate all claims"], isResolvable: true)
    }
}

/// Looks up a pod's ResourceClaims before its cycle, and writes their allocations after it.
///
/// Upstream: kubernetes pkg/scheduler/framework/plugins/dynamicresources, its PreFilter and
/// PreBind.
struct DeviceBinder: Sendable {
    let client: KubeClient
    let claims: Informer<ResourceClaim>
    let classes: Informer<DeviceClass>
    let slices: Informer<ResourceSlice>
    /// The claims that this binder has written. They are kept until the informer shows the writes, so that no device is
    /// allocated twice.
    private let written: Confined<[String: ResourceClaim]>

    init(client: KubeClient, _ informers: SharedInformers) {
        self.client = client
        claims = informers.make()
        classes = informers.make()
        slices = informers.make()
        written = Confined(client.simulation, [:])
    }

    /// Calls `changed` whenever a device may have become available to a pod.
    func onChange(_ changed: @escaping @Sendable () -> Void) {
        claims.onChange { change in
            let claim = change.object
            let own = written.value[claim.metadata.uid]?.metadata.resourceVersion
            var isOver = own == claim.metadata.resourceVersion
            if case .deleted = change { isOver = true }
            if isOver { written.value[claim.metadata.uid] = nil }
            changed()
        }
        classes.onChange { _ in changed() }
        slices.onChange { _ in changed() }
    }

    private func latest(_ claim: ResourceClaim) -> ResourceClaim {
        written.value[claim.metadata.uid] ?? claim
    }

    /// Looks up the pod's ResourceClaims.
    ///
    /// - Throws: If a claim is missing, belongs to another pod, or names an unknown class.
    func devices(of pod: Pod) throws(VolumeBinder.Refusal) -> PodDevices {
        var found = PodDevices()
        let names = pod.resourceClaims
        if names.isEmpty { return found }
        let inventory = DeviceInventory(
            slices: slices.list(), classes: classes.list(), claims: claims.list().map(latest))
        for (name, claimName) in names {
            guard let claimName else {
                throw .init(text: "pod claim \(name): resource claim not created yet")
            }
            guard let known = claims.get(namespace: pod.metadata.namespace, name: claimName) else {
                let quoted = GoText.quoted(claimName)
                throw .init(text: "resourceclaim.resource.k8s.io \(quoted) not found")
            }
            let claim = latest(known)
            if claim.metadata.isBeingDeleted {
                throw .init(text: "resourceclaim \(GoText.quoted(claimName)) is being deleted")
            }
            if claim.allocation != nil {
                found.allocated.append(claim)
                continue
            }
            for wish in claim.requests.flatMap(\.alternatives)
            where inventory.deviceClass(wish.className) == nil {
                throw .init(
                    text: "request \(wish.name): device class \(wish.className) does not exist")
            }
            for request in claim.requests {
                if let failure = inventory.selectorFailure(for: request, of: claim.namespacedName) {
                    throw .init(text: failure)
                }
                guard let field = inventory.unsupportedField(for: request) else { continue }
                throw .init(
                    text: "request \(request.name): the field \(field) is not supported by Kubarium"
                )
            }
            found.waiting.append(claim)
        }
        found.inventory = inventory
        return found
    }

    /// Writes the allocations on `node` into the claims, and reserves the claims for `pod`.
    func bind(_ devices: PodDevices, of pod: Pod, on node: Node) async throws(Status) {
        if devices.isEmpty { return }
        guard let choices = devices.choice(on: node) else {
            throw .internalError("cannot allocate all claims")
        }
        for (claim, allocation) in zip(devices.waiting, choices) {
            var claim = claim
            if !claim.metadata.finalizers.contains(ResourceClaim.finalizer) {
                claim.metadata.finalizers.append(ResourceClaim.finalizer)
                claim = try await client.update(claim)
            }
            claim.allocation = allocation
            try await reserve(claim, for: pod)
        }
        for claim in devices.allocated { try await reserve(claim, for: pod) }
    }

    private func reserve(_ claim: ResourceClaim, for pod: Pod) async throws(Status) {
        var claim = claim
        if !claim.reservedFor.contains(where: { $0.uid == pod.metadata.uid }) {
            claim.reservedFor.append(ResourceClaimConsumer(pod))
        }
        let result = try await client.updateStatus(claim)
        let shown = claims.get(claim.namespacedName)?.metadata.resourceVersion
        if shown != result.metadata.resourceVersion {
            written.value[claim.metadata.uid] = result
        }
    }
}

/// A pod's ResourceClaims at the start of its scheduling cycle.
package struct PodDevices: Sendable {
    /// Claims that have their devices already.
    var allocated: [ResourceClaim] = []
    /// Claims for which devices must be found on the pod's node.
    var waiting: [ResourceClaim] = []
    /// Nil for a pod that requests no devices.
    var inventory: DeviceInventory?

    package init() {}

    var isEmpty: Bool { allocated.isEmpty && waiting.isEmpty }

    /// The allocation of each waiting claim on a node; nil if any claim cannot be satisfied.
    func choice(on node: Node) -> [Value]? {
        guard !waiting.isEmpty, let inventory else { return [] }
        return DeviceAllocator.allocate(waiting, from: inventory, on: node)
    }
}
