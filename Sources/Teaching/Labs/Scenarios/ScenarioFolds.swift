import Encoding

/// Splits a page of a Killercoda scenario into its collapsible `<details>` elements (folds), and
/// each element into text and code.
///
/// cmark-gfm finds the inline code and the HTML tags in each line. This type finds the code blocks
/// itself, because Killercoda's blocks are not CommonMark: the closing backticks may end a line of
/// code, and a marker such as `{{exec}}` may follow them. An unknown tag is kept as text, because
/// `<name>` is usually a placeholder.
struct ScenarioFolds {
    /// The content of the whole page, or of one `<details>` element.
    struct Fold {
        enum Part {
            case text(String)
            case code(ScenarioText.Code)
            case fold(Fold)
        }

        var summary = ""
        var parts: [Part] = []
    }

    /// The page, followed by the `<details>` elements that have not been closed yet, innermost
    /// last.
    private var open = [Fold()]
    private var fence: (ticks: Substring, indent: Int, code: ScenarioText.Code)?
    private var isInSummary = false
    private var isInComment = false

    private static let deepest = 20
    /// The Markdown that replaces each HTML tag. `<br>`, `<img>`, `<details>` and `<summary>` are
    /// handled in `takeTag`.
    private static let tags = [
        "b": "**", "strong": "**", "i": "*", "em": "*", "code": "`", "kbd": "", "u": "", "a": "",
        "span": "",
        "font": "", "sub": "", "sup": "", "small": "", "mark": "", "ins": "", "p": "\n",
        "div": "\n", "center": "\n",
        "pre": "\n", "hr": "\n", "ul": "\n", "ol": "\n", "li": "\n", "blockquote": "\n", "h1": "\n",
        "h2": "\n", "h3": "\n", "h4": "\n",
    ]

    static func fold(of markdown: String) -> Fold {
        var folds = ScenarioFolds()
        for line in TextFile.lines(markdown) { folds.take(line) }
        folds.closeFence(before: "")
        while folds.open.count > 1 { folds.closeFold() }
        return folds.open[0]
    }

    private mutating func take(_ line: Substring) {
        guard let (ticks, indent, _) = fence else { return opensTildeFence(line) ? () : scan(line) }
        let content = line.dropFirst(min(indent, line.prefix { $0 == " " }.count))
        // Also accept the closing backticks at the end of the block's last line of code, as
        // Killercoda does.
        guard let end = content.firstRange(of: ticks),
            case let rest = content[end.upperBound...].drop(while: { $0 == ticks.first }),
            rest.allSatisfy(\.isWhitespace) || rest.hasPrefix("{{") || rest.hasPrefix("<")
        else { return fence?.code.lines.append(String(content)) ?? () }
        let last = content[..<end.lowerBound]
        if !last.allSatisfy(\.isWhitespace) { fence?.code.lines.append(String(last)) }
        closeFence(before: rest)
    }

    private mutating func opensTildeFence(_ line: Substring) -> Bool {
        let rest = line.drop { $0 == " " }
        let tildes = rest.prefix { $0 == "~" }
        guard tildes.count > 2, !isInComment else { return false }
        openFence(tildes, before: rest.dropFirst(tildes.count), in: line)
        return true
    }

    private mutating func openFence(_ ticks: Substring, before info: Substring, in line: Substring)
    {
        let language = info.drop(while: \.isWhitespace).prefix(while: \.isLetter).lowercased()
        fence = (ticks, line.prefix { $0 == " " }.count, ScenarioText.Code(language: language))
    }

    private mutating func closeFence(before rest: Substring) {
        guard var code = fence.take()?.code else { return }
        var rest = rest
        code.mark = CodeMark(taking: &rest)
        code.lines = Array(code.lines.drop(while: \.isEmpty)).droppingEmptyEnd
        open[open.count - 1].parts.append(.code(code))
        add("\n")
        if !rest.isEmpty { scan(rest) }
    }

    /// Parses a line, or the rest of a line, that is outside a code block.
    private mutating func scan(_ line: Substring) {
        var rest = line
        var spans = Self.spans(in: rest)[...]
        while !rest.isEmpty {
            if isInComment {
                guard let end = rest.firstRange(of: "-->") else { return }
                rest = rest[end.upperBound...]
                isInComment = false
            }
            spans = spans.drop { $0.range.lowerBound < rest.startIndex }
            let plain = rest[..<(spans.first?.range.lowerBound ?? rest.endIndex)]
            let opening = plain.firstMatch(of: #/<!--|```+/#)
            let text = plain[..<(opening?.range.lowerBound ?? plain.endIndex)]
            add(MarkdownNode.decodingEntities(String(text)))
            if let opening {
                rest = rest[opening.range.upperBound...]
                isInComment = opening.output == "<!--"
                if !isInComment { return openFence(opening.output, before: rest, in: line) }
            } else if let span = spans.popFirst() {
                rest = rest[span.range.upperBound...]
                if span.node.kind == .code {
                    takeCode(span.node.literal.trimmed, mark: CodeMark(taking: &rest))
                } else {
                    takeTag(span.node.literal, isInTable: line.first == "|")
                }
            } else {
                break
            }
        }
        add("\n")
    }

    /// Returns the inline code and the HTML tags in `line`, each with its range.
    private static func spans(in line: Substring) -> [(
        node: MarkdownNode, range: Range<String.Index>
    )] {
        // Add a prefix, so that cmark-gfm parses any line as a paragraph.
        let head = "x "
        let bytes = line.utf8
        return MarkdownNode(parsing: [head + line]).descendants.compactMap { node in
            guard node.kind == .code || node.kind == .html else { return nil }
            let after = bytes.dropFirst(max(0, node.columns.last - head.count))
            let ticks = node.kind == .code ? after.prefix { $0 == UInt8(ascii: "`") }.count : 0
            let start = bytes.dropFirst(max(0, node.columns.first - 1 - head.count - ticks))
                .startIndex
            let end = after.dropFirst(ticks).startIndex
            return start < end ? (node, start..<end) : nil
        }
    }

    private mutating func takeCode(_ text: String, mark: CodeMark) {
        if isInSummary { return add(text) }
        open[open.count - 1].parts.append(.code(ScenarioText.Code(lines: [text], mark: mark)))
    }

    private mutating func takeTag(_ tag: String, isInTable: Bool) {
        let isEnd = tag.hasPrefix("</")
        let name = tag.dropFirst(isEnd ? 2 : 1).prefix { !$0.isWhitespace && !"/>".contains($0) }
            .lowercased()
        switch name {
        case _ where tag.hasPrefix("<!--"): break
        case "details" where isEnd: if open.count > 1 { closeFold() }
        case "details": if open.count < Self.deepest { open.append(Fold()) }
        case "summary": isInSummary = !isEnd && open.count > 1
        case "br": add(isInTable || isInSummary ? " " : "\n\n")
        case "img":
            add("![\(Self.attribute("alt", of: tag[...]))](\(Self.attribute("src", of: tag[...])))")
        default:
            guard let text = Self.tags[name] else { return add(tag) }
            if !isInSummary { add(text) }
        }
    }

    static func attribute(_ name: String, of tag: Substring) -> String {
        guard let value = String(tag).splitOnce(name + "=")?.1, let quote = value.first else {
            return ""
        }
        return String(value.dropFirst().prefix { $0 != quote })
    }

    private mutating func closeFold() {
        let fold = open.removeLast()
        open[open.count - 1].parts.append(.fold(fold))
        isInSummary = false
    }

    private mutating func add(_ text: String) {
        if isInSummary {
            open[open.count - 1].summary += text.replacing("\n", with: " ")
        } else if !text.isEmpty {
            open[open.count - 1].parts.append(.text(text))
        }
    }
}
