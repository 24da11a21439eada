import Encoding

/// A page of a scenario, taken apart: what is shown, what is folded away, and what can be typed.
///
/// Its texts are Markdown without HTML. Code that a click runs keeps a `CodeMark`.
struct ScenarioText {
    /// A fence, or code in a line.
    struct Code {
        var lines: [String] = []
        /// Nil for code in a line.
        var language: String?
        var mark = CodeMark.none

        /// Without the prompts and outputs of a fence that shows a console.
        var typed: [String] {
            let prompted = lines.filter { $0.hasPrefix("$ ") }.map { String($0.dropFirst(2)) }
            return lines.first?.hasPrefix("$ ") == true ? prompted : lines
        }

        fileprivate var isShell: Bool {
            mark != .inert
                && language.map(
                    ["", "bash", "sh", "shell", "console", "plain", "plaintext", "text"].contains)
                    == true
        }
    }

    var prose = ""
    private(set) var hints: [String] = []
    private(set) var solutions: [String] = []
    /// What a click in `prose` runs.
    private(set) var commands: [Code] = []
    private(set) var solutionCommands: [Code] = []

    init() {}

    /// Without `hidesFolds`, hints and solutions stay in the prose.
    init(_ markdown: String, hidesFolds: Bool = true) {
        let page = ScenarioScanner.fold(of: markdown)
        let (text, codes) = take(page, hidesFolds: hidesFolds)
        (prose, commands) = (text, codes.filter { $0.mark.runs && !$0.lines.isEmpty })
    }

    /// Takes a whole file as a solution.
    mutating func add(answer markdown: String) {
        let (text, codes) = take(ScenarioScanner.fold(of: markdown), hidesFolds: false)
        addSolution(text, codes)
    }

    /// The text and the code of `fold`, without the hints and solutions in it.
    private mutating func take(_ fold: ScenarioScanner.Fold, hidesFolds: Bool) -> (
        text: String, codes: [Code]
    ) {
        var (text, codes) = ("", [Code]())
        for part in fold.parts {
            switch part {
            case .text(let words): text += words
            case .code(let code):
                text += code.markdown
                codes.append(code)
            case .fold(let inner):
                let (place, kind) = (
                    hints.count, hidesFolds ? Self.kind(of: inner.summary) : .other
                )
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

    /// Where the author has marked commands, other fences show outputs or manifests.
    private mutating func addSolution(_ text: String, _ codes: [Code]) {
        solutions.append(text)
        let marked = codes.filter(\.mark.runs)
        solutionCommands += (marked.isEmpty ? codes.filter(\.isShell) : marked).filter {
            !$0.lines.isEmpty
        }
    }

    private enum Kind { case hint, solution, other }

    /// The format has no field for these, so the first telling word of the summary decides.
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
