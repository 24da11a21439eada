package import API
package import Machine
package import Simulation

/// `/var/lib/kubelet/pods`: the volumes of a node's pods. A restarted kubelet finds them unchanged.
///
/// Differs: `/var/lib/kubelet/pods` and `/var/log/pods` are read-only on the host.
package final class PodDirectories: Sendable {
    let disk: HostDisk?
    private let simulation: Simulation
    private let host: FileSystem
    /// The spec and the volumes of each pod, by uid.
    private let pods: Confined<[String: (spec: PodSpec, volumes: PodVolumes)]>

    /// `host` is the node's file system, and `disk` tracks the node's disk usage.
    package init(_ simulation: Simulation, host: FileSystem, disk: HostDisk?) {
        self.simulation = simulation
        self.host = host
        self.disk = disk
        pods = Confined(simulation, [:])
    }

    /// Makes the pods' directories visible in the host's file system.
    package func show() throws(FileError) {
        try host.addView("/var/lib/kubelet/pods") { [pods] files in
            for (uid, pod) in pods.value.sorted(by: { $0.key < $1.key }) {
                try files.makeDirectory("/\(uid)/volumes", withParents: true)
                try? files.copy("/etc-hosts", of: pod.volumes.files, to: "/\(uid)/etc-hosts")
                for volume in pod.spec.volumes
                where pod.volumes.files.exists("/volumes/" + volume.name) {
                    let source = volume.sourceName ?? ""
                    let plugin =
                        ["emptyDir": "empty-dir", "downwardAPI": "downward-api"][source]
                        ?? source.lowercased()
                    let directory = "/\(uid)/volumes/kubernetes.io~\(plugin)"
                    try files.makeDirectory(directory, withParents: true)
                    try files.copy(
                        "/volumes/" + volume.name, of: pod.volumes.files,
                        to: "\(directory)/\(volume.name)")
                }
            }
        }
    }

    /// The pod's volumes; empty at first.
    func volumes(of pod: Pod) -> PodVolumes {
        if let known = pods.value[pod.metadata.uid] { return known.volumes }
        let made = PodVolumes(simulation, host: host)
        pods.value[pod.metadata.uid] = (pod.spec, made)
        return made
    }

    /// A pod that has `emptyDir` volumes on the node's disk.
    package struct EmptyDirs: Sendable {
        package let uid: String
        /// All files that the kubelet creates for the pod.
        package let files: FileSystem
        /// All paths in `files` except those of on-disk `emptyDir` volumes. After a reboot, the kubelet recreates the
        /// paths in this set.
        package let otherPaths: Set<String>
    }

    /// The pods that have `emptyDir` volumes on disk, sorted by UID. Takes linear time in the node's pod count.
    package var emptyDirs: [EmptyDirs] {
        pods.value.filter { $0.value.spec.volumes.contains(where: Self.outlivesReboot) }
            .sorted { $0.key < $1.key }.map { uid, pod in
                let others = pod.spec.volumes.filter { !Self.outlivesReboot($0) }
                return EmptyDirs(
                    uid: uid, files: pod.volumes.files,
                    otherPaths: Set(
                        ["/etc-hosts", "/termination"] + others.map { "/volumes/" + $0.name }))
            }
    }

    private static func outlivesReboot(_ volume: Volume) -> Bool {
        volume.emptyDir != nil && volume.emptyDir?.medium != "Memory"
    }

    /// Recreates the directory of a pod that ran on the node before a reboot.
    package func recall(_ pod: Pod, uid: String) {
        pods.value[uid] = (pod.spec, PodVolumes(simulation, host: host))
    }

    /// The disk space that the pod's volumes take, in bytes.
    func diskUsage(of uid: String) -> Int {
        pods.value[uid].flatMap { disk?.usage(of: $0.volumes.files) } ?? 0
    }

    /// The size of the files in one of the pod's own volumes, in bytes.
    func usedBytes(ofVolume name: String, of uid: String) -> Int {
        guard let files = pods.value[uid]?.volumes.files, !files.isUnused else { return 0 }
        return files.usedBytes(below: "/volumes/" + name)
    }

    /// Deletes the pod's volumes.
    package func remove(_ uid: String) {
        if let pod = pods.value.removeValue(forKey: uid) { disk?.release(pod.volumes.files) }
    }
}
