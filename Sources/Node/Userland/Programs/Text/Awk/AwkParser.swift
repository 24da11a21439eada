/// Parses the tokens of an awk program into rules.
struct AwkParser {
    typealias Expression = AwkScript.Expression
    typealias Statement = AwkScript.Statement
    private typealias Token = AwkLexer.Token

    private var tokens: [AwkLexer.Token]
    private var index = 0
    /// Within `print`, `>` redirects to a file and is not a comparison.
    var isInPrint = false
    private var depth = 0
    /// The names of the functions that the program calls.
    var called: [String] = []

    /// - Throws: awk's message for a syntax error.
    static func parse(_ program: String) throws(AppletFailure) -> AwkScript {
        let tokens = try AwkLexer.tokens(of: program)
        // Limit the length too: `1+1+1...` builds a deep tree that `nested` does not count.
        guard tokens.count <= ShellLimits.awkTokens else {
            throw AppletFailure("program too long")
        }
        var parser = AwkParser(tokens: tokens)
        var script = AwkScript()
        parser.skipNewlines(andSemicolons: true)
        while parser.current != .end {
            if parser.take(keyword: "function") || parser.take(keyword: "func") {
                try parser.function(&script)
            } else {
                script.rules.append(try parser.rule())
            }
            parser.skipNewlines(andSemicolons: true)
        }
        for name in parser.called
        where script.functions[name] == nil && AwkMachine.functions[name] == nil {
            throw AwkMachine.missingFunctions.contains(name)
                ? .unsupported("the function \(name)")
                : AppletFailure("\(name): call to undefined function", status: 2)
        }
        return script
    }

    private mutating func function(_ script: inout AwkScript) throws(AppletFailure) {
        let name: String
        switch current {
        case .name(let word), .function(let word): name = word
        default: throw unexpected()
        }
        advance()
        try expect("(")
        let parameters = try list(until: ")").compactMap {
            if case .variable(let name) = $0 { name } else { nil }
        }
        skipNewlines()
        script.functions[name] = (parameters, try block())
    }

    private init(tokens: [AwkLexer.Token]) { self.tokens = tokens }

    // MARK: - Words

    var current: AwkLexer.Token { tokens[index] }

    mutating func advance() { if index < tokens.count - 1 { index += 1 } }

    mutating func take(_ symbol: String) -> Bool {
        guard current == .symbol(symbol) else { return false }
        advance()
        return true
    }

    private mutating func take(keyword: String) -> Bool {
        guard current == .keyword(keyword) else { return false }
        advance()
        return true
    }

    mutating func expect(_ symbol: String) throws(AppletFailure) {
        guard take(symbol) else { throw unexpected() }
    }

    func unexpected() -> AppletFailure {
        if case .keyword(let name) = current, ["switch", "BEGINFILE", "ENDFILE"].contains(name) {
            return .unsupported(name)
        }
        if current == .symbol("[") { return .unsupported("an array of arrays") }
        return AppletFailure("cmd. line:1: Unexpected token")
    }

    mutating func skipNewlines(andSemicolons: Bool = false) {
        while current == .newline || (andSemicolons && current == .symbol(";")) { advance() }
    }

    /// Runs `body` one nesting level deeper. Throws if the nesting is too deep.
    mutating func nested<Result>(
        _ body: (inout AwkParser) throws(AppletFailure) -> Result
    ) throws(AppletFailure) -> Result {
        depth += 1
        defer { depth -= 1 }
        guard depth < 200 else { throw AppletFailure("too many levels") }
        return try body(&self)
    }

    // MARK: - Rules and statements

    private mutating func rule() throws(AppletFailure) -> AwkScript.Rule {
        var pattern = AwkScript.Pattern.always
        if take(keyword: "BEGIN") {
            pattern = .begin
        } else if take(keyword: "END") {
            pattern = .end
        } else if current != .symbol("{") {
            let first = try expression()
            if take(",") {
                skipNewlines()
                pattern = .range(first, try expression())
            } else {
                pattern = .condition(first)
            }
        }
        guard current == .symbol("{") else {
            return AwkScript.Rule(pattern: pattern, action: [.print([], nil)])
        }
        return AwkScript.Rule(pattern: pattern, action: try block())
    }

    private mutating func block() throws(AppletFailure) -> [Statement] {
        try expect("{")
        var statements: [Statement] = []
        skipNewlines(andSemicolons: true)
        while !take("}") {
            statements.append(try nested { parser throws(AppletFailure) in try parser.statement() })
            skipNewlines(andSemicolons: true)
        }
        return statements
    }

    private mutating func statement() throws(AppletFailure) -> Statement {
        if current == .symbol("{") { return .block(try block()) }
        guard case .keyword(let word) = current else { return try simple() }
        switch word {
        case "if":
            let condition = try condition()
            let then = try body()
            let mark = index
            skipNewlines(andSemicolons: true)
            if take(keyword: "else") { return .choice(condition, then, otherwise: try body()) }
            index = mark
            return .choice(condition, then, otherwise: nil)
        case "while":
            let condition = try condition()
            return .loop(start: nil, while: condition, step: nil, body: try body())
        case "do":
            advance()
            let body = try body()
            skipNewlines(andSemicolons: true)
            guard current == .keyword("while") else { throw unexpected() }
            return .repeating(body, while: try condition())
        case "for": return try loop()
        default: return try simple()
        }
    }

    private mutating func condition() throws(AppletFailure) -> Expression {
        advance()
        try expect("(")
        let condition = try expression()
        try expect(")")
        return condition
    }

    private mutating func body() throws(AppletFailure) -> Statement {
        skipNewlines()
        if take(";") { return .block([]) }
        return try nested { parser throws(AppletFailure) in try parser.statement() }
    }

    private mutating func loop() throws(AppletFailure) -> Statement {
        advance()
        try expect("(")
        if case .name(let name) = current, tokens[index + 1] == .keyword("in") {
            let mark = index
            advance()
            advance()
            if case .name(let array) = current, tokens[index + 1] == .symbol(")") {
                advance()
                advance()
                return .each(name, in: array, try body())
            }
            index = mark
        }
        let start = current == .symbol(";") ? nil : try simple()
        try expect(";")
        let condition = current == .symbol(";") ? nil : try expression()
        try expect(";")
        let step = current == .symbol(")") ? nil : try simple()
        try expect(")")
        return .loop(start: start, while: condition, step: step, body: try body())
    }

    /// A statement that contains no other statements.
    private mutating func simple() throws(AppletFailure) -> Statement {
        guard case .keyword(let word) = current else { return .expression(try expression()) }
        switch word {
        case "print", "printf": return try output(word)
        case "next": return leave(.next)
        case "nextfile": return leave(.nextFile)
        case "getline": return .expression(try expression())
        case "return":
            advance()
            return .result(isAtEnd ? nil : try expression())
        case "break": return leave(.break)
        case "continue": return leave(.continue)
        case "exit":
            advance()
            return .exit(isAtEnd ? nil : try expression())
        case "delete":
            advance()
            guard case .name(let array) = current else { throw unexpected() }
            advance()
            return .delete(array, take("[") ? try list(until: "]") : nil)
        default: throw unexpected()
        }
    }

    private mutating func leave(_ jump: AwkScript.Jump) -> Statement {
        advance()
        return .leave(jump)
    }

    private var isAtEnd: Bool {
        [.newline, .end, .symbol(";"), .symbol("}"), .symbol(">"), .symbol(">>"), .symbol("|")]
            .contains(current)
    }

    private mutating func output(_ word: String) throws(AppletFailure) -> Statement {
        advance()
        isInPrint = true
        defer { isInPrint = false }
        var items: [Expression] = []
        if !isAtEnd {
            repeat {
                skipNewlines()
                items.append(try expression())
            } while take(",")
            if items.count == 1, case .call("", let grouped) = items[0] { items = grouped }
        }
        var target: AwkScript.Target?
        if case .symbol(let sign) = current, let kind = AwkScript.Target.Kind(rawValue: sign) {
            advance()
            target = AwkScript.Target(kind: kind, name: try concatenation())
        }
        if word == "print" { return .print(items, target) }
        guard !items.isEmpty else { throw AppletFailure("cmd. line:1: Too few arguments") }
        return .printf(items, target)
    }

    /// Expressions up to a closing bracket.
    mutating func list(until end: String) throws(AppletFailure) -> [Expression] {
        var items: [Expression] = []
        skipNewlines()
        if take(end) { return items }
        let wasInPrint = isInPrint
        isInPrint = false
        defer { isInPrint = wasInPrint }
        repeat {
            skipNewlines()
            items.append(try expression())
        } while take(",")
        try expect(end)
        return items
    }
}
