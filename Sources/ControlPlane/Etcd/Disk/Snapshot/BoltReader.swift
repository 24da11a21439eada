import Encoding

/// Reads the buckets of an untrusted bbolt file (`BoltPage`).
struct BoltReader {
    private let file: [UInt8]
    /// How many more pages may be read. The limit prevents an endless loop if a damaged tree has a cycle.
    private var pagesLeft: Int

    private init(_ file: [UInt8]) {
        self.file = file
        pagesLeft = file.count / BoltPage.size
    }

    /// All top-level buckets; nested ones, which etcd does not use, are skipped.
    ///
    /// - Throws: `.disk` if this is not a bbolt file, or is damaged.
    static func buckets(in file: [UInt8]) throws(EtcdError) -> [BoltBucket] {
        var reader = BoltReader(file)
        let root = try reader.root()
        var buckets: [BoltBucket] = []
        for element in try reader.elements(below: root) where element.isBucket {
            guard element.value.count >= 16 else { throw Self.damaged }
            let page = UInt64(littleEndian: element.value.prefix(8))
            let items =
                page == 0
                // The header of an inline bucket has two numbers, and the bucket's only page follows them.
                ? try Self.elements(of: Array(element.value.dropFirst(16)), .leaf)
                : try reader.elements(below: page)
            buckets.append(
                BoltBucket(
                    String(decoding: element.key, as: UTF8.self),
                    items.filter { !$0.isBucket }.map {
                        BoltBucket.Item(key: $0.key, value: $0.value)
                    }))
        }
        return buckets
    }

    private static let damaged = EtcdError.disk("invalid database")

    private struct Element {
        var isBucket: Bool
        var key: [UInt8]
        var value: [UInt8]
    }

    /// The root page that the newer of the two meta pages names. A damaged meta page is ignored.
    private func root() throws(EtcdError) -> UInt64 {
        var newest: (transaction: UInt64, root: UInt64)?
        for start in [0, BoltPage.size] where file.count >= start + BoltPage.size {
            let meta = file[(start + BoltPage.headSize)...].prefix(BoltPage.metaSize + 8)
            func word(_ place: Int) -> UInt64 {
                UInt64(littleEndian: meta.dropFirst(place).prefix(8))
            }
            var checksum = FNV1a64()
            checksum.combine(Array(meta.prefix(BoltPage.metaSize)))
            guard UInt32(littleEndian: meta.prefix(4)) == BoltPage.magic,
                word(BoltPage.metaSize) == checksum.value
            else { continue }
            if word(48) >= newest?.transaction ?? 0 { newest = (word(48), word(16)) }
        }
        guard let newest else { throw Self.damaged }
        return newest.root
    }

    /// The elements in the leaves of a tree, in key order.
    private mutating func elements(below root: UInt64) throws(EtcdError) -> [Element] {
        guard pagesLeft > 0, let start = Int(exactly: root)?.pageStart,
            start + BoltPage.size <= file.count
        else { throw Self.damaged }
        pagesLeft -= 1
        let head = file[start...].prefix(BoltPage.headSize)
        let overflow = Int(UInt32(littleEndian: head.suffix(4)))
        let length = (overflow + 1) * BoltPage.size
        guard start + length <= file.count else { throw Self.damaged }
        let page = Array(file[start..<start + length])
        let kind = BoltPage.Kind(rawValue: UInt16(littleEndian: head.dropFirst(8).prefix(2)))
        switch kind {
        case .leaf: return try Self.elements(of: page, .leaf)
        case .branch:
            var found: [Element] = []
            for child in try Self.elements(of: page, .branch) {
                found += try elements(below: UInt64(littleEndian: child.value))
            }
            return found
        default: throw Self.damaged
        }
    }

    /// The elements of one page. In a branch page, each value is the number of a child page.
    private static func elements(
        of page: [UInt8], _ kind: BoltPage.Kind
    ) throws(EtcdError) -> [Element] {
        guard page.count >= BoltPage.headSize else { throw damaged }
        let count = Int(UInt16(littleEndian: page[10..<12]))
        var elements: [Element] = []
        for number in 0..<count {
            let start = BoltPage.headSize + number * BoltPage.elementSize
            guard start + BoltPage.elementSize <= page.count else { throw damaged }
            func word(_ place: Int) -> Int {
                Int(UInt32(littleEndian: page[(start + place)..<(start + place + 4)]))
            }
            let isLeaf = kind == .leaf
            let (position, keySize) = isLeaf ? (word(4), word(8)) : (word(0), word(4))
            let key = start + position
            let value = key + keySize
            let end = isLeaf ? value + word(12) : value
            guard end <= page.count else { throw damaged }
            elements.append(
                Element(
                    isBucket: isLeaf && UInt32(word(0)) & BoltPage.bucketFlag != 0,
                    key: Array(page[key..<value]),
                    value: isLeaf ? Array(page[value..<end]) : Array(page[start + 8..<start + 16])))
        }
        return elements
    }
}

extension Int {
    /// The byte offset of the page with this number; nil if it is too large for any file.
    fileprivate var pageStart: Int? {
        let (start, isTooFar) = multipliedReportingOverflow(by: BoltPage.size)
        return isTooFar || start < 0 || start > Int.max / 2 ? nil : start
    }
}
