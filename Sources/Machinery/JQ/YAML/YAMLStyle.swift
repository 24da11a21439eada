import Encoding

/// How yq writes YAML.
package struct YAMLStyle: Sendable {
    package var indent = 2
    /// Drops the quotes and brackets that are not needed: `-P`.
    package var isPretty = false

    package init() {}

    package func text(of node: YAMLNode) -> String {
        let (first, rest) = parts(node)
        return
            (node.head
            + (isBlock(node)
                ? rest : [first + (node.comment.map { " " + $0 } ?? "")] + indented(rest, indent))
            + node.foot).map { $0 + "\n" }.joined()
    }

    private func isBlock(_ node: YAMLNode) -> Bool {
        if case .collection(let entries, _, let isFlow) = node.content {
            !entries.isEmpty && (!isFlow || isPretty)
        } else {
            false
        }
    }

    private func indented(_ lines: [String], _ count: Int) -> [String] {
        lines.map { $0.isEmpty ? $0 : String(repeating: " ", count: count) + $0 }
    }

    /// The text after the key on the same line, and the lines below it.
    private func parts(_ node: YAMLNode) -> (first: String, rest: [String]) {
        switch node.content {
        case .scalar(_, let source?, let block?): return (source, block)
        case .scalar(.string(let text), let source, _)
        where text.contains("\n") && (source == nil || isPretty) && !text.hasPrefix(" ")
            && !text.contains(" \n"):
            let lines = text.parts(between: "\n")
            return (
                text.hasSuffix("\n\n") ? "|+" : text.hasSuffix("\n") ? "|" : "|-",
                lines.last == "" ? lines.dropLast() : lines
            )
        case .collection(let entries, _, _) where isBlock(node): return ("", entries.flatMap(lines))
        default: return (inline(node), [])
        }
    }

    private func lines(_ entry: YAMLNode.Entry) -> [String] {
        let (first, rest) = parts(entry.node)
        if entry.key == nil, isBlock(entry.node) {
            return entry.head + ["- " + rest[0]] + indented(Array(rest.dropFirst()), 2)
        }
        let start = entry.key.map { scalar(.string($0.name), $0.source) + ":" } ?? "-"
        return entry.head + [
            [start, first, entry.node.comment ?? ""].filter { !$0.isEmpty }.joined(separator: " ")
        ] + indented(rest, indent)
    }

    private func inline(_ node: YAMLNode) -> String {
        switch node.content {
        case .scalar(let value, let source, _): return scalar(value, source)
        case .collection(let entries, let isMapping, _):
            let inner = entries.map {
                ($0.key.map { scalar(.string($0.name), $0.source) + ": " } ?? "") + inline($0.node)
            }.joined(separator: ", ")
            return isMapping ? "{\(inner)}" : "[\(inner)]"
        }
    }

    private func scalar(_ value: JQValue, _ source: String?) -> String {
        let isOldBool = ["y", "yes", "n", "no", "on", "off"].contains(
            value.text?.lowercased() ?? "")
        if let source, !isPretty || value.text == nil || isOldBool { return source }
        guard let text = value.text else { return value.json }
        if YAMLReader.resolved(text).text == nil
            || text.unicodeScalars.contains(where: { $0.value < 32 })
        {
            return value.json
        }
        let isPlain =
            text == text.trimmed && !text.contains(": ") && !text.contains(" #")
            && !text.hasSuffix(":") && !"#,[]{}&*!|>'\"%@`".contains(text.first ?? " ")
            && !["- ", "? ", "---"].contains(where: (text + " ").hasPrefix)
        return isPlain ? text : "'" + text.replacing("'", with: "''") + "'"
    }
}
