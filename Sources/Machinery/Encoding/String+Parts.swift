extension String {
    /// The text without `suffix` at its end. A text that does not end with `suffix` is unchanged.
    package func droppingSuffix(_ suffix: String) -> String {
        hasSuffix(suffix) ? String(dropLast(suffix.count)) : self
    }

    /// The parts between occurrences of `separator`. If `separator` is empty, each code point is one part.
    ///
    /// This compares bytes. Swift treats CR LF as one `Character`, so `split` would not find its `"\n"`.
    package func parts(between separator: String, omittingEmpty: Bool = false) -> [String] {
        guard let first = separator.utf8.first else { return unicodeScalars.map(String.init) }
        let rest = Array(separator.utf8.dropFirst())
        // This loop is many times faster than `split`.
        return withBytes { bytes in
            var parts = [String]()
            var start = 0
            parts.reserveCapacity(8)
            while start <= bytes.count {
                var end = start
                while end < bytes.count,
                    bytes[end] != first || !bytes[(end + 1)...].starts(with: rest)
                { end &+= 1 }
                if end > start || !omittingEmpty {
                    parts.append(
                        String(
                            decoding: UnsafeBufferPointer(rebasing: bytes[start..<end]),
                            as: UTF8.self))
                }
                start = end + 1 + rest.count
            }
            return parts
        }
    }
}
