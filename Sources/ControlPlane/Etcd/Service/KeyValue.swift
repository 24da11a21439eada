/// The value of a key. The API server stores object trees here; they are encoded only when a reader
/// (a disk, `etcdctl`) asks for bytes.
package protocol StoredPayload: Sendable {
    var bytes: [UInt8] { get }
    /// The size in bytes, for the request size limit. It is read for every write, so a payload
    /// should compute or estimate it without encoding itself.
    var byteCount: Int { get }
}

extension StoredPayload {
    package var byteCount: Int { bytes.count }
}

/// A payload that is just bytes, as `etcdctl put` writes it.
package struct BytesPayload: StoredPayload, Hashable {
    package var bytes: [UInt8]

    package init(_ bytes: [UInt8]) { self.bytes = bytes }
}

/// One key at one revision. Keys are UTF-8 text in Kubernetes, but etcd orders them as bytes.
package struct KeyValue: Sendable {
    package var key: Key
    package var value: any StoredPayload
    /// The revision at which the key was created (since its last deletion).
    package var createRevision: Int64
    /// The revision at which it was last written; Kubernetes' resourceVersion.
    package var modRevision: Int64
    /// How often it was written since it was created; 1 on creation.
    package var version: Int64
    /// The ID of the key's lease; 0 if it has none.
    package var lease: Int64

    package init(
        key: Key, value: any StoredPayload, createRevision: Int64, modRevision: Int64,
        version: Int64, lease: Int64 = 0
    ) {
        self.key = key
        self.value = value
        self.createRevision = createRevision
        self.modRevision = modRevision
        self.version = version
        self.lease = lease
    }
}
