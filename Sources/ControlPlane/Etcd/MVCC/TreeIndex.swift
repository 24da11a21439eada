import Encoding

/// The keys of the store in order, each with its `KeyIndex`.
///
/// The keys are stored in sorted chunks of a few hundred. A lookup does one binary search for the chunk and another
/// within it. An insertion moves the keys of at most one chunk. This amounts to a two-level B-tree, which is enough for
/// tens of thousands of keys.
///
/// ```
/// chunks  [ /registry/a … /registry/m ]  [ /registry/n … /registry/s ]  [ … ]
/// ```
///
/// **Invariants**
/// 1. No chunk is empty; none holds more than `Defaults.indexChunkKeys`.
/// 2. Keys ascend within a chunk and from one chunk to the next.
///
/// Upstream: etcd server/storage/mvcc/index.go (a B-tree from a library).
struct TreeIndex: Sendable {
    private var chunks: [[KeyIndex]] = []
    private(set) var count = 0

    /// Where a key is, or would be.
    private struct Place {
        var chunk: Int
        var position: Int
        var isFound: Bool
    }

    subscript(key: Key) -> KeyIndex? {
        let place = place(of: key)
        return place.isFound ? chunks[place.chunk][place.position] : nil
    }

    /// The revision of the key's present value; nil if it does not exist.
    func current(_ key: Key) -> Revision? {
        let place = place(of: key)
        return place.isFound ? chunks[place.chunk][place.position].current : nil
    }

    mutating func put(_ key: Key, at revision: Revision) {
        let place = place(of: key)
        if place.isFound {
            chunks[place.chunk][place.position].put(at: revision)
            return
        }
        var entry = KeyIndex(key: key)
        entry.put(at: revision)
        insert(entry, at: place)
    }

    /// Records that `key`, which exists, was deleted at `revision`.
    mutating func tombstone(_ key: Key, at revision: Revision) {
        let place = place(of: key)
        precondition(place.isFound, "only a known key is deleted")
        chunks[place.chunk][place.position].tombstone(at: revision)
    }

    /// Records a deletion of `key` whose earlier revisions are compacted.
    mutating func restoreTombstone(_ key: Key, at revision: Revision) {
        let missing = self.place(of: key)
        if !missing.isFound { insert(KeyIndex(key: key), at: missing) }
        let place = self.place(of: key)
        chunks[place.chunk][place.position].restoreTombstone(at: revision)
    }

    /// Visits the keys of `range` in order until `body` returns false.
    func forEach(in range: KeyRange, _ body: (KeyIndex) -> Bool) {
        if case .key(let key) = range {
            let place = place(of: key)
            if place.isFound { _ = body(chunks[place.chunk][place.position]) }
            return
        }
        let end = range.upperBound
        var place = place(of: range.lowerBound)
        while place.chunk < chunks.count {
            for entry in chunks[place.chunk][place.position...] {
                if let end, !entry.key.precedes(end) { return }
                if !body(entry) { return }
            }
            place = Place(chunk: place.chunk + 1, position: 0, isFound: false)
        }
    }

    /// Compacts every key; returns the revisions that are no longer needed, in order.
    mutating func compact(to main: Int64) -> [Revision] {
        var dropped: [Revision] = []
        for chunk in chunks.indices {
            for position in chunks[chunk].indices {
                chunks[chunk][position].compact(to: main, dropped: &dropped)
            }
            chunks[chunk].removeAll { $0.isEmpty }
        }
        chunks.removeAll { $0.isEmpty }
        count = chunks.reduce(0) { $0 + $1.count }
        return dropped.sorted()
    }

    // MARK: - Chunks

    private func place(of key: Key) -> Place {
        // The last chunk whose first key is not after `key`.
        let chunk = chunks.indices.partitioningIndex { key.precedes(chunks[$0][0].key) } - 1
        guard chunk >= 0 else { return Place(chunk: 0, position: 0, isFound: false) }
        let keys = chunks[chunk]
        let low = keys.indices.partitioningIndex { !keys[$0].key.precedes(key) }
        let isFound = low < keys.count && keys[low].key == key
        return Place(chunk: chunk, position: low, isFound: isFound)
    }

    private mutating func insert(_ entry: KeyIndex, at place: Place) {
        count += 1
        guard place.chunk < chunks.count else {
            chunks.append([entry])
            return
        }
        chunks[place.chunk].insert(entry, at: place.position)
        guard chunks[place.chunk].count > Defaults.indexChunkKeys else { return }
        let middle = chunks[place.chunk].count / 2
        let upper = Array(chunks[place.chunk][middle...])
        chunks[place.chunk].removeSubrange(middle...)
        chunks.insert(upper, at: place.chunk + 1)
    }
}
