package import API
import Encoding

/// An informer's objects grouped by the uid of their controller. Each group is sorted by name.
package struct ControllerIndex<Kind: APIObject>: Sendable {
    private let groups: IndexGroups
    private let orphansByLabel: LabelIndex<Kind>

    /// Leaves out the objects that fail `isIncluded`.
    package init(_ informer: Informer<Kind>, where isIncluded: (@Sendable (Kind) -> Bool)? = nil) {
        @Sendable func controller(of object: Value?) -> String? {
            guard let object, isIncluded?(Kind(object)) ?? true else { return nil }
            return ObjectMeta(object["metadata"] ?? .null).controller?.uid ?? ""
        }
        groups = IndexGroups(informer.store) { table, entry, old, new in
            let old = controller(of: old)
            let new = controller(of: new)
            if old == new { return }
            if let old { table.remove(entry, at: key(entry.name.namespace, old)) }
            if let new { table.insert(entry, at: key(entry.name.namespace, new)) }
        }
        orphansByLabel = LabelIndex(informer) { controller(of: $0.value) == "" }
    }

    /// The objects of `namespace` whose controller has `uid`.
    package func owned(byUID uid: String, in namespace: String) -> [Kind] {
        groups.store.list(groups.table[key(namespace, uid)][...])
    }

    /// The objects that `owner` controls.
    package func owned(by owner: some APIObject) -> [Kind] {
        owned(byUID: owner.metadata.uid, in: owner.metadata.namespace)
    }

    /// How many objects `owner` controls.
    package func count(ownedBy owner: some APIObject) -> Int {
        groups.table[key(owner.metadata.namespace, owner.metadata.uid)].count
    }

    /// Like `owned`, but also includes the orphans that `selector` matches.
    package func claimable(by owner: some APIObject, selector: LabelSelector) -> [Kind] {
        let own = owned(by: owner)
        let namespace = owner.metadata.namespace
        if groups.table[key(namespace, "")].isEmpty { return own }
        let orphans =
            selector.matchLabels.isEmpty
            ? owned(byUID: "", in: namespace).filter { selector.selects($0.metadata) }
            : orphansByLabel.selected(by: selector, in: namespace)
        return orphans.isEmpty
            ? own : (own + orphans).sorted { $0.metadata.name < $1.metadata.name }
    }
}

/// Orphans have an empty uid.
private func key(_ namespace: String, _ uid: String) -> String {
    String(joining: [namespace, "/", uid])
}
