import Encoding

extension MVCCStore {
    /// The hash of all uncompacted writes up to `main`. A real etcd computes the same hash for the
    /// same history.
    ///
    /// Writes up to the compaction revision are included only if a reader at `main` can see them.
    /// Another member may already have dropped the writes that were overwritten.
    ///
    /// Members that have applied the same log and compacted up to the same revision have the same
    /// hash. If the hashes differ, one member is corrupt.
    ///
    /// Upstream: etcd server/storage/mvcc/hash.go `kvHasher`, server/storage/mvcc/revision.go.
    func hash(at main: Int64) -> UInt32 {
        var crc = CRC32C()
        crc.combine(Array("key".utf8))
        let seen = compactRevision > 0 ? revisionsSeen(at: main) : []
        for record in log.records where record.revision.main <= main {
            if record.revision.main <= compactRevision, !seen.isEmpty,
                !seen.contains(record.revision)
            {
                continue
            }
            // Skip a tombstone at the compaction revision, because other versions of etcd drop it.
            if record.isTombstone, record.revision.main == compactRevision { continue }
            crc.combine(record.backendKey)
            crc.combine(record.backendValue)
        }
        return crc.value
    }

    private func revisionsSeen(at main: Int64) -> Set<Revision> {
        var seen: Set<Revision> = []
        index.forEach(in: .all) { key in
            if let revision = key.revision(at: main) { seen.insert(revision) }
            return true
        }
        return seen
    }
}

extension Record {
    /// The record's key in etcd's backend: its revision, followed by `t` for a tombstone.
    var backendKey: [UInt8] {
        revision.backendKey + (isTombstone ? [UInt8(ascii: "t")] : [])
    }

    /// The record's value in etcd's backend. For a tombstone, it has only the key.
    var backendValue: [UInt8] {
        guard isTombstone else { return keyValue.wireBytes }
        return KeyValue(
            key: keyValue.key, value: BytesPayload([]), createRevision: 0, modRevision: 0,
            version: 0
        ).wireBytes
    }
}
