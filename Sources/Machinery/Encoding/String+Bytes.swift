#if !os(Linux) || !_pointerBitWidth(_64) || !_endian(little)
    #error("String+Bytes.swift knows the layout of String only on 64-bit Linux")
#elseif canImport(Musl)
    import Musl
#else
    import Glibc
#endif

/// Compares, hashes and builds strings by their bytes, several times faster than `String` does.
///
/// A `String` is two words. Up to 15 bytes lie in the words themselves, followed by zeros, and most
/// field and file names are that short:
/// ```
///   "metadata"             low: m e t a d a t a    high: 0 0 0 0 0 0 0, count and flags
///   "creationTimestamp"    low: count and flags    high: address and flags
/// ```
/// The layout has not changed since Swift 5, and `StringBytesTests` checks it.
extension String {
    @inlinable var words: (low: UInt64, high: UInt64) {
        unsafeBitCast(self, to: (UInt64, UInt64).self)
    }

    /// The bit of the high word that marks a string whose bytes lie in its words.
    @inlinable static var inlineFlag: UInt64 { 1 << 61 }

    /// The bytes of a short ASCII string, followed by zeros; nil for any other string.
    @inlinable package var inlineASCII: (low: UInt64, high: UInt64, count: Int)? {
        let (low, high) = words
        guard high >> 60 == 0xE else { return nil }
        return (low, high & (.max >> 8), Int(truncatingIfNeeded: high >> 56 & 15))
    }

    /// Unlike `==`, this tells `é` from `e` with a combining accent, as Go and Linux do.
    @inlinable package func hasSameBytes(as other: String) -> Bool {
        let (own, its) = (words, other.words)
        if own.low == its.low, own.high == its.high { return true }
        if own.high & its.high & Self.inlineFlag != 0 { return false }
        return utf8.count == other.utf8.count && hasSameBytes(asStored: other)
    }

    /// As `<` in Go: by the bytes, where Swift's would normalize both strings first.
    @inlinable package func precedesByBytes(_ other: String) -> Bool {
        guard let own = inlineASCII, let its = other.inlineASCII else {
            return precedesByBytes(stored: other)
        }
        if own.low != its.low { return own.low.byteSwapped < its.low.byteSwapped }
        if own.high != its.high { return own.high.byteSwapped < its.high.byteSwapped }
        return own.count < its.count
    }

    @inline(never) @usableFromInline @_effects(releasenone)
    func precedesByBytes(stored other: String) -> Bool {
        withBytes { own in
            other.withBytes { its in
                guard let left = own.baseAddress, let right = its.baseAddress else {
                    return own.count < its.count
                }
                let order = memcmp(left, right, Swift.min(own.count, its.count))
                return order == 0 ? own.count < its.count : order < 0
            }
        }
    }

    /// The first of the positions `range` for which `name` returns these bytes.
    @inlinable package func firstPosition(in range: Range<Int>, of name: (Int) -> String) -> Int? {
        // The low word rules out nearly all others: it has the first bytes, or else the count.
        let (low, high) = words
        let isInline = high & Self.inlineFlag != 0
        let count = UInt32(truncatingIfNeeded: isInline ? high >> 56 & 15 : low)
        let isShortOnHeap = !isInline && count < 16
        for position in range {
            let other = name(position).words
            if other.low == low, other.high == high { return position }
            if UInt32(truncatingIfNeeded: other.low) == count || isShortOnHeap,
                hasSameBytes(asStored: name(position))
            {
                return position
            }
        }
        return nil
    }

    /// The slow case, for when one of the two may lie on the heap.
    @inline(never) @usableFromInline @_effects(releasenone)
    func hasSameBytes(asStored other: String) -> Bool {
        withBytes { own in
            other.withBytes { its in
                guard own.count == its.count else { return false }
                guard let left = own.baseAddress, let right = its.baseAddress else { return true }
                return memcmp(left, right, own.count) == 0
            }
        }
    }

    /// A hash of the bytes that is the same in every process.
    @inlinable package var byteHash: UInt64 {
        let (low, high) = words
        guard high & Self.inlineFlag != 0 else { return storedByteHash }
        return Self.mix(Self.mix(0, low), high & (.max >> 8))
    }

    /// A short string may lie on the heap, too, and must get the hash of its inline form.
    @usableFromInline var storedByteHash: UInt64 {
        withBytes { bytes in
            var (hash, start) = (UInt64(0), 0)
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

    /// As `String(decoding:as:)` for UTF-8.
    package init(utf8 bytes: UnsafeBufferPointer<UInt8>) {
        if bytes.count < 16 {
            let (low, high) = (bytes.word(at: 0), bytes.word(at: 8))
            if (low | high) & 0x8080_8080_8080_8080 == 0 {
                let last = 0xE0 | UInt64(bytes.count)
                self = unsafeBitCast((low, high | last << 56), to: String.self)
                return
            }
        }
        self.init(decoding: bytes, as: UTF8.self)
    }

    /// All `parts` in a row, with one allocation at most; `+` may need one for each part.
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
    /// The eight bytes from `start` on, with zeros for those beyond the end.
    @inline(__always) @inlinable
    package func word(at start: Int) -> UInt64 {
        guard start < count, let base = UnsafeRawPointer(baseAddress) else { return 0 }
        func load<Word: FixedWidthInteger & BitwiseCopyable>(_: Word.Type, at offset: Int) -> UInt64
        {
            UInt64(truncatingIfNeeded: base.loadUnaligned(fromByteOffset: offset, as: Word.self))
        }
        // Near the end, loads overlap so that none reads beyond it.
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
