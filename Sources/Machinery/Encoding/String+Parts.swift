extension String {
    /// The parts between `separator`s, or each code point if it is empty.
    ///
    /// It compares bytes: to Swift CR LF is one `Character`, in which `split` finds no `"\n"`.
    package func parts(between separator: String, omittingEmpty: Bool = false) -> [String] {
        guard let first = separator.utf8.first else { return unicodeScalars.map(String.init) }
        if separator.utf8.count == 1 { return parts(at: first, omittingEmpty: omittingEmpty) }
        return Array(utf8)
            .split(separator: Array(separator.utf8), omittingEmptySubsequences: omittingEmpty)
            .map { String(decoding: $0, as: UTF8.self) }
    }

    /// The usual case, many times faster than `split`.
    private func parts(at separator: UInt8, omittingEmpty: Bool) -> [String] {
        withBytes { bytes in
            var (parts, start) = ([String](), 0)
            parts.reserveCapacity(8)
            while start <= bytes.count {
                var end = start
                while end < bytes.count, bytes[end] != separator { end &+= 1 }
                if end > start || !omittingEmpty {
                    parts.append(
                        String(
                            decoding: UnsafeBufferPointer(rebasing: bytes[start..<end]),
                            as: UTF8.self))
                }
                start = end + 1
            }
            return parts
        }
    }
}
