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
            try applyFSGroup(of: pod, to: path, volume, bound)
            return directory(path)
        }
        if let nfs = spec["nfs"] {
            let options = Self.mountOptions(of: spec ?? [:])
            return directory(
                try await remote.mount(nfs: nfs, bound.metadata.name, for: pod, options: options))
        }
        if let csi = bound.csi {
            let path = try await remote.mount(csi, bound.metadata.name, for: pod)
            if pod.spec.securityContext.fsGroup != nil, await allowsFSGroup(csi, bound) {
                try applyFSGroup(of: pod, to: path, volume, bound)
            }
            return directory(path)
        }
        let known = ["accessModes", "capacity", "claimRef", "mountOptions", "nodeAffinity"]
        let kind = (spec.object ?? Object()).names.first {
            !known.contains($0) && spec[$0].object != nil
        }
        throw VolumeFailure(
            volume: bound.metadata.name,
            message: "volume source \"\(kind ?? "")\" is not supported by Kubarium")
    }

    /// Lets the pod's `fsGroup` own and write the files at `path`, unless the claim is read-only.
    ///
    /// Upstream: kubernetes pkg/volume/volume_linux.go skipPermissionChange.
    private func applyFSGroup(
        of pod: Pod, to path: String, _ volume: Volume, _ bound: PersistentVolume
    ) throws(VolumeFailure) {
        let security = pod.spec.securityContext
        guard let group = security.fsGroup, volume.persistentVolumeClaim?.readOnly != true else {
            return
        }
        let files = remote.configuration.hostFiles
        if security.fsGroupChangePolicy == "OnRootMismatch", let root = try? files.stat(path),
            root.group == group, root.mode & 0o2770 == 0o2770
        {
            return
        }
        do { try files.setGroupOfAll(path, group: group, isWritable: true) } catch {
            throw VolumeFailure(volume: bound.metadata.name, message: "\(path): \(error.text)")
        }
    }

    /// Whether the `fsGroupPolicy` of the volume's driver lets the kubelet apply `fsGroup`.
    ///
    /// Upstream: kubernetes pkg/volume/csi/csi_mounter.go supportsFSGroup.
    private func allowsFSGroup(_ source: CSISource, _ bound: PersistentVolume) async -> Bool {
        let driver = try? await client.get(CSIDriver.self, name: source.driver)
        let policy: String? = driver.flatMap { $0.value["spec"]["fsGroupPolicy"].string }
        let spec: Value = bound.value["spec"] ?? [:]
        if policy == "None" || spec["csi"]["readOnly"].bool == true { return false }
        let fsType: String = spec["csi"]["fsType"].string ?? ""
        let isForOneNode = spec.texts("accessModes").contains { $0.hasPrefix("ReadWriteOnce") }
        return policy == "File" || !fsType.isEmpty && isForOneNode
    }

    /// Why a PersistentVolume with this `spec` cannot be mounted. This check does not depend on the volume source.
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
