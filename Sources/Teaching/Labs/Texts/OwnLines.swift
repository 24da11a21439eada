import Phrases

/// Formats the messages that Kubarium prints at the prompt. Each line begins with `## `, so that
/// the learner cannot mistake it for a program's output.
package enum OwnLines {
    private static let mark = Texts.mark

    /// Joins `lines`, with `## ` before each line and a newline after it.
    package static func marked(_ lines: [String]) -> String {
        lines.map { mark + $0 + "\n" }.joined()
    }

    /// Whether a hint or a list item is a command. A command is not wrapped, so that the learner
    /// can copy it.
    ///
    /// A sentence such as "kubectl shows the pods." also begins with a program's name. A line is
    /// treated as a sentence if it ends with a full stop or a question mark, or has Chinese words.
    private static func hasCommand(_ line: Substring) -> Bool {
        if line.hasPrefix(mark + "- `"), line.hasSuffix("`"), line.count(where: { $0 == "`" }) == 2
        {
            return true
        }
        if line.hasSuffix(".") || line.hasSuffix("?") { return false }
        let words = line.split { $0 == " " || $0 == "：" }.dropFirst(2)
        guard words.joined().allSatisfy(\.isASCII) else { return false }
        return ["kubectl", "curl", "etcdctl"].contains { words.first?.hasPrefix($0) ?? false }
    }

    /// Wraps each of Kubarium's messages in `text` to `columns`, between words. Each resulting line
    /// begins with `## `.
    package static func wrapped(_ text: String, to columns: Int) -> String {
        text.split(separator: "\n", omittingEmptySubsequences: false).flatMap { line in
            guard line.hasPrefix(mark), TextWidth.columns(line) > columns, !hasCommand(line),
                !line.hasPrefix(mark + PlainMarkdown.indent)
            else {
                return [String(line)]
            }
            let text = line.dropFirst(mark.count)
            // If the line is an indented detail or a list item, align its continuation lines with
            // the start of its text.
            let head = text.prefixMatch(of: /\s{2}(?:\S+[:：] +)?|-\s/)?.output ?? ""
            let indent = String(repeating: " ", count: TextWidth.columns(head))
            return TextWidth.wrapWords(
                String(text.dropFirst(head.count)), to: columns - mark.count - indent.count,
                keepsCode: true
            )
            .enumerated().map { mark + ($0.offset == 0 ? String(head) : indent) + $0.element }
        }.joined(separator: "\n")
    }
}
