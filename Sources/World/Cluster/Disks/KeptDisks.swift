import ContainerRuntime
import Docker
import Machine
import Simulation

/// Saves the machines' files, the images, `emptyDir` volumes and container logs in a data folder.
/// Other volumes are saved as part of the machines' files.
///
/// ```
///   start:   what a fresh cluster lays out  +  the rows of machines.db  ──▶  the machines
///   later:   what has changed since the last save  ──▶  one commit
/// ```
/// Only the differences from a fresh cluster are stored, so a later release can update the programs. If `--nodes`
/// leaves out a machine, that machine's rows are kept for a later start.
///
/// **Invariants**
/// 1. A save is a consistent snapshot of the cluster: it runs between two jobs, as one commit.
/// 2. A save takes no simulated time, draws no random number, and does not count as reading a file.
///
/// Differs: a restart on `--data-dir` loses the journal of services
/// and the containers of `docker`; a real reboot keeps them.
final class KeptDisks: Sendable {
    private struct State {
        /// One overlay for each machine, in the order of `machines`.
        var overlays: [FileOverlay] = []
        var images: KeptImages?
        var logs: [KeptLogs] = []
        var emptyDirs: [KeptEmptyDirs] = []
        var hasChangedFiles = false
        /// `changeCount` at the last checkpoint.
        var seenChanges: Int?
        var hasFailed = false
        var onFailure: (@Sendable (String) -> Void)?
    }

    /// The directories that are empty after a reboot: kernel file systems, tmpfs, the sockets of
    /// CSI drivers, and the IP allocations of old sandboxes.
    private static let volatile: Set = [
        "/dev", "/proc", "/run", "/sys", "/var/run", "/var/lib/kubelet/plugins_registry",
        "/var/lib/cni/networks",
    ]
    private static let registryName = "the registry"

    private let file: DiskFile
    private let machines: [ClusterNode]
    private let registry: ImageRegistry
    private let state: Confined<State>

    /// Opens the file in `directory`, and applies its content to the fresh machines and the registry.
    ///
    /// - Throws: If the file cannot be used. The message names the file.
    init(directory: String, _ cluster: Cluster) throws(ClusterError) {
        file = try DiskFile(directory: directory)
        machines = cluster.machines
        registry = cluster.images
        state = Confined(cluster.simulation, State())
        try file.load { rows in
            var images = try KeptImages(rows, registry: registry, cluster.simulation)
            for node in machines {
                var overlay = FileOverlay(
                    base: node.files, volatile: Self.volatile, mirror: Defaults.home)
                let records = try FileRows.records(in: rows[Self.store(of: node)] ?? [])
                try node.files.restore(records, on: node.machine.hardware.disk)
                overlay.accept(node.files)
                try cluster.keyReplacement?.apply(to: node.files, restored: records)
                state.value.overlays.append(overlay)
                state.value.logs.append(KeptLogs(of: node, rows))
                state.value.emptyDirs.append(try KeptEmptyDirs(of: node, rows, cluster.simulation))
                if images.hasImages(of: Self.dockerName(on: node)) { _ = node.docker }
            }
            for (owner, store) in imageStores { try images.restore(store, of: owner, from: rows) }
            state.value.images = images
            state.value.hasChangedFiles = machines.contains { rows[Self.store(of: $0)] != nil }
        }
    }

    /// Whether any machine started with files that differ from those of a fresh cluster.
    var hasChangedFiles: Bool { state.value.hasChangedFiles }

    /// Restores the pods' logs and volumes after a reboot. Call it after `Reboot.recallPods`.
    func restorePods() throws(ClusterError) {
        var next = state.value
        for index in machines.indices {
            next.logs[index].restore()
            do { try next.emptyDirs[index].restore() } catch {
                throw ClusterError("cannot restore an emptyDir volume: \(error.text)")
            }
        }
        state.value = next
    }

    /// Writes what has changed since the last save.
    ///
    /// - Throws: If writing fails. The next save then includes these changes.
    func save() throws(ClusterError) {
        // Work on a copy, so that the state changes only if the commit succeeds.
        var next = state.value
        var edits: [DiskFile.Edit] = []
        for (index, node) in machines.enumerated()
        where !next.overlays[index].isCurrent(with: node.files) {
            edits += FileRows.edits(
                next.overlays[index].update(to: node.files), in: Self.store(of: node))
        }
        for (owner, store) in imageStores
        where next.images?.isCurrent(with: store, of: owner) == false {
            edits += next.images?.update(to: store, of: owner) ?? []
        }
        for index in next.logs.indices { edits += next.logs[index].update() }
        for index in next.emptyDirs.indices { edits += next.emptyDirs[index].update() }
        try file.commit(edits)
        next.hasFailed = false
        state.value = next
    }

    /// Saves if something has changed since the last call. Repeated failures are reported only once.
    func checkpoint() {
        let count = changeCount
        guard
            exchange(&state.value.seenChanges, with: count) != count
                || !state.value.emptyDirs.allSatisfy(\.isCurrent)
        else { return }
        do { try save() } catch {
            guard !exchange(&state.value.hasFailed, with: true) else { return }
            let report = state.value.onFailure
            report?(error.description)
        }
    }

    /// Sets the handler that is called when `checkpoint` fails.
    func onFailure(_ report: @escaping @Sendable (String) -> Void) {
        state.value.onFailure = report
    }

    /// A number that grows whenever a file, an image or a log changes. Computing it is O(machines).
    private var changeCount: Int {
        machines.reduce(registry.imageChangeCount) { count, node in
            count + node.files.changeCount + node.runtime.imageChangeCount
                + node.runtime.logChangeCount
                + (node.startedDocker?.images.imageChangeCount ?? 0)
        }
    }

    func close() { file.close() }

    private var imageStores: [(owner: String, store: any ImageStore)] {
        var stores: [(owner: String, store: any ImageStore)] = [(Self.registryName, registry)]
        for node in machines {
            stores.append(("containerd on \(node.plan.name)", node.runtime))
            if let docker = node.startedDocker {
                stores.append((Self.dockerName(on: node), docker.images))
            }
        }
        return stores
    }

    private static func store(of node: ClusterNode) -> String { "files of \(node.plan.name)" }
    private static func dockerName(on node: ClusterNode) -> String { "docker on \(node.plan.name)" }
}
