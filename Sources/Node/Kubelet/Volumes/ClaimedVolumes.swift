import API
import Client

/// Resolves a pod's PersistentVolumeClaims to directories on the node.
///
/// ```
///   pod.volumes[d].persistentVolumeClaim ──▶ claim ──volumeName──▶ volume ──▶ hostPath or local
/// ```
/// Differs: only hostPath and local PersistentVolumes can be mounted; other types (nfs, csi, ...)
/// fail with an error that names them.
/// Upstream: kubernetes pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go.
struct ClaimedVolumes: Sendable {
    let client: KubeClient

    /// The directory behind `volume`; nil if it is not a claim.
    func path(
        of volume: Volume, _ pod: Pod
    ) async throws(VolumeFailure) -> HostPathVolumeSource? {
        guard let name = volume.claimName(inPod: pod.metadata.name) else { return nil }
        let namespace = pod.metadata.namespace
        let claim = try await claim(namespace, name, volume)
        guard let bound = await persistentVolume(of: claim) else {
            throw VolumeFailure(
                unprocessed: volume.name,
                message: "error processing PVC \(namespace)/\(name): PVC is not bound")
        }
        let spec = bound.value["spec"]
        if let path = spec["hostPath"] { return HostPathVolumeSource(path) }
        if let path = spec["local"]["path"] {
            return HostPathVolumeSource(["path": path, "type": "Directory"])
        }
        let known = ["accessModes", "capacity", "claimRef", "mountOptions", "nodeAffinity"]
        let kind = (spec.object ?? Object()).names.first {
            !known.contains($0) && spec[$0].object != nil
        }
        throw VolumeFailure(
            volume: bound.metadata.name,
            message: "volume source \"\(kind ?? "")\" is not supported")
    }

    private func claim(
        _ namespace: String, _ name: String, _ volume: Volume
    ) async throws(VolumeFailure) -> PersistentVolumeClaim {
        let problem: String
        do {
            let claim = try await client.get(
                PersistentVolumeClaim.self, namespace: namespace, name: name)
            if !claim.metadata.isBeingDeleted || claim.isBound { return claim }
            problem = "PVC is being deleted"
        } catch {
            problem = "failed to fetch PVC from API server: \(error.message)"
        }
        throw VolumeFailure(
            unprocessed: volume.name,
            message: "error processing PVC \(namespace)/\(name): \(problem)")
    }

    private func persistentVolume(of claim: PersistentVolumeClaim) async -> PersistentVolume? {
        guard claim.status.phase == "Bound", !claim.spec.volumeName.isEmpty,
            let volume = try? await client.get(
                PersistentVolume.self, name: claim.spec.volumeName),
            volume.claimUID == claim.metadata.uid
        else { return nil }
        return volume
    }
}
