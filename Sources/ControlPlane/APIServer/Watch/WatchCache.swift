import API
import Encoding
import Etcd
import Kinds
import Simulation

/// Caches one resource's current objects and recent changes, so that lists and watches need not read etcd.
///
/// **Invariants**
/// 1. Events are applied in the order of their revisions; `objects` is the state after the last.
/// 2. A watcher receives every change after its start revision, once and in order, or its stream ends.
/// 3. Trees are shared: state, window and every watcher hold the same object.
final class WatchCache: Sendable {
    let resource: ServedResource
    private let simulation: Simulation
    private struct State {
        var objects = CachedObjects()
        var window: EventWindow
        /// The open watchers, oldest first.
        var watchers: [Watcher] = []
        var index = WatcherIndex()
        var nextWatcher = 0
        /// The records of etcd that cannot be decrypted or decoded, by key.
        var unreadable: [String: KeyValue] = [:]
    }
    private let state: Confined<State>
    private let observers: Confined<[@Sendable (CacheEvent?) -> Void]>

    init(_ simulation: Simulation, resource: ServedResource) {
        self.simulation = simulation
        self.resource = resource
        state = Confined(simulation, State(window: EventWindow(after: 0)))
        observers = Confined(simulation, [])
    }

    // MARK: - Reading

    func entry(for key: String) -> CachedObjects.Entry? { state.value.objects.entry(for: key) }

    var count: Int { state.value.objects.count }

    func entries(prefix: String, from start: String? = nil) -> ArraySlice<CachedObjects.Entry> {
        state.value.objects.entries(prefix: prefix, from: start)
    }

    /// The entries that may match `selection`. The caller must still check each entry.
    func entries(for selection: ListSelection) -> ArraySlice<CachedObjects.Entry> {
        state.value.objects.narrowed(by: selection.labels).entries(prefix: selection.keyPrefix)
    }

    /// The first record in the range of `selection` that cannot be decrypted or decoded.
    func firstUnreadable(in selection: ListSelection) -> KeyValue? {
        state.value.unreadable.filter { key, _ in
            selection.onlyKey.map { $0 == key } ?? key.hasPrefix(selection.keyPrefix)
        }.min { $0.key < $1.key }?.value
    }

    /// All objects, in the order of their keys; for the server's own indexes.
    var objects: [Value] { state.value.objects.entries.map(\.object) }

    /// Calls `observe` with each future change, or with nil after a full reload. Used to keep indexes up to date.
    func onChange(_ observe: @escaping @Sendable (CacheEvent?) -> Void) {
        observers.value.append(observe)
    }

    /// The state at an older revision, if every change since then is still in the window.
    ///
    /// The state is built by undoing the window's events, newest first.
    func entries(
        prefix: String, from start: String?, atRevision revision: Int64
    ) -> ArraySlice<CachedObjects.Entry>? {
        guard let later = state.value.window.events(after: revision) else { return nil }
        var objects = state.value.objects
        for event in later.reversed() {
            if let previous = event.previous {
                let version = previous["metadata"]["resourceVersion"].string.flatMap(Int64.init)
                _ = objects.put(
                    CachedObjects.Entry(
                        key: event.key, object: previous, revision: version ?? 0))
            } else {
                _ = objects.remove(event.key)
            }
        }
        return objects.entries(prefix: prefix, from: start)
    }

    // MARK: - Feeding

    /// Replaces the contents with `entries` as of `revision`; all watchers must list again.
    func reset(
        _ entries: [CachedObjects.Entry], unreadable: [String: KeyValue] = [:], revision: Int64
    ) {
        var objects = CachedObjects(indexedLabel: resource.traits.indexedLabel)
        for entry in entries { _ = objects.put(entry) }
        let watchers = state.value.watchers
        state.value.objects = objects
        state.value.unreadable = unreadable
        state.value.window = EventWindow(after: revision)
        state.value.watchers = []
        state.value.index = WatcherIndex()
        for watcher in watchers { watcher.end() }
        for observe in observers.value { observe(nil) }
    }

    /// Applies one event from etcd.
    func apply(_ event: KeyValueEvent, key: String, _ encryption: StorageEncryption) {
        let revision = event.keyValue.modRevision
        let change: CacheEvent
        if !state.value.unreadable.isEmpty { state.value.unreadable[key] = nil }
        switch event.kind {
        case .put:
            guard let value = encryption.value(of: event.keyValue, resource) else {
                state.value.unreadable[key] = event.keyValue
                return
            }
            let object = StoredObject.served(value, revision: revision)
            let old = state.value.objects.put(
                CachedObjects.Entry(key: key, object: object, revision: revision))
            change = CacheEvent(
                revision: revision, key: key, object: object, previous: old?.object,
                isDeletion: false, instant: simulation.now)
        case .delete:
            guard let old = state.value.objects.remove(key) else { return }
            change = CacheEvent(
                revision: revision, key: key,
                object: StoredObject.served(old.object, revision: revision), previous: old.object,
                isDeletion: true, instant: simulation.now)
        }
        state.value.window.append(change)
        for observe in observers.value { observe(change) }
        tell(change)
    }

    private func tell(_ change: CacheEvent) {
        var slow: [Watcher] = []
        let watchers = state.value.index.candidates(for: change.object, change.previous)
        simulation.examined += watchers.count
        for watcher in watchers where !watcher.offer(change) { slow.append(watcher) }
        for watcher in slow {
            watcher.end()
            remove(watcher.id)
        }
    }

    // MARK: - Watching

    /// Opens a watch.
    ///
    /// The watch begins after the revision `start`. If `start` is nil, the watch first sends the existing objects as
    /// ADDED events. `initialEnd` is a bookmark to send after those events.
    ///
    /// - Throws: 410 Expired if changes after `start` are no longer in the window.
    func watch(
        _ selection: ListSelection, after start: Int64?, wantsBookmarks: Bool,
        initialEnd: WatchEvent? = nil, client: String = "",
        transform: (@Sendable (Value) -> Value)? = nil,
        convert: ConvertedChanges.Conversion? = nil
    ) throws(Status) -> WatchStream {
        let id = state.value.nextWatcher
        state.value.nextWatcher += 1
        let stream = WatchStream(simulation) { [weak self] in self?.remove(id) }
        let watcher = Watcher(
            id: id, selection: selection, start: start ?? 0, wantsBookmarks: wantsBookmarks,
            client: client, stream: stream, transform: transform,
            conversion: convert.map { ConvertedChanges(simulation, $0) })
        if let start {
            guard let events = state.value.window.events(after: start) else {
                throw .tooOld(
                    UInt64(max(0, start)), oldest: UInt64(max(0, state.value.window.horizon)))
            }
            for event in events { _ = watcher.offer(event) }
        } else {
            for entry in selection.candidates(in: entries(prefix: selection.keyPrefix)) {
                watcher.begin(with: entry, now: simulation.now)
            }
            if let initialEnd { watcher.send(initialEnd) }
        }
        state.value.watchers.append(watcher)
        state.value.index.add(watcher)
        return stream
    }

    /// The clients whose watches select `object` or `old` at `key`. A client appears once per matching watch.
    func clients(selecting object: Value?, or old: Value?, key: String) -> [String] {
        state.value.index.candidates(for: object, old).filter { watcher in
            key.hasPrefix(watcher.selection.keyPrefix)
                && (watcher.selection.selectsAll
                    || [object, old].contains { $0.map(watcher.selection.matches) == true })
        }.map(\.client)
    }

    /// The number of open watches in each scope: cluster-wide, or limited to a single namespace.
    var watcherCounts: [(scope: String, count: Int)] {
        let watchers = state.value.watchers
        let ofAll = watchers.count { $0.selection.keyPrefix == resource.keyPrefix }
        return [("cluster", ofAll), ("namespace", watchers.count - ofAll)]
    }

    func sendBookmarks(_ bookmark: WatchEvent) {
        for watcher in state.value.watchers where watcher.wantsBookmarks {
            watcher.send(bookmark)
        }
    }

    /// Drops the changes up to `revision`, and ends every watch with 410 Gone; returns the number of watches.
    func expireWatches(at revision: Int64) -> Int {
        state.value.window = EventWindow(after: revision)
        let watchers = state.value.watchers
        let gone = Status.expired("The resourceVersion for the provided watch is too old.")
        for watcher in watchers {
            watcher.send(WatchEvent(type: .error, object: gone.value.withKindFirst))
        }
        endWatches()
        return watchers.count
    }

    /// Ends every watch, as if the server had shut down.
    func endWatches() {
        let watchers = state.value.watchers
        state.value.watchers = []
        state.value.index = WatcherIndex()
        for watcher in watchers { watcher.end() }
    }

    /// Ends all watches with 410, so that their clients list again instead of resuming.
    func expireWatches() {
        let status = Status.expired("etcd has other data than before")
        for watcher in state.value.watchers {
            watcher.send(WatchEvent(type: .error, object: status.value))
        }
        endWatches()
    }

    private func remove(_ id: Int) {
        // The watchers are sorted by number, because numbers are assigned in order of arrival.
        let index = state.value.watchers.partitioningIndex { $0.id >= id }
        guard index < state.value.watchers.count, state.value.watchers[index].id == id else {
            return
        }
        let watcher = state.value.watchers.remove(at: index)
        state.value.index.remove(watcher)
        watcher.end()
    }
}
