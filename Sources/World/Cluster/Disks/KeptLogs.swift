import ContainerRuntime

/// Tracks the logs of one node's containers, and stores them in `DiskFile` rows.
///
/// Each row is named after the container's ID, and holds the lines added since the previous save.
/// The row's `part` is the number of its first entry. A save therefore writes only the new lines.
struct KeptLogs: Sendable {
    private let store: String
    private let runtime: NodeRuntime
    /// The stored lines by container ID. Nil after `restore` has copied them to the runtime.
    private var waiting: [String: [UInt8]]?
    /// The numbers of the entries that are stored, by container id.
    private var stored: [String: Range<Int>] = [:]
    private var changeCount: Int?

    init(of node: ClusterNode, _ rows: [String: [DiskFile.Row]]) {
        store = "logs of \(node.plan.name)"
        runtime = node.runtime
        var lines: [String: [UInt8]] = [:]
        for row in rows[store] ?? [] { lines[row.name, default: []] += row.value }
        waiting = lines
    }

    /// Restores the containers' logs after a reboot. Call it after `Reboot.recallPods`.
    mutating func restore() {
        for (id, lines) in waiting ?? [:] {
            let log = runtime.log(id)
            log?.restore(lines)
            stored[id] = (log?.start ?? 0)..<(log?.end ?? 0)
        }
        waiting = nil
    }

    /// Returns the edits that bring the rows up to date. Before `restore`, the result is empty.
    mutating func update() -> [DiskFile.Edit] {
        guard waiting == nil, changeCount != runtime.logChangeCount else { return [] }
        changeCount = runtime.logChangeCount
        var edits: [DiskFile.Edit] = []
        // A log that has dropped its oldest lines is written again as a whole.
        for (id, range) in stored.sorted(by: { $0.key < $1.key })
        where runtime.log(id)?.start != range.lowerBound {
            edits.append(.drop(store: store, name: id))
            stored[id] = nil
        }
        for container in runtime.containers(ofPod: nil) {
            guard let log = runtime.log(container.id) else { continue }
            let first = stored[container.id]?.upperBound ?? log.start
            guard first < log.end else { continue }
            let lines = log.entries(from: first).flatMap(\.line)
            edits.append(.set(store: store, .init(name: container.id, part: first, value: lines)))
            stored[container.id] = log.start..<log.end
        }
        return edits
    }
}
