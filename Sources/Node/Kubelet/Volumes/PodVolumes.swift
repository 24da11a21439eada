import API
import ContainerRuntime
import Machine
import Simulation

/// The volumes of one pod on its node.
///
/// The files that the kubelet creates for the pod are in a separate file system: `/volumes/<name>`
/// for each volume, `/etc-hosts`, `/termination/<container>`.
final class PodVolumes: Sendable {
    let files: FileSystem
    private let simulation: Simulation
    private let host: FileSystem
    /// The host paths that the pod's claims resolved to, by volume name.
    private let claimed: Confined<[String: HostPathVolumeSource]>
    /// The files that the kubelet last wrote to each volume. The payload of an `emptyDir` is empty.
    private let written: Confined<[String: AtomicWriter.Payload]>

    init(_ simulation: Simulation, host: FileSystem) {
        self.simulation = simulation
        self.host = host
        files = FileSystem(simulation)
        claimed = Confined(simulation, [:])
        written = Confined(simulation, [:])
    }

    /// Creates or updates every volume. It is safe to call this repeatedly.
    ///
    /// If the new content of a volume cannot be fetched, the volume keeps its old files, so that
    /// containers can still start. The last such failure is returned.
    func setUp(
        _ pod: Pod, _ payloads: VolumePayload, _ claims: ClaimedVolumes
    ) async throws(VolumeFailure) -> VolumeFailure? {
        var stale: VolumeFailure?
        for volume in pod.spec.volumes {
            if claimed.value[volume.name] == nil {
                claimed.value[volume.name] = try await claims.path(of: volume, pod)
            }
            let payload: AtomicWriter.Payload?
            do { payload = try await payloads.files(of: volume) } catch {
                guard written.value[volume.name] != nil else { throw error }
                stale = error
                continue
            }
            do { try setUp(volume, pod, payload) } catch {
                throw VolumeFailure(volume: volume.name, message: error.text)
            }
            if payload == nil { try check(volume) }
        }
        return stale
    }

    /// The host path of `volume`, from its `hostPath` or from its claim.
    private func path(of volume: Volume) -> HostPathVolumeSource? {
        volume.hostPath ?? claimed.value[volume.name]
    }

    private func setUp(
        _ volume: Volume, _ pod: Pod, _ payload: AtomicWriter.Payload?
    ) throws(FileError) {
        let directory = "/volumes/" + volume.name
        let group = pod.spec.securityContext.fsGroup
        let isNew = written.value[volume.name] == nil
        if payload != nil || volume.emptyDir != nil {
            if written.value[volume.name] == payload ?? [:] { return }
            let mode: UInt16 = isInMemory(volume) ? 0o1777 : 0o777
            let writer = payload.map { AtomicWriter($0, directory: directory, simulation) }
            let change: FileSystem.Change = { files throws(FileError) in
                if !files.exists(directory) {
                    try files.makeDirectory(directory, withParents: true)
                    try files.setMode(directory, mode)
                }
                try writer?.write(to: files)
                if let group { try files.setGroupOfAll(directory, group: group) }
            }
            // Postpone the first write until the volume is used. A write that can fail runs now, so that the sync
            // reports the failure.
            if isNew, writer?.mayFail != true {
                try files.beforeUse(directories: [directory], change)
            } else {
                try change(files)
            }
            written.value[volume.name] = payload ?? [:]
        } else if let path = path(of: volume), path.type.hasSuffix("OrCreate"),
            !host.exists(path.path)
        {
            if path.type.hasPrefix("Directory") {
                try host.makeDirectory(path.path, withParents: true)
            } else {
                try host.write(path.path, [])
            }
        }
    }

    /// Whether the volume is a tmpfs, which keeps secrets off the node's disk.
    private func isInMemory(_ volume: Volume) -> Bool {
        if let directory = volume.emptyDir { return directory.medium == "Memory" }
        return volume.configMap == nil && path(of: volume) == nil && volume.image == nil
    }

    /// Throws an error that names the problem if `volume` cannot be mounted.
    private func check(_ volume: Volume) throws(VolumeFailure) {
        if let medium = volume.emptyDir?.medium, !["", "Memory"].contains(medium) {
            throw VolumeFailure(
                volume: volume.name,
                message: medium.hasPrefix("HugePages")
                    ? "the node has no huge pages for the medium \(medium)"
                    : "unknown storage medium \"\(medium)\"")
        }
        // An image volume is mounted directly from the runtime's copy of the image.
        if volume.emptyDir != nil || volume.image != nil { return }
        guard let path = path(of: volume) else {
            throw VolumeFailure(
                volume: volume.name,
                message: "volume source \"\(volume.sourceName ?? "")\" is not supported by Kubarium"
            )
        }
        let kind = (try? host.stat(path.path))?.kind
        let fits: Bool
        switch path.type {
        case "Directory", "DirectoryOrCreate": fits = kind == .directory
        case "File", "FileOrCreate": fits = kind == .file
        case "CharDevice": fits = kind == .device
        // Simulated nodes have no sockets or block devices in their file systems.
        case "Socket", "BlockDevice": fits = false
        default: fits = true
        }
        if !fits {
            let words = [
                "Socket": "socket", "CharDevice": "character device", "BlockDevice": "block device",
            ]
            let wanted =
                words[path.type] ?? (path.type.hasPrefix("Directory") ? "directory" : "file")
            throw VolumeFailure(
                volume: volume.name,
                message: "hostPath type check failed: \(path.path) is not a \(wanted)")
        }
    }

    /// Reads a file that a container has written to an `emptyDir`.
    func read(_ path: String, in volume: String) -> [UInt8]? {
        try? files.read("/volumes/\(volume)/\(path)")
    }

    /// The source of a container's volume mount; nil if the pod has no such volume.
    ///
    /// If the volume's content comes from an API object such as a ConfigMap, a `subPath` mount is a snapshot. Like the
    /// real kubelet's bind mount, the snapshot is never updated.
    ///
    /// - Throws: If `subPath` leads outside the volume, for example through a symbolic link.
    func mount(
        _ mount: VolumeMount, subPath: String, of pod: Pod
    ) throws(FileError) -> CRI.Mount? {
        guard let volume = pod.spec.volumes.first(where: { $0.name == mount.name }) else {
            return nil
        }
        var source = files
        var path = "/volumes/" + volume.name
        var isFromAPI = false
        if let hostPath = self.path(of: volume) {
            source = host
            path = hostPath.path
            // If the `hostPath` has no type, create a missing directory, as containerd does.
            if !host.exists(path) { try? host.makeDirectory(path, withParents: true) }
        } else {
            isFromAPI = volume.emptyDir == nil
        }
        if !subPath.isEmpty {
            if isFromAPI { source = FileSystem(copying: files) }
            let root = try source.realPath(path)
            // A missing subPath is created with the volume's permissions.
            let mode = try source.stat(path).mode & 0o777
            path += "/" + subPath
            if !source.exists(path) {
                try source.makeDirectory(path, withParents: true, mode: mode)
            }
            guard try source.realPath(path).hasPrefix(root == "/" ? root : root + "/") else {
                throw .permissionDenied
            }
        }
        let isInMemory = isInMemory(volume)
        let remote = host.mounts.last { $0.path == claimed.value[volume.name]?.path }
        var result = CRI.Mount(
            mount.mountPath, source: source, sourcePath: path,
            isReadOnly: mount.readOnly || isFromAPI
                || volume.persistentVolumeClaim?.readOnly == true,
            device: isInMemory ? "tmpfs" : remote?.device ?? "/dev/vda1",
            type: isInMemory ? "tmpfs" : remote?.type ?? "ext4")
        if let directory = volume.emptyDir, isInMemory {
            result.sizeBytes = Self.tmpfsBytes(limit: directory.sizeLimit, in: pod)
        }
        return result
    }

    /// The size of an in-memory `emptyDir`: the minimum of its own limit, the pod's memory limit and a node's memory.
    ///
    /// Upstream: kubernetes pkg/volume/emptydir/empty_dir.go calculateEmptyDirMemorySize.
    /// Differs: a file in a tmpfs counts against the memory limit of the container that wrote it last. This stays so
    /// after the container restarts; Linux then counts the file against the pod's limit. `kubectl top` omits such files.
    private static func tmpfsBytes(limit: Quantity?, in pod: Pod) -> Int {
        let isLimited =
            pod.spec.resources?.limits["memory"] != nil
            || pod.spec.containers.allSatisfy { $0.resources.limits["memory"] != nil }
        let memory = isLimited ? PodResources.limits(pod.spec.value)["memory"] : nil
        return [limit, memory].compactMap { $0?.value }.filter { $0 > 0 }
            .reduce(SimulatedMachine.Hardware().memoryBytes, min)
    }
}
