import Drills
import Encoding
import Session
package import Transcript

/// Reads `lab.md`: a head of `key: value` lines, prose, and steps in fences.
///
/// ````
/// title: Environment variables
/// section: 通过环境变量暴露
/// seed: 3
/// points: 10
///
/// Some prose.
///
/// ```step create
/// wait until pod/downward is Running within 30s
/// check: pod/downward is Running
/// hint: The manifest is in downward.yaml.
/// ```
/// ````
/// What a step may say is in `StepParser`, and what a question may in `QuestionParser`. The steps below
/// a line `=== optional` come after the lab's end. A fence `setup` holds a hidden script for the next step,
/// and a fence `functions` shell functions for the states of all steps below it. A fence `phrases` translates what they print.
package struct LabParser {
    private var file: String
    private var head: [String: String] = [:]
    private var blocks: [Lab.Block] = []
    private var prose: [String] = []
    private var step: StepParser?
    private var question: (parser: QuestionParser, line: Int)?
    private var questions: [LabQuestion] = []
    /// How many of `blocks` stand above `=== optional`; nil without that line.
    private var requiredCount: Int?
    /// What a replay depends on in the steps and questions so far, for the lab's version.
    private var judged: [String] = []

    /// The lines of the open ```` ```setup ```` fence.
    private var script: [String]?
    /// The set-up of the next step, and the line at which it begins.
    private var setUp: (script: String, line: Int)?
    /// What the `functions` fences have defined so far, and the line at which the open one begins.
    private var functions: (text: String, openSince: Int?) = ("", nil)
    /// The same for the `phrases` fences.
    private var phrases: (pairs: [(english: String, chinese: String)], openSince: Int?) = ([], nil)

    private static let keys = [
        "title", "section", "seed", "points", "etcd-members", "format", "nodes", "addons",
        "profile", "real",
    ]
    /// The keys of the head on which no replay depends.
    private static let wordingKeys = ["title", "section", "real"]
    /// The newest format of labs.
    static let newestFormat = 4

    /// Reads a lab; `name` is its folder's, `file` what errors are said of. A loose one is in no
    /// library, so its name needs no number. `profiles` gives the text of a profile that the head names.
    package static func parse(
        _ text: String, file: String, name: String, transcript: Transcript,
        files: [String: [UInt8]] = [:], isLoose: Bool = false,
        profiles: (String) -> String? = { _ in nil }
    ) throws(LabError) -> Lab {
        var parser = LabParser(file: file)
        var isHead = true
        for (index, line) in SavedText.lines(text).map(String.init).enumerated() {
            if isHead {
                if line.trimmed.isEmpty {
                    isHead = parser.head.isEmpty
                } else {
                    try parser.takeHead(line, index + 1)
                }
            } else {
                try parser.takeBody(line, index + 1)
            }
        }
        var lab = try parser.finish(
            name: name, transcript: transcript, files: files, isLoose: isLoose)
        let head = try ClusterHead(parser.head, of: lab, profiles: profiles)
        (lab.profile, lab.etcdMembers) = (head.profile, head.etcdMembers)
        if let name = parser.head["profile"] { lab.files[name] = nil }
        lab.isForRealClusters = try parser.isForRealClusters
        try lab.checkForRealClusters()
        lab.setVersion(texts: parser.judgedTexts(of: lab))
        return lab
    }

    /// All that a replay of `lab` depends on in its text and its transcript.
    private func judgedTexts(of lab: Lab) -> [String] {
        let settings = Self.keys.filter { !Self.wordingKeys.contains($0) }.map { head[$0] ?? "" }
        // From format 4 on, a section is only a step's solution.
        let transcript =
            lab.format > 3
            ? lab.steps.map(\.name).filter { lab.transcript.section($0) != nil }
            : [lab.transcript.rendered]
        return settings + judged + [functions.text, String(lab.steps.count)] + transcript
    }

    private init(file: String) { self.file = file }

    private func error(_ line: Int, _ text: String) -> LabError {
        LabError("\(file):\(line): \(text)")
    }

    private mutating func takeHead(_ line: String, _ number: Int) throws(LabError) {
        guard let (key, value) = line.splitOnce(":") else {
            throw error(number, "the head has `key: value` lines, and ends with an empty one")
        }
        guard Self.keys.contains(key) else {
            throw error(
                number, "unknown key \(key); there are: \(Self.keys.joined(separator: ", "))")
        }
        guard head[key] == nil else { throw error(number, "\(key) is there twice") }
        head[key] = value.trimmed
    }

    private mutating func takeBody(_ line: String, _ number: Int) throws(LabError) {
        if script != nil {
            if line[...].trimmedEnd != "```" { return script?.append(line) ?? () }
            setUp?.script = script.take()?.joined(separator: "\n") ?? ""
        } else if functions.openSince != nil {
            if line[...].trimmedEnd == "```" {
                functions.openSince = nil
            } else {
                functions.text += line + "\n"
            }
        } else if phrases.openSince != nil {
            try takePhrase(line.trimmed, number)
        } else if step != nil {
            if line.trimmed == "```" { closeStep() } else { try step?.take(line, number) }
        } else if question != nil {
            if line.trimmed == "```" {
                try closeQuestion()
            } else {
                try question?.parser.take(line, number)
            }
        } else if let kind = LabQuestion.Kind.allCases.first(where: { line.hasPrefix("```\($0) ") }
        ), try format > 2 {
            let name = String(line.drop { $0 != " " }).trimmed
            guard name.wholeMatch(of: /[\w-]+/) != nil, requiredCount == nil else {
                throw error(number, "a question has one name, and stands above the optional steps")
            }
            let place = blocks.count { if case .step = $0 { true } else { false } }
            question = (
                QuestionParser(kind, name: name, place: place, line: number, file: file), number
            )
        } else if line.trimmed == "=== optional", requiredCount == nil, try format > 2 {
            closeProse()
            requiredCount = blocks.count
        } else if ["```setup", "```set-up"].contains(line.trimmed), try format > 2 {
            guard setUp == nil else {
                throw error(number, "at most one set-up stands before a step")
            }
            (script, setUp) = ([], ("", number))
        } else if line.trimmed == "```functions", try format > 3 {
            functions.openSince = number
        } else if line.trimmed == "```phrases", try format > 3 {
            phrases.openSince = number
        } else if line.hasPrefix("```step") {
            let name = String(line.dropFirst(7)).trimmed
            guard !name.isEmpty, !name.contains(" ") else {
                throw error(number, "a step has one name: ```step NAME")
            }
            closeProse()
            step = StepParser(
                name: name, line: number, file: file, format: try format, functions: functions.text)
        } else {
            prose.append(line)
        }
    }

    private mutating func takePhrase(_ line: String, _ number: Int) throws(LabError) {
        if line == "```" {
            phrases.openSince = nil
        } else if let (english, chinese) = line.splitOnce(" => ") {
            phrases.pairs.append((english.trimmed, chinese.trimmed))
        } else if !line.isEmpty {
            throw error(number, "write a phrase as: ENGLISH => CHINESE")
        }
    }

    private mutating func closeStep() {
        guard let parser = step.take() else { return }
        var closed = parser.step
        closed.setUp = setUp.take()?.script
        judged += ["step " + closed.name, closed.setUp ?? ""] + parser.judgedLines
        if !phrases.pairs.isEmpty { closed.phrasebook = Phrasebook(pairs: phrases.pairs) }
        blocks.append(.step(closed))
    }

    private mutating func closeQuestion() throws(LabError) {
        guard let new = try question.take()?.parser.finish() else { return }
        guard !questions.contains(where: { $0.name == new.name || $0.place == new.place }) else {
            throw error(
                new.line,
                "each question has a name of its own, and at most one stands before a step")
        }
        questions.append(new)
        judged.append("\(new.kind.rawValue) \(new.name)")
    }

    private mutating func closeProse() {
        let text = prose.joined(separator: "\n").trimmed
        if !text.isEmpty { blocks.append(.prose(text)) }
        prose = []
    }

    private mutating func finish(
        name: String, transcript: Transcript, files: [String: [UInt8]], isLoose: Bool
    ) throws(LabError) -> Lab {
        if let step = step?.step { throw error(step.line, "the step \(step.name) has no end") }
        if let question { throw error(question.line, "the question has no end") }
        if let line = functions.openSince { throw error(line, "the functions have no end") }
        if let line = phrases.openSince { throw error(line, "the phrases have no end") }
        if let setUp { throw error(setUp.line, "a set-up needs an end, and a step below it") }
        closeProse()
        guard let title = head["title"], !title.isEmpty else { throw error(1, "there is no title") }
        guard let seed = UInt64(head["seed"] ?? "1") else {
            throw error(1, "seed is not a number: \(head["seed"] ?? "")")
        }
        guard let points = Int(head["points"] ?? "10"),
            (0...Session.Defaults.mostPoints).contains(points)
        else {
            throw error(1, StepParser.refusal(ofPoints: head["points"] ?? ""))
        }
        guard let number = Int(name.prefix { $0.isNumber }) ?? (isLoose ? 0 : nil) else {
            throw error(1, "the folder's name does not begin with a number: \(name)")
        }
        var lab = Lab(
            number: number, name: name, title: title, section: head["section"] ?? "", seed: seed,
            points: points, blocks: Array(blocks.prefix(requiredCount ?? .max)),
            transcript: transcript, files: files)
        lab.file = file
        lab.format = try format

        (lab.questions, lab.optionalBlocks) = (questions, Array(blocks.dropFirst(lab.blocks.count)))
        try check(lab.withOptionalSteps)
        try checkPoints(lab)
        try checkAdditions(lab)
        return lab
    }

    private var isForRealClusters: Bool {
        get throws(LabError) {
            guard let word = head["real"] else { return false }
            guard word == "yes", try format > 2 else {
                throw error(1, "write `real: yes` in a lab of format 3 or later, or leave it out")
            }
            return true
        }
    }

    private var format: Int {
        get throws(LabError) {
            guard let format = Int(head["format"] ?? "1"), (1...Self.newestFormat).contains(format)
            else {
                throw error(
                    1, "format is a number from 1 to \(Self.newestFormat): \(head["format"] ?? "")")
            }
            return format
        }
    }

    /// Steps and sections must be the same, in the same order; a step without a section has checks.
    private func check(_ lab: Lab) throws(LabError) {
        var seen: [String] = []
        let format = lab.format
        for step in lab.steps {
            guard !seen.contains(step.name) else {
                throw error(step.line, "the step \(step.name) is there twice")
            }
            seen.append(step.name)
            let hasSection = lab.transcript.section(step.name) != nil
            if format == 1, !step.task.isEmpty || !step.facts.isEmpty {
                throw error(step.line, "do: and goal: seen need `format: 2` in the lab's head")
            }
            if format > 3, !step.hasStatesToReach, step.facts.isEmpty {
                throw error(step.line, "the step \(step.name) needs a `goal:`")
            }
            if format < 4, !hasSection, step.checks.isEmpty, step.facts.isEmpty {
                throw error(
                    step.line,
                    "the step \(step.name) has neither a section in the transcript nor a check")
            }
            if !step.trial.isEmpty,
                !step.facts.isEmpty || !step.guards.isEmpty || step.checks.isEmpty
            {
                throw error(
                    step.line, "the goals of a step with trial: are states, and it needs one")
            }
            if step.isLive, step.trial.isEmpty {
                throw error(step.line, "`live: yes` belongs to a step with trial:")
            }
            if hasSection, !step.solution.isEmpty {
                throw error(
                    step.line,
                    "the step \(step.name) has a section in the transcript: that is its solution")
            }
        }
        for section in lab.transcript.sections where section.name.contains("/") {
            guard let route = Lab.Route(section.name), lab.transcript.section(route.step) != nil
            else {
                throw error(
                    1,
                    "the section \(section.name) is not another way through a section: STEP/ROUTE")
            }
        }
        let sections = lab.transcript.sections.map(\.name).filter { !$0.contains("/") }
        guard sections == seen.filter({ sections.contains($0) }) else {
            throw error(
                1,
                "the transcript's sections are not the steps in their order; it has "
                    + "\(sections.joined(separator: ", ")), and the lab has \(seen.joined(separator: ", "))"
            )
        }
    }

    /// Questions name steps that exist, and optional steps are exercises without points.
    private func checkAdditions(_ lab: Lab) throws(LabError) {
        let names = lab.withOptionalSteps.steps.map(\.name)
        for question in lab.questions {
            if question.judgedAfter > lab.steps.count {
                throw error(question.line, "a prediction stands before the step that decides it")
            }
            if let step = question.proofs.compactMap(\.step).first(where: { !names.contains($0) }) {
                throw error(question.line, "proof after \(step): there is no such step")
            }
        }
        if let step = lab.optionalPart?.steps.first(where: { !$0.harmless.isEmpty }) {
            throw error(
                step.line,
                "lint tries no variants of an optional step; remove its `harmless:` lines")
        }
        for step in lab.optionalPart?.steps ?? []
        where step.points != nil || lab.transcript.section(step.name) != nil {
            throw error(
                step.line,
                "an optional step has no points, and `solution:` in place of a section of the transcript"
            )
        }
    }

    /// What the steps say they are worth is what the lab is worth, or leaves some to the others.
    private func checkPoints(_ lab: Lab) throws(LabError) {
        let steps = lab.steps
        let given = steps.compactMap(\.points)
        let total = given.reduce(0, +)
        let isWhole = given.count == steps.count && !steps.isEmpty
        guard total <= lab.points, !isWhole || total == lab.points else {
            throw error(1, "the lab has \(lab.points) points, its steps have \(total)")
        }
    }
}
