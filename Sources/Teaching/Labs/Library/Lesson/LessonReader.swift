import Encoding
import Phrases

/// Builds a lab's steps and questions from `lab.md`, its translation, and the code blocks in
/// `goals.md`.
struct LessonReader {
    private struct Fence {
        let fence: LessonFence
        /// The name of the step or question to which the code block belongs; nil if the block
        /// applies to the whole lab.
        let owner: String?
        let file: String
    }

    private var lesson: LessonFile
    private let language: Language
    private let isTranslated: Bool
    private var fences: [Fence] = []
    private var body = LabBody()

    /// Parses the lab's files.
    ///
    /// - Throws: An error that names the file and the line.
    static func body(of source: LabSource) throws(LabError) -> LabBody {
        var reader = try LessonReader(source)
        try reader.readSections()
        return reader.body
    }

    private init(_ source: LabSource) throws(LabError) {
        lesson = try LessonFile(source.text, path: source.path)
        language = source.language
        isTranslated = source.translation != nil
        if let translation = source.translation {
            body.translationGaps = try lesson.translate(
                by: LessonFile(translation.text, path: translation.path))
        }
        for section in [lesson.opening] + lesson.sections {
            fences += section.fences.map {
                let owner = $0.kind == .question ? section.questionName : section.stepName
                return Fence(fence: $0, owner: $0.owner ?? owner, file: source.path)
            }
        }
        if let goals = source.goals { try readFences(of: goals.text, file: goals.path) }
        body.head = lesson.head
        body.title = lesson.title
        body.introduction = lesson.opening.lead.trimmed
        body.functions = fences.filter { $0.fence.kind == .functions }.map { $0.fence.text + "\n" }
            .joined()
        for phrases in fences where phrases.fence.kind == .phrases {
            for line in phrases.fence.lines { try body.takePhrase(line, file: phrases.file) }
        }
        fences.removeAll { [.functions, .phrases].contains($0.fence.kind) }
    }

    /// Collects the code blocks of `goals.md`. The prose in that file is a note for authors, and is
    /// ignored.
    private mutating func readFences(of text: String, file: String) throws(LabError) {
        for block in try LessonBlock.blocks(of: NumberedLine.lines(of: text)[...], file: file) {
            guard case .fence(let info, let lines) = block.content else { continue }
            guard let fence = LessonFence(info: info, lines: lines, line: block.line) else {
                let kinds = LessonFence.Kind.allCases.map(\.rawValue).joined(separator: ", ")
                throw LabError("\(file):\(block.line): a fence here begins with one of: \(kinds)")
            }
            fences.append(Fence(fence: fence, owner: fence.owner, file: file))
        }
    }

    private mutating func readSections() throws(LabError) {
        // First report any code block that names an unknown step. Otherwise the author would see
        // only the error that the intended step has no goal.
        let owners = lesson.sections.flatMap { [$0.stepName, $0.questionName] }
        if let stray = fences.first(where: { !owners.contains($0.owner) }) {
            throw error(ofUnused: stray)
        }
        for section in lesson.sections {
            if let question = section.question { try add(question, of: section) }
            if section.isSummary, body.requiredCount == nil {
                body.summary = (section.lead + section.instructions).trimmed
                body.requiredCount = body.blocks.count
            } else {
                try add(step: section)
            }
        }
        if let unused = fences.first { throw error(ofUnused: unused) }
    }

    private func error(ofUnused unused: Fence) -> LabError {
        let kind = unused.fence.kind == .question ? "question" : "step"
        return LabError(
            "\(unused.file):\(unused.fence.line): the fence belongs to no \(kind)"
                + (unused.owner.map { "; the lesson has none that is named \($0)" } ?? ""))
    }

    private mutating func takeFences(_ kinds: [LessonFence.Kind], of owner: String?) -> [Fence] {
        func isWanted(_ one: Fence) -> Bool { kinds.contains(one.fence.kind) && one.owner == owner }
        let taken = fences.filter(isWanted)
        fences.removeAll(where: isWanted)
        return taken
    }

    private mutating func add(step section: LessonSection) throws(LabError) {
        guard let task = section.task, let name = section.stepName, !name.contains(" ") else {
            throw LabError(
                "\(lesson.path):\(section.line): a step needs a title, a **Do:** paragraph, and no blank in its name; "
                    + "the only heading without a task is `## Summary`")
        }
        var parser = StepParser(
            name: name, line: section.line, file: lesson.path,
            functions: body.functions, language: language)
        parser.step.title = section.translatedTitle ?? section.title
        parser.step.instructions = section.instructions.trimmed
        parser.step.task = task.trimmed
        parser.step.explanation = section.explanation?.trimmed ?? ""
        for hint in section.hints {
            let condition = hint.note.map { " " + $0 } ?? ""
            try parser.take("hint\(condition): \(hint.text.withoutBackticks)", hint.line)
        }
        for own in takeFences([.goals, .solution, .setup], of: name) {
            parser.file = own.file
            try Self.give(own.fence, to: &parser)
        }
        for own in takeFences([.lecture], of: name) {
            guard parser.step.lecture == LectureMarks() else {
                throw LabError("\(own.file):\(own.fence.line): a step has one lecture fence")
            }
            parser.step.lecture = try LectureMarks(
                own.fence.lines, file: own.file, language: language)
        }
        if isTranslated {
            body.translationGaps += parser.step.lecture.untranslated.map {
                "the lecture's sentence has no zh: line: \($0)"
            }
        }
        body.add(prose: section.lead)
        parser.file = lesson.path
        body.add(try parser.finish(), judgedLines: parser.judgedLines)
    }

    private static func give(_ fence: LessonFence, to parser: inout StepParser) throws(LabError) {
        switch fence.kind {
        case .setup:
            parser.step.setUp = [parser.step.setUp, fence.text].compactMap(\.self)
                .joined(separator: "\n")
        case .solution:
            // Append a line that begins with `> ` to the previous command, as at a prompt.
            for line in fence.lines where !line.text.trimmed.isEmpty {
                let goesOn = line.text.hasPrefix("> ") || line.text.trimmed == ">"
                try parser.take(
                    goesOn ? "  " + line.text.dropFirst(2) : "solution: " + line.text, line.number)
            }
        default: for line in fence.lines { try parser.take(line.text, line.number) }
        }
    }

    private mutating func add(_ question: LessonSection.Question, of section: LessonSection)
        throws(LabError)
    {
        let line = question.asked.line
        guard !question.answers.isEmpty, !question.reason.isEmpty else {
            throw LabError("\(lesson.path):\(line): a question needs **Answer:** and **Because:**")
        }
        let name = section.questionName ?? ""
        var parser = try body.parser(for: question.kind, name: name, line: line, file: lesson.path)
        parser.question.text = question.asked.text
        parser.question.options = question.options
        parser.question.reason = question.reason
        parser.question.answers = try parser.values(question.answers, line)
        for (values, reply) in question.mistakes {
            parser.question.mistakes.append(
                .init(values: try parser.values(values, line), reply: reply))
        }
        for own in takeFences([.question], of: name) {
            parser.file = own.file
            for line in own.fence.lines { try parser.take(line.text, line.number) }
        }
        parser.file = lesson.path
        try body.add(parser)
    }
}

extension LessonSection {
    /// The step's name: the HTML comment in the heading, or else the title in lowercase with
    /// hyphens. Nil for the introduction.
    fileprivate var stepName: String? {
        let words = title.lowercased().split { !$0.isLetter && !$0.isNumber }
        return name ?? (words.isEmpty ? nil : words.joined(separator: "-"))
    }

    fileprivate var questionName: String? { question?.asked.note ?? stepName }
}
