import API
import Encoding
import Simulation

/// The objects of an informer: found by name in constant time, and listed in the order of their names.
///
/// The store holds untyped value trees, because a generic version would be several times slower.
///
/// Upstream: client-go tools/cache/thread_safe_store.go.
final class ObjectStore: Sendable {
    /// Called with an entry and its object before and after a change; nil means no object.
    typealias Indexer = (CacheEntry, _ old: Value?, _ new: Value?) -> Void

    private struct State {
        /// The entries, keyed by namespace and then by name.
        var byName = NameTable<NameTable<CacheEntry>>()
        var ordered = OrderedObjects()
        var indexers: [Indexer] = []
    }
    let simulation: Simulation
    private let state: Confined<State>

    init(_ simulation: Simulation) {
        self.simulation = simulation
        state = Confined(simulation, State())
    }

    var ordered: OrderedObjects { state.value.ordered }

    subscript(name: NamespacedName) -> CacheEntry? {
        state.value.byName[name.namespace]?[name.name]
    }

    /// Adds an object; returns the one that it replaces.
    func put(_ value: Value, _ name: NamespacedName) -> Value? {
        let known = self[name]
        let entry = known ?? insert(CacheEntry(name, value))
        let old = known?.value
        entry.value = value
        for index in state.value.indexers { index(entry, old, value) }
        return old
    }

    private func insert(_ entry: CacheEntry) -> CacheEntry {
        let name = entry.name
        if state.value.byName[name.namespace] == nil {
            state.value.byName[name.namespace] = NameTable()
        }
        state.value.byName[name.namespace]?[name.name] = entry
        state.value.ordered.insert(entry)
        return entry
    }

    /// Removes an object. Returns false if there is no object called `name`.
    func remove(_ name: NamespacedName) -> Bool {
        guard let entry = self[name] else { return false }
        state.value.byName[name.namespace]?[name.name] = nil
        if state.value.byName[name.namespace]?.isEmpty == true {
            state.value.byName[name.namespace] = nil
        }
        state.value.ordered.remove(entry)
        for index in state.value.indexers { index(entry, entry.value, nil) }
        return true
    }

    /// Calls `indexer` for each existing object, and then for each later change.
    func add(_ indexer: @escaping Indexer) {
        state.value.indexers.append(indexer)
        for entry in ordered.entries { indexer(entry, nil, entry.value) }
    }

    /// Returns the objects of `entries`, and adds their number to `Simulation.examined` and to the `ReconcileCost`.
    @_specialize(where Kind == Pod) @_specialize(where Kind == Node)
    func list<Kind: APIObject>(_ entries: ArraySlice<CacheEntry>) -> [Kind] {
        if entries.isEmpty { return [] }
        simulation.examined += entries.count
        ReconcileCost.add(objects: entries.count)
        return entries.map { Kind($0.value) }
    }
}
