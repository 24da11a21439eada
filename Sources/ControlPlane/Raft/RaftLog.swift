/// The log of one member: its entries, and how far they are compacted, applied and committed.
///
/// ```
///  index   1 … 7   8   9  10  11  12  13
///         └──┬──┘  ▲       ▲       ▲   ▲
///      compacted   │       │       │   last
///        (base 7)  applied commit  stable (on the disk)
/// ```
/// **Invariants**
/// 1. base ≤ applied ≤ commit ≤ last, and stable ≤ last.
/// 2. Applied and commit never go back; nothing up to commit is ever overwritten.
/// 3. Two logs with the same position are the same up to it (Log Matching, Raft §5.3).
package struct RaftLog<Command: RaftCommand>: Sendable {
    /// The position of the last compacted entry.
    package private(set) var base: Position
    /// The entries in log order, without gaps, starting at `base.index + 1`.
    package private(set) var entries: [Entry<Command>]
    package private(set) var commitIndex: LogIndex
    package private(set) var appliedIndex: LogIndex
    /// The index of the last entry that is on disk.
    package private(set) var stableIndex: LogIndex

    /// Restores the log from the contents of the member's disk.
    package init(
        base: Position = Position(), entries: [Entry<Command>] = [], commitIndex: LogIndex = 0,
        appliedIndex: LogIndex = 0
    ) {
        self.base = base
        self.entries = entries
        let last = base.index + entries.count
        self.appliedIndex = max(appliedIndex, base.index)
        self.commitIndex = min(max(commitIndex, self.appliedIndex), last)
        stableIndex = last
    }

    /// The initial log of a new group, which is identical on all founding members. It has one membership change per
    /// member, and these entries count as committed in term 1.
    ///
    /// Upstream: etcd raft bootstrap.go, which begins the same way.
    package static func bootstrap(
        _ members: [(node: NodeID, command: Command?)]
    ) -> RaftLog {
        let entries = members.enumerated().map { offset, member in
            Entry(
                term: 1, index: LogIndex(0) + (offset + 1),
                payload: .configuration(.addVoter(member.node), member.command))
        }
        var log = RaftLog(entries: entries, commitIndex: LogIndex(0) + entries.count)
        // None of these entries is on disk yet.
        log.stableIndex = 0
        return log
    }

    package var firstIndex: LogIndex { base.index.next }
    package var lastIndex: LogIndex { base.index + entries.count }
    package var last: Position { entries.last?.position ?? base }

    /// The term of the entry at `index`; nil if the entry has been compacted or does not exist yet.
    package func term(at index: LogIndex) -> Term? {
        if index == base.index { return base.term }
        return self[index]?.term
    }

    package subscript(index: LogIndex) -> Entry<Command>? {
        guard index > base.index, index <= lastIndex else { return nil }
        return entries[index - base.index - 1]
    }

    func contains(_ position: Position) -> Bool { term(at: position.index) == position.term }

    /// The entries from `index` onward that fit in `maxBytes`. The first entry is included even if
    /// it is larger.
    func entries(from index: LogIndex, maxBytes: Int) -> [Entry<Command>] {
        guard index > base.index, index <= lastIndex else { return [] }
        var bytes = 0
        var end = index - base.index - 1
        let start = end
        while end < entries.count {
            bytes += entries[end].byteCount
            if bytes > maxBytes, end > start { break }
            end += 1
        }
        return Array(entries[start..<end])
    }

    /// The entries after `index`, up to and including `last`. Compacted entries are omitted.
    func entries(after index: LogIndex, upTo last: LogIndex) -> [Entry<Command>] {
        let start = max(index, base.index)
        let end = min(last, lastIndex)
        guard start < end else { return [] }
        return Array(entries[(start - base.index)..<(end - base.index)])
    }

    /// The last position at or before `position` where the other member's log may match this one.
    ///
    /// This lets the leader and the follower skip a whole term at a time, instead of trying each entry (Raft §5.3, the
    /// optimization at its end).
    func lastPossibleMatch(_ position: Position) -> Position {
        var index = min(position.index, lastIndex)
        while index > base.index, let term = term(at: index), term > position.term {
            index = index.previous
        }
        return Position(term: term(at: index) ?? 0, index: index)
    }

    // MARK: - Growing

    mutating func append(_ payload: Entry<Command>.Payload, term: Term) {
        entries.append(Entry(term: term, index: lastIndex.next, payload: payload))
    }

    /// Appends the entries that a leader sent after `previous`. Returns nil if this log lacks `previous` or if the
    /// entries conflict with committed ones. Such a conflict happens only if a disk lost data.
    ///
    /// Source: Raft figure 2, AppendEntries steps 2 to 4. Only a conflict truncates the log: a
    /// stale message with fewer entries must not remove any.
    mutating func take(_ arrived: [Entry<Command>], after previous: Position) -> LogIndex? {
        guard contains(previous) else { return nil }
        let fresh = arrived.drop { contains($0.position) }
        if let conflict = fresh.first {
            guard conflict.index > commitIndex else { return nil }
            entries.removeSubrange((conflict.index - base.index - 1)...)
            stableIndex = min(stableIndex, conflict.index.previous)
            entries.append(contentsOf: fresh)
        }
        return previous.index + arrived.count
    }

    mutating func commit(to index: LogIndex) {
        commitIndex = max(commitIndex, min(index, lastIndex))
    }

    mutating func applied(to index: LogIndex) { appliedIndex = max(appliedIndex, index) }

    /// Records that all entries up to `position` are on disk, if the log still has that position.
    mutating func stabilize(to position: Position) {
        if contains(position) { stableIndex = max(stableIndex, position.index) }
    }

    // MARK: - Shrinking

    /// Forgets the entries up to `index`; they must have been applied.
    mutating func compact(to index: LogIndex) {
        let index = min(index, appliedIndex)
        guard index > base.index, let term = term(at: index) else { return }
        entries.removeFirst(index - base.index)
        base = Position(term: term, index: index)
    }

    /// Replaces the whole log with a snapshot.
    mutating func restore(_ position: Position) {
        base = position
        entries = []
        commitIndex = position.index
        appliedIndex = position.index
        stableIndex = position.index
    }
}
