import Encoding

/// One write: either a put with its key and value, or the deletion of a key.
struct Record: Sendable {
    var revision: Revision
    var isTombstone: Bool
    /// For a tombstone, only the key and `modRevision` are set. `modRevision` is then the revision of the delete.
    var keyValue: KeyValue
    /// The size of the record in bytes, including its numeric fields.
    let byteCount: Int

    init(revision: Revision, isTombstone: Bool, keyValue: KeyValue) {
        self.revision = revision
        self.isTombstone = isTombstone
        self.keyValue = keyValue
        byteCount = keyValue.key.bytes.count + keyValue.value.byteCount + 64
    }
}

/// Stores the values: every write since the last compaction, in revision order.
///
/// The index maps a key to a revision, and this log maps the revision to the value. A watcher that starts at a past
/// revision also reads this log to catch up.
///
/// Upstream: etcd's backend keeps these records in the bbolt bucket `key`, keyed by revision.
struct RevisionLog: Sendable {
    private(set) var records: [Record] = []
    /// The total size of the records in bytes.
    private(set) var byteCount = 0

    mutating func append(_ record: Record) {
        precondition(
            records.last.map { $0.revision < record.revision } ?? true, "revisions only grow")
        records.append(record)
        byteCount += record.byteCount
    }

    func keyValue(at revision: Revision) -> KeyValue? {
        let position = firstIndex(notBefore: revision)
        guard position < records.count, records[position].revision == revision else { return nil }
        return records[position].keyValue
    }

    func firstIndex(notBefore revision: Revision) -> Int {
        // Most readers want a recent record, usually the last one.
        guard !records.isEmpty, revision <= records[records.count - 1].revision else {
            return records.count
        }
        return records.indices.partitioningIndex { records[$0].revision >= revision }
    }

    /// Drops the records of `revisions`, which must be sorted.
    mutating func drop(_ revisions: [Revision]) {
        var rest = revisions[...]
        records.removeAll { record in
            guard record.revision == rest.first else { return false }
            rest.removeFirst()
            byteCount -= record.byteCount
            return true
        }
    }
}
