extension UnsafeBufferPointer<UInt8> {
    /// The offset at which the bytes of `part` first occur.
    fileprivate func firstOffset(of part: String) -> Int? {
        part.withBytes { wanted in
            guard let first = wanted.first else { return 0 }
            var start = 0
            while start <= count - wanted.count {
                if self[start] == first,
                    wanted.indices.allSatisfy({ self[start + $0] == wanted[$0] })
                {
                    return start
                }
                start += 1
            }
            return nil
        }
    }
}

extension [UInt8] {
    /// Whether the bytes of `part` occur.
    package func hasPart(_ part: String) -> Bool {
        withUnsafeBufferPointer { $0.firstOffset(of: part) != nil }
    }
}

extension String {
    /// Whether the bytes of `part` occur; many times faster than `contains`, which compares
    /// characters.
    package func hasPart(_ part: String) -> Bool {
        var text = self
        return text.withUTF8 { $0.firstOffset(of: part) != nil }
    }
}

extension StringProtocol {
    /// The parts before and after the first `separator`, which is compared by bytes.
    package func splitOnce(_ separator: String) -> (String, String)? {
        var text = String(self)
        return text.withUTF8 { bytes in
            bytes.firstOffset(of: separator).map { start in
                (
                    String(decoding: bytes[..<start], as: UTF8.self),
                    String(decoding: bytes[(start + separator.utf8.count)...], as: UTF8.self)
                )
            }
        }
    }
}
