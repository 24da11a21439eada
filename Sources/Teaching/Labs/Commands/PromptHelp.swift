import Phrases

/// A situation at the prompt. `help` without arguments lists only the commands that suit the current situations.
package enum HelpTopic: Sendable {
    case freePlay, lab, drill, exam
    /// An exam that allows `check`. A mock exam does not allow it.
    case examWithCheck
    /// The learner works on the cluster's machines, and not only with API objects.
    case machines
    /// etcd has several members.
    case etcdMembers
}

/// Generates the three forms of `help` from the table in `PromptWord+Help.swift`.
///
/// ```
/// Look at the cluster
///   why       find the cause of trouble   draw      a picture of the cluster
/// ```
package struct PromptHelp {
    /// The width of a command's summary in `help`, in columns. Two commands with summaries fill a
    /// line of 80 columns.
    static let gistWidth = 26
    private static let wordWidth = 10

    private let texts: Texts
    private let width: Int

    /// `width` is the number of columns that a line may have.
    package init(_ texts: Texts, width: Int) {
        self.texts = texts
        self.width = width
    }

    /// Returns the text of plain `help`, which lists the prompt's commands for `topics`.
    package func overview(of topics: Set<HelpTopic>) -> [String] {
        list(HelpEntry.all.filter { !$0.topics.isDisjoint(with: topics) }) + [
            Phrase(
                "Also kubectl, curl and a shell's tools. More: help WORD, help --all",
                "还可以使用 kubectl、curl 和 shell 的常用工具。更多：help 命令名，help --all")[texts.language]
        ]
    }

    /// The text of `help --all`.
    package var everything: [String] {
        list(HelpEntry.all) + [
            Phrase("To learn more about one: help WORD", "了解某个命令：help 命令名")[texts.language]
        ]
    }

    /// Returns the text of `help WORD`.
    package func explanation(of word: String) -> [String] {
        guard let entry = HelpEntry.named(word) else {
            if let term = Term.named(word) {
                return [term.heading]
                    + term.explanation(in: texts.language).flatMap { wrapped($0, indent: "  ") }
            }
            return wrapped(
                Phrase(
                    "\(word) is not a word of Kubarium's; `help --all` lists them, and `labs \(word)` searches the labs. For a program, try: \(word) --help",
                    "\(word) 不是 Kubarium 的命令；`help --all` 列出所有命令，`labs \(word)` 在实验中搜索。如果它是一个程序，请试试：\(word) --help"
                )[texts.language])
        }
        return [entry.usage] + wrapped(entry.text.text(in: texts.language), indent: "  ")
            + [Phrase("  Example: ", "  示例：")[texts.language] + entry.example]
    }

    private func wrapped(_ text: String, indent: String = "") -> [String] {
        TextWidth.wrapWords(text, to: width - indent.count, keepsCode: true).map { indent + $0 }
    }

    private func list(_ entries: [HelpEntry]) -> [String] {
        let cellWidth = 2 + Self.wordWidth + Self.gistWidth
        let perLine = width >= 2 * cellWidth ? 2 : 1
        return HelpEntry.Group.allCases.flatMap { group -> [String] in
            let cells = entries.filter { $0.group == group }.map {
                "  " + $0.word.padding(to: Self.wordWidth) + $0.gist.text(in: texts.language)
            }
            let lines = stride(from: 0, to: cells.count, by: perLine).map { start in
                cells[start...].prefix(perLine).reduce("") {
                    $0.isEmpty ? $1 : $0.padding(to: cellWidth) + $1
                }
            }
            return lines.isEmpty ? [] : [heading(of: group)] + lines
        }
    }

    private func heading(of group: HelpEntry.Group) -> String {
        switch group {
        case .task: Phrase("While you work", "操作过程中")[texts.language]
        case .cluster: Phrase("The cluster", "集群")[texts.language]
        case .machines: Phrase("The machines", "机器")[texts.language]
        case .work: Phrase("Labs and practice", "实验与练习")[texts.language]
        }
    }
}
