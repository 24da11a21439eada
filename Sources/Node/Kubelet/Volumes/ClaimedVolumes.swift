import API
import Client
import Encoding
import Machine

/// Resolves a pod's PersistentVolumeClaims to directories on the node.
///
/// ```
///   pod.volumes[d].persistentVolumeClaim ──▶ claim ──volumeName──▶ volume ──▶ its source
/// ```
/// Differs: only hostPath, local, nfs and csi PersistentVolumes can be mounted; other types
/// fail with an error that names them.
/// Upstream: kubernetes pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go.
struct ClaimedVolumes: Sendable {
    let remote: RemoteVolumes
    private var client: KubeClient { remote.client }

    /// The directory behind `volume`; nil if it is neither a claim nor an NFS export.
    func path(
        of volume: Volume, _ pod: Pod
    ) async throws(VolumeFailure) -> HostPathVolumeSource? {
        if let nfs = volume.value["nfs"] {
            return directory(try await remote.mount(nfs: nfs, volume.name, for: pod))
        }
        guard let name = volume.claimName(inPod: pod.metadata.name) else { return nil }
        let namespace = pod.metadata.namespace
        let claim = try await claim(namespace, name, volume)
        guard let bound = await persistentVolume(of: claim) else {
            throw VolumeFailure(
                unprocessed: volume.name,
                message: "error processing PVC \(namespace)/\(name): PVC is not bound")
        }
        let spec = bound.value["spec"]
        if let problem = Self.problem(with: spec ?? [:]) {
            throw VolumeFailure(volume: bound.metadata.name, message: problem)
        }
        if let path = spec["hostPath"] { return HostPathVolumeSource(path) }
        if let path = spec["local"]["path"].string {
            if let group = pod.spec.securityContext.fsGroup,
                volume.persistentVolumeClaim?.readOnly != true
            {
                do {
                    try remote.configuration.hostFiles.setGroupOfAll(
                        path, group: group, isWritable: true)
                } catch {
                    throw VolumeFailure(
                        volume: bound.metadata.name, message: "\(path): \(error.text)")
                }
            }
            return directory(path)
        }
        if let nfs = spec["nfs"] {
            let options = Self.mountOptions(of: spec ?? [:])
            return directory(
                try await remote.mount(nfs: nfs, bound.metadata.name, for: pod, options: options))
        }
        if let csi = bound.csi {
            return directory(try await remote.mount(csi, bound.metadata.name, for: pod))
        }
        let known = ["accessModes", "capacity", "claimRef", "mountOptions", "nodeAffinity"]
        let kind = (spec.object ?? Object()).names.first {
            !known.contains($0) && spec[$0].object != nil
        }
        throw VolumeFailure(
            volume: bound.metadata.name,
            message: "volume source \"\(kind ?? "")\" is not supported by Kubarium")
    }

    /// Why a PersistentVolume with this `spec` is not mounted, whatever its source is.
    private static func problem(with spec: Value) -> String? {
        if spec["volumeMode"] == "Block" { return "volumeMode Block is not supported by Kubarium" }
        let options = mountOptions(of: spec)
        if !options.isEmpty, spec["hostPath"] != nil {
            return "mount options are not supported for this volume type"
        }
        return options.first { ["ro", "noexec"].contains($0) }.map {
            "the mount option \($0) is not supported by Kubarium; remove it"
        }
    }

    private static func mountOptions(of spec: Value) -> [String] {
        spec.texts("mountOptions").flatMap { $0.parts(between: ",") }
    }

    private func directory(_ path: String) -> HostPathVolumeSource {
        HostPathVolumeSource(["path": .string(path), "type": "Directory"])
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
