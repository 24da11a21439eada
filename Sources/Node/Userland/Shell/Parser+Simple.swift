/// Simple commands: assignments, words and redirections, in any order.
extension Parser {
    mutating func simple() throws(SyntaxError) -> Command {
        var assignments: [Assignment] = []
        var words: [Word] = []
        var redirections: [Redirection] = []
        var expanded: Set<String> = []
        let line = lexer.line
        while true {
            if let redirection = try redirection() {
                redirections.append(redirection)
                continue
            }
            guard case .word(var word) = try peek() else { break }
            if words.isEmpty, try expandAlias(word, &expanded) { continue }
            advance()
            if lexer.dialect.isBash, "<>".utf8.contains(lexer.peek() ?? 0),
                word.plainText?.wholeMatch(of: /\{\w+\}/) != nil
            {
                throw .unsupported("a descriptor in braces")
            }
            if lexer.peek() == UInt8(ascii: "("), Assignment(word)?.value.parts.isEmpty == true {
                word.parts.append(.list(try list()))
            }
            if words.isEmpty, let assignment = Assignment(word) {
                assignments.append(assignment)
                continue
            }
            words.append(word)
            if words.count == 1, assignments.isEmpty, redirections.isEmpty,
                try peekOperator() == "("
            {
                return Command(kind: try function(word), line: line)
            }
        }
        if words.isEmpty, assignments.isEmpty, redirections.isEmpty { throw try unexpected() }
        return Command(
            kind: .simple(assignments: assignments, words: words), redirections: redirections,
            line: line)
    }

    /// The elements of an array, in parentheses.
    private mutating func list() throws(SyntaxError) -> [Word] {
        guard lexer.dialect.isBash else { throw try unexpected() }
        try expectOperator("(")
        var words: [Word] = []
        try skipNewlines()
        while case .word(let word) = try peek() {
            // A blank between brackets belongs to the key: `[b c]=2` is one element.
            if let open = words.last, open.after("[") != nil, open.cut(at: "]") == nil {
                words[words.count - 1] = Word(parts: open.parts + [.quoted(" ")] + word.parts)
            } else {
                words.append(word)
            }
            advance()
            try skipNewlines()
        }
        try expectOperator(")")
        return words
    }

    private mutating func function(_ word: Word) throws(SyntaxError) -> CommandKind {
        advance()
        guard try peekOperator() == ")" else { throw try unexpected(expecting: ")") }
        advance()
        guard let name = word.plainText else { throw .badFunctionName }
        return try functionBody(name)
    }

    private mutating func expandAlias(
        _ word: Word, _ expanded: inout Set<String>
    ) throws(SyntaxError) -> Bool {
        guard let name = word.plainText, let alias = aliases[name],
            expanded.insert(name).inserted
        else { return false }
        advance()
        lexer.insert(alias.bytes, for: name)
        return true
    }

    // MARK: - Redirections

    static func startsRedirection(_ text: String) -> Bool {
        text.hasPrefix("<") || text.hasPrefix(">") || text.hasPrefix("&>")
    }

    mutating func redirection() throws(SyntaxError) -> Redirection? {
        var descriptor: Int?
        if case .ioNumber(let number) = try peek() {
            descriptor = number
            advance()
        }
        guard let text = try peekOperator(), Self.startsRedirection(text) else { return nil }
        advance()
        guard case .word(let target) = try peek() else { throw try unexpected() }
        advance()
        let standard = text.hasPrefix("<") ? 0 : 1
        var redirection = Redirection(
            descriptor: descriptor ?? standard, kind: .read, target: target)
        switch text {
        case "<": redirection.kind = .read
        case ">": redirection.kind = .write
        case ">|": redirection.kind = .overwrite
        case ">>": redirection.kind = .append
        case "<>": redirection.kind = .readWrite
        case "&>": redirection.kind = .both(appends: false)
        case "&>>": redirection.kind = .both(appends: true)
        case "<<", "<<-":
            redirection.kind = .text
            redirection.target = try lexer.hereDocument(target, stripsTabs: text == "<<-")
        case "<<<":
            redirection.kind = .text
            redirection.target = Word(parts: [.doubleQuoted(target.parts), .quoted("\n")])
        default:
            redirection.kind = .duplicate
            if text == ">&", descriptor == nil, let name = target.plainText, Int(name) == nil,
                name != "-"
            {
                redirection.kind = .both(appends: false)
            }
        }
        return redirection
    }
}

extension Assignment {
    /// Parses a word as an assignment; nil unless it starts with an unquoted name and `=`.
    init?(_ word: Word) {
        guard case .literal(let start)? = word.parts.first,
            word.parts.count > 1 || start.utf8.contains(UInt8(ascii: "="))
        else { return nil }
        name = text(start.utf8.prefix(while: \.isNamePart))
        guard name.isShellName, var rest = word.after(name) else { return nil }
        if let (key, tail) = rest.after("[")?.cut(at: "]") {
            index = key
            rest = tail
        }
        guard let assigned = rest.after("=") ?? rest.after("+=") else { return nil }
        value = assigned
        isAppending = rest.after("=") == nil
    }
}
