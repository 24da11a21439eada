import Encoding
import Machine
import Simulation

/// `bc` as a calculator: decimal arithmetic, comparisons, variables and `scale`.
///
/// Functions, loops, other bases and numbers of more than 38 digits are refused with an error that names the feature.
struct BcProgram: Applet {
    static let usage = "[-lq] [FILE]..."

    /// `digits` divided by 10 to the power of `scale`.
    private struct Number {
        var digits: Int128
        var scale = 0

        func scaled(to new: Int) throws -> Number {
            var digits = digits
            for _ in 0..<min(abs(new - scale), 100) {
                digits = new < scale ? digits / 10 : try Self.product(digits, 10)
            }
            return Number(digits: digits, scale: new)
        }

        static func product(_ left: Int128, _ right: Int128) throws -> Int128 {
            let (result, overflows) = left.multipliedReportingOverflow(by: right)
            guard !overflows, result.magnitude < 1 << 125 else {
                throw AppletFailure.unsupported("a number of more than 37 digits")
            }
            return result
        }

        func times(_ other: Number) throws -> Number {
            Number(digits: try Self.product(digits, other.digits), scale: scale + other.scale)
        }

        func plus(_ other: Number, sign: Int128) throws -> Number {
            let places = max(scale, other.scale)
            return Number(
                digits: try Self.product(
                    scaled(to: places).digits + sign * other.scaled(to: places).digits, 1),
                scale: places)
        }

        func divided(by other: Number, places: Int) throws -> Number {
            guard other.digits != 0 else { throw AppletFailure("Runtime error: Divide by zero") }
            return Number(
                digits: try scaled(to: places + other.scale).digits / other.digits, scale: places)
        }

        var text: String {
            let all = String(digits.magnitude).zeroPadded(scale)
            return digits == 0
                ? "0"
                : (digits < 0 ? "-" : "") + all.dropLast(scale)
                    + (scale > 0 ? "." + all.suffix(scale) : "")
        }
    }

    private struct Calculator {
        var cursor = TextCursor("")
        var variables: [String: Number]
        var depth = 0
        var scale: Int { Int(clamping: max(0, min(variables["scale"]?.digits ?? 0, 99))) }

        private static let levels = [
            ["<=", ">=", "==", "!=", "<", ">"], ["+", "-"], ["*", "/", "%"], ["^"],
        ]

        mutating func statement(_ text: String) throws -> String? {
            let assignment = text.prefixMatch(of: /([a-z_]+)=(?!=)/)
            if assignment?.1.hasSuffix("base") == true {
                throw AppletFailure.unsupported("another base")
            }
            cursor = TextCursor(String(text[(assignment?.range.upperBound ?? text.startIndex)...]))
            let value = try expression(0)
            guard cursor.isAtEnd else { throw AppletFailure.unsupported("the statement \(text)") }
            guard let name = assignment?.1 else { return value.text }
            variables[String(name)] = value
            return nil
        }

        private mutating func expression(_ level: Int) throws -> Number {
            depth += 1
            defer { depth -= 1 }
            guard depth < 300 else { throw AppletFailure("nested too deeply") }
            guard level < Self.levels.count else { return try operand() }
            var left = try expression(level + 1)
            while let sign = Self.levels[level].first(where: { cursor.take($0) }) {
                left = try apply(sign, left, expression(sign == "^" ? level : level + 1))
            }
            return left
        }

        private func apply(_ sign: String, _ left: Number, _ right: Number) throws -> Number {
            switch sign {
            case "+", "-": return try left.plus(right, sign: sign == "+" ? 1 : -1)
            case "*":
                return try left.times(right).scaled(
                    to: min(left.scale + right.scale, max(scale, left.scale, right.scale)))
            case "/": return try left.divided(by: right, places: scale)
            case "%":
                return try left.plus(left.divided(by: right, places: scale).times(right), sign: -1)
            case "^":
                let exponent = try right.scaled(to: 0).digits
                guard exponent.magnitude < 1000 else {
                    throw AppletFailure.unsupported("an exponent above 1000")
                }
                let power = try (0..<Int(exponent.magnitude)).reduce(Number(digits: 1)) {
                    power, _ in try power.times(left)
                }
                return try exponent < 0
                    ? Number(digits: 1).divided(by: power, places: scale)
                    : power.scaled(to: min(power.scale, max(scale, left.scale)))
            default:
                let order = try left.plus(right, sign: -1).digits
                return Number(
                    digits: (sign == "!="
                        ? order != 0 : sign.contains(order < 0 ? "<" : order > 0 ? ">" : "="))
                        ? 1 : 0)
            }
        }

        private mutating func operand() throws -> Number {
            if cursor.take("-") {
                return try expression(Self.levels.count).times(Number(digits: -1))
            }
            if cursor.take("(") {
                let inner = try expression(0)
                guard cursor.take(")") else { throw AppletFailure("(standard_in) 1: syntax error") }
                return inner
            }
            if cursor.peek().isLetter {
                let name = cursor.name()
                if cursor.sees("(") { throw AppletFailure.unsupported("\(name)(...)") }
                return variables[name] ?? Number(digits: 0)
            }
            let word = cursor.take { $0.isNumber || $0 == "." }
            guard word.count < 37, let digits = Int128(word.filter(\.isNumber)) else {
                throw AppletFailure.unsupported(
                    "the expression at '\(word)\(cursor.take { _ in true })'")
            }
            return Number(digits: digits, scale: word.drop { $0 != "." }.dropFirst().count)
        }
    }

    func main(_ call: Call) async throws -> Int32 {
        let options = try Options(call, "l,mathlib q,quiet")
        var calculator = Calculator(variables: ["scale": Number(digits: options.has("l") ? 20 : 0)])
        for name in options.operands + ["-"] {
            var reader = LineReader(try call.open(name))
            while let line = try await call.nextLine(&reader) {
                for statement in text(line.filter { !$0.isSpace }).split(separator: ";") {
                    if statement == "quit" { return 0 }
                    if let result = try calculator.statement(String(statement)) {
                        try await call.print(result)
                    }
                }
            }
        }
        return 0
    }
}
