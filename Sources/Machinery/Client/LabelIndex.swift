package import API
import Encoding
import Simulation

/// Finds the objects that match a selector. It scans only the objects that have the selector's rarest label.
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
            let old = labels(of: old)
            let new = labels(of: new)
            if old == new { return }
            for key in labelKeys(old, in: entry.name.namespace) { table.remove(entry, at: key) }
            for key in labelKeys(new, in: entry.name.namespace) { table.insert(entry, at: key) }
        }
    }

    /// The matching objects, sorted by name. If the selector has no `matchLabels`, scans the whole namespace.
    @_specialize(where Kind == Pod)
    package func selected(by selector: LabelSelector, in namespace: String) -> [Kind] {
        let store = groups.store
        let wanted = labelKeys(selector.value["matchLabels"], in: namespace)
        guard let key = groups.table.rarest(of: wanted) else {
            let all: [Kind] = store.list(store.ordered.entries(in: namespace))
            return all.filter { isIncluded($0) && selector.selects($0.metadata) }
        }
        let candidates: [Kind] = store.list(groups.table[key][...])
        if wanted.count == 1, selector.matchExpressions.isEmpty { return candidates }
        return candidates.filter { selector.selects($0.metadata) }
    }
}

/// Returns an index key, such as `default/app=web`, for each of `labels`.
func labelKeys(_ labels: Value?, in namespace: String) -> [String] {
    labels.object?.map { String(joining: [namespace, "/", $0.name, "=", $0.value.string ?? ""]) }
        ?? []
}
