import Encoding

/// The text form of keys and certificates (RFC 7468).
package enum PEM {
    /// Lines of 64 characters between `-----BEGIN type-----` and `-----END type-----`.
    package static func encode(_ der: [UInt8], as type: String) -> String {
        var text = "-----BEGIN \(type)-----\n"
        for start in stride(from: 0, to: der.count, by: 48) {
            text += Base64.encode(Array(der[start...].prefix(48))) + "\n"
        }
        return text + "-----END \(type)-----\n"
    }

    /// The contents of all blocks of `type` in `text`, in order; damaged ones are left out.
    package static func decode(_ text: String, type: String) -> [[UInt8]] {
        var blocks: [[UInt8]] = []
        var body: String?
        let begin = "-----BEGIN \(type)-----"
        let end = "-----END \(type)-----"
        for line in TextFile.lines(text) {
            if line.hasPrefix(begin) {
                body = ""
            } else if line.hasPrefix(end) {
                if let text = body, let bytes = Self.bytes(of: text) { blocks.append(bytes) }
                body = nil
            } else {
                body?.append(contentsOf: line)
            }
        }
        return blocks
    }

    /// Decodes the body. Filters out blanks only when necessary, because iterating over characters is slow.
    private static func bytes(of body: String) -> [UInt8]? {
        Base64.decode(body) ?? Base64.decode(body.filter { !$0.isWhitespace })
    }

    /// The 32 bytes of an Ed25519 key in PKCS #8 PEM text; nil for any other key.
    package static func ed25519PrivateKey(_ text: String) -> [UInt8]? {
        guard let der = decode(text, type: "PRIVATE KEY").first, der.count == 48 else { return nil }
        return Array(der.suffix(32))
    }
}
