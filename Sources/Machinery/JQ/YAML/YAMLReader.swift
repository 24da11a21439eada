import API
import Encoding

/// Reads YAML with its comments and styles. The API's parser checks the text first and decodes quoted scalars.
///
/// `yq` refuses anchors, tags and complex keys by name.
package struct YAMLReader {
    private var lines: [String]
    private var row = 0
    private var comments: [String] = []

    /// - Throws: `JQError` if `text` is not valid YAML.
    package static func documents(_ text: String) throws -> [YAMLNode] {
        var chunks: [[String]] = [[]]
        for line in TextFile.lines(text).map(String.init) {
            let isMark = line.trimmed == "---" && line.hasPrefix("-") || line.hasPrefix("--- ")
            let hasContent = chunks[chunks.count - 1].contains { !isNote($0) }
            if isMark, hasContent {
                chunks.append([String(line.dropFirst(4))])
            } else {
                chunks[chunks.count - 1] +=
                    isMark ? ["---", String(line.dropFirst(4))].filter { !$0.isEmpty } : [line]
            }
        }
        return try chunks.filter { $0.contains { !isNote($0) } }.enumerated().map { index, chunk in
            let head = Array(chunk.prefix(while: isNote))
            var reader = YAMLReader(lines: Array(chunk.dropFirst(head.count)))
            do {
                _ = try YAMLParser.parse(
                    (head.map { _ in "" } + reader.lines).joined(separator: "\n") + "\n")
            } catch { throw JQError("\(error)") }
            var node = try reader.node(deeperThan: -1)
            guard reader.nextIndent() == nil else {
                throw JQStop.unsupported("the YAML at \(GoText.quoted(reader.lines[reader.row]))")
            }
            node.head = head.filter { index == 0 || !$0.trimmed.isEmpty }
            node.foot = reader.comments
            return node
        }
    }

    private static func isNote(_ line: String) -> Bool {
        line == "---" || line.trimmed.isEmpty || line.trimmed.hasPrefix("#")
    }

    /// Resolves a plain scalar by YAML 1.2, which yq follows: `yes` is a string.
    static func resolved(_ text: String) -> JQValue {
        switch text {
        case "", "~", "null", "Null", "NULL": .null
        case "true", "True", "TRUE": .bool(true)
        case "false", "False", "FALSE": .bool(false)
        case _ where text.hasPrefix("0x") || text.hasPrefix("0o"):
            Int(text.dropFirst(2), radix: text.hasPrefix("0x") ? 16 : 8).map(JQValue.init)
                ?? .string(text)
        default: (text.contains(where: \.isNumber) ? JQValue(literal: text) : nil) ?? .string(text)
        }
    }

    /// Returns the indentation of the next line with content, and keeps any comments that it skips.
    private mutating func nextIndent() -> Int? {
        while row < lines.count, Self.isNote(lines[row]) || lines[row] == "..." {
            if lines[row].trimmed.hasPrefix("#") { comments.append(lines[row].trimmed) }
            row += 1
        }
        return row < lines.count ? lines[row].prefix { $0 == " " }.count : nil
    }

    private var isAtDash: Bool { (lines[row].trimmed + " ").hasPrefix("- ") }

    /// Returns the key at the start of the line, and the number of characters up to and including its colon.
    private func key() throws -> (node: YAMLNode, length: Int)? {
        var cursor = TextCursor(lines[row])
        cursor.skipSpace()
        guard !"[{|>".contains(cursor.peek()) else { return nil }
        guard let node = try Self.scalar(&cursor, isInFlow: false) else { return nil }
        cursor.skipSpace()
        return cursor.take(":") ? (node, cursor.text(from: 0).count) : nil
    }

    private static func key(of node: YAMLNode) -> (name: String, source: String?) {
        guard case .scalar(let value, let source, _) = node.content else {
            return (node.value.json, nil)
        }
        return (value.text ?? source ?? "", source)
    }

    private mutating func blank(_ count: Int) {
        lines[row] = String(repeating: " ", count: count) + lines[row].dropFirst(count)
    }

    private mutating func node(deeperThan outer: Int, allowsDashAtOuter: Bool = false) throws
        -> YAMLNode
    {
        guard let indent = nextIndent(),
            indent > outer || indent == outer && allowsDashAtOuter && isAtDash
        else { return YAMLNode(.scalar(.null, source: "")) }
        let isMapping = !isAtDash
        guard try !isMapping || key() != nil else { return try value(deeperThan: outer) }
        var entries: [YAMLNode.Entry] = []
        while nextIndent() == indent, isAtDash != isMapping {
            let head = exchange(&comments, with: [])
            let key = isMapping ? try key() : nil
            guard !isMapping || key != nil else { break }
            blank(key?.length ?? indent + 1)
            let note = Self.isNote(lines[row]) ? exchange(&lines[row], with: "").trimmed : nil
            var inner =
                try note == nil && isMapping
                ? value(deeperThan: indent) : node(deeperThan: indent, allowsDashAtOuter: isMapping)
            if note?.isEmpty == false { inner.comment = note }
            entries.append(
                YAMLNode.Entry(key: key.map { Self.key(of: $0.node) }, node: inner, head: head))
        }
        return YAMLNode(.collection(entries, isMapping: isMapping, isFlow: false))
    }

    /// Reads a scalar or a flow collection, which may continue on more deeply indented lines.
    private mutating func value(deeperThan outer: Int) throws -> YAMLNode {
        let first = lines[row].trimmed
        let isBracketed = "[{".contains(first.first ?? " ")
        let isBlock = "|>".contains(first.first ?? " ")
        let below = lines[(row + 1)...].prefix {
            $0.trimmed.isEmpty
                || $0.prefix { $0 == " " }.count > outer
                    && (isBlock || isBracketed || !Self.isNote($0))
                || isBracketed && "]}".contains($0.trimmed.prefix(1))
        }
        row += 1 + below.count
        if isBlock {
            let margin = below.first { !$0.trimmed.isEmpty }?.prefix { $0 == " " }.count ?? 0
            var block = below.map { String($0.dropFirst(margin)) }
            let head = String(first.prefix { $0 != " " })
            if head.contains(where: \.isNumber) {
                throw JQStop.unsupported("the block scalar \(head)")
            }
            let text =
                (try? YAMLParser.parse(head + "\n" + block.map { " " + $0 + "\n" }.joined()))?
                .string ?? ""
            while !head.contains("+"), block.last == "" { block.removeLast() }
            return YAMLNode(.scalar(.string(text), source: head, block: block))
        }
        var cursor = TextCursor(([first] + below.map(\.trimmed)).joined(separator: "\n").trimmed)
        var node = try Self.flow(&cursor, depth: 0)
        cursor.skipSpace()
        if cursor.sees("#") { node.comment = cursor.take(upTo: "\n") }
        return node
    }

    private static func flow(_ cursor: inout TextCursor, depth: Int) throws -> YAMLNode {
        func skip() { while (cursor.skipSpace(), cursor.sees("#")).1 { cursor.take(upTo: "\n") } }
        skip()
        let isMapping = cursor.take("{")
        guard isMapping || cursor.take("[") else {
            return try scalar(&cursor, isInFlow: depth > 0) ?? YAMLNode(.null)
        }
        guard depth < 100 else {
            throw JQStop.unsupported("YAML that is nested more than 100 deep")
        }
        var entries: [YAMLNode.Entry] = []
        while true {
            skip()
            if cursor.take(isMapping ? "}" : "]") {
                return YAMLNode(.collection(entries, isMapping: isMapping, isFlow: true))
            }
            let first = try flow(&cursor, depth: depth + 1)
            skip()
            let second = cursor.take(":") ? try flow(&cursor, depth: depth + 1) : nil
            let pair = YAMLNode.Entry(key: key(of: first), node: second ?? YAMLNode(.null))
            entries.append(
                isMapping
                    ? pair
                    : YAMLNode.Entry(
                        node: second == nil
                            ? first : YAMLNode(.collection([pair], isMapping: true, isFlow: true))))
            skip()
            guard cursor.take(",") || cursor.sees(isMapping ? "}" : "]") else {
                throw JQStop.unsupported("brackets whose lines are not indented")
            }
        }
    }

    /// Reads a scalar; nil if its quotes are not closed.
    private static func scalar(_ cursor: inout TextCursor, isInFlow: Bool) throws -> YAMLNode? {
        let start = cursor.position
        let quote = cursor.peek()
        if "&*!".contains(quote) || cursor.sees("? ") {
            throw JQStop.unsupported("an anchor, alias, tag or complex key")
        }
        if quote == "\"" || quote == "'" {
            repeat {
                guard cursor.quoted(hasEscapes: quote == "\"") != nil else { return nil }
            } while quote == "'" && cursor.sees("'")
            let source = cursor.text(from: start)
            let text =
                try source.contains(where: "\\\n".contains) || quote == "'"
                ? YAMLParser.parse(source).string ?? "" : String(source.dropFirst().dropLast())
            return YAMLNode(
                .scalar(
                    .string(text),
                    source: source.contains("\n") ? JQValue.string(text).json : source))
        }
        while !cursor.isAtEnd, !cursor.sees(" #"), !(isInFlow && ",]}".contains(cursor.peek())),
            !(cursor.sees(":") && " \n\t\0".contains(cursor.peek(1)))
        { cursor.advance() }
        let source = cursor.text(from: start).trimmed.replacing("\n", with: " ")
        return YAMLNode(.scalar(resolved(source), source: source))
    }
}
