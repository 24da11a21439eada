import Drills
import Encoding
package import Phrases

/// The files that hold a lab's text.
package struct LabSource {
    /// The text and the path of one file.
    package struct File {
        package let text: String
        package let path: String
    }

    package var text: String
    /// The file's path, for use in error messages about `text`.
    package let path: String
    /// The file `goals.md`, if the lab keeps its goals apart from its text.
    var goals: File?
    /// The file `lab.zh.md`; nil if the lab is not read in Chinese or has no translation.
    package var translation: File?
    /// The language of the goals' names and advice. For Chinese, the goals' `zh:` lines are used.
    package let language: Language

    package init(_ text: String, path: String, language: Language = .english) {
        self.text = text
        self.path = path
        self.language = language
    }

    /// Whether `text` begins like a lab in Markdown, with front matter (`---`) or with a title
    /// (`#`).
    package static func isLesson(_ text: String) -> Bool {
        let start = text.drop { $0.isWhitespace }
        return start.hasPrefix("---") || start.hasPrefix("#")
    }
}

/// The parts that were parsed from a lab's text. `LabParser` checks these parts and creates the
/// lab.
package struct LabBody {
    package var head: [NumberedLine] = []
    package var title = ""
    var introduction = ""
    var summary = ""
    package var translationGaps: [String] = []
    package private(set) var blocks: [Lab.Block] = []
    private(set) var questions: [LabQuestion] = []
    /// The number of `blocks` before the optional steps; nil until parsing reaches the optional
    /// steps.
    package var requiredCount: Int?
    /// The shell functions that the goals of the following steps can call.
    package var functions = ""
    private var phrases: [Phrase] = []
    /// The texts in the steps and questions that affect a replay. The lab's version is computed
    /// from these texts.
    package private(set) var judged: [String] = []

    package init() {}

    package mutating func add(prose: String) {
        if !prose.trimmed.isEmpty { blocks.append(.prose(prose.trimmed)) }
    }

    package mutating func add(_ step: Lab.Step, judgedLines: [String]) {
        var step = step
        judged += ["step " + step.name, step.setUp ?? ""] + judgedLines
        if !phrases.isEmpty { step.phrasebook = Phrasebook(phrases) }
        blocks.append(.step(step))
    }

    /// Returns a parser for a question that is asked before the next step.
    package func parser(for kind: LabQuestion.Kind, name: String, line: Int, file: String)
        throws(LabError)
        -> QuestionParser
    {
        guard name.wholeMatch(of: /[\w-]+/) != nil, requiredCount == nil else {
            throw LabError(
                "\(file):\(line): a question has one name, and stands above the optional steps")
        }
        let place = blocks.count { if case .step = $0 { true } else { false } }
        var parser = QuestionParser(kind, name: name, place: place, line: line, file: file)
        parser.functions = functions
        return parser
    }

    package mutating func add(_ parser: QuestionParser) throws(LabError) {
        let new = try parser.finish()
        guard !questions.contains(where: { $0.name == new.name || $0.place == new.place }) else {
            throw LabError(
                "\(parser.file):\(new.line): each question has a name of its own, and at most one stands before a step"
            )
        }
        questions.append(new)
        judged.append("\(new.kind.rawValue) \(new.name)")
    }

    /// Parses a line `ENGLISH => CHINESE` of a `phrases` code block. The translation applies to the
    /// following steps.
    package mutating func takePhrase(_ line: NumberedLine, file: String) throws(LabError) {
        if let (english, chinese) = line.text.splitOnce(" => ") {
            phrases.append(Phrase(english.trimmed, chinese.trimmed))
        } else if !line.text.trimmed.isEmpty {
            throw LabError("\(file):\(line.number): write a phrase as: ENGLISH => CHINESE")
        }
    }
}
