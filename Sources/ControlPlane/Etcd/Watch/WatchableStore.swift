import Simulation

/// The store together with its watchers.
///
/// Watchers see a transaction's writes when the writes are *published*. That happens after they are written to disk, or
/// immediately if there is no disk. As a result, no watcher sees a write that a crash could still undo.
///
/// **Invariants**
/// 1. Revisions are published in order, each once; `published` ≤ the store's revision.
/// 2. A watcher gets every matching revision at or after its start revision, once and in order.
final class WatchableStore: Sendable {
    let simulation: Simulation
    let machine: Confined<EtcdStateMachine>
    private struct State {
        var watchers: [Watcher] = []
        var published: Int64
        var failure: EtcdError?
    }
    private let state: Confined<State>

    init(_ simulation: Simulation, _ machine: EtcdStateMachine) {
        self.simulation = simulation
        self.machine = Confined(simulation, EtcdStateMachine())
        self.machine.value = machine
        state = Confined(simulation, State(published: machine.store.revision))
    }

    /// The last revision published to watchers.
    var published: Int64 { state.value.published }

    /// The reason why the store has stopped serving, if it has.
    var failure: EtcdError? { state.value.failure }

    /// How many watches are open.
    var watcherCount: Int { state.value.watchers.count }

    func watch(_ request: WatchRequest) -> Watcher {
        let upcoming = state.value.published + 1
        let start = request.startRevision > 0 ? request.startRevision : upcoming
        let watcher = Watcher(
            request, nextRevision: start, phase: start < upcoming ? .unsynced : .synced, of: self)
        state.value.watchers.append(watcher)
        return watcher
    }

    func remove(_ watcher: Watcher) { state.value.watchers.removeAll { $0 === watcher } }

    func publish(_ records: [Record]) {
        guard let revision = records.first?.revision.main else { return }
        state.value.published = revision
        for watcher in state.value.watchers { watcher.deliver(records, of: revision) }
    }

    /// Resets the store to `contents`. All revisions in `contents` must already have been published.
    func restore(_ contents: DiskContents) throws(EtcdError) {
        machine.value = try EtcdStateMachine(restoring: contents, now: simulation.now)
    }

    /// Replaces the state with another member's state, and sends watchers the revisions that they missed.
    func replace(_ contents: DiskContents) throws(EtcdError) {
        try restore(contents)
        state.value.published = machine.value.store.revision
        for watcher in state.value.watchers { watcher.skipAhead() }
    }

    /// Ends every watch. All later requests fail with `failure`.
    func fail(_ failure: EtcdError) {
        simulation.noteChange()
        state.value.failure = failure
        let watchers = state.value.watchers
        state.value.watchers = []
        for watcher in watchers { watcher.end() }
    }

    /// Ends the watches that require a leader; the others stay open.
    func endOrphans() {
        let orphans = state.value.watchers.filter(\.request.requiresLeader)
        state.value.watchers.removeAll(where: \.request.requiresLeader)
        for watcher in orphans { watcher.end(.unavailable) }
    }

    /// The published events from `start` onward that match `request`, for at most
    /// `watchBatchRevisions` revisions. `nextRevision` is where the next batch begins.
    ///
    /// - Throws: `.compacted` if `start` lies before the last compaction.
    ///
    /// Upstream: etcd server/storage/mvcc/watcher_group.go `eventBatch`.
    func history(
        from start: Int64, for request: WatchRequest
    ) throws(EtcdError) -> (events: [KeyValueEvent], nextRevision: Int64) {
        let compacted = machine.value.store.compactRevision
        guard start >= compacted else { throw .compacted(compactRevision: compacted) }
        let published = state.value.published
        let records = machine.value.store.log.records
        var first = machine.value.store.log.firstIndex(notBefore: Revision(main: start))
        var events: [KeyValueEvent] = []
        var revisions = 0
        while first < records.count, records[first].revision.main <= published {
            let main = records[first].revision.main
            guard revisions < Defaults.watchBatchRevisions else { return (events, main) }
            var end = first
            while end < records.count, records[end].revision.main == main { end += 1 }
            let more = self.events(of: records[first..<end], for: request)
            if !more.isEmpty { revisions += 1 }
            events += more
            first = end
        }
        return (events, max(start, published + 1))
    }

    /// The events from one revision's writes that match `request`.
    func events(of records: ArraySlice<Record>, for request: WatchRequest) -> [KeyValueEvent] {
        var events: [KeyValueEvent] = []
        for record in records where request.wants(record) {
            var previous: KeyValue?
            if request.withPrevious {
                let before = record.revision.main - 1
                previous = machine.value.store.keyValue(record.keyValue.key, at: before)
            }
            events.append(
                KeyValueEvent(
                    kind: record.isTombstone ? .delete : .put, keyValue: record.keyValue,
                    previous: previous))
        }
        return events
    }
}

extension WatchRequest {
    func wants(_ record: Record) -> Bool {
        range.contains(record.keyValue.key)
            && (excluded.isEmpty || !excluded.contains(record.isTombstone ? .delete : .put))
    }
}
