import Digests
import Encoding

/// The file that `etcdctl snapshot save` writes: all data of one member, followed by a hash.
///
/// ```
///   a bbolt file (`BoltPage`), whose buckets are etcd's own (`EtcdBuckets`)   SHA-256
///                          whole pages                                       32 bytes
/// ```
/// A real `etcdutl` can restore this file, and Kubarium can restore a real etcd's snapshot.
///
/// A file has a hash only if its length is 32 more than a multiple of 512. A file without a hash is
/// rejected. So is a truncated or modified file, because its hash does not match.
///
/// Upstream: etcd etcdutl/snapshot/v3_snapshot.go `hasChecksum`, `saveDB`.
struct SnapshotFile: Sendable {
    private static let hashBytes = 32
    private static let blockBytes = 512

    var buckets: [BoltBucket]

    init(_ contents: DiskContents) { buckets = contents.buckets }

    var bytes: [UInt8] {
        let file = BoltWriter.file(of: buckets)
        return file + Digest.sha256.bytes(of: file)
    }

    /// - Throws: `.disk` if this is not a complete snapshot.
    init(_ file: [UInt8]) throws(EtcdError) {
        guard file.count % Self.blockBytes == Self.hashBytes else {
            throw .disk("snapshot missing hash but --skip-hash-check=false")
        }
        let body = Array(file.dropLast(Self.hashBytes))
        let wanted = Array(file.suffix(Self.hashBytes))
        let found = Digest.sha256.bytes(of: body)
        guard wanted == found else {
            throw .disk("expected sha256 \(wanted), got \(found)")
        }
        buckets = try BoltReader.buckets(in: body)
    }

    /// - Throws: `.disk` if the buckets are not in etcd's format.
    var contents: DiskContents {
        get throws(EtcdError) {
            do { return try DiskContents(buckets) } catch {
                throw .disk("the snapshot is damaged: \(error)")
            }
        }
    }
}

/// The output of `etcdutl snapshot status` for a file.
package struct SnapshotStatus: Sendable, Hashable {
    /// The CRC-32C checksum of the names and contents of all buckets.
    package var hash: UInt32
    package var revision: Int64 = 0
    /// The number of keys in all buckets.
    package var totalKeys = 0
    /// The file's size in bytes, excluding the hash at the end.
    package var totalSize: Int64
    /// The storage version; empty for a file from before etcd 3.6.
    package var version: String

    /// - Throws: `.disk` if it is not a whole snapshot.
    package init(of file: [UInt8]) throws(EtcdError) {
        let buckets = try SnapshotFile(file).buckets
        var crc = CRC32C()
        for bucket in buckets {
            crc.combine(Array(bucket.name.utf8))
            for item in bucket.items {
                crc.combine(item.key)
                crc.combine(item.value)
            }
            totalKeys += bucket.items.count
            if bucket.name == EtcdBuckets.key, let last = bucket.items.last {
                revision = Revision(backendKey: last.key)?.main ?? 0
            }
        }
        let meta = buckets.first { $0.name == EtcdBuckets.meta }
        version = String(decoding: meta?["storageVersion"] ?? [], as: UTF8.self)
        hash = crc.value
        totalSize = Int64(file.count - 32)
    }
}

/// What `etcdutl snapshot restore --bump-revision` does to a snapshot.
package enum RevisionBump {
    /// Returns `snapshot` with its revision raised by `amount` and all earlier revisions marked as
    /// compacted. A client that has seen data newer than the snapshot must then list again.
    ///
    /// - Throws: `.disk` if it is not a whole snapshot, or the revision would overflow.
    package static func apply(_ amount: Int64, to snapshot: [UInt8]) throws(EtcdError) -> [UInt8] {
        var contents = try SnapshotFile(snapshot).contents
        guard amount < Int64.max / 2 - contents.header.revision else {
            throw .disk("--bump-revision \(amount) is too large")
        }
        contents.bumpRevision(by: amount)
        return SnapshotFile(contents).bytes
    }
}
