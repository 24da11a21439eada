import Diagnosis
package import API
import Cluster
import Machine
import Simulation

/// Follows the last command that sent a request: its trace, and the reconciles that its writes caused.
///
/// This is `why` in the other direction, from a cause to its effects.
package struct CommandEffects {
    /// **Unit**: lines that are kept for one stage.
    private static let linesMax = 40

    private var nextID = 0
    private var command: (text: String, instant: SimulatedInstant)?
    private var consequences: Consequences?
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
        for (group, reconcile, writes) in consequences?.reconciles(in: history) ?? [] {
            let (stage, wrote) = (group.rawValue, writes.map { "\($0.verb) \($0.subject)" })
            var lines = new["stages"]?.texts(stage) ?? []
            guard lines.count < Self.linesMax else { continue }
            let texts =
                reconcile.findings
                + (reconcile.report?.lines().filter { !$0.hasPrefix(" ") }.prefix(5) ?? []) + wrote
                + [reconcile.awaited].compactMap { $0.map { "waits for " + $0 } }
            for line in texts.map({ "\(reconcile.component): \($0.prefix(200))" })
            where !lines.contains(line) { lines.append(line) }
            new["stages"][stage] = Value(texts: lines.prefix(Self.linesMax))
        }
        picture = new
        return new
    }

    private mutating func follow(_ entry: History.Entry) {
        guard case .command(let text) = entry.action else {
            return consequences?.follow(entry) ?? ()
        }
        (command, consequences) = ((text, entry.instant), Consequences(of: entry.id))
    }
}
