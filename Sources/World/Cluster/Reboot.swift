import API
import APIServer
import ContainerRuntime
import Etcd
import Kubelet
import PKI
package import Simulation
import UserFiles

/// Restarts all machines of a cluster from stored data, as after a power cut.
///
/// ```
///   etcd's data ──▶ what ran where ──▶ each node's runtime: sandboxes gone, containers dead (255)
///                                                  │
///           kubelets: new sandboxes, containers once more, RESTARTS + 1, same pods
/// ```
/// On a real machine, the container runtime finds its containers on its own disk. Here, each runtime gets them from the
/// pods' last statuses. `KeptDisks` restores the machines' files, images and logs.
struct Reboot {
    let cluster: Cluster

    /// Tells each node's runtime which containers it had. Returns whether any pod was stored.
    ///
    /// Call it before any kubelet runs.
    func recallPods(_ payloads: [any StoredPayload]) -> Bool {
        let objects = payloads.compactMap { APIServerProcess.object(storedAs: $0) }
        for pod in objects.map({ Pod($0) }) {
            guard let node = cluster.node(pod.spec.nodeName ?? "") else { continue }
            recall(pod, on: node)
        }
        return !objects.isEmpty
    }

    /// The pods in etcd, read before any component starts.
    func keptPods() throws(ClusterError) -> [any StoredPayload] {
        let prefix = "/registry/pods/"
        let isGroup = cluster.simulation.life > 0 && cluster.etcdGroup != nil
        guard cluster.isOnExternalStore || isGroup else {
            return cluster.store.restingValues(below: prefix)
        }
        let etcd = cluster.etcd
        do {
            return try cluster.simulation.run {
                try await etcd.range(RangeRequest(.prefix(Key(prefix)))).keyValues.map(\.value)
            }
        } catch { throw ClusterError("cannot read the pods from etcd: \(error)") }
    }

    private func recall(_ pod: Pod, on node: ClusterNode) {
        let status = pod.status
        let containers = pod.spec.initContainers + pod.spec.containers
        let recalled = (status.initContainerStatuses + status.containerStatuses).flatMap { entry in
            containers.filter { $0.name == entry.name }.flatMap { Self.lives(of: entry, $0) }
        }
        guard !recalled.isEmpty else { return }
        // A static pod's UID is its hash. The API server assigns a different UID to the mirror pod.
        let uid = pod.metadata.annotations["kubernetes.io/config.mirror"] ?? pod.metadata.uid
        var config = CRI.PodSandboxConfig(
            name: pod.metadata.name, namespace: pod.metadata.namespace, uid: uid,
            hostname: pod.spec.hostNetwork ? pod.spec.nodeName ?? "" : pod.metadata.name)
        config.usesHostNetwork = pod.spec.hostNetwork
        node.runtime.recall(config, containers: recalled)
        node.podDirectories.recall(pod, uid: uid)
    }

    /// Returns the container runs that a container's status describes: the latest run and the previous run.
    private static func lives(
        of entry: ContainerStatus, _ container: Container
    ) -> [PersistedContainer] {
        var lives: [PersistedContainer] = []
        // If a container is waiting to restart, its latest run is in `lastState`.
        let waits = entry.state.running == nil && entry.state.terminated == nil
        // A run that `RestartAllContainers` has removed has no ID, and is not on the disk.
        if let last = entry.lastState.terminated, last.value["containerID"] != nil {
            lives.append(
                ended(last, container, attempt: entry.restartCount - (waits ? 0 : 1)))
        }
        if let now = entry.state.terminated {
            lives.append(ended(now, container, attempt: entry.restartCount))
        } else if let running = entry.state.running {
            lives.append(
                PersistedContainer(
                    id: identifier(entry.value["containerID"].string), name: container.name,
                    attempt: entry.restartCount, image: container.image,
                    startedAt: instant(running.startedAt), end: nil))
        }
        return lives
    }

    private static func ended(
        _ end: ContainerStateTerminated, _ container: Container, attempt: Int
    ) -> PersistedContainer {
        let finished = instant(end.finishedAt) ?? SimulatedInstant(secondsSinceEpoch: 0)
        return PersistedContainer(
            id: identifier(end.value["containerID"].string), name: container.name,
            attempt: max(0, attempt), image: container.image, startedAt: instant(end.startedAt),
            end: .init(
                finishedAt: finished, exitCode: end.exitCode, reason: end.reason ?? "",
                message: end.message ?? ""))
    }

    /// The container ID without the prefix `containerd://`.
    private static func identifier(_ text: String?) -> String {
        let text = text ?? ""
        let scheme = "containerd://"
        return text.hasPrefix(scheme) ? String(text.dropFirst(scheme.count)) : text
    }

    private static func instant(_ text: String?) -> SimulatedInstant? {
        text.flatMap { CivilTime(rfc3339: $0)?.instant }
    }
}

extension Cluster {
    /// The simulation for a cluster: a new one, or one that continues from `storage`.
    ///
    /// The simulation's clock never starts before the latest time in the storage, because objects
    /// would then have future timestamps. Its random values differ from those of earlier runs.
    ///
    /// With `needsRealSecrets`, the cluster's keys and tokens are not derived from `seed`. A stored
    /// cluster that already has such keys keeps them.
    ///
    /// - Throws: If the storage cannot be used, with a message that says why.
    package static func world(
        seed: UInt64, start: SimulatedInstant? = nil, storage: ClusterStorage,
        needsRealSecrets: Bool = false
    ) throws(ClusterError) -> Simulation {
        let start = start ?? Simulation(seed: seed).now
        var storedSecret: ClusterSecret?
        let past: (newest: SimulatedInstant, lives: Int)?
        switch storage {
        case .memory: past = nil
        case .real(let cluster):
            let simulation = Simulation(seed: seed, start: cluster.wallClock())
            simulation.follow(cluster.wallClock)
            return simulation
        case .directory(let path):
            do {
                past = try EtcdProcess.history(of: path).map { ($0.newest, $0.starts) }
            } catch { throw ClusterError(error.description) }
            storedSecret = try SecretStorage.folder(PrivateFolder(path)).read()
        case .external(let store):
            // A temporary simulation, used only to read the record.
            let reader = Simulation(seed: seed)
            let (etcd, record) = try Self.record(in: store, reader)
            storedSecret = try SecretStorage.etcd(etcd, reader).read()
            past = record.map { ($0.newest.advanced(by: Defaults.worldRecordInterval), $0.lives) }
        }
        let again = past?.newest.advanced(by: Defaults.rebootTime) ?? start
        return Simulation(
            seed: seed, start: max(start, again), life: past?.lives ?? 0,
            hasRealSecrets: needsRealSecrets || storedSecret != nil)
    }

    private static func record(
        in store: ExternalStore, _ simulation: Simulation
    ) throws(ClusterError) -> (etcd: any EtcdService, record: WorldRecord?) {
        let etcd = try store.connect(simulation)
        do {
            let record = try simulation.run {
                try await WorldRecord.read(from: etcd, store, simulation)
            }
            return (etcd, record)
        } catch { throw error as? ClusterError ?? ClusterError("\(error)") }
    }

    /// Connects to the real etcd and records that a new run has started.
    static func openExternal(
        _ storage: ClusterStorage, _ simulation: Simulation
    ) throws(ClusterError) -> (etcd: any EtcdService, record: WorldRecord)? {
        guard case .external(let store) = storage else { return nil }
        let (etcd, found) = try record(in: store, simulation)
        var record =
            found
            ?? WorldRecord(
                origin: DiskOrigin(seed: simulation.seed, start: simulation.now), lives: 0,
                newest: simulation.now)
        record.lives += 1
        do { try simulation.run { [record] in try await record.write(to: etcd) } } catch {
            throw ClusterError("cannot write to etcd at \(store.description): \(error)")
        }
        return (etcd, record)
    }

    /// Returns the simulation in which the cluster's CAs were created, so that every run gets the same CAs.
    ///
    /// `origin` may predate a folder's first use, if that folder was restored from a snapshot.
    static func originalSimulation(_ origin: DiskOrigin, _ simulation: Simulation) -> Simulation {
        let isNow = origin.seed == simulation.seed && origin.start == simulation.now
        return isNow ? simulation : Simulation(seed: origin.seed, start: origin.start)
    }
}
