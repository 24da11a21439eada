/// A key, ordered by its bytes.
package struct Key: Hashable, Comparable, Sendable, CustomStringConvertible {
    package var bytes: [UInt8]

    package init(_ bytes: [UInt8]) { self.bytes = bytes }
    package init(_ text: String) { bytes = Array(text.utf8) }

    package var description: String { String(decoding: bytes, as: UTF8.self) }

    package static func < (left: Key, right: Key) -> Bool {
        left.bytes.lexicographicallyPrecedes(right.bytes)
    }
}

/// A selection of keys: one key, an interval, a prefix, or all keys from a given key onward.
package enum KeyRange: Hashable, Sendable {
    case key(Key)
    /// From the first (included) to the second (excluded).
    case between(Key, Key)
    case prefix(Key)
    case from(Key)
    case all
}

extension KeyRange {
    /// Creates a range from etcd's wire form, which is a key and an optional end. The end `[0]` means unbounded.
    package init(key: [UInt8], rangeEnd: [UInt8]) {
        if rangeEnd.isEmpty {
            self = .key(Key(key))
        } else if rangeEnd == [0] {
            self = key == [0] ? .all : .from(Key(key))
        } else {
            self = .between(Key(key), Key(rangeEnd))
        }
    }

    /// The range as the `key` and `range_end` fields of etcd's messages.
    package var keyAndEnd: (key: [UInt8], rangeEnd: [UInt8]) {
        switch self {
        case .key(let key): (key.bytes, [])
        case .between(let first, let end): (first.bytes, end.bytes)
        case .prefix(let prefix) where prefix.bytes.isEmpty: ([0], [0])
        case .prefix(let prefix): (prefix.bytes, prefix.prefixEnd?.bytes ?? [0])
        case .from(let first): (first.bytes, [0])
        case .all: ([0], [0])
        }
    }
}
