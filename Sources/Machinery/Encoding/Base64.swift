import FoundationEssentials

/// Base64 in the two alphabets of RFC 4648: standard for Secrets, URL-safe for tokens.
///
/// Encoding uses Foundation. Decoding imitates Go's decoder, because the simulated programs must accept the same input
/// as the real programs, and report the same offset for an error.
package enum Base64 {
    /// The standard alphabet, with padding.
    package static func encode(_ bytes: [UInt8]) -> String {
        Data(bytes).base64EncodedString()
    }

    /// Decodes padded base64; nil if `text` is invalid. Skips line breaks, as Go's decoder does.
    package static func decode(_ text: String) -> [UInt8]? {
        guard case .success(let bytes) = decoded(text) else { return nil }
        return bytes
    }

    /// The URL-safe alphabet without padding, as tokens use it.
    package static func encodeURL(_ bytes: [UInt8]) -> String {
        let digits = encode(bytes).utf8.prefix { $0 != UInt8(ascii: "=") }
        return String(decoding: digits.map(urlSafe), as: UTF8.self)
    }

    /// Decodes `text`; nil if it has padding or characters outside the URL-safe alphabet.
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
