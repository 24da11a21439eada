/// A part of a YAML document as it was written: with its comments, quotes and brackets.
///
/// A filter works on `value`; `replaced(by:)` then restores the original comments and styles.
package struct YAMLNode: Sendable {
    enum Content: Sendable {
        /// `source` includes any quotes. For a block scalar, `source` is the header and `block` holds the lines.
        case scalar(JQValue, source: String?, block: [String]? = nil)
        /// An entry of a sequence has no key.
        case collection([Entry], isMapping: Bool, isFlow: Bool)
    }

    struct Entry: Sendable {
        var key: (name: String, source: String?)?
        var node: YAMLNode
        /// The comment lines above the entry.
        var head: [String] = []
    }

    var content: Content
    /// The comment at the end of the node's first line.
    var comment: String?
    /// The lines above a whole document.
    var head = [String]()
    /// The lines below a whole document.
    var foot = [String]()

    init(_ content: Content) { self.content = content }

    package var withoutComments: YAMLNode { YAMLNode(content) }

    /// `value` in the plainest style.
    package init(_ value: JQValue) {
        guard let entries = try? value.entries() else {
            content = .scalar(value, source: nil)
            return
        }
        content = .collection(
            entries.map { Entry(key: $0.text.map { ($0, nil) }, node: YAMLNode($1)) },
            isMapping: value.members != nil, isFlow: false)
    }

    package var value: JQValue {
        switch content {
        case .scalar(let value, _, _): value
        case .collection(let entries, true, _):
            JQValue(JQValue.Members(entries.map { ($0.key?.name ?? "", $0.node.value) }))
        case .collection(let entries, false, _): JQValue(entries.map(\.node.value))
        }
    }

    /// The node at `path`, if there is one.
    package subscript(path: [JQValue]) -> YAMLNode? {
        guard let key = path.first else { return self }
        guard case .collection(let entries, let isMapping, _) = content else { return nil }
        let index =
            isMapping
            ? entries.lastIndex { $0.key?.name == key.text }
            : key.number.map { $0.whole + ($0 < 0 ? entries.count : 0) }
        return index.flatMap {
            entries.indices.contains($0) ? entries[$0].node[Array(path.dropFirst())] : nil
        }
    }

    /// A node for `new` that keeps the comments and styles of the parts that still exist.
    package func replaced(by new: JQValue) -> YAMLNode {
        var node = self
        node.content = YAMLNode(new).content
        switch (content, node.content) {
        case (.scalar(let old, _, _), _) where old.json == new.json: return self
        case (.scalar(_, let source?, _), _) where source.hasPrefix("\"") && new.text != nil:
            node.content = .scalar(new, source: new.json)
        case (.scalar(_, let source?, _), _)
        where source.hasPrefix("'") && new.text?.contains("\n") == false:
            node.content = .scalar(new, source: "'" + new.plain.replacing("'", with: "''") + "'")
        case (
            .collection(let olds, let wasMapping, let isFlow),
            .collection(let news, let isMapping, _)
        ) where wasMapping == isMapping:
            let byName = Dictionary(olds.map { ($0.key?.name ?? ($0.node.value.json), $0) }) { $1 }
            let entries = news.enumerated().map { index, entry in
                let value = entry.node.value
                guard
                    var old = byName[entry.key?.name ?? value.json]
                        ?? (!isMapping && olds.count == news.count ? olds[index] : nil)
                else { return entry }
                old.node = old.node.replaced(by: value)
                return old
            }
            node.content = .collection(
                entries, isMapping: isMapping, isFlow: isFlow && !olds.isEmpty)
        default: break
        }
        return node
    }
}
