/// The layout of a bbolt file, in which etcd keeps its keys and sends its snapshots.
///
/// ```
///   page 0, 1   meta       which page is the root: the one with the higher number counts
///   page 2      free list
///   page 3 ...  trees of pages, one for each bucket, and one of the buckets' names
///
///   page        id:8  kind:2  count:2  overflow:4  element ...  bytes of keys and values
///   leaf        flags:4  position:4  keySize:4  valueSize:4
///   branch               position:4  keySize:4  page:8
/// ```
/// Numbers are little-endian, and positions are counted from the element itself. A page with a long
/// value continues in the next `overflow` pages. A bucket's name maps to the number of the bucket's
/// root page. For a small bucket, that number may be 0; the bucket's only page then follows inline.
///
/// Upstream: go.etcd.io/bbolt page.go, bucket.go, db.go.
enum BoltPage {
    static let size = 4096
    static let headSize = 16
    static let elementSize = 16
    /// The flag that marks a leaf element as a bucket.
    static let bucketFlag: UInt32 = 1
    static let magic: UInt32 = 0xed0c_daed
    static let version: UInt32 = 2
    /// The number of bytes in a meta page before its checksum.
    static let metaSize = 56

    enum Kind: UInt16 {
        case branch = 1
        case leaf = 2
        case meta = 4
        case freeList = 16
    }
}

/// One bucket: a sorted map of bytes to bytes.
struct BoltBucket: Hashable, Sendable {
    struct Item: Hashable, Sendable {
        var key: [UInt8]
        var value: [UInt8]
    }

    var name: String
    /// The items, sorted by key.
    var items: [Item]

    /// Sorts the items.
    init(_ name: String, _ items: [Item]) {
        self.name = name
        self.items = items.sorted { $0.key.lexicographicallyPrecedes($1.key) }
    }

    subscript(key: String) -> [UInt8]? {
        let key = Array(key.utf8)
        return items.first { $0.key == key }?.value
    }
}
