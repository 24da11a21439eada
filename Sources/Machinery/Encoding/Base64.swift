/// Base64 in the two alphabets of RFC 4648: standard for Secrets, URL-safe for tokens.
package enum Base64 {
    private static let alphabet = Array(
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/".utf8)

    /// With padding.
    package static func encode(_ bytes: [UInt8]) -> String {
        String(unsafeUninitializedCapacity: (bytes.count + 2) / 3 * 4) { [alphabet] text in
            for start in stride(from: 0, to: bytes.count, by: 3) {
                let count = min(3, bytes.count - start)
                var bits = 0
                for place in 0..<count { bits |= Int(bytes[start + place]) << (16 - 8 * place) }
                for place in 0..<4 {
                    text[start / 3 * 4 + place] =
                        place <= count ? alphabet[bits >> (18 - 6 * place) & 63] : UInt8(ascii: "=")
                }
            }
            return (bytes.count + 2) / 3 * 4
        }
    }

    /// Nil if `text` is not base64 with padding; line breaks are skipped, as Go's decoder does.
    package static func decode(_ text: String) -> [UInt8]? {
        guard case .success(let bytes) = decoded(text) else { return nil }
        return bytes
    }

    /// The URL-safe alphabet without padding, as tokens use it.
    package static func encodeURL(_ bytes: [UInt8]) -> String {
        encode(bytes).withBytes { standard in
            String(unsafeUninitializedCapacity: standard.count) { text in
                let count = (bytes.count * 4 + 2) / 3
                for index in 0..<count { text[index] = urlSafe(standard[index]) }
                return count
            }
        }
    }

    /// Nil if `text` is not of the URL-safe alphabet, or is padded.
    package static func decodeURL(_ text: Substring) -> [UInt8]? {
        guard !text.utf8.contains(where: { "+/=\r\n".utf8.contains($0) }) else { return nil }
        var standard = text.utf8.map(standard)
        while standard.count % 4 != 0 { standard.append(UInt8(ascii: "=")) }
        return decode(String(decoding: standard, as: UTF8.self))
    }

    private static func urlSafe(_ byte: UInt8) -> UInt8 {
        switch byte {
        case UInt8(ascii: "+"): UInt8(ascii: "-")
        case UInt8(ascii: "/"): UInt8(ascii: "_")
        default: byte
        }
    }

    private static func standard(_ byte: UInt8) -> UInt8 {
        switch byte {
        case UInt8(ascii: "-"): UInt8(ascii: "+")
        case UInt8(ascii: "_"): UInt8(ascii: "/")
        default: byte
        }
    }
}
