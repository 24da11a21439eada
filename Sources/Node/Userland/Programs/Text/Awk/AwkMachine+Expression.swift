/// Evaluation of expressions.
extension AwkMachine {
    typealias Expression = AwkScript.Expression

    mutating func key(_ parts: [Expression]) throws -> String {
        try parts.map { try evaluate($0).text }.joined(separator: value("SUBSEP").text)
    }

    mutating func evaluate(_ expression: Expression) throws -> AwkValue {
        switch expression {
        case .number(let value): return .number(value)
        case .string(let text): return .string(text)
        case .pattern(let pattern): return Self.flag(try matches(pattern, try read(line)))
        case .variable(let name): return try read(value(name))
        case .field(let number): return try read(field(try evaluate(number).whole))
        case .element(let array, let parts):
            let key = try key(parts)
            if let known = arrays[array]?[key] { return try read(known) }
            arrays[array, default: AwkArray()][key] = .missing
            return .missing
        case .assign(let place, let operation, let new):
            var value = try evaluate(new)
            if let operation {
                value = try combine(operation, try evaluate(place), value)
            }
            try set(place, value)
            return value
        case .step(let place, let difference, let givesOld):
            let old = try evaluate(place).number
            try set(place, .number(old + difference))
            return .number(givesOld ? old : old + difference)
        case .binary(let operation, let left, let right):
            return try binary(operation, left, right)
        case .negate(let value): return .number(-(try evaluate(value).number))
        case .not(let value): return Self.flag(!(try evaluate(value).isTrue))
        case .choice(let condition, let first, let second):
            return try evaluate(condition).isTrue ? try evaluate(first) : try evaluate(second)
        case .contains(let array, let parts):
            let key = try key(parts)
            return Self.flag(arrays[array]?[key] != nil)
        case .call(let name, let arguments): return try call(name, arguments)
        }
    }

    /// Charges steps when a value is read; this covers the later operations on it.
    private mutating func read(_ value: AwkValue) throws -> AwkValue {
        if case .string(let text) = value { _ = try read(text) }
        if case .input(let text) = value { _ = try read(text) }
        return value
    }

    private mutating func read(_ text: String) throws -> String {
        try spend(bytes: text.utf8.count)
        return text
    }

    private static func flag(_ isTrue: Bool) -> AwkValue { .number(isTrue ? 1 : 0) }

    private mutating func set(_ place: Expression, _ value: AwkValue) throws {
        switch place {
        case .variable(let name): try setVariable(name, value)
        case .field(let number): try setField(try evaluate(number).whole, value.text)
        case .element(let array, let parts):
            let key = try key(parts)
            arrays[array, default: AwkArray()][key] = value
        default: throw Self.failure("not a place to assign to")
        }
    }

    private func matches(_ pattern: RegularExpression, _ text: String) throws -> Bool {
        try pattern.firstMatch(in: text.bytes) != nil
    }

    /// A pattern as it stands, or a text that is read as one.
    private mutating func pattern(_ expression: Expression) throws -> RegularExpression {
        if case .pattern(let pattern) = expression { return pattern }
        let text = try evaluate(expression).text
        do { return try RegularExpression(text, syntax: .extended) } catch {
            throw Self.failure("bad regex '\(text)': \(error.text)")
        }
    }

    private mutating func binary(
        _ operation: AwkScript.Binary, _ left: Expression, _ right: Expression
    ) throws -> AwkValue {
        switch operation {
        case .and:
            return Self.flag(try evaluate(left).isTrue ? try evaluate(right).isTrue : false)
        case .or: return Self.flag(try evaluate(left).isTrue ? true : try evaluate(right).isTrue)
        case .matches, .matchesNot:
            let text = try evaluate(left).text
            return Self.flag(try matches(try pattern(right), text) == (operation == .matches))
        default: return try combine(operation, try evaluate(left), try evaluate(right))
        }
    }

    private func combine(
        _ operation: AwkScript.Binary, _ left: AwkValue, _ right: AwkValue
    ) throws -> AwkValue {
        let (a, b) = (left.number, right.number)
        switch operation {
        case .add: return .number(a + b)
        case .subtract: return .number(a - b)
        case .multiply: return .number(a * b)
        case .divide, .remainder:
            guard b != 0 else { throw Self.failure("Division by zero") }
            return .number(operation == .divide ? a / b : a.truncatingRemainder(dividingBy: b))
        case .power: return .number(Self.power(a, b))
        case .join: return .string(left.text + right.text)
        default: return Self.flag(Self.compare(operation, left, right))
        }
    }

    private static func compare(
        _ operation: AwkScript.Binary, _ left: AwkValue, _ right: AwkValue
    ) -> Bool {
        let order: Int
        if left.isNumeric, right.isNumeric {
            order = left.number < right.number ? -1 : left.number > right.number ? 1 : 0
        } else {
            let (a, b) = (left.text, right.text)
            order = a == b ? 0 : a.utf8.lexicographicallyPrecedes(b.utf8) ? -1 : 1
        }
        switch operation {
        case .less: return order < 0
        case .lessOrEqual: return order <= 0
        case .equal: return order == 0
        case .notEqual: return order != 0
        case .greater: return order > 0
        default: return order >= 0
        }
    }

    /// Whole exponents; others need a mathematics library, which the components do without.
    private static func power(_ base: Double, _ exponent: Double) -> Double {
        if exponent == 0.5 { return base.squareRoot() }
        var result = 1.0
        for _ in 0..<min(AwkValue.number(abs(exponent)).whole, 2048) { result *= base }
        return exponent < 0 ? 1 / result : result
    }

    // MARK: - Functions

    static let functions: Set<String> = [
        "length", "substr", "index", "split", "sub", "gsub", "match", "sprintf", "tolower",
        "toupper", "int", "sqrt",
    ]

    private mutating func call(_ name: String, _ arguments: [Expression]) throws -> AwkValue {
        if name == "length", case .variable(let array)? = arguments.first, let known = arrays[array]
        {
            return .number(Double(known.count))
        }
        switch name {
        case "split": return try split(arguments)
        case "sub", "gsub": return try substitute(arguments, isGlobal: name == "gsub")
        case "match":
            guard arguments.count == 2 else { throw Self.failure("Too few arguments") }
            let text = try evaluate(arguments[0]).text.bytes
            let range = try pattern(arguments[1]).firstMatch(in: text)?.range
            variables["RSTART"] = .number(Double(range.map { $0.lowerBound + 1 } ?? 0))
            variables["RLENGTH"] = .number(Double(range?.count ?? -1))
            return value("RSTART")
        default: break
        }
        let values = try arguments.map { try evaluate($0) }
        guard let first = values.first else {
            if name == "length" { return .number(Double(try read(line).unicodeScalars.count)) }
            throw Self.failure("Too few arguments")
        }
        switch name {
        case "length": return .number(Double(first.text.unicodeScalars.count))
        case "tolower": return .string(first.text.lowercased())
        case "toupper": return .string(first.text.uppercased())
        case "int": return .number(first.number.rounded(.towardZero))
        case "sqrt": return .number(first.number.squareRoot())
        case "sprintf": return .string(text(try format(values)))
        case "index":
            let place = values.count > 1 ? first.text[...].range(of: values[1].text) : nil
            let before = place.map { first.text[..<$0.lowerBound].unicodeScalars.count + 1 }
            return .number(Double(before ?? 0))
        case "substr":
            guard values.count > 1 else { throw Self.failure("Too few arguments") }
            let all = Array(first.text.unicodeScalars)
            let start = values[1].number.rounded()
            let end = values.count > 2 ? start + values[2].number.rounded() : .infinity
            let from = min(max(AwkValue.number(start).whole, 1), all.count + 1)
            let to = min(max(AwkValue.number(end).whole, from), all.count + 1)
            var piece = String.UnicodeScalarView()
            piece.append(contentsOf: all[(from - 1)..<(to - 1)])
            return .string(String(piece))
        default: throw Self.failure("\(name): call to undefined function")
        }
    }

    private mutating func split(_ arguments: [Expression]) throws -> AwkValue {
        guard arguments.count > 1, case .variable(let array) = arguments[1] else {
            throw Self.failure("split: not an array")
        }
        var separator = value("FS").text
        let text = try evaluate(arguments[0]).text
        var parts: [String]
        if arguments.count > 2, case .pattern(let pattern) = arguments[2] {
            let bytes = text.bytes
            (parts, separator) = ([], "")
            var start = 0
            for match in try pattern.matches(in: bytes) where !match.range.isEmpty {
                parts.append(Userland.text(bytes[start..<match.range.lowerBound]))
                start = match.range.upperBound
            }
            if !bytes.isEmpty { parts.append(Userland.text(bytes[start...])) }
        } else {
            if arguments.count > 2 { separator = try evaluate(arguments[2]).text }
            parts = split(text, by: separator)
        }
        arrays[array] = AwkArray()
        for (index, part) in parts.enumerated() {
            arrays[array, default: AwkArray()][String(index + 1)] = .input(part)
        }
        return .number(Double(parts.count))
    }

    private mutating func substitute(
        _ arguments: [Expression], isGlobal: Bool
    ) throws -> AwkValue {
        guard arguments.count > 1 else { throw Self.failure("Too few arguments") }
        let pattern = try pattern(arguments[0])
        let replacement = try evaluate(arguments[1]).text.bytes
        let place = arguments.count > 2 ? arguments[2] : .field(.number(0))
        let bytes = try evaluate(place).text.bytes
        var found = try pattern.matches(in: bytes)
        if !isGlobal { found = Array(found.prefix(1)) }
        guard !found.isEmpty else { return .number(0) }
        let copies = replacement.count { $0 == UInt8(ascii: "&") }
        try spend(
            bytes: found.reduce(0) { $0 + replacement.count + copies * $1.range.count })
        var (result, start) = ([UInt8](), 0)
        for match in found {
            result += bytes[start..<match.range.lowerBound]
            result += Self.expand(replacement, bytes[match.range])
            start = match.range.upperBound
        }
        result += bytes[start...]
        try set(place, .string(text(result)))
        return .number(Double(found.count))
    }

    /// `&` is what was found, `\&` the sign itself.
    private static func expand(_ replacement: [UInt8], _ found: ArraySlice<UInt8>) -> [UInt8] {
        var (result, isEscaped) = ([UInt8](), false)
        for byte in replacement {
            if byte == .backslash, !isEscaped {
                isEscaped = true
                continue
            }
            if byte == UInt8(ascii: "&"), !isEscaped {
                result += found
            } else {
                result.append(byte)
            }
            isEscaped = false
        }
        return result
    }

    /// What `printf` prints: the shell's, with each value in the form that its directive reads.
    func format(_ values: [AwkValue]) throws -> [UInt8] {
        let format = values.first?.text ?? ""
        var rest = values.dropFirst()
        var (arguments, bytes) = ([String](), format.utf8[...])
        while let start = bytes.firstIndex(of: UInt8(ascii: "%")) {
            bytes = bytes[bytes.index(after: start)...]
            while let byte = bytes.popFirst() {
                if "0123456789.-+ #".utf8.contains(byte) { continue }
                if byte != UInt8(ascii: "%") {
                    arguments.append(Self.argument(rest.popFirst() ?? .missing, for: byte))
                }
                // A width that is a value of its own: the directive goes on.
                if byte != UInt8(ascii: "*") { break }
            }
        }
        // The escapes of the format were read with the program.
        let plain = format.split(separator: "\\", omittingEmptySubsequences: false)
        return PrintfFormat(plain.joined(separator: "\\\\"), arguments).output
    }

    private static func argument(_ value: AwkValue, for directive: UInt8) -> String {
        switch directive {
        case UInt8(ascii: "s"): return value.text
        case UInt8(ascii: "c"):
            guard case .number = value else { return value.text }
            let code = UInt32(min(max(value.whole, 0), 1_114_111))
            return Unicode.Scalar(code).map { String($0) } ?? ""
        case UInt8(ascii: "e"), UInt8(ascii: "f"), UInt8(ascii: "g"): return "\(value.number)"
        default: return String(value.whole)
        }
    }
}
