import Encoding

/// A page of a Killercoda scenario, split into visible prose, hints, solutions and commands.
///
/// The texts are Markdown without HTML. Clickable code keeps its marker, such as `{{exec}}`.
struct ScenarioText {
    /// A code block, or a piece of inline code.
    struct Code {
        var lines: [String] = []
        /// The language of a code block; nil for inline code.
        var language: String?
        var mark = CodeMark.none

        /// The lines to type. If the block shows a terminal session, the prompts and the output are
        /// left out.
        var typed: [String] {
            func command(_ line: String) -> String? {
                // Remove `> ` as a prompt only if the block's first line begins with it. In a block
                // that uses `$ ` as its prompt, `> ` marks a continuation line or output.
                if lines[0].hasPrefix("> "), line.wholeMatch(of: /> [\w.-]+ +[^<].*/) != nil {
                    return String(line.dropFirst(2))
                }
                guard let (prompt, rest) = line.splitOnce("$ "),
                    prompt.trimmed.allSatisfy({ $0.isLetter || $0.isNumber || "@:~/-".contains($0) }
                    ),
                    prompt.isEmpty || prompt.hasPrefix("controlplane") || prompt.hasPrefix("root@")
                else { return nil }
                return rest
            }
            guard lines.first.flatMap(command) != nil else { return lines }
            var typed: [String] = []
            for line in lines {
                let goesOn = typed.last?.hasSuffix("\\") == true
                if let next = goesOn ? String(line.trimmingPrefix("> ")) : command(line) {
                    typed.append(next)
                }
            }
            return typed
        }

        /// Whether the code is a complete Kubernetes manifest, regardless of the block's language.
        fileprivate var isManifest: Bool {
            let content = lines.filter { !$0.hasPrefix("#") && !$0.isEmpty && $0 != "---" }
            let keys = ["apiVersion:", "kind:"]
            return keys.contains { content.first?.hasPrefix($0) == true }
                && keys.allSatisfy { key in content.contains { $0.hasPrefix(key) } }
                && !content.contains { $0.trimmed == "..." }
        }

        fileprivate var isShell: Bool {
            mark != .inert && !isManifest
                && language.map(
                    ["", "bash", "sh", "shell", "console", "plain", "plaintext", "text"].contains)
                    == true
        }

        /// The first local YAML file that follows a `-f` in the code.
        fileprivate var manifestFile: String? {
            let words = typed.joined(separator: " ").parts(between: " ", omittingEmpty: true)
            return zip(words, words.dropFirst()).first {
                $0 == "-f" && [".yaml", ".yml"].contains(where: $1.hasSuffix) && !$1.contains(":")
            }?.1
        }
    }

    var prose = ""
    private(set) var hints: [String] = []
    private(set) var solutions: [String] = []
    /// The code in `prose` that is marked as executable, for example with `{{exec}}`.
    private(set) var commands: [Code] = []
    private(set) var solutionCommands: [Code] = []
    /// `commands` and `solutionCommands`, plus the shell code blocks that are not marked as
    /// executable.
    private(set) var allCommands: [Code] = []

    init() {}

    /// Parses a page. If `hidesFolds` is true, hints and solutions in `<details>` elements are
    /// moved out of the prose.
    init(_ markdown: String, hidesFolds: Bool = true) {
        let page = ScenarioFolds.fold(of: markdown)
        let (text, codes) = take(page, hidesFolds: hidesFolds)
        prose = text
        commands = codes.filter { $0.mark.runs && !$0.lines.isEmpty }
        allCommands =
            codes.filter { ($0.mark.runs || $0.isShell) && !$0.lines.isEmpty } + allCommands
    }

    /// Adds the whole content of a Markdown file as a solution.
    mutating func add(answer markdown: String) {
        let (text, codes) = take(ScenarioFolds.fold(of: markdown), hidesFolds: false)
        addSolution(text, codes)
    }

    /// Returns the text and the code in `fold`. If `hidesFolds` is true, nested hints and solutions
    /// are left out, and are added to `hints` and `solutions` instead.
    private mutating func take(_ fold: ScenarioFolds.Fold, hidesFolds: Bool) -> (
        text: String, codes: [Code]
    ) {
        var text = ""
        var codes = [Code]()
        for part in fold.parts {
            switch part {
            case .text(let words): text += words
            case .code(let code):
                text += code.markdown
                codes.append(code)
            case .fold(let inner):
                let place = hints.count
                let kind = hidesFolds ? Self.kind(of: inner.summary) : .other
                let content = take(inner, hidesFolds: hidesFolds && kind != .solution)
                switch kind {
                case .hint: if !content.text.isEmpty { hints.insert(content.text, at: place) }
                case .solution: addSolution(content.text, content.codes)
                case .other:
                    text +=
                        "\n\n"
                        + (inner.summary.trimmed.isEmpty ? "" : "**\(inner.summary.trimmed)**\n\n")
                        + content.text + "\n\n"
                    codes += content.codes
                }
            }
        }
        return (text.trimmed, codes)
    }

    /// Adds a solution. If the author has marked some code as executable, the unmarked code blocks
    /// are assumed to show output.
    private mutating func addSolution(_ text: String, _ codes: [Code]) {
        solutions.append(text)
        solutionCommands += Self.commands(in: codes, onlyMarked: codes.contains(where: \.mark.runs))
        allCommands += Self.commands(in: codes, onlyMarked: false)
    }

    /// Converts the code blocks `codes` into commands.
    ///
    /// If a block is a manifest and a later command has `-f FILE`, the manifest is written to that
    /// file. Otherwise the manifest is applied with kubectl. It is not applied if an earlier
    /// command may already have created the object.
    private static func commands(in codes: [Code], onlyMarked: Bool) -> [Code] {
        func isCommand(_ code: Code) -> Bool {
            !code.lines.isEmpty && !code.isManifest
                && (code.mark.runs || !onlyMarked && code.isShell)
        }
        var commands: [Code] = []
        for (place, code) in codes.enumerated() {
            if isCommand(code) { commands.append(code) }
            guard code.isManifest else { continue }
            let file = codes[(place + 1)...].prefix { !$0.isManifest }.filter(isCommand).compactMap(
                \.manifestFile
            ).first
            guard file != nil || !codes[..<place].contains(where: isCommand) else { continue }
            let head = file.map { "cat > " + $0 } ?? "kubectl apply -f -"
            commands.append(
                Code(lines: [head + " <<'END_OF_MANIFEST'"] + code.lines + ["END_OF_MANIFEST"]))
        }
        return commands
    }

    private enum Kind { case hint, solution, other }

    /// Decides whether a `<details>` element is a hint or a solution, by the first keyword in its
    /// `<summary>`. Killercoda has no field for hints or solutions.
    private static func kind(of summary: String) -> Kind {
        for word in summary.lowercased().split(whereSeparator: { !$0.isLetter }).map(String.init) {
            if ["tip", "hint"].contains(where: word.hasPrefix) || word.hasPart("提示") {
                return .hint
            }
            if ["solution", "answer"].contains(where: word.hasPrefix)
                || ["答案", "解答"].contains(where: word.hasPart)
            {
                return .solution
            }
        }
        return .other
    }
}

extension ScenarioText.Code {
    fileprivate var markdown: String {
        guard let language else {
            let ticks = lines[0].contains("`") ? "``" : "`"
            return ticks + lines[0] + ticks + (mark.runs ? mark.written : "")
        }
        let fence = lines.contains { $0.hasPart("```") } ? "````" : "```"
        return "\n"
            + ([fence + (mark.runs ? mark.written : language)] + lines + [fence]).joined(
                separator: "\n")
    }
}
