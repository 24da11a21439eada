/// The syntax tree of an awk program: rules, statements, expressions.
struct AwkScript: Sendable {
    /// `pattern { action }`. Either part may be missing; the default action prints the line.
    struct Rule: Sendable {
        var pattern: Pattern
        var action: [Statement]
    }

    enum Pattern: Sendable {
        case begin, end, always
        case condition(Expression)
        /// Selects the lines from a match of the first expression to a match of the second.
        case range(Expression, Expression)
    }

    indirect enum Statement: Sendable {
        case expression(Expression)
        case print([Expression], Target?)
        case printf([Expression], Target?)
        case block([Statement])
        case choice(Expression, Statement, otherwise: Statement?)
        case loop(start: Statement?, while: Expression?, step: Statement?, body: Statement)
        case repeating(Statement, while: Expression)
        case each(String, in: String, Statement)
        case delete(String, [Expression]?)
        case leave(Jump)
        case exit(Expression?)
        case result(Expression?)
    }

    /// Where `print` writes, or `getline` reads.
    struct Target: Sendable {
        enum Kind: String, Sendable { case write = ">", append = ">>", read = "<", command = "|" }

        var kind: Kind
        var name: Expression
    }

    enum Jump: Sendable { case next, nextFile, `break`, `continue` }

    indirect enum Expression: Sendable {
        case number(Double)
        case string(String)
        case pattern(String)
        case variable(String)
        case field(Expression)
        case element(String, [Expression])
        case assign(Expression, Binary?, Expression)
        /// `++x` gives the new value, `x++` the old one.
        case step(Expression, by: Double, givesOld: Bool)
        case binary(Binary, Expression, Expression)
        case negate(Expression)
        case not(Expression)
        case choice(Expression, Expression, Expression)
        case contains(String, [Expression])
        case call(String, [Expression])
        /// `getline [place] [< file]` and `command | getline [place]`.
        case read(into: Expression?, from: Target?)
    }

    enum Binary: Sendable {
        case add, subtract, multiply, divide, remainder, power, join
        case less, lessOrEqual, equal, notEqual, greater, greaterOrEqual
        case matches, matchesNot, and, or
    }

    var rules: [Rule] = []
    var functions: [String: (parameters: [String], body: [Statement])] = [:]
}

/// An awk value. Values read from input can be both a string and a number.
enum AwkValue: Sendable {
    case number(Double)
    case string(String)
    /// Input that may be a number: `$1`, `-v x=1`.
    case input(String)
    case missing

    /// The number that the text begins with; 0 if it begins with none.
    var number: Double {
        switch self {
        case .number(let value): value
        case .string(let text), .input(let text): Self.prefix(text).value
        case .missing: 0
        }
    }

    /// The integer part, clamped to fit an `Int`; 0 for NaN.
    var whole: Int {
        let value = number
        return value.isNaN ? 0 : Int(min(max(value, -9e18), 9e18))
    }

    var text: String { text(format: "%.6g") }

    /// The value as a string. A number that is not an integer is printed with `format`.
    func text(format: @autoclosure () -> String) -> String {
        switch self {
        case .number(let value):
            Int(exactly: value).map(String.init)
                ?? Userland.text(
                    PrintfFormat(value == value.rounded() ? "%.0f" : format(), [String(value)])
                        .output)
        case .string(let text), .input(let text): text
        case .missing: ""
        }
    }

    /// Whether the value is compared as a number.
    var isNumeric: Bool {
        switch self {
        case .number, .missing: true
        case .string: false
        case .input(let text): Self.prefix(text).isWhole
        }
    }

    var isTrue: Bool {
        switch self {
        case .number(let value): value != 0
        case .string(let text): !text.isEmpty
        case .input(let text): isNumeric ? number != 0 : !text.isEmpty
        case .missing: false
        }
    }

    private static func prefix(_ text: String) -> (value: Double, isWhole: Bool) {
        let bytes = text.utf8.drop(while: \.isSpace)
        var end = bytes.startIndex
        var hasDigits = false
        var hasPoint = false
        while end < bytes.endIndex {
            let byte = bytes[end]
            if byte.isDigit {
                hasDigits = true
            } else if byte == UInt8(ascii: "."), !hasPoint {
                hasPoint = true
            } else if !(byte == UInt8(ascii: "-") || byte == UInt8(ascii: "+"))
                || end != bytes.startIndex
            {
                break
            }
            end = bytes.index(after: end)
        }
        guard hasDigits else { return (0, false) }
        if let exponent = exponentEnd(bytes, from: end) { end = exponent }
        let value = Double(String(Substring(bytes[..<end]))) ?? 0
        return (value, bytes[end...].allSatisfy(\.isSpace))
    }

    /// The end of an exponent such as `e-3` that begins at `start`; nil if there is no exponent.
    private static func exponentEnd(
        _ bytes: Substring.UTF8View, from start: Substring.UTF8View.Index
    ) -> Substring.UTF8View.Index? {
        guard start < bytes.endIndex, bytes[start].lowered == UInt8(ascii: "e") else { return nil }
        var rest = bytes[bytes.index(after: start)...]
        if let sign = rest.first, "+-".utf8.contains(sign) { rest = rest.dropFirst() }
        guard rest.first?.isDigit == true else { return nil }
        return rest.firstIndex { !$0.isDigit } ?? bytes.endIndex
    }
}
