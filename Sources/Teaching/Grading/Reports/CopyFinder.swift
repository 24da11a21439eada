package import Labs

/// Finds hand-ins that are copies of one another.
///
/// It compares marks (`CopyMark`): details that the lab does not ask for, such as a failed command
/// or an output that depends on timing. Two hand-ins are copies if they share at least
/// `leastShared` marks, and the shared marks are at least `leastShare` percent of the smaller set.
///
/// - An extra command counts as a quarter of a mark. A uid from another learner's cluster counts as
///   two marks.
/// - A common mark is ignored. A mark is common if it occurs in more than three hand-ins and in more than a
///   tenth of all hand-ins. Identical files and identical typing times are never ignored.
package struct CopyFinder {
    /// Two hand-ins must share at least this many telltale details (`CopyMark`) to count as copies.
    package static let leastShared = 2
    /// Two hand-ins count as copies only if their `Pair.share` is at least this percentage.
    package static let leastShare = 80

    /// Two hand-ins that are copies of each other.
    package struct Pair: Sendable, Hashable {
        /// The index of one hand-in of the pair. It is smaller than `second`, the index of the
        /// other.
        package var first: Int
        package var second: Int
        /// How similar the hand-ins are, in percent. For example, if one has 10 telltale details,
        /// the other has 20, and they share 9, this is 90.
        package var share: Int
    }

    /// The telltale details of each hand-in, without those that many hand-ins have.
    private let marks: [Set<CopyMark>]

    package init(_ marks: [Set<CopyMark>]) {
        var counts: [CopyMark: Int] = [:]
        for set in marks { for mark in set { counts[mark, default: 0] += 1 } }
        let most = max(3, marks.count / 10)
        self.marks = marks.map { set in
            set.filter { !$0.kind.mayBeCommon || counts[$0, default: 0] <= most }
        }
    }

    /// The pairs of copies, sorted by `first` and then by `second`.
    package var pairs: [Pair] {
        // List the hand-ins that have each `CopyMark`. Few hand-ins share any one of these, so this
        // is much cheaper than comparing all pairs.
        var owners: [CopyMark: [Int]] = [:]
        for (position, set) in marks.enumerated() {
            for mark in set { owners[mark, default: []].append(position) }
        }
        var shared: [Pair: Int] = [:]
        for (mark, positions) in owners {
            for (offset, one) in positions.enumerated() {
                for other in positions[(offset + 1)...] {
                    shared[Pair(first: one, second: other, share: 0), default: 0] +=
                        mark.kind.weight
                }
            }
        }
        let found = shared.compactMap { pair, weight -> Pair? in
            let smaller = min(Self.weight(marks[pair.first]), Self.weight(marks[pair.second]))
            let share = smaller > 0 ? weight * 100 / smaller : 0
            guard weight >= Self.leastShared * 4, share >= Self.leastShare else { return nil }
            return Pair(first: pair.first, second: pair.second, share: share)
        }
        return found.sorted { ($0.first, $0.second) < ($1.first, $1.second) }
    }

    private static func weight(_ marks: Set<CopyMark>) -> Int {
        marks.reduce(0) { $0 + $1.kind.weight }
    }
}
