extension Key {
    /// Whether the key comes before `other`, byte by byte.
    ///
    /// This is equivalent to `<`, but works on raw buffers because the index compares about fifteen keys per lookup.
    func precedes(_ other: Key) -> Bool {
        bytes.withUnsafeBufferPointer { left in
            other.bytes.withUnsafeBufferPointer { right in
                let common = min(left.count, right.count)
                var position = 0
                // Compare eight bytes at a time, because the keys of one resource share a long prefix.
                let words = (UnsafeRawBufferPointer(left), UnsafeRawBufferPointer(right))
                while position + 8 <= common,
                    words.0.loadUnaligned(fromByteOffset: position, as: UInt64.self)
                        == words.1.loadUnaligned(fromByteOffset: position, as: UInt64.self)
                {
                    position += 8
                }
                while position < common {
                    if left[position] != right[position] { return left[position] < right[position] }
                    position += 1
                }
                return left.count < right.count
            }
        }
    }

    /// The first key that sorts after every key with this prefix; nil if there is none.
    ///
    /// For example, the result for `/registry/pods/` is `/registry/pods0`, because `0` follows `/`.
    package var prefixEnd: Key? {
        var end = bytes
        while let last = end.last {
            if last < 0xff {
                end[end.count - 1] = last + 1
                return Key(end)
            }
            end.removeLast()
        }
        return nil
    }
}

extension KeyRange {
    /// The first key that can be in the range.
    var lowerBound: Key {
        switch self {
        case .key(let key), .between(let key, _), .prefix(let key), .from(let key): key
        case .all: Key([])
        }
    }

    /// The first key after the range; nil if it has no end. Do not use it for `.key`.
    var upperBound: Key? {
        switch self {
        case .between(_, let end): end
        case .prefix(let prefix): prefix.prefixEnd
        case .key, .from, .all: nil
        }
    }

    /// Whether `key` lies in the range.
    package func contains(_ key: Key) -> Bool {
        switch self {
        case .key(let only): key == only
        case .prefix(let prefix): key.bytes.starts(with: prefix.bytes)
        case .between(let first, let end): !key.precedes(first) && key.precedes(end)
        case .from(let first): !key.precedes(first)
        case .all: true
        }
    }

    /// Whether the range's key is empty, which is not valid.
    var isEmptyKey: Bool {
        switch self {
        case .key(let key): key.bytes.isEmpty
        case .between(let first, _), .from(let first): first.bytes.isEmpty
        // An empty prefix is valid: etcd's client sends it as a zero byte, which selects all keys.
        case .prefix, .all: false
        }
    }
}
