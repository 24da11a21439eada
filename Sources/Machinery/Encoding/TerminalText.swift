/// Escapes text from objects so that it is safe to print on a terminal.
///
/// Role names, annotations and messages may contain control characters. Without escaping, these characters would
/// recolour the terminal, move its cursor or overwrite earlier output.
///
/// Upstream: cli-runtime pkg/printers/terminal.go.
///
/// Upstream kubectl replaces only escapes and carriage returns in its output; Kubarium's kubectl replaces other control
/// characters too.
package enum TerminalText {
    /// Returns `text` with the escape character shown as `^[`, a carriage return as `\r` and a bell as `\x07`.
    ///
    /// Newlines and tabs stay.
    package static func escaped(_ text: String) -> String {
        guard text.utf8.contains(where: mayBeControl) else { return text }
        var result = ""
        for scalar in text.unicodeScalars {
            switch scalar {
            case "\n", "\t": result.unicodeScalars.append(scalar)
            case "\u{1B}": result += "^["
            case _ where scalar.properties.generalCategory == .control:
                result += GoText.quoted(String(scalar)).dropFirst().dropLast()
            default: result.unicodeScalars.append(scalar)
            }
        }
        return result
    }

    /// Whether a byte is a control character, or may begin a two-byte one (U+0080 to U+009F).
    private static func mayBeControl(_ byte: UInt8) -> Bool {
        byte < 0x20 && byte != 0x0A && byte != 0x09 || byte == 0x7F || byte == 0xC2
    }
}
