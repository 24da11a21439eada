import API
import Client
import Encoding
import Simulation

/// Rejects a node that cannot reach the pod's volumes, or has no volumes for its unbound claims.
///
/// Upstream: kubernetes pkg/scheduler/framework/plugins/volumebinding, its Filter.
struct VolumeBindingFilter: FilterPlugin {
    let name = "VolumeBinding"

    func applies(to pod: PodInfo) -> Bool {
        !pod.claims.bound.isEmpty || !pod.claims.waiting.isEmpty
    }

    func filter(_ pod: PodInfo, _ node: NodeInfo) -> Rejection? {
        guard pod.claims.bound.allSatisfy({ $0.isReachable(from: node.node) }) else {
            return Rejection(
                ["node(s) didn't match PersistentVolume's node affinity"], isResolvable: false)
        }
        if pod.claims.waiting.isEmpty || pod.claims.choice(on: node.node) != nil { return nil }
        return Rejection(
            ["node(s) didn't find available persistent volumes to bind"], isResolvable: false)
    }
}

/// Looks up a pod's PersistentVolumeClaims before its cycle, and binds the unbound ones after it.
///
/// Upstream: kubernetes pkg/scheduler/framework/plugins/volumebinding, its PreFilter and PreBind.
struct VolumeBinder: Sendable {
    let client: KubeClient
    let claims: Informer<PersistentVolumeClaim>
    let volumes: Informer<PersistentVolume>
    let classes: Informer<StorageClass>
    private let volumesByClaim: VolumeIndex

    init(client: KubeClient, _ informers: SharedInformers) {
        self.client = client
        claims = informers.make()
        volumes = informers.make()
        classes = informers.make()
        volumesByClaim = VolumeIndex(volumes)
    }

    /// Why the pod cannot be scheduled on any node.
    struct Refusal: Error {
        var text: String
    }

    /// Looks up the pod's PersistentVolumeClaims.
    ///
    /// - Throws: If a claim is missing, or is unbound and does not use `WaitForFirstConsumer`.
    func claims(of pod: Pod) throws(Refusal) -> PodClaims {
        var found = PodClaims()
        for volume in pod.spec.volumes {
            guard let name = volume.claimName(inPod: pod.metadata.name) else { continue }
            let quoted = GoText.quoted(name)
            guard let claim = claims.get(namespace: pod.metadata.namespace, name: name) else {
                let isComing = volume.value["ephemeral"] != nil
                throw Refusal(
                    text: isComing
                        ? "waiting for ephemeral volume controller to create the "
                            + "persistentvolumeclaim \(quoted)"
                        : "persistentvolumeclaim \(quoted) not found")
            }
            if claim.metadata.isBeingDeleted {
                throw Refusal(text: "persistentvolumeclaim \(quoted) is being deleted")
            }
            if claim.status.phase == "Lost" {
                throw Refusal(
                    text: "persistentvolumeclaim \(quoted) bound to non-existent "
                        + "persistentvolume \(GoText.quoted(claim.spec.volumeName))")
            }
            if claim.spec.accessModes.contains("ReadWriteOncePod") { found.exclusive.append(name) }
            if claim.isBound {
                guard let volume = volumes.get(name: claim.spec.volumeName) else {
                    throw Refusal(
                        text: "persistentvolume \(GoText.quoted(claim.spec.volumeName)) not found")
                }
                found.bound.append(volume)
            } else if let kind = classes.get(name: claim.storageClassName), kind.waitsForConsumer {
                let isProvisioned = kind.provisioner != "kubernetes.io/no-provisioner"
                found.waiting.append((claim, isProvisioned))
            } else {
                throw Refusal(text: "pod has unbound immediate PersistentVolumeClaims")
            }
        }
        if !found.waiting.isEmpty {
            found.free = volumesByClaim.candidates(for: found.waiting.map(\.0))
        }
        return found
    }

    /// Reserves the chosen volumes or requests new ones, and waits until all are bound.
    ///
    /// - Throws: If another claim has taken a volume, or binding times out.
    func bind(_ choices: [PodClaims.Choice], on node: String) async throws(Status) {
        for choice in choices {
            if let volume = choice.volume {
                if volume.claimUID != choice.claim.metadata.uid {
                    try await keep(volume, for: choice.claim)
                }
            } else {
                var claim = choice.claim
                claim.metadata.annotations[PersistentVolumeClaim.selectedNode] = node
                if claim != choice.claim { try await client.update(claim) }
            }
        }
        let limit = client.simulation.now.advanced(by: Defaults.volumeBindLimit)
        while !choices.allSatisfy({ claims.get($0.claim.namespacedName)?.isBound ?? false }) {
            let isTime = client.simulation.now < limit
            guard isTime, (try? await client.simulation.sleep(for: Defaults.volumeBindPoll)) != nil
            else {
                throw .timeout("binding volumes: context deadline exceeded")
            }
        }
    }

    private func keep(
        _ volume: PersistentVolume, for claim: PersistentVolumeClaim
    ) async throws(Status) {
        var volume = volume
        if volume.claim == nil {
            volume.metadata.annotations[PersistentVolumeClaim.boundByController] = "yes"
        }
        volume.value["spec"]["claimRef"] = claim.reference
        try await client.update(volume)
    }
}
