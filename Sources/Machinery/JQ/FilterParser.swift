import Encoding

/// Parses jq by precedence climbing.
struct FilterParser {
    private var cursor: TextCursor
    private let dialect: JQFilter.Dialect
    private var depth = 0
    /// The variables in scope. A label has the prefix `*`.
    private var variables: [String]
    /// The signatures of the functions that the program calls, and of those that it defines.
    private(set) var called: [String] = []
    private(set) var defined: Set<String> = []

    /// Binary operators with their precedence. A longer operator comes before its prefix.
    private static let operators: KeyValuePairs<String, Int> = [
        "//=": 2, "//": 1, "|=": 2, "+=": 2, "-=": 2, "*=": 2, "/=": 2, "%=": 2, "==": 5, "=": 2,
        "or": 3,
        "and": 4, "!=": 5, "<=": 5, ">=": 5, "<": 5, ">": 5, "+": 6, "-": 6, "*": 7, "/": 7, "%": 7,
    ]
    private static let keywords: Set = [
        "then", "elif", "else", "end", "as", "and", "or", "catch", "def",
    ]

    init(_ source: String, dialect: JQFilter.Dialect = .jq, variables: [String] = []) {
        cursor = TextCursor(source)
        self.dialect = dialect
        self.variables = variables + ["ENV"]
    }

    mutating func program() throws -> Filter {
        for word in ["import", "include", "module"] where take(word) {
            throw JQStop.unsupported("the directive \(word)")
        }
        let filter = cursor.isAtEnd ? .identity : try pipe()
        guard cursor.isAtEnd else { throw unexpected }
        return filter
    }

    /// A `def`, if one comes next.
    mutating func definition() throws -> Definition? {
        guard take("def") else { return nil }
        let name = try name()
        var parameters = [String]()
        var values = [String]()
        if take("(") {
            repeat {
                let isValue = take("$")
                parameters.append(try self.name())
                if isValue { values += parameters.suffix(1) }
            } while parameters.count < 10 && take(";")
            try expect(")")
        }
        try expect(":")
        let body = try scoped(values) { try $0.pipe(upTo: ";") }
        let result = Definition(
            name: name, parameters: parameters,
            body: values.reversed().reduce(body) {
                .bind(.call($1 + "/0", []), [Pattern(name: $1)], $0)
            })
        defined.formUnion([result.signature] + parameters.map { $0 + "/0" })
        return result
    }

    private mutating func scoped<Result>(
        _ names: [String], _ body: (inout FilterParser) throws -> Result
    ) rethrows -> Result {
        variables += names
        defer { variables.removeLast(names.count) }
        return try body(&self)
    }

    private mutating func pipe(upTo end: String? = nil, hasCommas: Bool = true) throws -> Filter {
        let outer = try deeper()
        defer { depth = outer }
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
        if let definition = try definition() {
            return .define(definition, cursor.isAtEnd ? .identity : try pipe())
        }
        var left = try term()
        while let (sign, own) = Self.operators.first(where: { cursor.sees($0.key) }), own > level,
            take(sign)
        {
            try deeper()
            if dialect == .yq, sign.hasPrefix("*"), "+?dnc".contains(cursor.peek()) {
                throw JQStop.unsupported("the merge flag \(cursor.peek())")
            }
            left = Self.joined(left, sign, try expression(above: own))
        }
        guard level == 0, take("as") else { return left }
        var patterns = [try pattern()]
        while take("?//") { patterns.append(try pattern()) }
        try expect("|")
        return .bind(left, patterns, try scoped(patterns.flatMap(\.names)) { try $0.pipe() })
    }

    private static func joined(_ left: Filter, _ sign: String, _ right: Filter) -> Filter {
        let yes = Filter.literal(.bool(true))
        let no = Filter.literal(.bool(false))
        switch sign {
        case "and": return .choice(left, .choice(right, yes, no), no)
        case "or": return .choice(left, yes, .choice(right, yes, no))
        case "//": return .alternative(left, right)
        case "|=": return .update(left, right)
        default:
            return Operator(rawValue: sign).map { .binary($0, left, right) }
                ?? .assign(left, Operator(rawValue: String(sign.dropLast())), right)
        }
    }

    private mutating func pattern() throws -> Pattern {
        let outer = try deeper()
        defer { depth = outer }
        if take("$") { return Pattern(name: try name()) }
        var result = Pattern()
        let isArray = take("[")
        if !isArray { try expect("{") }
        repeat {
            if isArray {
                result.parts.append((.literal(JQValue(result.parts.count)), try pattern()))
            } else if take("$") {
                let name = try name()
                result.parts.append(
                    (
                        .literal(.string(name)),
                        Pattern(name: name, parts: take(":") ? try pattern().parts : [])
                    ))
            } else {
                let key = try key()
                try expect(":")
                result.parts.append((key, try pattern()))
            }
        } while take(",")
        try expect(isArray ? "]" : "}")
        return result
    }

    /// A primary filter with the fields, brackets and question marks after it.
    private mutating func term() throws -> Filter {
        let outer = try deeper()
        defer { depth = outer }
        var filter = try primary()
        var isStep = false
        while true {
            try deeper()
            skipSpace()
            if !cursor.sees("?//"), take("?") {
                switch (filter, exchange(&isStep, with: false)) {
                case (.index(let subject, let key, _), true):
                    filter = .index(subject, key, isOptional: true)
                case (.iterate(let subject, _), true): filter = .iterate(subject, isOptional: true)
                default: filter = .attempt(filter, handler: .empty)
                }
            } else if take("[") || take(".[") {
                filter = try brackets(filter)
                isStep = true
            } else if take(".") {
                filter = try field(filter)
                isStep = true
            } else {
                return filter
            }
        }
    }

    private mutating func field(_ subject: Filter) throws -> Filter {
        if cursor.sees("\"") { return .index(subject, try string()) }
        guard dialect == .yq else { return .index(subject, .literal(.string(try name()))) }
        let name = cursor.take { !$0.isWhitespace && !";}{:[],|.()=!?".contains($0) }
        if name.contains("*"), name != "*" {
            throw JQStop.unsupported("the pattern \(name) for a key")
        }
        return name == "*" ? .iterate(subject) : .index(subject, .literal(.string(name)))
    }

    private mutating func brackets(_ subject: Filter) throws -> Filter {
        if take("]") { return .iterate(subject) }
        let start = cursor.sees(":") ? .literal(.null) : try pipe()
        if take("]") { return .index(subject, start) }
        try expect(":")
        let end = take("]") ? .literal(.null) : try pipe(upTo: "]")
        return .index(
            subject,
            .object([(.literal(.string("start")), start), (.literal(.string("end")), end)]))
    }

    private mutating func primary() throws -> Filter {
        if take("..") { return .call("recurse/0", []) }
        if cursor.peek().isNumber || cursor.sees(".") && cursor.peek(1).isNumber && dialect == .jq {
            return try number()
        }
        if cursor.sees("."),
            cursor.peek(1).isLetter || cursor.peek(1).isNumber
                || (dialect == .yq ? "_\"*" : "_\"").contains(cursor.peek(1)) || take(".")
        {
            return .identity
        }
        if take("-") { return .pipe(try term(), .call("_negate/0", [])) }
        if take("$") { return try variable(name()) }
        if take("(") { return try pipe(upTo: ")") }
        if take("[") { return .array(take("]") ? .empty : try pipe(upTo: "]")) }
        if take("{") { return try object() }
        if cursor.sees("\"") { return try string() }
        let name = try (take("@") ? "@" : "") + name()
        switch name {
        case "true", "false": return .literal(.bool(name == "true"))
        case "null": return .literal(.null)
        case "if" where dialect == .jq: return try choice()
        case "try" where dialect == .jq:
            return .attempt(try term(), handler: take("catch") ? try term() : .empty)
        case "reduce", "foreach": return try fold(emitsEach: name == "foreach")
        case "label", "break":
            try expect("$")
            let label = try "*" + self.name()
            guard name == "label" || variables.contains(label) else {
                throw JQError("$*label-\(label.dropFirst()) is not defined")
            }
            if name == "break" { return .leave(label: label) }
            try expect("|")
            return .label(label, try scoped([label]) { try $0.pipe() })
        case _ where Self.keywords.contains(name):
            throw JQError("syntax error, unexpected \(name) at <top-level>, line \(cursor.line)")
        default: return try call(name)
        }
    }

    private mutating func number() throws -> Filter {
        var text = cursor.take { $0.isNumber || $0 == "." }
        for mark in ["e-", "e+", "e", "E-", "E+", "E"]
        where cursor.peek(mark.count).isNumber && cursor.take(mark) {
            text += mark + cursor.take(while: \.isNumber)
        }
        guard let number = JQValue(literal: text) else { throw unexpected }
        return .literal(number)
    }

    private func variable(_ name: String) throws -> Filter {
        if name == "__loc__" {
            return .literal(
                JQValue(members: ["file": .string("<top-level>"), "line": JQValue(cursor.line)]))
        }
        guard variables.contains(name) else { throw JQError("$\(name) is not defined") }
        return .variable(name)
    }

    private mutating func call(_ name: String) throws -> Filter {
        var arguments: [Filter] = []
        if dialect == .yq, name == "env" || name == "strenv", take("(") {
            arguments = [.literal(.string(try self.name()))]
            try expect(")")
        } else if take("(") {
            repeat { arguments.append(try pipe()) } while take(";")
            try expect(")")
            // yq also separates the arguments of `sub` with a comma.
            if dialect == .yq, name == "sub", case .comma(let parts) = arguments[0] {
                arguments = parts
            }
        }
        // yq's `type` maps to `tag`, because the prelude needs jq's own `type`.
        let signature = "\(dialect == .yq && name == "type" ? "tag" : name)/\(arguments.count)"
        called.append(signature)
        return name.hasPrefix("@") && cursor.sees("\"")
            ? try string(format: signature) : .call(signature, arguments)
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
        let source = try expression(above: 1)
        try expect("as")
        let pattern = try pattern()
        if take("?//") { throw JQStop.unsupported("?// in reduce and foreach") }
        try expect("(")
        let start = try pipe(upTo: ";")
        return try scoped(pattern.names) {
            let update = try $0.pipe()
            let extract: Filter? = !emitsEach ? nil : $0.take(";") ? try $0.pipe() : .identity
            try $0.expect(")")
            return .fold(source, pattern, start: start, update: update, extract: extract)
        }
    }

    private mutating func key() throws -> Filter {
        if take("(") { return try pipe(upTo: ")") }
        if cursor.sees("\"") { return try string() }
        if dialect == .yq, cursor.sees(".") { return try term() }
        return cursor.sees("@") ? try primary() : .literal(.string(try name()))
    }

    private mutating func object() throws -> Filter {
        var members: [(key: Filter, value: Filter)] = []
        while !take("}") {
            if take("$") {
                let name = try name()
                members.append(
                    try take(":")
                        ? (variable(name), pipe(hasCommas: false))
                        : (.literal(.string(name)), variable(name)))
            } else {
                let key = try key()
                members.append(
                    (key, take(":") ? try pipe(hasCommas: false) : .index(.identity, key)))
            }
            guard take(",") || cursor.sees("}") else { throw unexpected }
        }
        return .object(members)
    }

    /// `"a\(f)b"` becomes `"a" + (f | format) + "b"`.
    private mutating func string(format: String = "tostring/0") throws -> Filter {
        cursor.advance()
        var parts = [Filter]()
        var start = cursor.position
        while true {
            cursor.take { $0 != "\"" && $0 != "\\" }
            if cursor.isAtEnd { throw unexpected }
            guard cursor.sees("\"") || cursor.sees("\\(") else {
                cursor.advance(2)
                continue
            }
            let raw = cursor.text(from: start)
            // yq keeps an unknown escape unchanged, as in "\d+".
            let text = Filter.literal(
                .string(
                    try dialect == .yq
                        ? (try? JSONReader.unescaped(Array(raw.utf8))) ?? raw
                        : JSONReader.unescaped(Array(raw.utf8))))
            if cursor.take("\"") { return parts.reversed().reduce(text) { .binary(.add, $1, $0) } }
            cursor.advance(2)
            try deeper()
            parts += [text, .pipe(try pipe(upTo: ")"), .call(format, []))]
            start = cursor.position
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

    /// Enters one more nesting level, and returns the previous depth.
    @discardableResult
    private mutating func deeper() throws -> Int {
        guard depth < 200 else {
            throw JQStop.unsupported("a program that is nested more than 200 deep")
        }
        depth += 1
        return depth - 1
    }

    private var unexpected: any Error {
        var ahead = cursor
        let word = ahead.name()
        // A yq operator after an expression, such as `style=` or `ireduce`.
        if dialect == .yq, !word.isEmpty { return JQStop.unsupported("the operator \(word)") }
        return JQError(
            "syntax error, unexpected \(cursor.isAtEnd ? "end of file" : word.isEmpty ? "'\(cursor.peek())'" : "IDENT") at <top-level>, line \(cursor.line)"
        )
    }
}
