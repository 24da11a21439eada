import Encoding

/// How jq writes JSON.
package struct JSONStyle: Sendable {
    /// The indentation of one level; empty for compact output on one line.
    package var indent = ""
    package var sortsKeys = false
    package var isASCII = false
    package var isColored = false

    package init() {}

    package func text(of value: JQValue) -> String {
        var text = ""
        write(value, "\n", into: &text)
        return text
    }

    private func painted(_ text: String, _ color: String) -> String {
        isColored ? "\u{1b}[\(color)m\(text)\u{1b}[0m" : text
    }

    private func write(_ value: JQValue, _ margin: String, into text: inout String) {
        switch value {
        case .null: text += painted("null", "0;90")
        case .bool(let flag): text += painted(String(flag), "0;39")
        case .number(let number, let literal):
            text += painted(
                literal.flatMap(Self.canonical) ?? Self.text(of: number),
                number.isNaN ? "0;90" : "0;39")
        case .string(let string): text += painted(quoted(string), "0;32")
        case .array(let items, _):
            write(items.map { (nil, $0) }, between: ("[", "]"), margin, into: &text)
        case .object(let members, _):
            write(
                (sortsKeys ? members.sorted : members.pairs).map { ($0.name, $0.value) },
                between: ("{", "}"), margin, into: &text)
        }
    }

    private func write(
        _ entries: [(String?, JQValue)], between marks: (String, String), _ margin: String,
        into text: inout String
    ) {
        guard !entries.isEmpty else { return text += painted(marks.0 + marks.1, "1;39") }
        for (index, (name, value)) in entries.enumerated() {
            text +=
                painted(index == 0 ? marks.0 : ",", "1;39")
                + (indent.isEmpty ? "" : margin + indent)
            if let name {
                text +=
                    painted(quoted(name), "1;34") + painted(":", "1;39")
                    + (indent.isEmpty ? "" : " ")
            }
            write(value, margin + indent, into: &text)
        }
        text += (indent.isEmpty ? "" : margin) + painted(marks.1, "1;39")
    }

    private func quoted(_ text: String) -> String {
        var result = "\""
        for scalar in text.unicodeScalars {
            switch scalar.value {
            case 34, 92: result += "\\\(scalar)"
            case 8, 9, 10, 12, 13:
                result += ["\\b", "\\t", "\\n", "", "\\f", "\\r"][Int(scalar.value) - 8]
            case let code where code < 32 || code == 127 || code > 127 && isASCII:
                result += scalar.utf16.map { "\\u" + Hex.text($0, width: 4) }.joined()
            default: result.unicodeScalars.append(scalar)
            }
        }
        return result + "\""
    }

    /// Returns the digits of a decimal number without leading zeros, and the power of ten of the last digit.
    private static func digits(of text: String) -> (digits: String, exponent: Int)? {
        let parts = text.drop { $0 == "-" || $0 == "+" }.lowercased().split(separator: "e")
        guard let mantissa = parts.first, mantissa.allSatisfy({ $0.isNumber || $0 == "." }),
            let exponent = parts.count > 1 ? Int32(parts[1]) : 0
        else { return nil }
        let digits = mantissa.filter(\.isNumber).drop { $0 == "0" }
        return (
            digits.isEmpty ? "0" : String(digits),
            Int(exponent) - mantissa.drop { $0 != "." }.dropFirst().count
        )
    }

    private static func plain(_ digits: String, _ exponent: Int) -> String {
        if exponent >= 0 { return digits + String(repeating: "0", count: exponent) }
        let all = String(repeating: "0", count: max(0, 1 - exponent - digits.count)) + digits
        return all.dropLast(-exponent) + "." + all.suffix(-exponent)
    }

    private static func pointed(_ digits: String) -> String { plain(digits, 1 - digits.count) }

    /// Formats an input number as jq prints it. Source: General Decimal Arithmetic, to-scientific-string.
    private static func canonical(_ literal: String) -> String? {
        guard let (digits, exponent) = digits(of: literal) else { return nil }
        let first = exponent + digits.count - 1
        return (literal.hasPrefix("-") ? "-" : "")
            + (exponent <= 0 && first >= -6
                ? plain(digits, exponent)
                : pointed(digits) + (first < 0 ? "E" : "E+") + String(first))
    }

    /// The shortest text that parses back to `number`.
    static func text(of number: Double) -> String {
        if number.isNaN { return "null" }
        if number != 0, abs(number) < 1e15, let whole = Int(exactly: number) {
            return String(whole)
        }
        guard
            var (digits, exponent) = digits(
                of: min(abs(number), .greatestFiniteMagnitude).description)
        else { return "null" }
        while digits.count > 1, digits.last == "0" {
            digits = String(digits.dropLast())
            exponent += 1
        }
        let sign = number.sign == .minus ? "-" : ""
        let first = exponent + digits.count - 1
        if number == 0 { return sign + "0" }
        if first >= -4, exponent <= 15 { return sign + plain(digits, exponent) }
        return sign + pointed(digits) + (first < 0 ? "e-" : "e+") + (abs(first) < 10 ? "0" : "")
            + String(abs(first))
    }
}

extension JQValue {
    package var json: String { JSONStyle().text(of: self) }

    /// The text of a string, or the JSON of any other value.
    package var plain: String { text ?? json }

    /// The start of the JSON text, for a message.
    var brief: String {
        let json = json
        guard json.utf8.count > 29 else { return json }
        return String(decoding: json.utf8.prefix(25), as: UTF8.self) + "..."
            + (number == nil ? json.suffix(1) : "")
    }

    /// The type and the start of the value, for error messages: `string ("a")`.
    var described: String { "\(type) (\(brief))" }
}
