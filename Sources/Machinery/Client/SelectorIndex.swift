package import API
import Simulation

/// Finds the objects whose selectors select a given object, such as the Services of a pod.
///
/// Each selector is indexed under the label in its `matchLabels` that currently has the fewest entries. A selector
/// without `matchLabels` is indexed under its namespace, and is tested against every object in that namespace.
package struct SelectorIndex<Kind: APIObject>: Sendable {
    private let groups: IndexGroups
    private let selector: @Sendable (Kind) -> LabelSelector?

    /// Objects for which `selector` is nil select nothing.
    package init(_ informer: Informer<Kind>, selector: @escaping @Sendable (Kind) -> LabelSelector?)
    {
        self.selector = selector
        groups = IndexGroups(informer.store) { table, entry, old, new in
            let old = old.flatMap { selector(Kind($0)) }
            let new = new.flatMap { selector(Kind($0)) }
            if old == new { return }
            let namespace = entry.name.namespace
            for key in labelKeys(old?.value["matchLabels"], in: namespace) + [namespace] {
                table.remove(entry, at: key)
            }
            guard let new else { return }
            let key = table.rarest(of: labelKeys(new.value["matchLabels"], in: namespace))
            table.insert(entry, at: key ?? namespace)
        }
    }

    /// The sorted names of the objects whose selectors match the object with this metadata.
    package func selecting(_ metadata: ObjectMeta) -> [NamespacedName] {
        let table = groups.table
        let namespace = metadata.namespace
        var entries = table[namespace]
        for key in labelKeys(metadata.value["labels"], in: namespace) { entries += table[key] }
        if entries.isEmpty { return [] }
        groups.store.simulation.examined += entries.count
        return entries.filter { selector(Kind($0.value))?.selects(metadata) == true }.map(\.name)
            .sorted()
    }
}
