import API
import Encoding

/// The newest state of a resource's objects, in the order of their keys.
///
/// The objects are in a sorted array. A lookup is a binary search, an insertion shifts the later
/// entries (a few microseconds for ten thousand objects), and a list reads a contiguous slice.
struct CachedObjects: Sendable {
    /// This is a class, so that an insertion shifts only one pointer for each later entry.
    final class Entry: Sendable {
        let key: String
        /// The object, including its resourceVersion.
        let object: Value
        let revision: Int64

        init(key: String, object: Value, revision: Int64) {
            self.key = key
            self.object = object
            self.revision = revision
        }
    }
    private(set) var entries: [Entry] = []
    private let indexedLabel: String?
    /// The entries grouped by their value of the label `indexedLabel`.
    private var byLabel: [String: CachedObjects] = [:]

    init(indexedLabel: String? = nil) { self.indexedLabel = indexedLabel }

    var count: Int { entries.count }

    func entry(for key: String) -> Entry? {
        let index = position(of: key)
        guard index < entries.count, entries[index].key.hasSameBytes(as: key) else { return nil }
        return entries[index]
    }

    /// Inserts an entry in key order, and returns the entry that it replaces.
    mutating func put(_ entry: Entry) -> Entry? {
        let index = position(of: entry.key)
        var old: Entry?
        if index < entries.count, entries[index].key.hasSameBytes(as: entry.key) {
            old = exchange(&entries[index], with: entry)
        } else {
            entries.insert(entry, at: index)
        }
        if let old { unindex(old) }
        if let label = label(of: entry) { _ = byLabel[label, default: CachedObjects()].put(entry) }
        return old
    }

    mutating func remove(_ key: String) -> Entry? {
        let index = position(of: key)
        guard index < entries.count, entries[index].key.hasSameBytes(as: key) else { return nil }
        unindex(entries[index])
        return entries.remove(at: index)
    }

    /// Returns all objects or, if `selector` requires a value for the indexed label, only the objects with that value.
    func narrowed(by selector: Selector) -> CachedObjects {
        guard let (_, label) = selector.requiredLabels.first(where: { $0.0 == indexedLabel }) else {
            return self
        }
        return byLabel[label] ?? CachedObjects()
    }

    private func label(of entry: Entry) -> String? {
        indexedLabel.flatMap { entry.object["metadata"]["labels"][$0].string }
    }

    private mutating func unindex(_ entry: Entry) {
        guard let label = label(of: entry) else { return }
        _ = byLabel[label]?.remove(entry.key)
        if byLabel[label]?.count == 0 { byLabel[label] = nil }
    }

    /// The entries whose keys begin with `prefix`, skipping the keys before `start`.
    func entries(prefix: String, from start: String? = nil) -> ArraySlice<Entry> {
        let rest = entries[max(position(of: prefix), start.map(position) ?? 0)...]
        return rest[..<rest.partitioningIndex { !$0.key.hasPrefix(prefix) }]
    }

    /// The first position whose key is not before `key`.
    private func position(of key: String) -> Int {
        // Objects often come in the order of their names.
        if entries.isEmpty || entries[entries.count - 1].key.precedesByBytes(key) {
            return entries.count
        }
        return entries.indices.partitioningIndex { !entries[$0].key.precedesByBytes(key) }
    }
}
