import API
import Encoding

/// The entry for one object in an informer. All indexes share this entry, so an update changes an index only if the
/// object's keys change.
final class CacheEntry {
    let name: NamespacedName
    var value: Value

    init(_ name: NamespacedName, _ value: Value) {
        self.name = name
        self.value = value
    }
}

/// Entries in the order of namespace and name, so that a list need not sort.
///
/// An insertion or a removal moves one machine word for each later entry.
struct OrderedObjects {
    private(set) var entries: [CacheEntry] = []

    /// Does nothing if `entry` is here already.
    mutating func insert(_ entry: CacheEntry) {
        let position = position(of: entry.name)
        if position == entries.count || entries[position] !== entry {
            entries.insert(entry, at: position)
        }
    }

    /// Does nothing if `entry` is not here.
    mutating func remove(_ entry: CacheEntry) {
        let position = position(of: entry.name)
        if position < entries.count, entries[position] === entry { entries.remove(at: position) }
    }

    func entries(in namespace: String) -> ArraySlice<CacheEntry> {
        let rest = entries[position(of: NamespacedName(namespace: namespace, name: ""))...]
        return rest[..<rest.partitioningIndex { !$0.name.namespace.hasSameBytes(as: namespace) }]
    }

    /// The first position whose name is not before `name`.
    private func position(of name: NamespacedName) -> Int {
        entries.partitioningIndex { !($0.name < name) }
    }
}
