/// Compares, hashes and builds strings by their bytes. `String` itself would normalize them first,
/// which is slower and is not what Go and Linux do.
extension String {
    /// Unlike `==`, this distinguishes `é` from `e` with a combining accent.
    @inline(__always) @inlinable package func hasSameBytes(as other: String) -> Bool {
        // Fast path: copies of a string are identical, and so are nearly all equal short strings.
        _isIdentical(to: other) || utf8.count == other.utf8.count && isEqual(toEquallyLong: other)
    }

    @inline(never) @usableFromInline func isEqual(toEquallyLong other: String) -> Bool {
        withBytes { own in other.withBytes(own.isEqual(to:)) }
    }

    /// Compares by bytes, like `<` in Go.
    @inlinable package func precedesByBytes(_ other: String) -> Bool {
        withBytes { own in other.withBytes(own.precedes) }
    }

    /// The position in `range` for which the closure `name` returns an identical string. The names must be distinct.
    @inlinable package func position(in range: Range<Int>, of name: (Int) -> String) -> Int? {
        for position in range where name(position)._isIdentical(to: self) { return position }
        return withBytes { own in
            // Compare the lengths first: that rules out most names without reading their bytes.
            for position in range where name(position).utf8.count == own.count {
                if name(position).withBytes(own.isEqual(to:)) { return position }
            }
            return nil
        }
    }

    /// A hash of the bytes that is the same in every process.
    @inlinable package var byteHash: UInt64 {
        withBytes { bytes in
            var hash = UInt64(0)
            var start = 0
            while start < Swift.max(16, bytes.count) {
                hash = Self.mix(hash, bytes.word(at: start))
                start &+= 8
            }
            return hash
        }
    }

    @inlinable static func mix(_ hash: UInt64, _ word: UInt64) -> UInt64 {
        let product = (hash ^ word).multipliedFullWidth(by: 0x9E37_79B9_7F4A_7C15)
        return (product.high ^ product.low) &+ 1
    }

    /// Concatenates `parts` with at most one allocation; `+` may need one for each part.
    package init(joining parts: [String], each prefix: UInt8? = nil) {
        let count = parts.reduce(prefix == nil ? 0 : parts.count) { $0 + $1.utf8.count }
        self.init(unsafeUninitializedCapacity: count) { text in
            var end = 0
            for part in parts {
                if let prefix {
                    text[end] = prefix
                    end += 1
                }
                end = part.withBytes { text[end...].initialize(fromContentsOf: $0) }
            }
            return end
        }
    }

    /// As `withUTF8`, without the copy that a mutating method needs.
    @inline(__always) @inlinable
    package func withBytes<Result>(_ body: (UnsafeBufferPointer<UInt8>) -> Result) -> Result {
        guard let result = utf8.withContiguousStorageIfAvailable(body) else {
            preconditionFailure("on Linux every string is contiguous")
        }
        return result
    }
}

extension UnsafeBufferPointer<UInt8> {
    /// Whether the bytes equal those of `other`, which must have the same length.
    @inline(__always) @inlinable
    func isEqual(to other: Self) -> Bool {
        if baseAddress == other.baseAddress { return true }
        var start = 0
        while start < count {
            if word(at: start) != other.word(at: start) { return false }
            start &+= 8
        }
        return true
    }

    /// Whether this buffer sorts first in byte order.
    @inline(__always) @inlinable
    func precedes(_ other: Self) -> Bool {
        var start = 0
        while start < Swift.min(count, other.count) {
            let own = word(at: start)
            let its = other.word(at: start)
            if own != its { return own.byteSwapped < its.byteSwapped }
            start &+= 8
        }
        return count < other.count
    }

    /// The eight bytes at `start` as a little-endian number, padded with zeros beyond the end.
    @inline(__always) @inlinable
    package func word(at start: Int) -> UInt64 {
        guard start < count, let base = UnsafeRawPointer(baseAddress) else { return 0 }
        func load<Word: FixedWidthInteger & BitwiseCopyable>(_: Word.Type, at offset: Int) -> UInt64
        {
            let word = base.loadUnaligned(fromByteOffset: offset, as: Word.self)
            return UInt64(truncatingIfNeeded: Word(littleEndian: word))
        }
        // Near the end, use overlapping loads, so that no load reads out of bounds.
        let left = count &- start
        if left >= 8 { return load(UInt64.self, at: start) }
        if left >= 4 {
            return load(UInt32.self, at: start) | load(UInt32.self, at: count &- 4)
                &<< (8 &* (left &- 4))
        }
        let middle = left &>> 1
        return load(UInt8.self, at: start) | load(UInt8.self, at: start &+ middle) &<< (8 &* middle)
            | load(UInt8.self, at: count &- 1) &<< (8 &* (left &- 1))
    }
}
