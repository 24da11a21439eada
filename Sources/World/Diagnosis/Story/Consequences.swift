package import Simulation

/// Follows a typed command forward through the history: its writes, the reconciles that those
/// writes caused, and so on. `CausalChain` goes the other way.
package struct Consequences {
    /// The IDs of the entries that were found, in time order.
    package private(set) var ids: [Int]
    private var known: Set<Int>
    private var versions: Set<String> = []

    /// The maximum number of history entries that are collected as consequences of one command.
    private static let entriesMax = 600

    /// Creates the initial consequences of the command with this ID, before any history entry has been read.
    package init(of command: Int) {
        ids = [command]
        known = [command]
    }

    /// Adds the history's next entry if it is a consequence of the command.
    package mutating func follow(_ entry: History.Entry) {
        let isEffect =
            switch entry.cause {
            case .command(let id), .reconcile(let id): known.contains(id)
            case .event(_, let version): versions.contains(version)
            case .list, nil: false
            }
        guard isEffect, ids.count < Self.entriesMax else { return }
        ids.append(entry.id)
        known.insert(entry.id)
        if let write = entry.write { versions.insert(String(write.revision)) }
    }

    /// The components that watch the API server, as drawings group them.
    package enum Stage: String, CaseIterable, Sendable { case controllers, scheduler, kubelet }

    /// The reconciles among the consequences, each with its writes except Events. Controller
    /// reconciles without writes are left out.
    package func reconciles(in history: History) -> [(
        stage: Stage, reconcile: History.Reconcile, wrote: [History.Write]
    )] {
        let entries = ids.compactMap { history[$0] }
        let writes = Dictionary(grouping: entries, by: \.cause)
        return entries.compactMap { entry in
            guard let reconcile = entry.reconcile else { return nil }
            let stage =
                [Stage.scheduler, .kubelet].first { reconcile.component.contains($0.rawValue) }
                ?? .controllers
            let wrote = (writes[.reconcile(entry.id)] ?? []).compactMap(\.write).filter {
                $0.subject.kind != "Event"
            }
            return wrote.isEmpty && stage == .controllers ? nil : (stage, reconcile, wrote)
        }
    }
}
