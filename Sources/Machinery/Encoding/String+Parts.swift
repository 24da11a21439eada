extension String {
    /// The parts between `separator`s, or each code point if it is empty.
    ///
    /// It compares bytes: to Swift CR LF is one `Character`, in which `split` finds no `"\n"`.
    package func parts(between separator: String) -> [String] {
        guard !separator.isEmpty else { return unicodeScalars.map(String.init) }
        return Array(utf8).split(separator: Array(separator.utf8), omittingEmptySubsequences: false)
            .map { String(decoding: $0, as: UTF8.self) }
    }

    /// The parts between the ASCII character `separator`; many times faster than `split`.
    package func parts(at separator: Unicode.Scalar, omittingEmpty: Bool = false) -> [String] {
        var text = self
        return text.withUTF8 { bytes in
            let separator = UInt8(ascii: separator)
            var (parts, start) = ([String](), 0)
            parts.reserveCapacity(8)
            for end in 0...bytes.count where end == bytes.count || bytes[end] == separator {
                if end > start || !omittingEmpty {
                    let part = UnsafeBufferPointer(rebasing: bytes[start..<end])
                    parts.append(String(decoding: part, as: UTF8.self))
                }
                start = end + 1
            }
            return parts
        }
    }
}
