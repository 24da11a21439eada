import API
import Encoding

/// Parses jq by precedence climbing.
struct FilterParser {
    private var cursor: TextCursor
    /// The height of the tree above what is being read.
    private var depth = 0
    /// The signatures of the functions that the program calls, and of those that it defines.
    private(set) var called: [String] = []
    private(set) var defined: Set<String> = []

    /// Binary operators with their precedence; of two with the same start the longer comes first.
    private static let operators: KeyValuePairs<String, Int> = [
        "//=": 2, "//": 1, "|=": 2, "+=": 2, "-=": 2, "*=": 2, "/=": 2, "==": 5, "=": 2, "or": 3,
        "and": 4, "!=": 5, "<=": 5, ">=": 5, "<": 5, ">": 5, "+": 6, "-": 6, "*": 7, "/": 7, "%": 7,
    ]

    init(_ source: String) { cursor = TextCursor(source) }

    mutating func program() throws -> Filter {
        skipSpace()
        let filter = cursor.isAtEnd ? .identity : try pipe()
        guard cursor.isAtEnd else { throw unexpected }
        return filter
    }

    /// A `def`, if one comes next.
    mutating func definition() throws -> Definition? {
        guard take("def") else { return nil }
        let name = try name()
        var (parameters, values) = ([String](), [String]())
        if take("(") {
            repeat {
                let isValue = take("$")
                parameters.append(try self.name())
                if isValue { values += parameters.suffix(1) }
            } while parameters.count < 10 && take(";")
            try expect(")")
        }
        try expect(":")
        let result = Definition(
            name: name, parameters: parameters,
            body: values.reversed().reduce(try pipe(upTo: ";")) { .bind(.call($1, []), $1, $0) })
        defined.formUnion([result.signature] + parameters.map { $0 + "/0" })
        return result
    }

    private mutating func pipe(upTo end: String? = nil, hasCommas: Bool = true) throws -> Filter {
        let outer = try deeper()
        defer { depth = outer }
        if let definition = try definition() { return .define(definition, try pipe(upTo: end)) }
        var parts = [try expression(above: 0)]
        while hasCommas, take(",") { parts.append(try expression(above: 0)) }
        let left = parts.count == 1 ? parts[0] : .comma(parts)
        if take("|") { return .pipe(left, try pipe(upTo: end, hasCommas: hasCommas)) }
        if let end { try expect(end) }
        return left
    }

    private mutating func expression(above level: Int) throws -> Filter {
        let outer = depth
        defer { depth = outer }
        var left = try term()
        if take("as") {
            let name = try variable(before: "|")
            return .bind(left, name, try pipe())
        }
        while let (sign, own) = Self.operators.first(where: { cursor.sees($0.key) }), own > level,
            take(sign)
        {
            try deeper()
            left = .binary(sign, left, try expression(above: own))
        }
        return left
    }

    /// A primary filter with the fields, brackets and question marks after it.
    private mutating func term() throws -> Filter {
        let outer = try deeper()
        defer { depth = outer }
        var filter = try primary()
        while true {
            try deeper()
            if take("?") {
                filter = .attempt(filter, handler: .empty)
            } else if take("[") || take(".[") {
                filter = try brackets(filter)
            } else if take(".") {
                filter = .index(
                    filter, try cursor.sees("\"") ? string() : .literal(.string(name())))
            } else {
                return filter
            }
        }
    }

    private mutating func brackets(_ subject: Filter) throws -> Filter {
        if take("]") { return .iterate(subject) }
        let start = cursor.sees(":") ? .literal(.null) : try pipe()
        if take("]") { return .index(subject, start) }
        try expect(":")
        let end = take("]") ? .literal(.null) : try pipe(upTo: "]")
        return .index(subject, .object([(.literal("start"), start), (.literal("end"), end)]))
    }

    private mutating func primary() throws -> Filter {
        if take("..") { return .call("recurse", []) }
        if cursor.sees("."), cursor.peek(1).isLetter || "_\"".contains(cursor.peek(1)) || take(".")
        {
            return .identity
        }
        if take("-") { return .binary("-", .literal(0), try term()) }
        if take("$") { return .variable(try name()) }
        if take("(") { return try pipe(upTo: ")") }
        if take("[") { return .array(take("]") ? .empty : try pipe(upTo: "]")) }
        if take("{") { return try object() }
        if cursor.sees("\"") { return try string() }
        if cursor.peek().isNumber {
            var text = cursor.take { $0.isNumber || $0 == "." }
            for mark in ["e-", "e+", "e", "E-", "E+", "E"] where cursor.take(mark) {
                text += mark + cursor.take(while: \.isNumber)
            }
            guard let number = Double(text) else { throw unexpected }
            return .literal(Value(real: number))
        }
        let name = try (take("@") ? "@" : "") + name()
        switch name {
        case "true", "false": return .literal(.bool(name == "true"))
        case "null": return .literal(.null)
        case "empty": return .empty
        case "if": return try choice()
        case "try": return .attempt(try term(), handler: take("catch") ? try term() : .empty)
        case "reduce", "foreach": return try fold(emitsEach: name == "foreach")
        default: return try call(name)
        }
    }

    private mutating func call(_ name: String) throws -> Filter {
        var arguments: [Filter] = []
        if take("(") {
            repeat { arguments.append(try pipe()) } while take(";")
            try expect(")")
        }
        called.append("\(name)/\(arguments.count)")
        return name.hasPrefix("@") && cursor.sees("\"")
            ? try string(format: name) : .call(name, arguments)
    }

    private mutating func choice() throws -> Filter {
        try deeper()
        let (condition, result) = try (pipe(upTo: "then"), pipe())
        if take("elif") { return .choice(condition, result, try choice()) }
        if take("else") { return .choice(condition, result, try pipe(upTo: "end")) }
        try expect("end")
        return .choice(condition, result, .identity)
    }

    private mutating func fold(emitsEach: Bool) throws -> Filter {
        let source = try term()
        try expect("as")
        let (name, start, update) = try (variable(before: "("), pipe(upTo: ";"), pipe())
        let extract: Filter? = !emitsEach ? nil : take(";") ? try pipe() : .identity
        try expect(")")
        return .fold(source, name, start: start, update: update, extract: extract)
    }

    private mutating func object() throws -> Filter {
        var members: [(key: Filter, value: Filter)] = []
        while !take("}") {
            if take("$") {
                let name = try name()
                members.append(
                    take(":")
                        ? (.variable(name), try pipe(hasCommas: false))
                        : (.literal(.string(name)), .variable(name)))
            } else {
                let key =
                    try take("(")
                    ? pipe(upTo: ")") : cursor.sees("\"") ? string() : .literal(.string(name()))
                members.append(
                    (key, take(":") ? try pipe(hasCommas: false) : .index(.identity, key)))
            }
            guard take(",") || cursor.sees("}") else { throw unexpected }
        }
        return .object(members)
    }

    /// `"a\(f)b"` becomes `"a" + (f | format) + "b"`.
    private mutating func string(format: String = "tostring") throws -> Filter {
        cursor.advance()
        var (parts, text) = ([Filter](), "")
        while true {
            text += cursor.take { $0 != "\"" && $0 != "\\" }
            if cursor.take("\"") {
                return parts.reversed().reduce(.literal(.string(text))) { .binary("+", $1, $0) }
            }
            if cursor.isAtEnd { throw unexpected }
            if cursor.take("\\(") {
                try deeper()
                parts += [.literal(.string(text)), .pipe(try pipe(upTo: ")"), .call(format, []))]
                text = ""
            } else {
                text += cursor.escape()
            }
        }
    }

    // MARK: - Words

    private mutating func skipSpace() {
        cursor.skipSpace()
        while cursor.take("#") {
            cursor.take(upTo: "\n")
            cursor.skipSpace()
        }
    }

    private mutating func take(_ token: String) -> Bool {
        skipSpace()
        return token.first?.isLetter == true ? cursor.take(word: token) : cursor.take(token)
    }

    private mutating func expect(_ token: String) throws { if !take(token) { throw unexpected } }

    private mutating func name() throws -> String {
        skipSpace()
        guard cursor.peek().isLetter || cursor.peek() == "_" else { throw unexpected }
        return cursor.name()
    }

    private mutating func variable(before token: String) throws -> String {
        if take("[") || take("{") {
            throw JQError("destructuring is not supported by Kubarium; bind one $name")
        }
        try expect("$")
        let name = try name()
        try expect(token)
        return name
    }

    /// Returns the depth before.
    @discardableResult
    private mutating func deeper() throws -> Int {
        guard depth < 200 else { throw JQError("the program is nested too deeply") }
        depth += 1
        return depth - 1
    }

    private var unexpected: JQError {
        JQError(
            "syntax error, unexpected \(cursor.isAtEnd ? "end of file" : "'\(cursor.peek())'") at <top-level>, line \(cursor.line)"
        )
    }
}
