import Encoding
import Phrases
import Session

/// Lays out a lab's prose for a terminal. Each paragraph becomes one line, tables get columns, and code is indented.
package struct PlainMarkdown {
    /// The indentation of code lines and table lines. Callers must not wrap a line that has this
    /// indentation.
    package static let indent = "    "

    private let source: [Substring]

    package static func lines(_ markdown: String) -> [String] {
        let source = TextFile.lines(markdown)
        let lines = PlainMarkdown(source: source).lines(of: MarkdownNode(parsing: source).children)
        // Reduce several empty lines to one.
        return zip(lines, [""] + lines).filter { line, previous in
            !line.isEmpty || !previous.isEmpty
        }.map(\.0.withoutControlCharacters)
    }

    // MARK: - Blocks

    private func lines(of blocks: [MarkdownNode]) -> [String] {
        blocks.enumerated().flatMap { index, block in
            emptyLine(above: block, at: index) + lines(of: block)
        }
    }

    /// Returns one empty line if the source has an empty line above `block`. Otherwise returns an empty list.
    private func emptyLine(above block: MarkdownNode, at index: Int) -> [String] {
        index > 0 && sourceLine(block.line - 1)?.allSatisfy(" \t>".contains) == true ? [""] : []
    }

    private func sourceLine(_ number: Int) -> Substring? {
        source.indices.contains(number - 1) ? source[number - 1] : nil
    }

    private func lines(of block: MarkdownNode) -> [String] {
        switch block.kind {
        case .paragraph: text(in: block).parts(between: "\n")
        case .heading: text(in: block).parts(between: "\n") + [""]
        case .quote: lines(of: block.children).map { $0.isEmpty ? "" : "> " + $0 }
        case .rule: ["---"]
        case .fence, .indentedCode:
            TextFile.lines(block.literal).map {
                Self.indent + $0.replacing("\t", with: Self.indent)
            }
        case .list(let firstNumber): list(block.children, firstNumber: firstNumber)
        case .table: table(block.children)
        default: TextFile.lines(block.literal).map(String.init)
        }
    }

    private func list(_ items: [MarkdownNode], firstNumber: Int?) -> [String] {
        items.enumerated().flatMap { index, item in
            let marker = firstNumber.map { "\($0 + index). " } ?? "- "
            let margin = String(repeating: " ", count: marker.count)
            let content = lines(of: item.children)
            let rest = content.dropFirst().map { $0.isEmpty ? "" : margin + $0 }
            return emptyLine(above: item, at: index) + [marker + (content.first ?? "")] + rest
        }
    }

    private func table(_ rows: [MarkdownNode]) -> [String] {
        let cells = rows.map { row in row.children.map { text(in: $0) } }
        let widths = TextWidth.widths(of: cells)
        return cells.map { row in
            let padded = zip(row, widths).map { cell, width in cell.padding(to: width + 3) }
            return String((Self.indent + padded.joined())[...].trimmedEnd)
        }
    }

    // MARK: - Text in a line

    /// Returns the plain text of the children of `parent`. A link becomes `words (address)`, an
    /// image becomes `[description]`, and a marker such as `{{exec}}` is left out.
    private func text(in parent: MarkdownNode) -> String {
        var result = ""
        var previous: MarkdownNode.Kind?
        for node in parent.children {
            if previous == .softBreak { endLine(&result, before: node, in: parent) }
            var piece = text(of: node)[...]
            if previous == .code { _ = CodeMark(taking: &piece) }
            result += piece
            previous = node.kind
        }
        return result
    }

    /// Joins two lines of a paragraph. An indented second line, such as a command below a sentence,
    /// stays on a separate line.
    private func endLine(_ text: inout String, before node: MarkdownNode, in parent: MarkdownNode) {
        let blanks = sourceLine(node.line)?.prefix { $0 == " " }.count ?? 0
        let indent = blanks - (parent.columns.first - 1)
        if parent.kind == .paragraph, indent >= 2 {
            text += "\n" + String(repeating: " ", count: indent)
        } else {
            text = TextWidth.joined(text, "")
        }
    }

    private func text(of node: MarkdownNode) -> String {
        let words = text(in: node)
        return switch node.kind {
        case .code: node.literal.contains("`") ? "`` \(node.literal) ``" : "`\(node.literal)`"
        case .lineBreak: "\n"
        case .emphasis: "*\(words)*"
        case .link(let address): words == address ? address : "\(words) (\(address))"
        case .picture(let address): "[\(words.isEmpty ? address : words)]"
        default: node.literal + words
        }
    }
}
