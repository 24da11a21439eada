import API
import Etcd

/// The objects that the API server has at one position of a hunt.
struct StoredObjects: Sendable {
    /// The objects of one resource.
    struct Table: Sendable {
        /// The objects as etcd would store them.
        var records: [Key: KeyValue] = [:]
        /// The same objects as the API server serves them.
        var objects: [Key: Value] = [:]
        /// Each resource has its own counters for versions and creations. Two orders that only interleave the writes to
        /// different resources differently therefore produce equal objects, including equal generated names.
        var revision: Int64 = 1000
        var creations: UInt64 = 0
    }

    /// The tables, keyed by the resource's plural name.
    private(set) var tables: [String: Table] = [:]
    private var hashes: [String: Int] = [:]
    /// A hash of the contents.
    private(set) var fingerprint = 0

    /// The objects of a resource, such as `pods`, in the order of their keys.
    subscript(resource: String) -> [Value] {
        (tables[resource]?.objects ?? [:]).sorted { $0.key < $1.key }.map(\.value)
    }

    /// Returns one list of objects for each of `resources`, keyed by the resource's plural name.
    func lists(of resources: [String]) -> Object {
        Object(resources.map { ($0, .array(self[$0])) })
    }

    mutating func set(_ table: Table, of resource: String) {
        var hasher = Hasher()
        hasher.combine(table.objects)
        hasher.combine(table.revision)
        hasher.combine(table.creations)
        tables[resource] = table
        hashes[resource] = hasher.finalize()
        fingerprint = hashes.hashValue
    }
}
