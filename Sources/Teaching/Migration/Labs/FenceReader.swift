import Encoding
import Labs
import Phrases
import Session
import Transcript

/// Reads a lab in the formats of releases 1 to 4. Such a lab begins with `key: value` lines, and
/// defines each step in a code block.
///
/// ````
/// title: Environment variables
/// seed: 3
///
/// Some prose.
///
/// ```step create
/// wait until pod/downward is Running within 30s
/// hint: The manifest is in downward.yaml.
/// ```
/// ````
/// The steps after a line `=== optional` are optional. A `setup` block has a hidden script for the
/// next step. A `functions` block has shell functions that the goals of all later steps can call,
/// and a `phrases` block translates the messages that those functions print.
///
/// `StepParser` and `QuestionParser` parse the blocks. For formats 1 to 3, `GoalUpgrade` then
/// completes the goals.
struct FenceReader {
    private let source: LabSource
    private let transcript: Transcript
    private let format: Int
    /// The value of the lab's `format:` line as written; empty if the lab has no such line.
    private let writtenFormat: String
    private var rest: ArraySlice<NumberedLine>
    private var body = LabBody()
    private var prose: [String] = []
    /// The set-up script for the next step, and the line at which the script begins.
    private var setUp: (script: String, line: Int)?

    /// The last format in which steps are defined in code blocks. A Markdown lab from release 5 may
    /// also have `format: 4` in its front matter.
    static let newestFormat = 4

    /// Reads the lab in `source`. The lab gets the same version that release 5 computed for it.
    ///
    /// - Throws: An error that names the file and the line.
    static func lab(of source: LabSource, _ parser: LabParser) throws(LabError) -> Lab {
        var reader = try FenceReader(source, transcript: parser.transcript)
        let head = try LabHead(reader.body.head, file: source.path)
        while let line = reader.rest.popFirst() { try reader.take(line) }
        if let setUp = reader.setUp { throw reader.error(setUp.line, Self.setUpWithoutStep) }
        reader.closeProse()
        var lab = try parser.lab(of: reader.body, file: source.path)
        guard reader.format < newestFormat else { return lab }
        lab.hasDerivedGoals = true
        // Include the whole transcript in the lab's version, because in these formats the goals are
        // derived from the transcript.
        let rest = [reader.body.functions, String(lab.steps.count), lab.transcript.rendered]
        lab.setVersion(
            texts: LabHead.judged(head.values, salt: reader.writtenFormat) + reader.body.judged
                + rest)
        return lab
    }

    private static let setUpWithoutStep = "a set-up needs an end, and a step below it"

    private init(_ source: LabSource, transcript: Transcript) throws(LabError) {
        let lines = NumberedLine.lines(of: source.text).drop { $0.text.trimmed.isEmpty }
        var head = Array(lines.prefix { !$0.text.trimmed.isEmpty })
        self.source = source
        self.transcript = transcript
        rest = lines.dropFirst(head.count)
        func takeValue(of key: String) -> String? {
            guard let place = head.firstIndex(where: { $0.text.hasPrefix(key + ":") }) else {
                return nil
            }
            return String(head.remove(at: place).text.dropFirst(key.count + 1)).trimmed
        }
        let written = takeValue(of: "format")
        guard let format = Int(written ?? "1"), (1...Self.newestFormat).contains(format) else {
            throw LabError(
                "\(source.path):1: format is a number from 1 to \(Self.newestFormat): \(written ?? "")"
            )
        }
        self.format = format
        writtenFormat = written ?? ""
        body.title = takeValue(of: "title") ?? ""
        body.head = head
    }

    private func error(_ line: Int, _ text: String) -> LabError {
        LabError("\(source.path):\(line): \(text)")
    }

    private mutating func take(_ line: NumberedLine) throws(LabError) {
        let text = line.text.trimmed
        let kind = LabQuestion.Kind.allCases.first { line.text.hasPrefix("```\($0) ") }
        if let kind, format > 2 {
            let name = String(line.text.drop { $0 != " " }).trimmed
            var parser = try body.parser(
                for: kind, name: name, line: line.number, file: source.path)
            for inner in try inside(line, unless: "the question has no end") {
                try parser.take(inner.text, inner.number)
            }
            try body.add(parser)
        } else if text == "=== optional", body.requiredCount == nil, format > 2 {
            closeProse()
            body.requiredCount = body.blocks.count
        } else if ["```setup", "```set-up"].contains(text), format > 2 {
            guard setUp == nil else {
                throw error(line.number, "at most one set-up stands before a step")
            }
            let script = try inside(line, isScript: true, unless: Self.setUpWithoutStep)
            setUp = (script.map(\.text).joined(separator: "\n"), line.number)
        } else if text == "```functions", format > 3 {
            let script = try inside(line, isScript: true, unless: "the functions have no end")
            body.functions += script.map { $0.text + "\n" }.joined()
        } else if text == "```phrases", format > 3 {
            for inner in try inside(line, unless: "the phrases have no end") {
                try body.takePhrase(inner, file: source.path)
            }
        } else if line.text.hasPrefix("```step") {
            try takeStep(line)
        } else {
            prose.append(line.text)
        }
    }

    /// Consumes and returns the lines of the code block that begins at `opening`. If `isScript` is
    /// true, indented backticks do not end the block.
    private mutating func inside(
        _ opening: NumberedLine, isScript: Bool = false, unless problem: String
    ) throws(LabError) -> ArraySlice<NumberedLine> {
        let lines = rest.prefix {
            isScript ? $0.text[...].trimmedEnd != "```" : $0.text.trimmed != "```"
        }
        guard lines.count < rest.count else { throw error(opening.number, problem) }
        rest.removeFirst(lines.count + 1)
        return lines
    }

    private mutating func takeStep(_ line: NumberedLine) throws(LabError) {
        let name = String(line.text.dropFirst(7)).trimmed
        guard !name.isEmpty, !name.contains(" ") else {
            throw error(line.number, "a step has one name: ```step NAME")
        }
        closeProse()
        var parser = StepParser(
            name: name, line: line.number, file: source.path,
            functions: body.functions, language: source.language)
        for inner in try inside(line, unless: "the step \(name) has no end") {
            try parser.take(inner.text, inner.number)
        }
        var step = parser.step
        if format == Self.newestFormat {
            step = try parser.finish()
        } else if step.goals.isEmpty, transcript.section(name) == nil {
            throw error(
                line.number, "the step \(name) has neither a section in the transcript nor a check")
        } else {
            step = GoalUpgrade(format: format, transcript, Texts(source.language)).upgraded(step)
        }
        step = WhyGoals.upgraded(step, in: transcript)
        step.setUp = setUp.take()?.script
        body.add(step, judgedLines: parser.judgedLines)
    }

    private mutating func closeProse() {
        body.add(prose: prose.joined(separator: "\n"))
        prose = []
    }
}
