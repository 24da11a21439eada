package import Simulation

/// Finds the history entries that led to an object's present state.
package struct CausalChain {
    private let history: History
    private let entries: [History.Entry]
    /// Maps a resourceVersion to the ID of the write that produced it.
    private var writes: [String: Int] = [:]

    package init(_ history: History) {
        self.history = history
        entries = history.entries
        for entry in entries {
            if case .write(let write) = entry.action { writes[String(write.revision)] = entry.id }
        }
    }

    /// The entry that caused `entry`; nil if none is recorded, or it is no longer kept.
    package func parent(of entry: History.Entry) -> History.Entry? {
        switch entry.cause {
        case .command(let id), .reconcile(let id): history[id]
        case .event(_, let version): writes[version].flatMap { history[$0] }
        case .list, nil: nil
        }
    }

    /// Returns, in order, the writes to `subject` since its creation, its waiting reconciles, and the causes of both.
    package func entries(leadingTo subject: History.Subject) -> [History.Entry] {
        var found: [Int: History.Entry] = [:]
        for last in life(of: subject).filter({ $0.write != nil }) + waiting(on: subject) {
            var next: History.Entry? = last
            while let entry = next, found.updateValue(entry, forKey: entry.id) == nil {
                next = parent(of: entry)
            }
        }
        return found.values.sorted { $0.id < $1.id }
    }

    /// Each component's last reconcile of `subject`, if that reconcile is waiting for something.
    func waiting(on subject: History.Subject) -> [History.Entry] {
        let life = life(of: subject)
        if life.contains(where: { $0.write?.verb == .deleted }) { return [] }
        var seen: Set<String> = []
        return life.reversed().filter { entry in
            guard let reconcile = entry.reconcile else { return false }
            return seen.insert(reconcile.component).inserted && reconcile.awaited != nil
        }.reversed()
    }

    /// The entries about `subject`, without those of earlier objects of the same name.
    package func life(of subject: History.Subject) -> ArraySlice<History.Entry> {
        let own = entries.filter { $0.action.subject == subject }
        return own[(own.lastIndex { $0.write?.verb == .created } ?? 0)...]
    }
}

extension History.Entry {

    package var reconcile: History.Reconcile? {
        if case .reconcile(let reconcile) = action { reconcile } else { nil }
    }
}
