package import FoundationEssentials

/// The error for a user's file that is not text in the expected encoding.
package struct UnreadableText: Error, Hashable, CustomStringConvertible {
    /// The file's name or path, as the user knows it.
    package let name: String
    /// Whether the file begins with the byte-order mark of UTF-16, as the files of Windows PowerShell do.
    package let isUTF16: Bool
    /// The first line that is not UTF-8, counted from 1; nil if the user has named another encoding.
    package let line: Int?

    /// - Parameter firstLine: The line number in the file at which `bytes` begin.
    package init(
        _ bytes: [UInt8], named name: String, encoding: String.Encoding = .utf8, firstLine: Int = 1
    ) {
        self.name = name
        isUTF16 = TextFile.hasUTF16Mark(bytes)
        let lines = bytes.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        let index = lines.firstIndex { String(validating: $0, as: UTF8.self) == nil }
        line = encoding == .utf8 ? index.map { $0 + firstLine } : nil
    }

    /// The cause and the remedy, without the file's name.
    package var reason: String {
        let cause =
            switch line {
            case nil: "it is not text in the encoding that was named"
            case _ where isUTF16: "it is UTF-16 text, not UTF-8"
            case let line?: "line \(line) is not UTF-8 text"
            }
        return cause + "; save the file as UTF-8 (choose the encoding in the editor's \"Save As\", "
            + "or \"CSV UTF-8\" in Excel)"
    }

    package var description: String { "\(name): \(reason)" }
}
