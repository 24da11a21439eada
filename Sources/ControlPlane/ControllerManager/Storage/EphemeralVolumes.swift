import API
import Client

/// Creates the claims for a pod's `ephemeral` volumes.
///
/// The pod owns them, so that the garbage collector deletes them with the pod.
///
/// Upstream: kubernetes pkg/controller/volume/ephemeral/controller.go.
struct EphemeralVolumes: Reconciler {
    let pods: Informer<Pod>
    let claims: Informer<PersistentVolumeClaim>
    let client: KubeClient

    static func start(
        _ informers: Informers, client: KubeClient, in group: inout TaskGroup<Void>
    ) {
        let controller = Controller(
            "ephemeral-volume-controller", of: Pod.kind, simulation: client.simulation,
            reconciler: Self(pods: informers.pods, claims: informers.claims, client: client))
        let queue = controller.queue
        informers.pods.onChange { change in
            if case .deleted = change { return }
            if change.object.spec.volumes.contains(where: { $0.value["ephemeral"] != nil }) {
                queue.add(change.object.namespacedName)
            }
        }
        informers.claims.onChange { change in
            if case .deleted = change { queue.addController(of: change.object, Pod.self) }
        }
        controller.start(informers, in: &group)
    }

    func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        guard let pod = pods.get(name), !pod.metadata.isBeingDeleted else { return .done }
        for volume in pod.spec.volumes {
            guard let template = volume.value["ephemeral"]["volumeClaimTemplate"],
                let claim = volume.claimName(inPod: pod.metadata.name)
            else { continue }
            if let present = claims.get(namespace: name.namespace, name: claim) {
                guard present.metadata.controller?.uid == pod.metadata.uid else {
                    throw .internalError(
                        "PVC \(name.namespace)/\(claim) was not created for pod \(name) "
                            + "(pod is not owner)")
                }
                continue
            }
            try await create(claim, template, for: pod)
        }
        return .done
    }

    private func create(_ name: String, _ template: Value, for pod: Pod) async throws(Status) {
        var claim = PersistentVolumeClaim(namespace: pod.metadata.namespace, name: name)
        claim.value["spec"] = template["spec"]
        for member in ["labels", "annotations"] {
            claim.value["metadata"][member] = template["metadata"][member]
        }
        claim.metadata.ownerReferences = [OwnerReference(controller: pod)]
        do { try await client.create(claim) } catch {
            if error.reason != .alreadyExists { throw error }
        }
    }
}
