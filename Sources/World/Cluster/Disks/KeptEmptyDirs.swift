import Kubelet
import Machine
import Simulation

/// Tracks changes to the `emptyDir` volumes of one node's pods, and stores them in `DiskFile` rows.
///
/// Each pod has its own store. The rows have the same format as the rows for a machine's files. A volume with
/// `medium: Memory` is not saved.
struct KeptEmptyDirs: Sendable {
    private let prefix: String
    private let node: ClusterNode
    private let empty: FileSystem
    /// The stored files by pod UID. Nil after `restore` has copied them to the pods.
    private var waiting: [String: [(path: String, record: FileRecord)]]?
    /// The overlays by pod UID, for each pod that may have rows.
    private var overlays: [String: FileOverlay] = [:]

    /// - Throws: If the rows are damaged.
    init(of node: ClusterNode, _ rows: [String: [DiskFile.Row]], _ simulation: Simulation) throws {
        let prefix = "emptyDir volumes on \(node.plan.name) of "
        self.prefix = prefix
        self.node = node
        empty = FileSystem(simulation)
        var records: [String: [(path: String, record: FileRecord)]] = [:]
        for (store, rows) in rows where store.hasPrefix(prefix) {
            records[String(store.dropFirst(prefix.count))] = try FileRows.records(in: rows)
        }
        waiting = records
    }

    /// Restores the pods' files after a reboot. Call it after `Reboot.recallPods`.
    mutating func restore() throws(FileError) {
        let stored = waiting.take() ?? [:]
        // The next `update` drops the rows of the pods that are gone.
        overlays = stored.mapValues { _ in FileOverlay(base: empty) }
        for pod in node.podDirectories.emptyDirs {
            guard let records = stored[pod.uid] else { continue }
            try pod.files.restore(records, on: node.machine.hardware.disk)
            overlays[pod.uid] = FileOverlay(base: empty, volatile: pod.otherPaths)
            overlays[pod.uid]?.accept(pod.files)
        }
    }

    /// Whether the rows are up to date. O(pods of the node).
    var isCurrent: Bool {
        let pods = usedPods
        return pods.count == overlays.count
            && pods.allSatisfy { overlays[$0.uid]?.isCurrent(with: $0.files) == true }
    }

    private var usedPods: [PodDirectories.EmptyDirs] {
        node.podDirectories.emptyDirs.filter { !$0.files.isUnused }
    }

    /// Returns the edits that bring the rows up to date. Before `restore`, the result is empty.
    mutating func update() -> [DiskFile.Edit] {
        guard waiting == nil else { return [] }
        let pods = usedPods
        var edits: [DiskFile.Edit] = []
        for uid in Set(overlays.keys).subtracting(pods.map(\.uid)).sorted() {
            edits.append(.dropTree(store: prefix + uid, path: "/"))
            overlays[uid] = nil
        }
        for pod in pods where overlays[pod.uid]?.isCurrent(with: pod.files) != true {
            var overlay = overlays[pod.uid] ?? FileOverlay(base: empty, volatile: pod.otherPaths)
            edits += FileRows.edits(overlay.update(to: pod.files), in: prefix + pod.uid)
            overlays[pod.uid] = overlay
        }
        return edits
    }
}
