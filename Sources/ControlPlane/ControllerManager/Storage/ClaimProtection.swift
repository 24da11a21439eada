import API
import Client

/// Removes the protection finalizer of a deleted claim once no pod uses it.
///
/// Upstream: kubernetes pkg/controller/volume/pvcprotection.
struct ClaimProtection: Reconciler {
    let claims: Informer<PersistentVolumeClaim>
    let podsByClaim: InformerIndex<Pod>
    let client: KubeClient

    private static let finalizer = "kubernetes.io/pvc-protection"

    static func start(
        _ informers: Informers, client: KubeClient, in group: inout TaskGroup<Void>
    ) {
        let controller = Controller(
            "pvc-protection-controller", of: PersistentVolumeClaim.kind,
            simulation: client.simulation,
            reconciler: Self(
                claims: informers.claims, podsByClaim: informers.livePodsByClaim, client: client))
        let queue = controller.queue
        informers.claims.onChange { change in
            if case .deleted = change { return }
            if change.object.metadata.isBeingDeleted { queue.add(change.object.namespacedName) }
        }
        informers.pods.onChange { change in
            for name in change.object.volumeClaims { queue.add(name) }
        }
        controller.start(informers, in: &group)
    }

    func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        guard let claim = claims.get(name), claim.metadata.isBeingDeleted,
            claim.metadata.finalizers.contains(Self.finalizer)
        else { return .done }
        // Ignore unscheduled pods: the scheduler does not place a pod whose claim is being deleted.
        let isUsed = podsByClaim[name.description].contains { $0.spec.nodeName != nil }
        guard !isUsed else { return .done }
        try await ProtectionFinalizer.remove(Self.finalizer, from: claim, client)
        return .done
    }
}

extension Pod {
    var volumeClaims: [NamespacedName] {
        spec.volumes.compactMap { $0.claimName(inPod: metadata.name) }.map {
            NamespacedName(namespace: metadata.namespace, name: $0)
        }
    }
}

/// Removes the protection finalizer of a deleted volume once no claim is bound to it.
///
/// Upstream: kubernetes pkg/controller/volume/pvprotection.
struct VolumeProtection: Reconciler {
    let volumes: Informer<PersistentVolume>
    let client: KubeClient

    private static let finalizer = "kubernetes.io/pv-protection"

    static func start(
        _ informers: Informers, client: KubeClient, in group: inout TaskGroup<Void>
    ) {
        let controller = Controller(
            "pv-protection-controller", of: PersistentVolume.kind, simulation: client.simulation,
            reconciler: Self(volumes: informers.volumes, client: client))
        let queue = controller.queue
        informers.volumes.onChange { change in
            if case .deleted = change { return }
            if change.object.metadata.isBeingDeleted { queue.add(change.object.namespacedName) }
        }
        controller.start(informers, in: &group)
    }

    func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        guard let volume = volumes.get(name), volume.metadata.isBeingDeleted,
            volume.metadata.finalizers.contains(Self.finalizer), volume.phase != "Bound"
        else { return .done }
        try await ProtectionFinalizer.remove(Self.finalizer, from: volume, client)
        return .done
    }
}

/// Removes a finalizer; shared by the protection controllers.
enum ProtectionFinalizer {
    static func remove<Kind: APIObject>(
        _ finalizer: String, from object: Kind, _ client: KubeClient
    ) async throws(Status) {
        var object = object
        object.metadata.finalizers = object.metadata.finalizers.filter { $0 != finalizer }
        do { try await client.update(object) } catch {
            if error.reason != .notFound { throw error }
        }
    }
}
