/// The keys to read, the revision to read them at, and the form of the result.
package struct RangeRequest: Sendable, Hashable {
    package enum SortOrder: Int, Sendable { case none, ascend, descend }
    package enum SortTarget: Int, Sendable { case key, version, create, mod, value }

    package var range: KeyRange
    /// The revision to read at; 0 for the newest.
    package var revision: Int64 = 0
    /// 0 for no limit.
    package var limit: Int = 0
    package var keysOnly = false
    package var countOnly = false
    /// If true, the member answers from its local state, which may be stale. Otherwise the read is
    /// linearizable.
    package var isSerializable = false
    /// With `.none`, results are in ascending order of `sortTarget`.
    package var sortOrder = SortOrder.none
    package var sortTarget = SortTarget.key
    package var modRevisions = RevisionFilter()
    package var createRevisions = RevisionFilter()

    package init(_ range: KeyRange) { self.range = range }

    /// Inclusive bounds on a revision; 0 means no bound.
    package struct RevisionFilter: Sendable, Hashable {
        package var min: Int64
        package var max: Int64

        package init(min: Int64 = 0, max: Int64 = 0) {
            self.min = min
            self.max = max
        }

        var isOpen: Bool { min == 0 && max == 0 }

        func admits(_ revision: Int64) -> Bool {
            (min == 0 || revision >= min) && (max == 0 || revision <= max)
        }
    }
}

package struct RangeResponse: Sendable {
    package var header: ResponseHeader
    package var keyValues: [KeyValue]
    /// How many keys match, regardless of the limit and the revision filters.
    package var count: Int
    package var hasMore: Bool

    /// The store's revision when it answered.
    package var revision: Int64 { header.revision }

    package init(header: ResponseHeader, keyValues: [KeyValue], count: Int, hasMore: Bool) {
        self.header = header
        self.keyValues = keyValues
        self.count = count
        self.hasMore = hasMore
    }
}
