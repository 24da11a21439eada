package import API
package import Simulation

/// An informer's objects grouped by a key, so that a reconcile need not scan them all.
///
/// Upstream: client-go tools/cache/index.go.
package final class InformerIndex<Key: Hashable & Sendable, Kind: APIObject>: Sendable {
    private let simulation: Simulation
    private let groups: Confined<[Key: OrderedObjects<Kind>]>
    /// The key under which each object is.
    private let keys: Confined<[NamespacedName: Key]>

    /// Objects for which `key` is nil are left out. **Order**: before handlers that read the index.
    package init(
        _ informer: Informer<Kind>, _ simulation: Simulation,
        key: @escaping @Sendable (Kind) -> Key?
    ) {
        self.simulation = simulation
        groups = Confined(simulation, [:])
        keys = Confined(simulation, [:])
        informer.onChange { [self] change in apply(change, key) }
    }

    @_specialize(where Key == String, Kind == Pod)
    private func apply(_ change: Informer<Kind>.Change, _ key: (Kind) -> Key?) {
        let object = change.object
        let name = object.namespacedName
        let new: Key? = if case .deleted = change { nil } else { key(object) }
        let old = keys.value[name]
        if old != new { keys.value[name] = new }
        if let old, old != new {
            _ = groups.value[old]?.remove(name)
            if groups.value[old]?.count == 0 { groups.value[old] = nil }
        }
        if let new { _ = groups.value[new, default: OrderedObjects()].put(object, name) }
    }

    /// The objects with `key`, in the order of their names.
    package subscript(key: Key) -> [Kind] {
        ReconcileCost.counting(groups.value[key]?.objects ?? [], in: simulation)
    }

    /// How many objects have `key`.
    package func count(_ key: Key) -> Int { groups.value[key]?.count ?? 0 }
}
