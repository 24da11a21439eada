/// Quotes words so that a shell reads them back unchanged.
enum Quoting {
    static func ifNeeded(_ word: String) -> String {
        let isPlain =
            !word.isEmpty
            && word.utf8.allSatisfy {
                $0.isNamePart || $0 >= 128 || "-+=./:,@%^".utf8.contains($0)
            }
        return isPlain ? word : single(word)
    }

    /// Quotes like bash's `printf %q`: with backslashes, or as `$'...'` if there are control characters.
    static func escaped(_ word: String) -> String {
        guard word.utf8.contains(where: { $0 < 32 || $0 == 127 }) else {
            return word.isEmpty
                ? "''"
                : word.enumerated().map {
                    (" !\"$&'()*,;<>?[\\]^`{|}".contains($1) || $0 == 0 && "#~".contains($1)
                        ? "\\" : "") + String($1)
                }.joined()
        }
        let names: [UInt8: String] = [
            7: "a", 8: "b", 9: "t", 10: "n", 11: "v", 12: "f", 13: "r", 27: "E", 39: "'", 92: "\\",
        ]
        return "$'"
            + text(
                word.utf8.flatMap { byte in
                    (names[byte]
                        ?? (byte < 32 || byte == 127 ? String(byte, radix: 8).zeroPadded(3) : nil))
                        .map { ("\\" + $0).bytes } ?? [byte]
                }) + "'"
    }

    /// The word in double quotes, as `declare -p` shows a value.
    static func double(_ word: String) -> String {
        word.utf8.contains { $0 < 32 }
            ? escaped(word)
            : "\"" + word.map { ("\"$`\\".contains($0) ? "\\" : "") + String($0) }.joined() + "\""
    }

    /// The word in single quotes.
    static func single(_ word: String) -> String {
        "'"
            + word.split(separator: "'", omittingEmptySubsequences: false)
            .joined(separator: "'\\''") + "'"
    }
}
