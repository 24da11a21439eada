import Encoding
import Labs
import Session

/// The built-in labs as they were in releases 1 to 3. Hand-ins of those releases do not list their
/// finished steps, so grading must replay them against the original goals.
///
/// | section in `release-3-labs.txt` | content |
/// | --- | --- |
/// | `== lab NAME` | the lab's settings; the following sections belong to this lab |
/// | `== step NAME` | the step's goals, as in a `goals` code block |
/// | `== question NAME`, `== prediction NAME` | the `answer:` line |
/// | `== file NAME` | a file in the learner's home, which a hand-in may lack |
///
/// `release-2-goals.txt` has the steps whose goals were different in release 2. Hand-ins of release
/// 1 are also judged by the goals of release 2.
enum UnsealedLabs {
    private static let labs = byLab(Embedded.release3Labs)
    private static let goalsOfRelease2 = byLab(Embedded.release2Goals)

    /// Placeholders for a step's solution and three hints. A replay needs to know only whether the
    /// learner asked for such help; the text is irrelevant.
    private static let help = ["solution: true", "hint: -", "hint: -", "hint: -"]

    private static func byLab(_ text: String) -> [String: [DataSection]] {
        var labs: [String: [DataSection]] = [:]
        var name = ""
        for section in DataSection.all(in: text) {
            if section.kind == "lab" { name = section.name }
            labs[name, default: []].append(section)
        }
        return labs
    }

    /// Returns the lab `name` with the goals that it had in `release`; nil if release 3 had no such
    /// lab.
    ///
    /// - Throws: If the embedded data has a mistake.
    static func lab(named name: String, release: Int) throws(LabError) -> Lab? {
        guard let sections = labs[name] else { return nil }
        let earlierSteps = release < 3 ? goalsOfRelease2[name] ?? [] : []
        var body = LabBody()
        body.title = name
        var files: [String: [UInt8]] = [:]
        for section in sections {
            if section.kind == "lab" {
                body.head = section.lines
            } else if section.kind == "file" {
                files[section.name] = section.lines.flatMap { Array(($0.text + "\n").utf8) }
            } else if let kind = LabQuestion.Kind(rawValue: section.kind) {
                var parser = try body.parser(for: kind, name: section.name, line: 1, file: name)
                for line in section.lines.map(\.text) + ["ask: -", "because: -"] {
                    try parser.take(line, 1)
                }
                try body.add(parser)
            } else {
                var step = try step(section, of: name)
                if let earlier = earlierSteps.first(where: { $0.name == section.name }) {
                    step.goals =
                        GoalUpgrade.withLearnersCredentials(try Self.step(earlier, of: name)).goals
                }
                body.add(step, judgedLines: [])
            }
        }
        var lab = try LabParser(name: name, files: files).lab(of: body, file: name)
        lab.comparesOutputs = false
        return lab
    }

    private static func step(_ section: DataSection, of lab: String) throws(LabError) -> Lab.Step {
        var parser = StepParser(name: section.name, line: 1, file: lab)
        for line in section.lines { try parser.take(line.text, line.number) }
        for line in help { try parser.take(line, 1) }
        return try parser.finish()
    }
}
