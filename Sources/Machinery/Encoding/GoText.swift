/// Reads and writes text as Go's `strconv` does. Many upstream messages contain that package's wording.
package enum GoText {
    /// Why a text is not a number.
    package struct NumberError: Error {
        /// Go's message.
        package var text: String
    }

    /// Go's `strconv.ParseInt`: base 0 understands `0x`, `0o` and `0b`.
    package static func integer(_ text: String, base: Int) -> Result<Int64, NumberError> {
        var digits = text[...]
        var isNegative = false
        if let sign = digits.first, sign == "-" || sign == "+" {
            isNegative = sign == "-"
            digits = digits.dropFirst()
        }
        var radix = base
        if base == 0 {
            radix = 10
            for (prefix, meaning) in [("0x", 16), ("0X", 16), ("0b", 2), ("0o", 8)]
            where digits.hasPrefix(prefix) {
                radix = meaning
                digits = digits.dropFirst(2)
            }
        }
        let prefix = "strconv.ParseInt: parsing \(quoted(text)): "
        let isWellFormed =
            !digits.isEmpty && digits.utf8.allSatisfy { $0 < 128 }
            && digits.allSatisfy { ($0.hexDigitValue ?? .max) < radix }
        guard isWellFormed else { return .failure(NumberError(text: prefix + "invalid syntax")) }
        guard let number = Int64((isNegative ? "-" : "") + digits, radix: radix) else {
            return .failure(NumberError(text: prefix + "value out of range"))
        }
        return .success(number)
    }

    /// Go's `strconv.ParseBool`.
    package static func bool(_ text: String) -> Bool? {
        switch text {
        case "1", "t", "T", "true", "TRUE", "True": true
        case "0", "f", "F", "false", "FALSE", "False": false
        default: nil
        }
    }

    /// Go's `%q`: double quotes, and escapes for whatever does not print.
    package static func quoted(_ text: String) -> String {
        let isPlain = text.utf8.allSatisfy { 0x20..<0x7f ~= $0 && $0 != 0x22 && $0 != 0x5c }
        return String(joining: [
            "\"", isPlain ? text : text.unicodeScalars.map(escaped).joined(), "\"",
        ])
    }

    /// Go's `%q` of bytes that may not be UTF-8.
    package static func quoted(_ bytes: [UInt8]) -> String {
        var quoted = "\""
        var decoder = UTF8()
        var rest = bytes[...]
        while let first = rest.first {
            // Decode one scalar at a time. An invalid byte is written as \xNN.
            var iterator = rest.makeIterator()
            guard case .scalarValue(let scalar) = decoder.decode(&iterator),
                rest.starts(with: String(scalar).utf8)
            else {
                quoted += "\\x" + Hex.text(UInt64(first), width: 2)
                rest = rest.dropFirst()
                decoder = UTF8()
                continue
            }
            quoted += escaped(scalar)
            rest = rest.dropFirst(String(scalar).utf8.count)
            decoder = UTF8()
        }
        return quoted + "\""
    }

    private static func escaped(_ scalar: Unicode.Scalar) -> String {
        switch scalar {
        case "\"": return "\\\""
        case "\\": return "\\\\"
        case "\u{07}": return "\\a"
        case "\u{08}": return "\\b"
        case "\u{0c}": return "\\f"
        case "\n": return "\\n"
        case "\r": return "\\r"
        case "\t": return "\\t"
        case "\u{0b}": return "\\v"
        default: break
        }
        if isPrintable(scalar) { return String(scalar) }
        let (letter, width) =
            scalar.isASCII ? ("x", 2) : scalar.value > 0xffff ? ("U", 8) : ("u", 4)
        return "\\" + letter + Hex.text(scalar.value, width: width)
    }

    /// Like Go's `unicode.IsPrint`: the only printable white space is the ASCII space.
    package static func isPrintable(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.properties.generalCategory {
        case .control, .format, .surrogate, .privateUse, .unassigned, .lineSeparator,
            .paragraphSeparator:
            false
        case .spaceSeparator: scalar == " "
        default: true
        }
    }
}
