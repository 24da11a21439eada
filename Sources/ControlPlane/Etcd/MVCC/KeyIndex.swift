/// The history of one key: the revisions at which it was written, grouped by generation.
///
/// A *generation* is one life of the key: it begins with a put and ends with a *tombstone*, the revision of the delete.
/// The last generation is the present one; it is empty while the key does not exist. The values are stored in the
/// `RevisionLog`, keyed by revision.
///
/// ```
///                    generations
/// put    at 2.0      {2.0}
/// put    at 5.0      {2.0 5.0}
/// delete at 8.0      {2.0 5.0 8.0(t)} {}
/// put    at 9.0      {2.0 5.0 8.0(t)} {9.0}
/// compact to 6       {5.0 8.0(t)} {9.0}      a read at 6 still needs 5.0
/// compact to 8       {8.0(t)} {9.0}          a watch from 8 still reports the delete
/// compact to 9       {9.0}
/// ```
///
/// **Invariants**
/// 1. Revisions only grow, within a generation and from one to the next.
/// 2. Every generation but the last ends with a tombstone; the last one has none.
///
/// Upstream: etcd server/storage/mvcc/key_index.go.
struct KeyIndex: Sendable {
    let key: Key
    private(set) var generations: [Generation]

    init(key: Key) {
        self.key = key
        generations = [Generation()]
    }

    /// Whether nothing is left of the key, so that the index can forget it.
    var isEmpty: Bool { generations.count == 1 && generations[0].revisions.isEmpty }

    /// The revision of the present value; nil while the key does not exist.
    var current: Revision? { generations.last?.revisions.last }

    mutating func put(at revision: Revision) {
        generations[generations.count - 1].revisions.append(revision)
    }

    /// Ends the current generation. The key must exist.
    mutating func tombstone(at revision: Revision) {
        precondition(current != nil, "only an existing key is deleted")
        restoreTombstone(at: revision)
    }

    /// Like `tombstone`, but for a generation whose earlier revisions were dropped by compaction.
    mutating func restoreTombstone(at revision: Revision) {
        generations[generations.count - 1].revisions.append(revision)
        generations.append(Generation())
    }

    /// The revision of the value that is visible at `main`; nil if the key did not exist then.
    func revision(at main: Int64) -> Revision? {
        for (position, generation) in generations.enumerated().reversed() {
            guard let first = generation.revisions.first, first.main <= main else { continue }
            let isOver = position < generations.count - 1
            if isOver, let tombstone = generation.revisions.last, tombstone.main <= main {
                return nil
            }
            return generation.position(at: main).map { generation.revisions[$0] }
        }
        return nil
    }

    /// Removes the revisions that no reader at `main` or later can see, and adds them to `dropped`.
    mutating func compact(to main: Int64, dropped: inout [Revision]) {
        // Generations that ended before `main` are no longer needed.
        while generations.count > 1, let tombstone = generations[0].revisions.last,
            tombstone.main < main
        {
            dropped += generations.removeFirst().revisions
        }
        guard let seen = generations[0].position(at: main), seen > 0 else { return }
        dropped += generations[0].revisions[..<seen]
        generations[0].revisions.removeFirst(seen)
    }
}

extension KeyIndex: CustomStringConvertible {
    /// The generations, formatted as in the example above.
    var description: String {
        generations.enumerated().map { position, generation in
            let isOver = position < generations.count - 1
            let names = generation.revisions.enumerated().map { place, revision in
                isOver && place == generation.revisions.count - 1 ? "\(revision)(t)" : "\(revision)"
            }
            return "{" + names.joined(separator: " ") + "}"
        }.joined(separator: " ")
    }
}

/// One life of a key, from its creation to its deletion.
struct Generation: Sendable {
    /// The revisions in ascending order. If the key was deleted, the last one is the tombstone.
    var revisions: [Revision] = []

    /// The position of the newest revision that is not after `main`.
    func position(at main: Int64) -> Int? { revisions.lastIndex { $0.main <= main } }
}
