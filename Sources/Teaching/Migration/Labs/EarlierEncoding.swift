import Encoding
import FoundationEssentials

/// Reads a text file in the encoding that releases up to 5 would have chosen for it.
///
/// `course add` of those releases accepted UTF-16, GB 18030 and Windows-1252, and stored the bytes
/// unchanged.
enum EarlierEncoding {
    private static let gb18030 = String.Encoding(rawValue: 0x8000_0632)

    static func text(_ bytes: [UInt8]) -> String {
        let codePages: [String.Encoding] =
            looksChinese(bytes) ? [gb18030, .windowsCP1252] : [.windowsCP1252, gb18030]
        for encoding in [unicodeEncoding(of: bytes)] + codePages {
            if let text = TextFile.decode(bytes, encoding: encoding) { return text }
        }
        return TextFile.lossyText(bytes)
    }

    /// Returns UTF-16 if the file begins with a UTF-16 byte-order mark, or with an ASCII character
    /// encoded in UTF-16. Returns UTF-8 otherwise.
    private static func unicodeEncoding(of bytes: [UInt8]) -> String.Encoding {
        if TextFile.hasUTF16Mark(bytes) { return .utf16 }
        guard bytes.count > 1, (bytes[0] == 0) != (bytes[1] == 0) else { return .utf8 }
        return bytes[0] == 0 ? .utf16BigEndian : .utf16LittleEndian
    }

    /// Whether most non-ASCII bytes come in pairs, as in Chinese characters (`D6 D0`).
    ///
    /// In a Western text, such a byte usually stands alone between letters (`M FC l l e r`).
    private static func looksChinese(_ bytes: [UInt8]) -> Bool {
        let runs = bytes.split { $0 < 0x80 }.map(\.count)
        let pairs = runs.reduce(0) { $0 + $1 / 2 }
        return pairs > runs.count { !$0.isMultiple(of: 2) }
    }
}
