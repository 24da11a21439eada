import CMarkGFM
import Encoding
import Session

/// A Markdown document or one of its parts, as cmark-gfm has parsed it.
///
/// The syntax is CommonMark with GitHub's tables. There is one difference: a leading `<` does not
/// start an HTML block, so headings, fences and paragraphs are also recognized between tags.
struct MarkdownNode {
    enum Kind: Equatable {
        case paragraph, heading, quote, rule, indentedCode
        /// `info` is the text after the opening backticks.
        case fence(info: String)
        /// A list, whose children are its items. `firstNumber` is nil for a bulleted list.
        case list(firstNumber: Int?)
        /// A table, whose children are its rows. The children of a row are its cells.
        case table
        case text, code, html, softBreak, lineBreak, emphasis
        case link(address: String)
        case picture(address: String)
        /// A node that only contains other nodes: the document, a list item, a row, a cell or bold
        /// text.
        case group
    }

    let kind: Kind
    /// The content of text, code or HTML. In text, escapes and entities are decoded.
    let literal: String
    let children: [MarkdownNode]
    /// The source line on which the node begins, counted from 1; 0 if cmark-gfm does not report the
    /// line.
    let line: Int
    /// The first and the last column in the source, in bytes and counted from 1. For code, they
    /// exclude the backticks.
    let columns: (first: Int, last: Int)

    /// A private-use character that is inserted before a `<` at the start of a line, so that
    /// cmark-gfm does not start an HTML block there.
    private static let shield = "\u{10FFFD}"
    /// The maximum nesting depth. Deeper nodes are read as plain text, so that no document can
    /// overflow the stack.
    private static let mostDepth = 50

    /// cmark-gfm must register its extensions once, before the first parser uses one.
    private static let registration: Void = cmark_gfm_core_extensions_ensure_registered()

    /// Parses a document that is given as its lines.
    init(parsing lines: [some StringProtocol]) {
        Self.registration
        let source = lines.map { Self.prepared(Substring($0)) + "\n" }.joined()
        let parser = cmark_parser_new(CMARK_OPT_SOURCEPOS)
        defer { cmark_parser_free(parser) }
        cmark_parser_attach_syntax_extension(parser, cmark_find_syntax_extension("table"))
        cmark_parser_feed(parser, source, source.utf8.count)
        let document = cmark_parser_finish(parser)
        defer { cmark_node_free(document) }
        self.init(document, depth: 0)
    }

    /// This node and all nodes below it, in the order of the source.
    var descendants: [MarkdownNode] { [self] + children.flatMap(\.descendants) }

    /// `text` with HTML's character references, such as `&mdash;` and `&#8594;`, replaced by their
    /// characters.
    static func decodingEntities(_ text: String) -> String {
        guard text.utf8.contains(UInt8(ascii: "&")) else { return text }
        return text.replacing(/&#?[0-9A-Za-z]+;/) { match in
            MarkdownNode(parsing: [match.output]).descendants.map(\.literal).joined()
                .withoutControlCharacters
        }
    }

    /// Prepares a line for cmark-gfm. `shield` is inserted before a leading `<`. A carriage return
    /// becomes a space, because cmark-gfm would treat it as a line end.
    private static func prepared(_ line: Substring) -> String {
        let indent = line.prefix { $0 == " " }
        let rest = String(line[indent.endIndex...]).parts(between: "\r").joined(separator: " ")
        return String(indent) + (rest.hasPrefix("<") ? shield : "") + rest
    }

    private init(_ node: OpaquePointer?, depth: Int) {
        line = Int(cmark_node_get_start_line(node))
        columns = (Int(cmark_node_get_start_column(node)), Int(cmark_node_get_end_column(node)))
        guard depth < Self.mostDepth else {
            let text = cmark_render_plaintext(node, CMARK_OPT_DEFAULT, 0)
            defer { cmark_get_default_mem_allocator().pointee.free(text) }
            kind = .text
            literal = Self.string(text)
            children = []
            return
        }
        kind = Self.kind(of: node)
        literal = Self.string(cmark_node_get_literal(node))
        var children: [MarkdownNode] = []
        var child = cmark_node_first_child(node)
        while child != nil {
            children.append(MarkdownNode(child, depth: depth + 1))
            child = cmark_node_next(child)
        }
        self.children = children
    }

    private static func kind(of node: OpaquePointer?) -> Kind {
        switch string(cmark_node_get_type_string(node)) {
        case "paragraph": .paragraph
        case "heading": .heading
        case "block_quote": .quote
        case "thematic_break": .rule
        case "code_block" where isFenced(node):
            .fence(info: string(cmark_node_get_fence_info(node)))
        case "code_block": .indentedCode
        case "list" where cmark_node_get_list_type(node) == CMARK_ORDERED_LIST:
            .list(firstNumber: Int(cmark_node_get_list_start(node)))
        case "list": .list(firstNumber: nil)
        case "table": .table
        case "text": .text
        case "code": .code
        case "html_inline", "html_block": .html
        case "softbreak": .softBreak
        case "linebreak": .lineBreak
        case "emph": .emphasis
        case "link": .link(address: string(cmark_node_get_url(node)))
        case "image": .picture(address: string(cmark_node_get_url(node)))
        default: .group
        }
    }

    private static func isFenced(_ node: OpaquePointer?) -> Bool {
        var length: Int32 = 0
        var offset: Int32 = 0
        var character: CChar = 0
        return cmark_node_get_fenced(node, &length, &offset, &character) != 0
    }

    private static func string(_ pointer: UnsafePointer<CChar>?) -> String {
        pointer.map { String(cString: $0).parts(between: shield).joined() } ?? ""
    }
}
