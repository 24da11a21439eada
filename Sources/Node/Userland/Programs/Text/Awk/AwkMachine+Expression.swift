import CStandard
import Patterns

/// Evaluation of expressions.
extension AwkMachine {
    typealias Expression = AwkScript.Expression

    /// The target of an assignment, with its index already evaluated.
    enum Place { case variable(String), field(Int), element(Cell, String) }

    func key(_ parts: [Expression]) async throws -> String {
        try await evaluate(parts).map(text).joined(separator: self["SUBSEP"].text)
    }

    func evaluate(_ expressions: [Expression]) async throws -> [AwkValue] {
        var values: [AwkValue] = []
        for expression in expressions { values.append(try await evaluate(expression)) }
        return values
    }

    func evaluate(_ expression: Expression) async throws -> AwkValue {
        switch expression {
        case .number(let value): return .number(value)
        case .string(let text): return .string(text)
        case .pattern: return try await binary(.matches, .field(.number(0)), expression)
        case .variable, .field, .element: return try await get(locate(expression))
        case .assign(let target, let operation, let new):
            var (value, place) = try await (evaluate(new), locate(target))
            if let operation { value = try combine(operation, get(place), value) }
            try set(place, value)
            return value
        case .step(let target, let difference, let givesOld):
            let place = try await locate(target)
            let old = try get(place).number
            try set(place, .number(old + difference))
            return .number(givesOld ? old : old + difference)
        case .binary(let operation, let left, let right):
            return try await binary(operation, left, right)
        case .negate(let value): return .number(-(try await evaluate(value).number))
        case .not(let value): return Self.flag(!(try await evaluate(value).isTrue))
        case .choice(let condition, let first, let second):
            return try await evaluate(evaluate(condition).isTrue ? first : second)
        case .contains(let array, let parts):
            let key = try await key(parts)
            return Self.flag(cell(array).array[key] != nil)
        case .call(let name, let arguments): return try await apply(name, arguments)
        case .read(let place, let target):
            return .number(Double(try await read(into: place, from: target)))
        }
    }

    static func flag(_ isTrue: Bool) -> AwkValue { .number(isTrue ? 1 : 0) }

    func locate(_ expression: Expression) async throws -> Place {
        switch expression {
        case .variable(let name): return .variable(name)
        case .field(let number): return .field(try await evaluate(number).whole)
        case .element(let array, let parts):
            try check(array)
            return .element(cell(array), try await key(parts))
        default: throw Self.failure("not a place to assign to")
        }
    }

    /// Reads a value, and charges steps in proportion to its size. The charge covers later operations on the value.
    func get(_ place: Place) throws -> AwkValue {
        var value: AwkValue
        switch place {
        case .variable(let name): value = self[name]
        case .field(let number): value = try field(number)
        case .element(let cell, let key):
            value = cell.array[key] ?? .missing
            if case .missing = value { cell.array[key] = value }
        }
        if case .number = value {} else { try spend(bytes: value.text.utf8.count) }
        return value
    }

    func set(_ place: Place, _ value: AwkValue) throws {
        switch place {
        case .variable(let name): try setVariable(name, value)
        case .field(let number): try setField(number, value)
        case .element(let cell, let key): cell.array[key] = value
        }
    }

    /// The source of a regular expression: a literal, or the string value of an expression.
    func pattern(_ expression: Expression) async throws -> String {
        if case .pattern(let pattern) = expression { return pattern }
        return text(try await evaluate(expression))
    }

    func matches(_ pattern: String, in bytes: [UInt8], isGlobal: Bool = true) throws
        -> [RegularExpression.Match]
    {
        let ignoresCase = self["IGNORECASE"].isTrue
        let key = (ignoresCase ? "i" : " ") + pattern
        do throws(RegularExpression.Failure) {
            if patterns.count > 1000 { patterns = [:] }
            if patterns[key] == nil {
                patterns[key] = try RegularExpression(
                    Self.posix(pattern), syntax: .extended, flags: .init(ignoresCase: ignoresCase))
            }
            if isGlobal { return try patterns[key]?.matches(in: bytes) ?? [] }
            return try patterns[key]?.firstMatch(in: bytes).map { [$0] } ?? []
        } catch { throw AppletFailure("bad regex '\(pattern)': \(error.text)") }
    }

    /// Converts to POSIX syntax. awk also allows escapes in brackets, and `\y` is a word boundary.
    private static func posix(_ pattern: String) -> String {
        guard pattern.utf8.contains(.backslash) else { return pattern }
        let plain = pattern.replacing(/\\(?:[0-7]{1,3}|.)/) {
            $0.0 == "\\y"
                ? "\\b"
                : "fnrtvb/\"01234567".contains($0.0.dropFirst().first ?? " ")
                    ? AwkLexer.unescaped(String($0.0)) : String($0.0)
        }
        return plain.replacing(/\\.|\[(\^?)(\]?(?:\[:\w+:\]|\\.|[^\]])*)\]/) { found in
            guard let members = found.2, members.contains("\\") else { return String(found.0) }
            let rest = members.replacing(/\\(.)/) { "]-".contains($0.1) ? "" : $0.1 }
            return
                "[\(found.1 ?? "")\(members.contains("\\]") ? "]" : "")\(rest)\(members.contains("\\-") ? "-" : "")]"
        }
    }

    private func binary(_ operation: AwkScript.Binary, _ left: Expression, _ right: Expression)
        async throws -> AwkValue
    {
        let first = try await evaluate(left)
        switch operation {
        case .and, .or:
            return Self.flag(
                first.isTrue == (operation == .or) ? first.isTrue : try await evaluate(right).isTrue
            )
        case .matches, .matchesNot:
            return Self.flag(
                try await matches(pattern(right), in: text(first).bytes, isGlobal: false).isEmpty
                    == (operation == .matchesNot))
        default: return try await combine(operation, first, evaluate(right))
        }
    }

    private func combine(_ operation: AwkScript.Binary, _ left: AwkValue, _ right: AwkValue) throws
        -> AwkValue
    {
        switch operation {
        case .add: return .number(left.number + right.number)
        case .subtract: return .number(left.number - right.number)
        case .multiply: return .number(left.number * right.number)
        case .divide, .remainder:
            guard right.number != 0 else {
                throw Self.failure(
                    call.says(
                        gnu: "cmd. line:1: fatal: division by zero attempted",
                        busyBox: "Division by zero"))
            }
            return .number(
                operation == .divide ? left.number / right.number : fmod(left.number, right.number))
        case .power: return .number(pow(left.number, right.number))
        case .join: return .string(text(left) + text(right))
        case .less, .greaterOrEqual:
            return Self.flag((order(left, right) < 0) == (operation == .less))
        case .greater, .lessOrEqual:
            return Self.flag((order(left, right) > 0) == (operation == .greater))
        default: return Self.flag((order(left, right) == 0) == (operation == .equal))
        }
    }

    func order(_ left: AwkValue, _ right: AwkValue) -> Int {
        if left.isNumeric, right.isNumeric {
            return left.number < right.number ? -1 : left.number > right.number ? 1 : 0
        }
        let texts = [left, right].map {
            self["IGNORECASE"].isTrue ? text($0).lowercased() : text($0)
        }
        return texts[0] == texts[1]
            ? 0 : texts[0].utf8.lexicographicallyPrecedes(texts[1].utf8) ? -1 : 1
    }
}
