package import API
import Cluster
import Machine
import Simulation

/// Follows the last command that sent a request: its trace, and the reconciles that its writes caused.
///
/// This is `why` in the other direction, from a cause to its effects.
package struct CommandEffects {
    /// **Unit**: entries that are followed, and lines that are kept for one stage.
    private static let (entriesMax, linesMax) = (600, 40)

    private var nextID = 0
    private var command: (text: String, instant: SimulatedInstant)?
    private var ids: Set<Int> = []
    private var versions: Set<String> = []
    private var picture = Value.null

    /// One that has read nothing yet.
    package init() {}

    /// Reads what is new in the history. The result is `Cluster.requestPicture` with three more stages.
    package mutating func update(in session: LearnerSession) -> Value {
        let history = session.simulation.history
        for id in nextID..<history.nextID { if let entry = history[id] { follow(entry) } }
        nextID = history.nextID
        guard let command, var new = session.cluster.requestPicture(since: command.instant) else {
            return picture
        }
        new["command"] = .string(String(command.text.prefix(200)))
        let entries = ids.sorted().compactMap { history[$0] }
        let writes = Dictionary(grouping: entries, by: \.cause)
        for entry in entries {
            guard let reconcile = entry.reconcile else { continue }
            let stage =
                ["scheduler", "kubelet"].first(where: reconcile.component.contains) ?? "controllers"
            let wrote = (writes[.reconcile(entry.id)] ?? []).compactMap(\.write).filter {
                $0.subject.kind != "Event"
            }.map { "\($0.verb) \($0.subject)" }
            guard !wrote.isEmpty || stage != "controllers" else { continue }
            var lines = new["stages"]?.texts(stage) ?? []
            guard lines.count < Self.linesMax else { continue }
            let texts =
                reconcile.findings
                + (reconcile.details?().filter { !$0.hasPrefix(" ") }.prefix(5) ?? []) + wrote
                + [reconcile.awaited].compactMap { $0.map { "waits for " + $0 } }
            for line in texts.map({ "\(reconcile.component): \($0.prefix(200))" })
            where !lines.contains(line) { lines.append(line) }
            new["stages"][stage] = Value(texts: lines.prefix(Self.linesMax))
        }
        picture = new
        return new
    }

    private mutating func follow(_ entry: History.Entry) {
        if case .command(let text) = entry.action {
            return (command, ids, versions) = ((text, entry.instant), [entry.id], [])
        }
        let isEffect =
            switch entry.cause {
            case .command(let id), .reconcile(let id): ids.contains(id)
            case .event(_, let version): versions.contains(version)
            case .list, nil: false
            }
        guard isEffect, ids.count < Self.entriesMax else { return }
        ids.insert(entry.id)
        if let write = entry.write { versions.insert(String(write.revision)) }
    }
}
