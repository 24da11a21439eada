import Encoding
import Labs
import Phrases
import Session
import Transcript

/// Text that a learner has copied from a terminal, parsed into commands and their outputs. The same
/// text can often be parsed in several ways. Each value of this type is one such reading.
///
/// ```
/// Homework, Ana                                  above the first prompt: ignored
/// [root@server4-master ~]$ kubectl get p         Tab Tab was pressed, and nothing was run
/// pods   poddisruptionbudgets
/// [root@server4-master ~]$ kubectl get pods
/// [root@server4-master ~]$ cat > a <<EOF         pasted: no `> ` before its lines
/// kind: Pod
/// EOF
/// [root@server4-master ~]$ kubectl delete^C      given up
/// ```
/// Each ignored line becomes `##` (an empty Kubarium message), which preserves line numbers.
/// Kubarium's messages are recognized only by that prefix, because their wording may change.
struct ConsoleText {
    /// Why a text cannot be judged at all.
    struct Unreadable: Error {
        let line: Int
        let message: String
    }

    static let ignored = "##"
    private static let mostLinesAhead = 20

    let commands: [Transcript.Command]
    /// The lines of the text, with wrapped rows joined, and with `##` in place of each ignored
    /// line.
    let lines: [String]
    /// The width of the widest row, in columns. The learner's window may have wrapped lines there.
    let window: Int
    /// Whether the text has exactly the commands of the lab's solution, or the first few of them.
    let isSolution: Bool
    /// Whether the text looks like the output of `kubarium demo --plain`: it shows the lab's
    /// solution, and no message from Kubarium.
    let isDemonstration: Bool
    private let rows: BrokenLines
    private let parts: [Range<Int>]
    /// The indices of the command rows for which it is unclear whether they continue in the next row.
    private let doubtful: [Int]

    /// Returns one parsed text for each part of `copied` that may be an attempt at `lab`. The
    /// likeliest attempt comes first, and the result is never empty.
    ///
    /// - Throws: If the text has no prompt of the master, cannot be parsed or has no commands.
    static func readings(of copied: String, in lab: Lab, _ texts: Texts) throws(Unreadable)
        -> [ConsoleText]
    {
        let rows = BrokenLines(CopiedText.lines(of: copied), known: lab.knownCommands)
        let lines = rows.joined().lines
        guard lines.contains(where: { Prompt.split($0)?.prompt.isHost == true }) else {
            throw Unreadable(line: 1, message: texts.noPrompt)
        }
        var readings: [ConsoleText] = []
        for parts in LabVisits(lines).attempts(at: lab) {
            readings.append(try ConsoleText(rows, parts: parts, of: lab))
        }
        readings.removeAll(where: \.commands.isEmpty)
        if readings.isEmpty { throw Unreadable(line: 1, message: texts.noCommands) }
        return readings
    }

    private init(_ rows: BrokenLines, parts: [Range<Int>], of lab: Lab) throws(Unreadable) {
        let joined = rows.joined()
        var lines = Array(repeating: Self.ignored, count: joined.lines.count)
        for part in parts { lines[part] = joined.lines[part] }
        Self.markPastedLines(in: &lines)
        Self.dropWhatWasNotRun(in: &lines)
        Self.dropEmptyCommands(in: &lines)
        let commands: [Transcript.Command]
        do { commands = try Transcript(parsing: lines.joined(separator: "\n")).commands } catch {
            throw Unreadable(line: error.line, message: error.message)
        }
        func inputs(_ commands: [Transcript.Command]) -> [[String]] {
            commands.filter { $0.promptWord == nil }.map(\.input)
        }
        let isSolution = inputs(lab.steps.flatMap(Solution(lab).commands))
            .starts(with: inputs(commands))
        self.commands = commands
        self.lines = lines
        self.isSolution = isSolution
        isDemonstration =
            isSolution
            && !commands.contains { command in
                !command.isOwn && command.output.contains { $0.hasPrefix(Texts.mark) }
            }
        window = rows.width
        self.rows = rows
        self.parts = parts
        doubtful = joined.doubtful
    }

    /// Returns other ways to parse the text if the command at `line` may have been wrapped. Each
    /// result reverses one guess about whether a row of that command continues in the next row.
    func otherReadings(ofCommandAt line: Int, of lab: Lab) -> [ConsoleText] {
        let end = lines.dropFirst(line).firstIndex { Prompt.split($0) != nil } ?? lines.count
        return doubtful.reversed().filter((line - 1..<end).contains).compactMap { row in
            var other = rows
            guard other.reread.insert(row).inserted else { return nil }
            return try? ConsoleText(other, parts: parts, of: lab)
        }
    }

    /// Returns the lines that the learner typed in the next 20 commands after `command`. If the
    /// learner typed ahead, the terminal has echoed these lines among the output of `command`.
    func lines(typedAfter command: Transcript.Command) -> Set<String> {
        let later = commands.lazy.drop { $0.line <= command.line }.prefix(Self.mostLinesAhead)
        return isDemonstration ? [] : Set(later.flatMap(\.input)).subtracting([""])
    }

    /// Whether Kubarium, and not a program, has printed `line`. Kubarium's lines begin with `## `.
    /// An empty message is just `##`, because copying removes the trailing space.
    static func isOwn(_ line: String) -> Bool { line.hasPrefix(Texts.mark) || line == ignored }

    // MARK: - Here-documents

    /// Adds the prefix `> ` to pasted lines of a here-document, as the shell does for typed lines.
    private static func markPastedLines(in lines: inout [String]) {
        var end: String?
        for index in lines.indices {
            if let word = end {
                let line =
                    lines[index].hasPrefix("> ") ? String(lines[index].dropFirst(2)) : lines[index]
                let text = line == ">" ? "" : line
                if text.trimmed == word { end = nil }
                lines[index] = "> " + (end == nil ? word : text.withoutBlankEnd)
            } else if let (prompt, typed) = Prompt.split(lines[index]),
                let word = hereDocumentEnd(typed)
            {
                lines[index] = prompt.description + typed.withoutBlankEnd
                if lines[(index + 1)...].contains(where: { endsHereDocument($0, word) }) {
                    end = word
                }
            }
        }
    }

    static func endsHereDocument(_ line: String, _ word: String?) -> Bool {
        word.map { line.trimmed == $0 || line.trimmed == "> " + $0 } ?? false
    }

    /// Returns the word that ends the here-document in `line`, such as `EOF` for `cat <<EOF`.
    /// Returns nil if the line has no here-document.
    static func hereDocumentEnd(_ line: String) -> String? {
        guard let mark = line.firstRange(of: "<<"), !line[mark.upperBound...].hasPrefix("<") else {
            return nil
        }
        let rest = line[mark.upperBound...].drop { $0 == "-" || $0 == " " }
        let word = rest.prefix { !" ;|&><)".contains($0) }.filter { !"'\"\\".contains($0) }
        return word.isEmpty ? nil : String(word)
    }

    // MARK: - Lines that the shell never ran

    private static func dropWhatWasNotRun(in lines: inout [String]) {
        let prompts = lines.indices.filter { Prompt.split(lines[$0]) != nil }
        for (place, index) in prompts.enumerated() {
            guard let (prompt, typed) = Prompt.split(lines[index]) else { continue }
            if typed.hasSuffix("^C") {
                lines[index] = ignored
                continue
            }
            guard place + 1 < prompts.count,
                let (next, line) = Prompt.split(lines[prompts[place + 1]]), next == prompt,
                case let below = lines[(index + 1)..<prompts[place + 1]]
            else { continue }
            // Detect a paste that the screen shows twice. If the learner pastes several lines and
            // one of them is a Kubarium command such as `hint`, the terminal shows the whole paste
            // first, and then each line again at its own prompt.
            let repeated = prompts[(place + 1)...].prefix(below.count + 1).compactMap {
                Prompt.split(lines[$0])?.command
            }
            let isPaste = !below.isEmpty && repeated == [typed] + below
            guard isPaste || areCompletions(below, of: typed, then: line) else { continue }
            for dropped in index..<prompts[place + 1] { lines[dropped] = ignored }
        }
    }

    /// Ignores each prompt at which only Enter was pressed, and the lines below it.
    private static func dropEmptyCommands(in lines: inout [String]) {
        var isBelowEmptyCommand = true
        for index in lines.indices {
            if let (_, typed) = Prompt.split(lines[index]) {
                isBelowEmptyCommand = typed.trimmed.isEmpty
            }
            if isBelowEmptyCommand { lines[index] = ignored }
        }
    }

    /// Whether `shown` is the list of completions that the shell printed when the learner pressed
    /// Tab twice after `typed`. `line` is the text at the following prompt.
    private static func areCompletions(
        _ shown: ArraySlice<String>, of typed: String, then line: String
    ) -> Bool {
        guard !typed.isEmpty, line.hasPrefix(typed), !shown.isEmpty else { return false }
        let start =
            typed.hasSuffix(" ") ? "" : typed.split(separator: " ").last.map(String.init) ?? ""
        let stem = start.split(separator: "/").last.map(String.init) ?? start
        let words = shown.filter { !isOwn($0) }.flatMap { $0.split(separator: " ") }
        return words.count > 1 && words.allSatisfy { $0.hasPrefix(stem) }
            && (!stem.isEmpty || line.count > typed.count)
    }
}

extension Transcript.Command {
    /// The Kubarium command with which this command begins, such as `hint` or `undo`. Nil for an
    /// ordinary shell command.
    var promptWord: PromptWord? { isOwn ? input.first.flatMap(PromptWord.init(beginning:)) : nil }
}

extension Lab {
    /// The command lines of the lab's transcript and solution.
    var knownCommands: [String] {
        (transcript.commands + steps.flatMap(Solution(self).commands)).flatMap(\.input)
    }
}
