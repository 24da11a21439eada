/// Parsing of expressions, from the lowest precedence to the highest.
extension AwkParser {
    mutating func expression() throws(AppletFailure) -> Expression {
        try nested { parser throws(AppletFailure) in try parser.assignment() }
    }

    private static let assignments: [String: AwkScript.Binary] = [
        "+=": .add, "-=": .subtract, "*=": .multiply, "/=": .divide, "%=": .remainder,
        "^=": .power, "**=": .power,
    ]

    private mutating func assignment() throws(AppletFailure) -> Expression {
        let left = try choice()
        guard case .symbol(let symbol) = current else { return left }
        guard symbol == "=" || Self.assignments[symbol] != nil else { return left }
        switch left {
        case .variable, .field, .element: break
        default: throw unexpected()
        }
        advance()
        skipNewlines()
        return .assign(left, Self.assignments[symbol], try expression())
    }

    private mutating func choice() throws(AppletFailure) -> Expression {
        let condition = try or()
        guard take("?") else { return condition }
        let first = try expression()
        try expect(":")
        skipNewlines()
        return .choice(condition, first, try expression())
    }

    private mutating func or() throws(AppletFailure) -> Expression {
        var left = try and()
        while take("||") {
            skipNewlines()
            left = .binary(.or, left, try and())
        }
        return left
    }

    private mutating func and() throws(AppletFailure) -> Expression {
        var left = try membership()
        while take("&&") {
            skipNewlines()
            left = .binary(.and, left, try membership())
        }
        return left
    }

    private mutating func membership() throws(AppletFailure) -> Expression {
        var left = try match()
        while current == .keyword("in") {
            advance()
            guard case .name(let array) = current else { throw unexpected() }
            advance()
            if case .call("", let keys) = left {
                left = .contains(array, keys)
            } else {
                left = .contains(array, [left])
            }
        }
        return left
    }

    private mutating func match() throws(AppletFailure) -> Expression {
        var left = try comparison()
        while true {
            if take("~") {
                left = .binary(.matches, left, try comparison())
            } else if take("!~") {
                left = .binary(.matchesNot, left, try comparison())
            } else {
                return left
            }
        }
    }

    private static let comparisons: [String: AwkScript.Binary] = [
        "<": .less, "<=": .lessOrEqual, "==": .equal, "!=": .notEqual, ">": .greater,
        ">=": .greaterOrEqual,
    ]

    private mutating func comparison() throws(AppletFailure) -> Expression {
        var left = try concatenation()
        while !isInPrint, take("|") {
            guard current == .keyword("getline") else { throw unexpected() }
            advance()
            left = .read(into: try place(), from: AwkScript.Target(kind: .command, name: left))
        }
        guard case .symbol(let symbol) = current, let operation = Self.comparisons[symbol],
            !(symbol == ">" && isInPrint)
        else { return left }
        advance()
        return .binary(operation, left, try concatenation())
    }

    /// The variable or field after `getline`, if any.
    private mutating func place() throws(AppletFailure) -> Expression? {
        switch current {
        case .name, .symbol("$"): try primary()
        default: nil
        }
    }

    /// Parses `a b`, which concatenates two strings.
    mutating func concatenation() throws(AppletFailure) -> Expression {
        var left = try sum()
        while beginsValue { left = .binary(.join, left, try sum()) }
        return left
    }

    private var beginsValue: Bool {
        switch current {
        case .number, .string, .name, .function, .pattern: true
        case .symbol(let symbol): ["$", "!", "(", "-", "+", "++", "--"].contains(symbol)
        default: false
        }
    }

    private mutating func sum() throws(AppletFailure) -> Expression {
        var left = try product()
        while true {
            if take("+") {
                left = .binary(.add, left, try product())
            } else if take("-") {
                left = .binary(.subtract, left, try product())
            } else {
                return left
            }
        }
    }

    private mutating func product() throws(AppletFailure) -> Expression {
        var left = try sign()
        while true {
            if take("*") {
                left = .binary(.multiply, left, try sign())
            } else if take("/") {
                left = .binary(.divide, left, try sign())
            } else if take("%") {
                left = .binary(.remainder, left, try sign())
            } else {
                return left
            }
        }
    }

    private mutating func sign() throws(AppletFailure) -> Expression {
        try nested { parser throws(AppletFailure) in
            if parser.take("!") { return .not(try parser.sign()) }
            if parser.take("-") { return .negate(try parser.sign()) }
            if parser.take("+") { return .negate(.negate(try parser.sign())) }
            let base = try parser.step()
            guard parser.take("^") || parser.take("**") else { return base }
            return .binary(.power, base, try parser.sign())
        }
    }

    private mutating func step() throws(AppletFailure) -> Expression {
        if take("++") { return .step(try primary(), by: 1, givesOld: false) }
        if take("--") { return .step(try primary(), by: -1, givesOld: false) }
        let value = try primary()
        switch value {
        case .variable, .field, .element:
            if take("++") { return .step(value, by: 1, givesOld: true) }
            if take("--") { return .step(value, by: -1, givesOld: true) }
        default: break
        }
        return value
    }

    private mutating func primary() throws(AppletFailure) -> Expression {
        let token = current
        if case .keyword(let word) = token, word != "getline" { throw unexpected() }
        advance()
        switch token {
        case .keyword:
            return .read(
                into: try place(),
                from: take("<")
                    ? AwkScript.Target(
                        kind: .read,
                        name: try nested { parser throws(AppletFailure) in try parser.primary() })
                    : nil)
        case .number(let value): return .number(value)
        case .string(let text): return .string(text)
        case .pattern(let text): return .pattern(text)
        case .name(let name) where AwkMachine.functions[name] == nil:
            return take("[") ? .element(name, try list(until: "]")) : .variable(name)
        case .name(let name), .function(let name):
            called.append(name)
            // `length` may be used without parentheses.
            let arguments = take("(") ? try list(until: ")") : []
            guard AwkMachine.functions[name]?.contains(arguments.count) != false else {
                throw AppletFailure(
                    "cmd. line:1: \(arguments.count) is invalid as number of arguments for \(name)")
            }
            return .call(name, arguments)
        case .symbol("$"):
            return .field(
                try nested { parser throws(AppletFailure) in
                    // `$i++` increments the field, and `$++i` increments the variable.
                    if case .symbol(let sign) = parser.current, ["++", "--", "-"].contains(sign) {
                        return try parser.sign()
                    }
                    return try parser.primary()
                })
        case .symbol("("):
            let items = try list(until: ")")
            // A list in parentheses is an array key, or the argument list of `print`.
            return items.count == 1 ? items[0] : .call("", items)
        default: throw unexpected()
        }
    }
}
