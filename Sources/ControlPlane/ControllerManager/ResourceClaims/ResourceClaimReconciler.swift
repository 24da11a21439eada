import API
import Client
import Simulation

/// A template that is used to create a separate ResourceClaim for each pod.
struct ResourceClaimTemplate: APIObject {
    static let resource = GroupVersionResource(
        group: "resource.k8s.io", version: "v1", resource: "resourceclaimtemplates")
    static let kind = "ResourceClaimTemplate"
    static let isNamespaced = true

    var value: Value
    init(_ value: Value) { self.value = value }
}

/// Creates pods' ResourceClaims from templates, and frees devices that no pod uses any longer.
///
/// ```
///   pod web, claim g of template gpu ──▶ ResourceClaim web-g-x7k2p, owned by the pod
///                                    ──▶ status.resourceClaimStatuses: g is web-g-x7k2p
///   the pod has ended                ──▶ out of reservedFor; the last one: no allocation left
/// ```
/// Upstream: kubernetes pkg/controller/resourceclaim/controller.go.
struct ResourceClaimReconciler: Reconciler {
    let informers: Informers
    let client: KubeClient
    let events: EventRecorder
    /// The claims, indexed both by their controlling owner and by each pod that they are reserved for.
    let claimsByPod: InformerIndex<ResourceClaim>

    /// The annotation on a generated claim. Its value is the name that the pod's spec uses for the claim.
    private static let podClaimName = "resource.kubernetes.io/pod-claim-name"

    static func start(
        _ informers: Informers, client: KubeClient, in group: inout TaskGroup<Void>
    ) {
        let events = EventRecorder(client: client, component: "resource_claim")
        let controller = Controller(
            "resource-claim-controller", of: Pod.kind, simulation: client.simulation,
            reconciler: Self(
                informers: informers, client: client, events: events,
                claimsByPod: InformerIndex(informers.resourceClaims, keys: podKeys)))
        let queue = controller.queue
        informers.pods.onChange { change in
            if !change.object.resourceClaims.isEmpty { queue.add(change.object.namespacedName) }
        }
        informers.resourceClaims.onChange { change in
            let claim = change.object
            for pod in claim.reservedFor {
                queue.add(NamespacedName(namespace: claim.metadata.namespace, name: pod.name))
            }
            queue.addController(of: claim, Pod.self)
        }
        // A pod may have been created before its template.
        informers.resourceClaimTemplates.onChange { change in
            for pod in informers.pods.list(namespace: change.object.metadata.namespace)
            where pod.resourceClaims.contains(where: { $0.claim == nil }) {
                queue.add(pod.namespacedName)
            }
        }
        events.start(in: &group)
        controller.start(informers, in: &group)
    }

    private static func podKeys(of claim: ResourceClaim) -> [String] {
        let names =
            claim.reservedFor.map(\.name) + [claim.metadata.controller?.name].compactMap { $0 }
        return names.map {
            NamespacedName(namespace: claim.metadata.namespace, name: $0).description
        }
    }

    /// `name` is the name of a pod, which may have been deleted.
    func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        let pod = informers.pods.get(name)
        if let pod, !pod.isTerminal, !pod.metadata.isBeingDeleted {
            do { try await makeClaims(of: pod) } catch {
                events.record(
                    pod, .warning, reason: "FailedResourceClaimCreation",
                    message: "PodResourceClaim: \(error.message)")
                throw error
            }
        }
        for claim in claimsByPod[name.description] {
            try await release(claim, from: name.name, pod)
        }
        return .done
    }

    // MARK: - Making

    private func makeClaims(of pod: Pod) async throws(Status) {
        var statuses = pod.value["status"]["resourceClaimStatuses"].array ?? []
        let missing = Set(pod.resourceClaims.filter { $0.claim == nil }.map(\.name))
        for entry in pod.value["spec"]["resourceClaims"].array ?? [] {
            let name = entry["name"].string ?? ""
            guard missing.contains(name), let template = entry["resourceClaimTemplateName"].string
            else { continue }
            let claim = try await claim(name, of: pod, template: template)
            statuses.append(
                ["name": .string(name), "resourceClaimName": .string(claim.metadata.name)])
        }
        if missing.isEmpty { return }
        try await client.patch(
            Pod.self, namespace: pod.metadata.namespace, name: pod.metadata.name,
            subresource: "status", ["status": ["resourceClaimStatuses": .array(statuses)]])
    }

    private func claim(
        _ name: String, of pod: Pod, template: String
    ) async throws(Status) -> ResourceClaim {
        let namespace = pod.metadata.namespace
        // The claim may exist already if an earlier update of the pod's status failed.
        let made = claimsByPod[pod.namespacedName.description].first {
            $0.metadata.controller?.uid == pod.metadata.uid
                && $0.metadata.annotation(Self.podClaimName) == name
        }
        if let made { return made }
        guard let found = informers.resourceClaimTemplates.get(namespace: namespace, name: template)
        else {
            throw .notFound(
                ResourceClaimTemplate.resource.groupResource, template)
        }
        var claim = ResourceClaim(namespace: namespace, name: "")
        let meant = ObjectMeta(found.value["spec"]["metadata"] ?? .object(Object()))
        claim.metadata.generateName = Self.prefix(pod.metadata.name, name)
        claim.metadata.labels = meant.labels
        claim.metadata.annotations = meant.annotations
        claim.metadata.annotations[Self.podClaimName] = name
        claim.metadata.ownerReferences = [OwnerReference(controller: pod)]
        claim.value["spec"] = found.value["spec"]["spec"]
        return try await client.create(claim)
    }

    /// The name prefix for a claim. If it is too long, both `pod` and `claim` are shortened, so that each stays
    /// recognizable.
    private static func prefix(_ pod: String, _ claim: String) -> String {
        let limit = 63 - 5 - 2
        let claimRoom = max(limit / 2, limit - pod.utf8.count)
        let claim = claim.prefix(claimRoom)
        return "\(pod.prefix(limit - claim.utf8.count))-\(claim)-"
    }

    // MARK: - Giving back

    /// Removes a finished pod from the claim's reservations. If none remain, the devices are deallocated.
    private func release(
        _ claim: ResourceClaim, from name: String, _ pod: Pod?
    ) async throws(Status) {
        let isOwn = claim.metadata.controller?.name == name && pod?.isTerminal ?? false
        if isOwn, !claim.metadata.isBeingDeleted {
            try await client.delete(
                ResourceClaim.self, namespace: claim.metadata.namespace, name: claim.metadata.name)
        }
        let left = claim.reservedFor.filter { consumer in
            consumer.name != name || pod?.metadata.uid == consumer.uid && !(pod?.isTerminal ?? true)
        }
        let isHolding = claim.allocation != nil && !claim.reservedFor.isEmpty
        guard isHolding, left.count < claim.reservedFor.count else { return }
        var changed = claim
        changed.reservedFor = left
        if left.isEmpty { changed.allocation = nil }
        changed = try await client.updateStatus(changed)
        guard left.isEmpty else { return }
        changed.metadata.finalizers.removeAll { $0 == ResourceClaim.finalizer }
        do { try await client.update(changed) } catch {
            if error.reason != .notFound { throw error }
        }
    }
}
