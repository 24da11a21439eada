package import API
import Encoding

/// An informer's objects grouped by the kind and name of their controller.
///
/// The caller compares uids: an earlier controller may have had the same name.
package struct ControllerIndex<Kind: APIObject>: Sendable {
    private let groups: IndexGroups

    /// Leaves out the objects that fail `isIncluded`.
    package init(
        _ informer: Informer<Kind>, where isIncluded: (@Sendable (Kind) -> Bool)? = nil
    ) {
        @Sendable func controller(of object: Value?) -> OwnerReference? {
            guard let object, isIncluded?(Kind(object)) ?? true else { return nil }
            return ObjectMeta(object["metadata"] ?? .null).controller ?? OwnerReference(.null)
        }
        groups = IndexGroups(informer.store) { table, entry, old, new in
            let (old, new) = (controller(of: old), controller(of: new))
            if old == new { return }
            if let old { table.remove(entry, at: key(entry.name.namespace, old.kind, old.name)) }
            if let new { table.insert(entry, at: key(entry.name.namespace, new.kind, new.name)) }
        }
    }

    /// The objects that the `kind` called `name` controls, in the order of their names.
    package func controlled(by kind: String, _ name: NamespacedName) -> [Kind] {
        groups.store.list(entries(kind, name)[...])
    }

    /// How many objects the `kind` called `name` controls.
    package func count(controlledBy kind: String, _ name: NamespacedName) -> Int {
        entries(kind, name).count
    }

    /// As `controlled`, together with the orphans of the namespace.
    package func claimable(by kind: String, _ name: NamespacedName) -> [Kind] {
        let (own, orphans) = (entries(kind, name), groups.table[key(name.namespace, "", "")])
        let all = orphans.isEmpty ? own : (own + orphans).sorted { $0.name < $1.name }
        return groups.store.list(all[...])
    }

    private func entries(_ kind: String, _ name: NamespacedName) -> [CacheEntry] {
        groups.table[key(name.namespace, kind, name.name)]
    }
}

/// Orphans have an empty kind and name.
private func key(_ namespace: String, _ kind: String, _ name: String) -> String {
    String(joining: [namespace, kind, name], each: UInt8(ascii: "/"))
}
