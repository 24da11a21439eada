extension Key {
    /// Whether the key comes before `other`, byte by byte.
    ///
    /// The same as `<`, over buffers: the index compares keys some fifteen times for each lookup.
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

    /// The first key after all those that begin with this one; nil if there is none.
    ///
    /// `/registry/pods/` ends at `/registry/pods0`, since `0` follows `/`.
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
        // etcd's client sends a zero byte for an empty prefix: all keys.
        case .prefix, .all: false
        }
    }
}
