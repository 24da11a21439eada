import Encoding

/// Writes buckets as a bbolt file (`BoltPage`).
struct BoltWriter {
    /// An entry of a page. In a leaf, it is a key and its value. In a branch, it is a child page and its first key.
    private struct Element {
        var flags: UInt32 = 0
        var key: [UInt8]
        var value: [UInt8] = []
        var page: UInt64 = 0

        var size: Int { BoltPage.elementSize + key.count + value.count }
    }

    /// The bytes of page 3 and all later pages.
    private var body: [UInt8] = []
    private var nextPage: UInt64 { UInt64(3 + body.count / BoltPage.size) }

    private init() {}

    static func file(of buckets: [BoltBucket]) -> [UInt8] {
        var writer = BoltWriter()
        let names = buckets.sorted { $0.name < $1.name }.map { bucket in
            let root = writer.tree(bucket.items.map { Element(key: $0.key, value: $0.value) })
            var place = root.littleEndianBytes
            place += UInt64(0).littleEndianBytes
            return Element(
                flags: BoltPage.bucketFlag, key: Array(bucket.name.utf8), value: place)
        }
        let root = writer.tree(names)
        let metas = (0...1).flatMap { writer.meta($0, root: root) }
        return metas + writer.page(2, .freeList, []) + writer.body
    }

    /// Adds a tree of pages, from the leaves up; returns its root.
    private mutating func tree(_ elements: [Element]) -> UInt64 {
        var kind = BoltPage.Kind.leaf
        var level = elements
        while true {
            let pages = Self.fill(level)
            let parents = pages.map { elements in
                let id = nextPage
                body += page(id, kind, elements)
                return Element(key: elements.first?.key ?? [], page: id)
            }
            if parents.count == 1 { return parents[0].page }
            kind = .branch
            level = parents
        }
    }

    /// Distributes elements over pages. Each page gets as many as fit, and at least one.
    private static func fill(_ elements: [Element]) -> [[Element]] {
        var pages: [[Element]] = [[]]
        var size = BoltPage.headSize
        for element in elements {
            if size + element.size > BoltPage.size, pages[pages.count - 1].count > 0 {
                pages.append([])
                size = BoltPage.headSize
            }
            pages[pages.count - 1].append(element)
            size += element.size
        }
        return pages
    }

    private func page(_ id: UInt64, _ kind: BoltPage.Kind, _ elements: [Element]) -> [UInt8] {
        let length = elements.reduce(BoltPage.headSize) { $0 + $1.size }
        let count = (length + BoltPage.size - 1) / BoltPage.size
        var bytes = id.littleEndianBytes + kind.rawValue.littleEndianBytes
        bytes += UInt16(elements.count).littleEndianBytes + UInt32(count - 1).littleEndianBytes
        bytes.reserveCapacity(count * BoltPage.size)
        var position = elements.count * BoltPage.elementSize
        for element in elements {
            let place = UInt32(position)
            let keySize = UInt32(element.key.count)
            if kind == .leaf {
                for number in [element.flags, place, keySize, UInt32(element.value.count)] {
                    bytes += number.littleEndianBytes
                }
            } else {
                bytes += place.littleEndianBytes + keySize.littleEndianBytes
                bytes += element.page.littleEndianBytes
            }
            position += element.size - 2 * BoltPage.elementSize
        }
        for element in elements { bytes += element.key + element.value }
        return bytes + [UInt8](repeating: 0, count: count * BoltPage.size - bytes.count)
    }

    /// Builds a meta page. The two meta pages differ only in their numbers.
    private func meta(_ number: UInt64, root: UInt64) -> [UInt8] {
        var meta: [UInt8] = []
        for word in [BoltPage.magic, BoltPage.version, UInt32(BoltPage.size), 0] {
            meta += word.littleEndianBytes
        }
        // Write the root bucket and its sequence, the free list's page, the page count and the transaction number.
        for word in [root, 0, 2, nextPage, number] { meta += word.littleEndianBytes }
        var checksum = FNV1a64()
        checksum.combine(meta)
        meta += checksum.value.littleEndianBytes
        let head = page(number, .meta, []).prefix(BoltPage.headSize)
        let rest = BoltPage.size - head.count - meta.count
        return head + meta + [UInt8](repeating: 0, count: rest)
    }
}

extension FixedWidthInteger {
    var littleEndianBytes: [UInt8] {
        stride(from: 0, to: Self.bitWidth, by: 8).map { UInt8(truncatingIfNeeded: self >> $0) }
    }

    /// Reads an integer from its bytes, in little-endian or big-endian order.
    init(littleEndian bytes: some Sequence<UInt8>) {
        self = bytes.enumerated().reduce(0) {
            $0 | Self(truncatingIfNeeded: $1.element) << (8 * $1.offset)
        }
    }

    var bigEndianBytes: [UInt8] { littleEndianBytes.reversed() }
}
