import Encoding
import Session
package import Transcript

/// Builds a lab from its text, and checks that the parts are consistent.
///
/// ```
/// lab.md, goals.md, lab.zh.md ──▶ LessonReader ──▶ LabBody ──▶ LabParser ──▶ Lab
/// ```
package struct LabParser {
    private let name: String
    package let transcript: Transcript
    private let files: [String: [UInt8]]
    private let isLoose: Bool
    private let profiles: (String) -> [UInt8]?

    /// - Parameters:
    ///   - name: The name of the lab's folder or file.
    ///   - isLoose: Whether the lab is a standalone file, whose name needs no number.
    ///   - profiles: Returns the content of the cluster profile with a given name.
    package init(
        name: String, transcript: Transcript = Transcript(), files: [String: [UInt8]] = [:],
        isLoose: Bool = false, profiles: @escaping (String) -> [UInt8]? = { _ in nil }
    ) {
        self.name = name
        self.transcript = transcript
        self.files = files
        self.isLoose = isLoose
        self.profiles = profiles
    }

    /// Builds the lab from the Markdown files in `source`.
    ///
    /// - Throws: An error that names the file and the line.
    package func lab(ofLesson source: LabSource) throws(LabError) -> Lab {
        var lab = try lab(of: LessonReader.body(of: source), file: source.path)
        lab.file = source.translation?.path ?? source.path
        return lab
    }

    /// Builds the lab from `body`, which was parsed from `file`.
    ///
    /// - Throws: An error that names the file and the line.
    package func lab(of body: LabBody, file: String) throws(LabError) -> Lab {
        let head = try LabHead(body.head, file: file)
        let checks = LabChecks(file: file)
        guard let number = Int(name.prefix { $0.isNumber }) ?? (isLoose ? 0 : nil) else {
            throw checks.error(1, "the folder's name does not begin with a number: \(name)")
        }
        guard !body.title.isEmpty else { throw checks.error(1, "there is no title") }
        let listsGoals = try head.listsGoals
        var blocks = try body.blocks.map { block throws(LabError) -> Lab.Block in
            guard case .step(var step) = block else { return block }
            step.listsGoals = listsGoals
            return .step(try checks.withPuzzles(step, from: files))
        }
        Self.repeatHunts(in: &blocks[..<min(body.requiredCount ?? .max, blocks.count)])
        var lab = Lab(
            number: number, name: name, title: body.title, section: head.values["section"] ?? "",
            seed: try head.seed, points: try head.points,
            blocks: Array(blocks.prefix(body.requiredCount ?? .max)), transcript: transcript,
            files: files)
        lab.file = file
        lab.minutes = try head.minutes
        lab.map = try head.map
        lab.prerequisites = try head.prerequisites
        lab.introduction = body.introduction
        lab.summary = body.summary
        lab.translationGaps = body.translationGaps
        lab.questions = body.questions
        lab.optionalBlocks = Array(blocks.dropFirst(lab.blocks.count))
        try checks.checkSteps(lab.withOptionalSteps)
        try checks.checkPoints(lab)
        try checks.checkAdditions(lab)
        let cluster = try ClusterHead(head.values, of: lab, profiles: profiles)
        lab.profile = cluster.profile
        lab.options = try head.options
        lab.etcdMembers = cluster.etcdMembers
        if let name = head.values["profile"] { lab.files[name] = nil }
        lab.isForRealClusters = try head.isForRealClusters
        try lab.checkForRealClusters()
        // Include only the names of the transcript's sections in the lab's version. A section's
        // text is just a sample solution, and does not affect the replay of a learner's work.
        let sections = lab.steps.map(\.name).filter { transcript.section($0) != nil }
        let steps = body.judged + [body.functions, String(lab.steps.count)]
        lab.setVersion(texts: LabHead.judged(head.values) + steps + sections)
        return lab
    }
}

extension LabParser {
    /// Adds the hunts of all earlier steps to the last step that has hunts.
    fileprivate static func repeatHunts(in blocks: inout ArraySlice<Lab.Block>) {
        let steps = blocks.indices.compactMap { index -> (index: Int, step: Lab.Step)? in
            if case .step(let step) = blocks[index], !step.hunts.isEmpty {
                (index, step)
            } else {
                nil
            }
        }
        guard var last = steps.last else { return }
        last.step.earlierHunts = steps.dropLast().flatMap(\.step.hunts)
        blocks[last.index] = .step(last.step)
    }
}

/// Checks that the parts of the lab in `file` fit together.
private struct LabChecks {
    let file: String

    func error(_ line: Int, _ text: String) -> LabError { LabError("\(file):\(line): \(text)") }

    /// Embeds the lab's file `NAME.yaml` in each `race/NAME ...` goal of `step`, so that the
    /// learner cannot reach the goal with an edited copy of the puzzle.
    func withPuzzles(_ step: Lab.Step, from files: [String: [UInt8]]) throws(LabError) -> Lab.Step {
        var step = step
        for index in step.goals.indices {
            guard var state = step.goals[index].state, case .puzzle(let goal, _) = state.test else {
                continue
            }
            guard let bytes = files[state.name + ".yaml"] else {
                throw error(step.line, "race/\(state.name) needs the file \(state.name).yaml")
            }
            do {
                let source = try PuzzleGoal.source(of: String(decoding: bytes, as: UTF8.self)) {
                    files[$0].map { String(decoding: $0, as: UTF8.self) }
                }
                state.test = .puzzle(goal, source: source)
            } catch { throw self.error(step.line, "\(state.name).yaml: \(error)") }
            step.goals[index].rule = .state(state)
        }
        return step
    }

    /// Checks that each step is valid, and that the transcript's sections have the names and the
    /// order of the steps.
    func checkSteps(_ lab: Lab) throws(LabError) {
        var seen: [String] = []
        for step in lab.steps {
            guard !seen.contains(step.name) else {
                throw error(step.line, "the step \(step.name) is there twice")
            }
            if let name = step.prerequisites?.first(where: { !seen.contains($0) }) {
                throw error(
                    step.line, "after: takes `nothing` or names of earlier steps, and not `\(name)`"
                )
            }
            if step.prerequisites != nil, step.setUp != nil || step.isJudgedOnRequest {
                throw error(step.line, "a step with a set-up or a trial cannot have after:")
            }
            if let name = step.dependencies.first(where: { !seen.contains($0) }) {
                throw error(step.line, "depends: takes names of earlier steps, and not `\(name)`")
            }
            if !step.dependencies.isEmpty && step.prerequisites == nil
                || step.dependencies.isEmpty && !step.substitutes.isEmpty
            {
                throw error(step.line, "otherwise: needs depends:, and depends: needs after:")
            }
            if !step.dependencies.isEmpty, step.substitutes.isEmpty, step.facts.isEmpty,
                step.states.allSatisfy(\.dependsOnEarlierWork)
            {
                throw error(
                    step.line,
                    "with depends: and only tests, the step would pass without work; add otherwise:"
                )
            }
            let excusing = step.goals.compactMap(\.excusingSteps).joined()
            if let name = excusing.first(where: { name in !lab.steps.contains { $0.name == name } })
            {
                throw error(step.line, "lasts: unless takes names of steps, and not `\(name)`")
            }
            seen.append(step.name)
            let hasSection = lab.transcript.section(step.name) != nil
            if !step.trial.isEmpty,
                !step.facts.isEmpty || !step.guards.isEmpty || step.states.isEmpty
            {
                throw error(
                    step.line, "the goals of a step with trial: are states, and it needs one")
            }
            if !step.hunts.isEmpty, !step.facts.isEmpty || !step.guards.isEmpty {
                throw error(step.line, "the other goals of a step with `survives` are states")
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

    /// Checks that questions refer to existing steps, and that optional steps have no points and no
    /// transcript.
    func checkAdditions(_ lab: Lab) throws(LabError) {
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

    /// Checks that the steps' points add up to at most the lab's total. If every step has a
    /// `points:` line, the sum must equal the total.
    func checkPoints(_ lab: Lab) throws(LabError) {
        let steps = lab.steps
        let given = steps.compactMap(\.points)
        let total = given.reduce(0, +)
        let isWhole = given.count == steps.count && !steps.isEmpty
        guard total <= lab.points, !isWhole || total == lab.points else {
            throw error(1, "the lab has \(lab.points) points, its steps have \(total)")
        }
    }
}
