import API
import Encoding

/// Parses one file of templates.
struct TemplateParser {
    private var cursor: TextCursor
    private let file: String
    private let isFunction: (String) -> Bool
    private var defined: [String: [TemplateNode]] = [:]
    private var depth = 0
    /// The byte offset at which each line begins.
    private let lineStarts: [Int]
    /// The variables in scope.
    private var variables = [""]

    /// Returns the file's own nodes under the file's name, and the nodes of each `define`.
    static func parse(_ text: String, file: String, isFunction: @escaping (String) -> Bool)
        throws(TemplateError) -> [String: [TemplateNode]]
    {
        var parser = TemplateParser(text, file, isFunction)
        do {
            let (nodes, end) = try parser.nodes()
            if let end { throw TemplateError("unexpected {{\(end)}}") }
            return parser.defined.merging([file: nodes]) { $1 }
        } catch {
            var error = error as? TemplateError ?? TemplateError("\(error)")
            error.place = "\(file):\(parser.cursor.line)"
            error.kind = .syntax
            throw error
        }
    }

    private init(_ text: String, _ file: String, _ isFunction: @escaping (String) -> Bool) {
        cursor = TextCursor(text)
        self.file = file
        self.isFunction = isFunction
        lineStarts = [0] + text.utf8.enumerated().filter { $0.element == 10 }.map { $0.offset + 1 }
    }

    /// Parses nodes up to `end` or `else`, and returns that keyword. The rest of its action stays unread.
    private mutating func nodes() throws -> ([TemplateNode], end: String?) {
        var nodes: [TemplateNode] = []
        while true {
            var text = cursor.take(upTo: "{{")
            guard cursor.take("{{") else { return (nodes + [.text(text)], nil) }
            if cursor.peek(1).isWhitespace, cursor.take("-") {
                while text.last?.isWhitespace == true { text.removeLast() }
            }
            nodes.append(.text(text))
            cursor.skipSpace()
            for end in ["end", "else"] where cursor.take(word: end) { return (nodes, end) }
            nodes.append(try action())
        }
    }

    private mutating func action() throws -> TemplateNode {
        try deeper()
        defer { depth -= 1 }
        for kind in [TemplateNode.Control.if, .with, .range] where cursor.take(word: kind.rawValue)
        { return try control(kind) }
        for word in ["define", "block", "template"] where cursor.take(word: word) {
            return try named(word)
        }
        let node: TemplateNode
        if cursor.take("/*") {
            cursor.take(upTo: "*/")
            cursor.advance(2)
            node = .text("")
        } else {
            node =
                try cursor.take(word: "break")
                ? .leaveLoop : cursor.take(word: "continue") ? .nextTurn : .action(pipeline())
        }
        try close()
        return node
    }

    private mutating func control(_ kind: TemplateNode.Control) throws -> TemplateNode {
        let outer = variables
        defer { variables = outer }
        let subject = try pipeline()
        try close()
        let (body, end) = try nodes()
        guard let end else { throw TemplateError("unexpected EOF") }
        // `else if` shares the `end` of the first `if`.
        if end == "else", !isAtClose() {
            return .control(kind, subject, body: body, otherwise: [try action()])
        }
        try close()
        return .control(kind, subject, body: body, otherwise: end == "else" ? try block() : [])
    }

    private mutating func named(_ word: String) throws -> TemplateNode {
        guard word != "define" || depth == 1 else {
            throw TemplateError("unexpected <define> in command")
        }
        cursor.skipSpace()
        guard case .literal(.string(let name)) = try operand().root else {
            throw TemplateError("\(word) needs a name in quotes")
        }
        let argument = isAtClose() ? nil : try pipeline()
        try close()
        if word != "template" { defined[name] = try block() }
        return word == "define" ? .text("") : .template(name, argument)
    }

    private mutating func block() throws -> [TemplateNode] {
        let (nodes, end) = try nodes()
        guard end == "end" else {
            throw TemplateError(end == nil ? "unexpected EOF" : "unexpected {{else}}")
        }
        try close()
        return nodes
    }

    private mutating func isAtClose() -> Bool {
        cursor.skipSpace()
        return cursor.sees("}}") || cursor.sees("-}}") || cursor.isAtEnd
    }

    private mutating func close() throws {
        cursor.skipSpace()
        if cursor.take("-}}") { return cursor.skipSpace() }
        guard cursor.take("}}") else { throw TemplateError("unclosed action") }
    }

    private mutating func deeper() throws {
        depth += 1
        if depth > 100 { throw TemplateError("nested too deeply") }
    }

    // MARK: - Pipelines

    private mutating func pipeline() throws -> Pipeline {
        try deeper()
        defer { depth -= 1 }
        cursor.skipSpace()
        let start = cursor
        var result = Pipeline()
        while cursor.take("$") {
            result.variables.append(cursor.name())
            cursor.take { $0.isWhitespace || $0 == "," }
        }
        result.isDeclaration = cursor.take(":=")
        if !result.isDeclaration, !cursor.take("=") {
            cursor = start
            result.variables = []
        }
        if result.isDeclaration { variables += result.variables }
        repeat {
            cursor.skipSpace()
            let first = cursor.position
            var command = Pipeline.Command(
                place: "\(file):\(cursor.line):\(first - lineStarts[cursor.line - 1])")
            while !isAtClose(), !"|)".contains(cursor.peek()) {
                command.operands.append(try operand())
            }
            if command.operands.isEmpty {
                // Go allows a trailing `|` in a pipeline.
                if !result.commands.isEmpty, !cursor.sees("|") { break }
                throw TemplateError(
                    cursor.isAtEnd ? "unclosed action" : "missing value for command")
            }
            command.source = cursor.text(from: first).trimmed
            result.commands.append(command)
        } while cursor.take("|")
        return result
    }

    private mutating func operand() throws -> Operand {
        var operand = Operand(root: try root())
        while cursor.take(".") { operand.fields += [cursor.name()].filter { !$0.isEmpty } }
        if cursor.sees("-") { throw TemplateError("bad character U+002D '-'") }
        return operand
    }

    /// Reads a Go string literal; nil if it is not terminated.
    private mutating func quoted() throws -> String? {
        var text = ""
        cursor.advance()
        while true {
            text += cursor.take { !"\"\\\n".contains($0) }
            if cursor.take("\"") { return text }
            guard cursor.sees("\\") else { return nil }
            if cursor.peek(1) == "x",
                let code = UInt8(String([cursor.peek(2), cursor.peek(3)]), radix: 16), code < 128
            {
                text.unicodeScalars.append(Unicode.Scalar(code))
                cursor.advance(4)
            } else if "abfvUx01234567".contains(cursor.peek(1)) {
                throw TemplateError("the escape \\\(cursor.peek(1)) is not supported by Kubarium")
            } else {
                guard "ntru\"\\".contains(cursor.peek(1)) else {
                    throw TemplateError("invalid syntax")
                }
                text += cursor.escape()
            }
        }
    }

    private mutating func root() throws -> Operand.Root {
        let first = cursor.peek()
        if first == ".", !cursor.peek(1).isNumber { return .dot }
        if cursor.take("$") {
            let name = cursor.name()
            guard variables.contains(name) else {
                throw TemplateError("undefined variable \"$\(name)\"")
            }
            return .variable(name)
        }
        if first == "'" {
            guard let text = cursor.quoted()?.unicodeScalars, text.count == 1,
                let scalar = text.first
            else { throw TemplateError("malformed character constant") }
            return .literal(.int(Int64(scalar.value)))
        }
        if cursor.take("(") {
            let inner = try pipeline()
            guard cursor.take(")") else { throw TemplateError("unclosed left paren") }
            return .nested(inner)
        }
        if first == "\"" || first == "`" {
            guard let text = try first == "`" ? cursor.quoted(hasEscapes: false) : quoted() else {
                throw TemplateError("unterminated quoted string")
            }
            return .literal(.string(text))
        }
        if first.isNumber || "+-.".contains(first) {
            let text = cursor.take { $0.isNumber || $0.isLetter || "+-._".contains($0) }
            if case .success(let number) = GoText.integer(text, base: 0) {
                return .literal(.int(number))
            }
            guard let number = Double(text) else {
                throw TemplateError("bad number syntax: \"\(text)\"")
            }
            return .literal(.double(number))
        }
        let name = cursor.name()
        if let constant = (["true": true, "false": false, "nil": .null] as [String: Value])[name] {
            return .literal(constant)
        }
        guard isFunction(name) else {
            throw TemplateError(
                name.isEmpty
                    ? "unexpected \"\(first)\" in operand" : "function \"\(name)\" not defined")
        }
        return .function(name)
    }
}
