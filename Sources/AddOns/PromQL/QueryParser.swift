/// Reads a query and checks its types. Errors have the texts of Prometheus 2.42.
struct QueryParser {
    private var scanner: Scanner
    private var operands = 0

    /// The operators, from the lowest precedence to the highest.
    private static let levels = [
        ["or"], ["and", "unless"], BinaryOperation.comparisons, ["+", "-"], ["*", "/", "%"], ["^"],
    ]
    /// The maximum number of operands in a query. This also limits the nesting depth.
    private static let operandsMax = 100

    static func parse(_ text: String) throws(QueryError) -> Expression {
        var parser = QueryParser(scanner: Scanner(ArraySlice(text.utf8)))
        guard !parser.scanner.isAtEnd else {
            throw parser.scanner.failure("no expression found in input")
        }
        let expression = try parser.expression()
        guard parser.scanner.isAtEnd else { throw parser.scanner.unexpected() }
        return expression
    }

    private func unsupported(_ what: String, at position: Int? = nil) -> QueryError {
        scanner.failure("\(what) is not supported by Kubarium", at: position)
    }

    private mutating func expression(from weakest: Int = 0) throws(QueryError) -> Expression {
        var left = try operand()
        if scanner.take("[") { throw unsupported("a subquery") }
        if scanner.take("@") { throw unsupported("the @ modifier") }
        while let symbol = scanner.take(oneOf: Array(Self.levels[weakest...].joined())) {
            let level = Self.levels.firstIndex { $0.contains(symbol) } ?? 0
            var operation = BinaryOperation(symbol: symbol, returnsBool: scanner.take("bool"))
            operation.matching = try grouping("on", "ignoring") ?? operation.matching
            if let word = scanner.take(oneOf: ["group_left", "group_right"]) {
                throw unsupported(word)
            }
            left = try binary(
                operation, left, try expression(from: symbol == "^" ? level : level + 1))
        }
        return left
    }

    private func binary(_ operation: BinaryOperation, _ left: Expression, _ right: Expression)
        throws(QueryError) -> Expression
    {
        if let problem = operation.problem(with: [left.kind, right.kind]) {
            throw scanner.failure(problem, at: 0)
        }
        return .binary(operation, left, right)
    }

    private mutating func operand() throws(QueryError) -> Expression {
        operands += 1
        guard operands <= Self.operandsMax else {
            throw unsupported("a query of more than \(Self.operandsMax) operands")
        }
        let start = scanner.position
        if scanner.take("+") { return try operand() }
        if scanner.take("-") {
            return try binary(
                BinaryOperation(symbol: "*"), .number(-1),
                try expression(from: Self.levels.count - 1))
        }
        if scanner.take("(") {
            let inner = try expression()
            guard scanner.take(")") else { throw scanner.failure("unclosed left parenthesis") }
            return inner
        }
        if let text = try scanner.string() { return .string(text) }
        if let word = scanner.isAtNumber ? scanner.numeral() : scanner.take(oneOf: ["Inf", "NaN"]) {
            guard let number = Double(word) else {
                throw scanner.failure("bad number or duration syntax: \"\(word)\"", at: start)
            }
            return .number(number)
        }
        guard let name = scanner.name() else { return try selector([], at: start) }
        // Aggregations are case-insensitive keywords, but function names are case-sensitive.
        let keyword = name.lowercased()
        if let aggregation = Aggregation(rawValue: keyword) { return try aggregate(aggregation) }
        if ["quantile", "count_values", "stddev", "stdvar"].contains(keyword) {
            throw unsupported("the aggregation \(name)", at: start)
        }
        guard scanner.take("(") else {
            return try selector([Matcher(name: Labels.name, value: name)], at: start)
        }
        guard let function = Function.named(name) else {
            throw Function.missing.contains(name[...])
                ? unsupported("the function \(name)", at: start)
                : scanner.failure("unknown function with name \"\(name)\"", at: start)
        }
        return .call(
            function,
            try arguments(
                function.parameters, optional: name == "round" ? 1 : 0,
                in: "call to function \"\(name)\""))
    }

    private mutating func aggregate(_ aggregation: Aggregation) throws(QueryError) -> Expression {
        var labels = try grouping("by", "without")
        guard scanner.take("(") else { throw scanner.unexpected("in aggregation") }
        let arguments = try arguments(aggregation.parameters, in: "aggregation expression")
        if labels == nil { labels = try grouping("by", "without") }
        return .aggregate(aggregation, labels ?? Grouping(), arguments)
    }

    private mutating func arguments(_ kinds: [Expression.Kind], optional: Int = 0, in place: String)
        throws(QueryError) -> [Expression]
    {
        var arguments: [Expression] = []
        while !scanner.take(")") {
            if scanner.isAtEnd { throw scanner.failure("unclosed left parenthesis") }
            guard arguments.isEmpty || scanner.take(",") else {
                throw scanner.unexpected("in " + place)
            }
            let start = scanner.position
            let argument = try expression()
            if let kind = kinds.dropFirst(arguments.count).first, kind != argument.kind {
                throw scanner.failure(
                    "expected type \(kind.rawValue) in \(place), got \(argument.kind.rawValue)",
                    at: start)
            }
            arguments.append(argument)
        }
        guard (kinds.count - optional...kinds.count).contains(arguments.count) else {
            throw scanner.failure(
                "expected \(kinds.count) argument(s) in \(place), got \(arguments.count)")
        }
        return arguments
    }

    private mutating func grouping(_ including: String, _ excluding: String) throws(QueryError)
        -> Grouping?
    {
        guard let word = scanner.take(oneOf: [including, excluding]) else { return nil }
        guard scanner.take("(") else {
            throw scanner.unexpected("in grouping opts, expected \"(\"")
        }
        var grouping = Grouping(isExcluding: word == excluding)
        while !scanner.take(")") {
            guard let name = scanner.name() else {
                throw scanner.unexpected("in grouping opts, expected label")
            }
            grouping.names.append(name)
            _ = scanner.take(",")
        }
        return grouping
    }

    private mutating func selector(_ named: [Matcher], at start: Int) throws(QueryError)
        -> Expression
    {
        let matchers = named + (try scanner.matchers())
        guard scanner.position > start else { throw scanner.unexpected() }
        guard matchers.contains(where: { !$0.matches(Labels()) }) else {
            throw scanner.failure(
                "vector selector must contain at least one non-empty matcher", at: start)
        }
        var range: Int?
        if scanner.take("[") {
            range = try duration()
            if scanner.take(":") { throw unsupported("a subquery") }
            guard scanner.take("]") else { throw scanner.failure("unclosed left bracket") }
        }
        return .selector(
            matchers, range: range, offset: scanner.take("offset") ? try duration() : 0)
    }

    private mutating func duration() throws(QueryError) -> Int {
        let start = scanner.position
        let word = scanner.numeral()
        guard let duration = PromText.duration(word), duration > 0 else {
            throw scanner.failure(
                Int(word) == nil
                    ? "not a valid duration string: \"\(word)\""
                    : "missing unit character in duration", at: start)
        }
        return duration
    }
}
