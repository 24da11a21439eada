import API
import Encoding

/// `fmt.Sprintf`.
struct GoFormat {
    private var flags = ""
    private var width = 0
    private var precision: Int?
    private let verb: Character

    /// Formats `datum` with `verb`. For an unknown verb, the result shows the type of each part of `datum`.
    static func text(of datum: Datum, verb: Character) throws -> String {
        try datum.checkSize()
        return GoFormat(verb: verb).text(datum)
    }

    private init(verb: Character) { self.verb = verb }

    static func text(_ format: String, _ arguments: [Datum]) throws -> String {
        var cursor = TextCursor(format)
        var next = 0
        var result = ""
        var isIndexed = false
        for argument in arguments { try argument.checkSize() }
        while true {
            result += cursor.take(upTo: "%")
            guard cursor.take("%") else { break }
            let flags = cursor.take(while: "-+0# ".contains)
            func number() -> Int {
                guard cursor.take("*") else {
                    return Int(cursor.take(while: \.isNumber).prefix(4)) ?? 0
                }
                next += 1
                return max(0, min(arguments.dropFirst(next - 1).first?.integer ?? 0, 9999))
            }
            let width = number()
            let precision = cursor.take(".") ? number() : nil
            if cursor.take("[") {
                next = max(1, Int(cursor.take(upTo: "]").prefix(4)) ?? 1) - 1
                isIndexed = true
                cursor.advance()
            }
            guard !cursor.isAtEnd else { return result + "%!(NOVERB)" }
            var directive = GoFormat(verb: cursor.peek())
            directive.flags = flags
            directive.width = width
            directive.precision = precision
            cursor.advance()
            if "bpUEG".contains(directive.verb) && arguments.dropFirst(next).first?.integer == nil
                || flags.contains("#") && directive.verb == "v"
            {
                throw TemplateError(
                    "the verb %\(flags)\(directive.verb) is not supported by Kubarium")
            }
            result +=
                directive.verb == "%"
                ? "%"
                : next < arguments.count
                    ? directive.text(arguments[next]) : "%!\(directive.verb)(MISSING)"
            next += directive.verb == "%" ? 0 : 1
            guard result.utf8.count <= WorkBudget.valueBytes else {
                throw TemplateError("the text is too long")
            }
        }
        guard !isIndexed, next < arguments.count else { return result }
        return result + "%!(EXTRA "
            + (try arguments[next...].map {
                $0.isNil ? "<nil>" : "\($0.typeName)=\(try $0.printed())"
            }).joined(separator: ", ") + ")"
    }

    private func text(_ datum: Datum, isInside: Bool = false) -> String {
        switch (verb, datum.content) {
        case ("T", _): return padded(datum.typeName)
        case (_, .list(let items)):
            return "[" + items.map { text($0, isInside: true) }.joined(separator: " ") + "]"
        case (_, .map(let map)):
            return "map["
                + map.sorted.map { text(.string($0)) + ":" + text($1, isInside: true) }.joined(
                    separator: " ") + "]"
        case (_, .none), (_, .null):
            return verb == "v" || isInside ? padded("<nil>") : "%!\(verb)(<nil>)"
        case (_, .object(let object)): return text(.string(object.text))
        case ("v", .bool(let flag)), ("t", .bool(let flag)): return padded(String(flag))
        case ("v", .string(let text)), ("s", .string(let text)):
            return padded(String(text.unicodeScalars.prefix(precision ?? .max)))
        case ("q", .string(let text)): return padded(GoText.quoted(text))
        case ("x", .string(let text)): return padded(Hex.text(text.utf8))
        case ("X", .string(let text)): return padded(Hex.text(text.utf8).uppercased())
        case ("v", .float(let number)), ("g", .float(let number)):
            return signed(GoNumber.general(abs(number)), number < 0)
        case ("f", .float(let number)):
            return signed(GoNumber.fixed(abs(number), digits: min(precision ?? 6, 60)), number < 0)
        case ("e", .float(let number)) where number.isFinite:
            var mantissa = abs(number)
            var exponent = 0
            while mantissa >= 10 {
                mantissa = mantissa / 10
                exponent += 1
            }
            while mantissa > 0, mantissa < 1 {
                mantissa = mantissa * 10
                exponent -= 1
            }
            let power =
                (exponent < 0 ? "e-" : "e+") + (abs(exponent) < 10 ? "0" : "")
                + String(abs(exponent))
            return signed(
                GoNumber.fixed(mantissa, digits: min(precision ?? 6, 60)) + power, number < 0)
        default:
            if let number = datum.integer, let text = integer(number) { return text }
            return "%!\(verb)(\(datum.typeName)=\(GoFormat(verb: "v").text(datum)))"
        }
    }

    private func integer(_ number: Int) -> String? {
        let character = String(Unicode.Scalar(UInt32(clamping: number)) ?? "\u{FFFD}")
        if verb == "c" || verb == "q" {
            return padded(
                verb == "c"
                    ? character : "'" + GoText.quoted(character).dropFirst().dropLast() + "'")
        }
        guard let radix = ["v": 10, "d": 10, "b": 2, "o": 8, "x": 16, "X": 16][verb] else {
            return nil
        }
        let digits = String(number.magnitude, radix: radix, uppercase: verb == "X")
        let mark = flags.contains("#") ? [8: "0", 16: "0\(verb)"][radix] ?? "" : ""
        return signed(
            mark + String(repeating: "0", count: max(0, (precision ?? 0) - digits.count)) + digits,
            number < 0)
    }

    private func signed(_ digits: String, _ isNegative: Bool) -> String {
        let sign =
            isNegative
            ? "-" : flags.contains("+") && verb != "v" ? "+" : flags.contains(" ") ? " " : ""
        let zeros =
            flags.contains("0") && !flags.contains("-")
            ? max(0, width - sign.count - digits.count) : 0
        return padded(sign + String(repeating: "0", count: zeros) + digits)
    }

    private func padded(_ text: String) -> String {
        guard width > 0 else { return text }
        let fill = String(
            repeating: flags.contains("0") && !flags.contains("-") ? "0" : " ",
            count: max(0, width - text.unicodeScalars.count))
        return flags.contains("-") ? text + fill : fill + text
    }
}
