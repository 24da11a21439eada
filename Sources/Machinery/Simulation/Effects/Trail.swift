/// The recent network traffic of typed commands, with the details that `why` and `draw` show.
///
/// Goals read the `EffectLog`, which has each effect once and is emptied after each command. The
/// trail keeps the latest `Defaults.trailEntries` events in their order.
package final class Trail: Sendable {
    /// One event, and who caused it.
    package struct Entry: Sendable {
        /// The command's id in the `History`.
        package let command: Int
        /// Identifies one run of a program.
        package let run: Int
        /// The name of the terminal at which the command was typed; empty for the first.
        package let terminal: String
        /// The host name of the machine or pod on which the program ran.
        package let host: String
        package let program: String
        /// `History` entries with an id below this one happened before the event.
        package let historyMark: Int
        package let event: Event
    }

    /// What a program has sent, and the result.
    package enum Event: Sendable {
        /// `trace` is the API server's `RequestTrace`.
        case request(Effect.Request, trace: (any Sendable)?)
        /// kubectl could not reach the API server. The text is Go's error message.
        case noAnswer(String)
        /// The network's `Journey` of a connection's first packet, or of a datagram.
        case packet(any Sendable)
        /// A name lookup. `address` is nil if the answer had no address.
        case lookup(name: String, address: String?, Effect.Outcome)
        /// The program has rejected a server's certificate, with this error message.
        case distrust(String)
        case etcd(endpoint: String, Effect.Outcome)
    }

    private let history: History
    private let kept: Confined<[Entry]>
    private let added: Confined<Int>

    init(_ history: History, executor: SimulationExecutor) {
        self.history = history
        kept = Confined(executor, [])
        added = Confined(executor, 0)
    }

    /// The entries, oldest first.
    package var entries: [Entry] { kept.value }

    /// The total number of entries ever added.
    package var addedCount: Int { added.value }

    /// Finds the runs that added an entry since `addedCount` was `count`, and returns all their entries, oldest first.
    package func entries(ofRunsSince count: Int) -> [Entry] {
        let runs = Set(entries.suffix(addedCount - count).map(\.run))
        return entries.filter { runs.contains($0.run) }
    }

    func add(_ entry: (_ historyMark: Int) -> Entry) {
        if kept.value.count >= Defaults.trailEntries {
            kept.value.removeFirst(Defaults.trailEntries / 4)
        }
        kept.value.append(entry(history.nextID))
        added.value += 1
    }
}
