package import FoundationEssentials

/// Turns the bytes of a file into text, and text into lines.
///
/// Text files are UTF-8. A byte-order mark (Windows Notepad, Excel's "CSV UTF-8") and CR LF line
/// ends make no difference. The encoding is never guessed.
package enum TextFile {
    /// The text of a user's file, without a byte-order mark.
    ///
    /// - Parameter name: What the error calls the file.
    /// - Throws: If the bytes are not text in `encoding`. The error says how to save the file.
    package static func text(
        _ bytes: [UInt8], named name: String, encoding: String.Encoding = .utf8
    ) throws(UnreadableText) -> String {
        guard let text = decode(bytes, encoding: encoding) else {
            throw UnreadableText(bytes, named: name, encoding: encoding)
        }
        return text
    }

    /// The text in `bytes`, without a byte-order mark; nil if they are not text in `encoding`.
    package static func decode(_ bytes: [UInt8], encoding: String.Encoding = .utf8) -> String? {
        String(data: Data(bytes), encoding: encoding).map(withoutByteOrderMark)
    }

    /// UTF-8 text without a byte-order mark, with U+FFFD for each invalid sequence.
    ///
    /// Use this for the files of simulated machines and for files that Kubarium has written.
    package static func lossyText(_ bytes: [UInt8]) -> String {
        withoutByteOrderMark(String(decoding: bytes, as: UTF8.self))
    }

    /// Whether `bytes` begin with the byte-order mark of UTF-16, in either byte order.
    package static func hasUTF16Mark(_ bytes: [UInt8]) -> Bool {
        bytes.starts(with: [0xFF, 0xFE]) || bytes.starts(with: [0xFE, 0xFF])
    }

    /// The lines of `text` without their line ends; a final line end does not start another line.
    ///
    /// Lines end with LF or CR LF. A lone CR ends a line only if the text has no LF, as in old spreadsheet files;
    /// otherwise the CR is part of terminal output. Do not split with `split(separator: "\n")`: Swift treats CR LF as
    /// one `Character`, which is not equal to `"\n"`.
    package static func lines(_ text: some StringProtocol) -> [Substring] {
        let text = Substring(text)
        let bytes = text.utf8
        let end = bytes.contains(UInt8(ascii: "\n")) ? UInt8(ascii: "\n") : UInt8(ascii: "\r")
        var lines = bytes.split(separator: end, omittingEmptySubsequences: false).map { line in
            Substring(line.last == UInt8(ascii: "\r") ? line.dropLast() : line)
        }
        if lines.last?.isEmpty == true { lines.removeLast() }
        return lines
    }

    private static func withoutByteOrderMark(_ text: String) -> String {
        let scalars = text.unicodeScalars
        return scalars.first == "\u{FEFF}" ? String(Substring(scalars.dropFirst())) : text
    }
}
