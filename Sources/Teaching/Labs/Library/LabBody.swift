import Drills
import Encoding
import Phrases

/// The files that hold a lab's text.
struct LabSource {
    /// One of them.
    struct File {
        let text: String
        let path: String
    }

    let text: String
    /// What errors in `text` are said of.
    let path: String
    /// `goals.md` of a lesson.
    var goals: File?
    /// `lab.zh.md` of a lesson, if that is to be used.
    var translation: File?
    /// Chooses between a goal's words and their `zh:` lines.
    let language: Language

    init(_ text: String, path: String, language: Language = .english) {
        self.text = text
        self.path = path
        self.language = language
    }
}

/// What a reader has found in a lab's text, in either layout. `LabParser` checks it, and makes the lab.
struct LabBody {
    var head: [NumberedLine] = []
    /// A lesson's first heading; nil if the head has the title.
    var title: String?
    var introduction = ""
    var summary = ""
    var translationGaps: [String] = []
    private(set) var blocks: [Lab.Block] = []
    private(set) var questions: [LabQuestion] = []
    /// How many of `blocks` stand above the optional steps; nil while that is not known.
    var requiredCount: Int?
    /// The shell functions that the states of the next steps can call.
    var functions = ""
    private var phrases: [(english: String, chinese: String)] = []
    /// What a replay depends on in the steps and questions, for the lab's version.
    private(set) var judged: [String] = []

    mutating func add(prose: String) {
        if !prose.trimmed.isEmpty { blocks.append(.prose(prose.trimmed)) }
    }

    mutating func add(_ parser: StepParser) {
        var step = parser.step
        judged += ["step " + step.name, step.setUp ?? ""] + parser.judgedLines
        if !phrases.isEmpty { step.phrasebook = Phrasebook(pairs: phrases) }
        blocks.append(.step(step))
    }

    /// Begins a question that stands before the next step.
    func parser(for kind: LabQuestion.Kind, name: String, line: Int, file: String) throws(LabError)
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

    mutating func add(_ parser: QuestionParser) throws(LabError) {
        let new = try parser.finish()
        guard !questions.contains(where: { $0.name == new.name || $0.place == new.place }) else {
            throw LabError(
                "\(parser.file):\(new.line): each question has a name of its own, and at most one stands before a step"
            )
        }
        questions.append(new)
        judged.append("\(new.kind.rawValue) \(new.name)")
    }

    /// Takes a line of a `phrases` fence, for the next steps.
    mutating func takePhrase(_ line: NumberedLine, file: String) throws(LabError) {
        if let (english, chinese) = line.text.splitOnce(" => ") {
            phrases.append((english.trimmed, chinese.trimmed))
        } else if !line.text.trimmed.isEmpty {
            throw LabError("\(file):\(line.number): write a phrase as: ENGLISH => CHINESE")
        }
    }
}
