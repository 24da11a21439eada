import Phrases
import Labs
import Encoding
import Session
import Transcript

/// Rejoins long lines that the learner's terminal window has wrapped over several rows.
///
/// This type joins what the learner typed (commands, here-documents and edited files) and
/// Kubarium's messages. `ShownOutput` joins the rows of a program's output later.
///
/// A row that fills the window usually continues in the next row. A row that is one column shorter
/// may be complete, or may have lost a trailing space when the text was copied. That row is joined
/// only if the command looks unfinished, or if the lab contains the joined command. For example,
/// `kubectl create configmap shop` is joined with `--from-literal=price=10`, but not with
/// `configmap/shop created`. A guess can be wrong, so the caller can reverse it with `reread`.
struct BrokenLines {
    /// The width of the widest row, in columns. If the window has wrapped any line, this is the window's width.
    let width: Int
    /// The indices of the rows for which `joined()` does the opposite of its guess: it joins a row
    /// that looks complete, and does not join a row that looks wrapped.
    var reread: Set<Int> = []
    private let rows: [String]
    /// The command lines that occur in the lab's transcript and solution.
    private let known: [String]
    /// Whether at least three rows are `width` columns wide, so that `width` is probably the
    /// window's width. If false, two rows are joined only if the result is the start of a command
    /// in the lab.
    private let isWidthCertain: Bool

    init(_ rows: [String], known: [String]) {
        let widths = rows.map { TextWidth.columns($0) }
        let widest = widths.max() ?? 0
        width = widest
        self.rows = rows
        self.known = known
        isWidthCertain = widths.count { $0 == widest } > 2
    }

    private enum Kind { case own, command, file, output }

    /// Returns the text with its wrapped rows joined. For some command rows, this function must
    /// guess whether the row continues in the next row. `doubtful` has their indices.
    ///
    /// For each row that is merged into another, a line `##` is added below the typed text, so that
    /// the other lines keep their numbers.
    func joined() -> (lines: [String], doubtful: [Int]) {
        guard width >= CopiedText.narrowestWindow else { return (rows, []) }
        var lines: [String] = []
        var doubtful: [Int] = []
        var rest = rows[...]
        var documentEnd: String?
        var isInEditor = false
        var isInCommand = false
        while let first = rest.popFirst() {
            let isCommand = Prompt.split(first) != nil
            if isCommand {
                documentEnd = nil
                isInEditor = false
            }
            let isInFile = documentEnd != nil || isInEditor
            let goesOn = isInCommand && first.hasPrefix("> ")
            if !isInFile, !goesOn {
                lines += repeatElement(
                    ConsoleText.ignored, count: rest.startIndex - 1 - lines.count)
            }
            isInCommand = isCommand || goesOn && !isInFile
            let kind: Kind =
                first.hasPrefix("##") ? .own : isInFile ? .file : isInCommand ? .command : .output
            var line = first
            var row = first
            while let next = rest.first, !ConsoleText.endsHereDocument(next, documentEnd),
                let (gap, isLikely) = gap(behind: row, of: line, before: next, kind)
            {
                if kind == .command { doubtful.append(rest.startIndex - 1) }
                guard isLikely != reread.contains(rest.startIndex - 1) else { break }
                line += gap + next
                row = rest.removeFirst()
            }
            lines.append(line)
            if let (prompt, typed) = Prompt.split(line) {
                documentEnd = ConsoleText.hereDocumentEnd(typed)
                isInEditor = Transcript.Command(prompt: prompt, input: [typed]).isEditor
            } else if ConsoleText.endsHereDocument(line, documentEnd) {
                documentEnd = nil
            }
        }
        lines += repeatElement(ConsoleText.ignored, count: rows.count - lines.count)
        return (lines, doubtful)
    }

    /// Decides whether the row `next` may be a continuation of `line`. `row` is the last row of `line` so far.
    /// - Returns: The text to insert between the two rows, and whether joining is the better guess.
    ///   Nil if `next` certainly begins a new line.
    private func gap(
        behind row: String, of line: String, before next: String, _ kind: Kind
    ) -> (text: String, isLikely: Bool)? {
        guard kind != .output, Prompt.split(next) == nil, !next.hasPrefix("##") else { return nil }
        if !isWidthCertain, kind != .command { return nil }
        if kind == .file, Self.beginsLineOfFile(next) { return nil }
        let missing = width - TextWidth.columns(row)
        if !isWidthCertain, missing <= 1 {
            guard !next.isEmpty, next != ">", !next.hasPrefix("> ") else { return nil }
            let gap = missing == 0 || next.first?.columns == 2 ? "" : " "
            let typed = (Prompt.split(line)?.command ?? line) + gap + next
            return (gap, known.contains { $0.hasPrefix(typed) })
        }
        if missing == 0 { return ("", kind != .command || !isComplete(line, before: next)) }
        // `continues` reads the whole line again for each row, so stop joining after 50 rows.
        guard missing == 1, kind != .own, !row.hasSuffix(" "), line.utf8.count < 50 * width
        else { return nil }
        // The row is one column short. Insert the trailing space that copying has removed, unless
        // the row is short because a two-column character did not fit.
        return (
            next.first?.columns == 2 ? "" : " ",
            kind == .file ? Self.isYAML(line) : continues(line, with: next)
        )
    }

    // MARK: - Files

    private static func beginsLineOfFile(_ row: String) -> Bool {
        row.isEmpty || row == ">" || isYAML(row)
            || ["> ", "  ", "\t", "#", "---"].contains(where: row.hasPrefix)
    }

    /// Whether `line` begins like YAML: with a key such as `name:`, or with `- `.
    private static func isYAML(_ line: String) -> Bool {
        let word = line.drop { $0 == " " || $0 == ">" }.prefix { $0 != " " }
        return word == "-" || word.first?.isLetter == true && word.hasSuffix(":")
    }

    // MARK: - Commands

    /// Whether `line` is a command of the lab, and `next` does not look like more arguments.
    private func isComplete(_ line: String, before next: String) -> Bool {
        guard let typed = Prompt.split(line)?.command, known.contains(typed) else { return false }
        return !next.hasPrefix(" ") && !known.contains { $0.hasPrefix(typed + next) }
    }

    /// Whether `next` is the rest of a command line rather than the first line of its output.
    private func continues(_ line: String, with next: String) -> Bool {
        // Do not join a row that begins with `> `, which is the shell's continuation prompt.
        guard !next.isEmpty, next != ">", !next.hasPrefix("> ") else { return false }
        let typed = Prompt.split(line)?.command ?? String(line.dropFirst(2))
        return Self.isUnfinished(typed) || Self.beginsLikeArguments(next)
            || known.contains { $0.hasPrefix(typed + " " + next) }
    }

    private static func isUnfinished(_ typed: String) -> Bool {
        var quote: Character?
        for character in typed where character == "'" || character == "\"" {
            if quote == nil { quote = character } else if quote == character { quote = nil }
        }
        let last = typed.split(separator: " ").last ?? ""
        if quote != nil || ["|", "||", "&&", ">", ">>", "--", "grep"].contains(last) {
            return true
        }
        let words = CommandWords(typed).commands.last?.last ?? []
        return words.first == "kubectl"
            && (["-o", "-n", "-l", "-c"].contains(last)
                || ["-f", "-p"].contains(last) && !words.contains("logs"))
    }

    private static func beginsLikeArguments(_ row: String) -> Bool {
        let word = row.prefix { $0 != " " }
        if ["|", "||", "&&", "--", "2>&1"].contains(word) || word.hasPrefix("'") { return true }
        // Exclude outputs that begin with a dash but are not options: `-bash:`, `-rw-r--r--`,
        // `-A KUBE-SERVICES`, `-----BEGIN`.
        if word.hasSuffix(":") || word.hasPrefix("-rw") || word.hasPrefix("-r-") { return false }
        if ["-A", "-N", "-P"].contains(word), word != row { return false }
        let name = word.drop { $0 == "-" }
        return (1...2).contains(word.count - name.count) && name.first?.isLetter == true
    }
}
