package import API
import Encoding
import Simulation

/// Finds the objects that a selector selects; looks only at those with the rarest of its labels.
package struct LabelIndex<Kind: APIObject>: Sendable {
    private let groups: IndexGroups
    private let isIncluded: @Sendable (Kind) -> Bool

    /// Leaves out the objects that fail `isIncluded`.
    package init(
        _ informer: Informer<Kind>,
        where isIncluded: @escaping @Sendable (Kind) -> Bool = { _ in true }
    ) {
        self.isIncluded = isIncluded
        @Sendable func labels(of object: Value?) -> Value? {
            guard let object, let labels = object["metadata"]["labels"] else { return nil }
            return isIncluded(Kind(object)) ? labels : nil
        }
        groups = IndexGroups(informer.store) { table, entry, old, new in
            let (old, new) = (labels(of: old), labels(of: new))
            if old == new { return }
            for key in keys(old, in: entry.name.namespace) { table.remove(entry, at: key) }
            for key in keys(new, in: entry.name.namespace) { table.insert(entry, at: key) }
        }
    }

    /// In the order of their names. Without `matchLabels` it looks at the whole namespace.
    @_specialize(where Kind == Pod)
    package func selected(by selector: LabelSelector, in namespace: String) -> [Kind] {
        let (store, wanted) = (groups.store, keys(selector.value["matchLabels"], in: namespace))
        guard let key = groups.table.rarest(of: wanted) else {
            let all: [Kind] = store.list(store.ordered.entries(in: namespace))
            return all.filter { isIncluded($0) && selector.selects($0.metadata) }
        }
        let candidates: [Kind] = store.list(groups.table[key][...])
        if wanted.count == 1, selector.matchExpressions.isEmpty { return candidates }
        return candidates.filter { selector.selects($0.metadata) }
    }
}

/// Finds the objects whose selectors select a given object, such as the Services of a pod.
///
/// Each is stored under one of the labels that its selector requires, the rarest at that time. A
/// selector without `matchLabels` is stored under its namespace, and tried for each object there.
package struct SelectorIndex<Kind: APIObject>: Sendable {
    private let groups: IndexGroups
    private let selector: @Sendable (Kind) -> LabelSelector?

    /// Objects for which `selector` is nil select nothing.
    package init(_ informer: Informer<Kind>, selector: @escaping @Sendable (Kind) -> LabelSelector?)
    {
        self.selector = selector
        groups = IndexGroups(informer.store) { table, entry, old, new in
            let (old, new) = (
                old.flatMap { selector(Kind($0)) }, new.flatMap { selector(Kind($0)) }
            )
            if old == new { return }
            let namespace = entry.name.namespace
            for key in keys(old?.value["matchLabels"], in: namespace) + [namespace] {
                table.remove(entry, at: key)
            }
            guard let new else { return }
            let key = table.rarest(of: keys(new.value["matchLabels"], in: namespace))
            table.insert(entry, at: key ?? namespace)
        }
    }

    /// The sorted names of those that select the object with this metadata.
    package func selecting(_ metadata: ObjectMeta) -> [NamespacedName] {
        let (table, namespace) = (groups.table, metadata.namespace)
        var entries = table[namespace]
        for key in keys(metadata.value["labels"], in: namespace) { entries += table[key] }
        if entries.isEmpty { return [] }
        groups.store.simulation.examined += entries.count
        return entries.filter { selector(Kind($0.value))?.selects(metadata) == true }.map(\.name)
            .sorted()
    }
}

/// `default/app=web` for each of `labels`.
private func keys(_ labels: Value?, in namespace: String) -> [String] {
    labels.object?.map { String(joining: [namespace, "/", $0.name, "=", $0.value.string ?? ""]) }
        ?? []
}
