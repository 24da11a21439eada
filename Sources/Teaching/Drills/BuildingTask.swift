import Encoding
import Phrases

/// A task in which the learner builds something. Its file is
/// `labs/drills/tasks/COMPETENCY/NAME.txt`.
package struct BuildingTask: Sendable {
    /// Commands that a learner might type in place of the model solution.
    package struct Alternative: Sendable {
        package let commands: [String]
        /// Whether these commands are a correct solution, which must earn all points.
        package let isCorrect: Bool
        package let line: Int
    }

    let file: DrillFile
    package let entry: CatalogEntry
    /// The exam skills that the task practises. The first is the name of the task's folder.
    package let competencies: [String]
    let part: Part
    /// The instruction to the learner.
    let order: Phrase
    let hints: [Phrase]
    package let solution: [String]
    package let alternatives: [Alternative]
    let debrief: [Phrase]
    /// Whether the learner must leave the cluster's security settings intact, as `protections.txt`
    /// defines them.
    ///
    /// False if the task itself changes which requests the cluster refuses, or starts without a
    /// cluster.
    let keepsProtections: Bool

    /// Parses a task's file.
    ///
    /// - Throws: An error that names the file and the line.
    package init(_ file: DrillFile) throws(DrillError) {
        try file.allow(
            Part.keys.filter { !["stays", "lazy"].contains($0) } + [
                "title", "lab", "competency", "do", "name", "hint", "solution", "also", "wrong",
                "debrief", "protections", "beyond-labs",
            ])
        self.file = file
        entry = try CatalogEntry(.task, file)
        part = try Part(file)
        competencies = [entry.topic] + file.all("competency").flatMap(\.words)
        _ = try file.some("goal")
        if let goal = (part.goals + part.protections).first(where: { $0.name == nil }) {
            throw file.error(goal.line, "each goal and keep of a task needs a line name: below it")
        }
        guard part.goals.count <= Drill.points else {
            throw file.error(1, "a task has at most \(Drill.points) goals")
        }
        order = try file.one("do").phrase
        hints = try file.some("hint").map(\.phrase)
        debrief = try file.some("debrief").map(\.phrase)
        let solution = try file.some("solution").map(\.value)
        alternatives = try (file.all("also") + file.some("wrong")).map { entry throws(DrillError) in
            guard let commands = Self.commands(of: entry.value, like: solution) else {
                throw file.error(entry.line, "the solution does not have the text in front of =>")
            }
            return Alternative(commands: commands, isCorrect: entry.key == "also", line: entry.line)
        }
        self.solution = solution
        keepsProtections = try !file.isSwitchedOff("protections")
    }

    /// Returns the commands of an alternative solution.
    ///
    /// If every line of `text` has the form `OLD => NEW`, the result is `solution` with those
    /// replacements. It is nil if an `OLD` does not occur in `solution`. Otherwise `text` is a
    /// script, in which the line `solve` stands for all commands of `solution`.
    private static func commands(of text: String, like solution: [String]) -> [String]? {
        let lines = text.parts(between: "\n")
        let edits = lines.compactMap { ($0 + " ").splitOnce(" => ") }
        guard edits.count == lines.count else {
            return Array(
                lines.split(separator: "solve", omittingEmptySubsequences: false)
                    .map { $0.isEmpty ? [] : [$0.joined(separator: "\n")] }
                    .joined(separator: solution))
        }
        var commands = solution
        for (old, new) in edits {
            guard commands.contains(where: { $0.hasPart(old) }) else { return nil }
            commands = commands.map { $0.parts(between: old).joined(separator: new.trimmed) }
        }
        return commands
    }

    /// The labs that the closing explanation may recommend. Empty with `beyond-labs: yes`, which
    /// means that no lab teaches the task's subject.
    var teachingLabs: [Int] { file.all("beyond-labs").last?.value == "yes" ? [] : entry.labs }
}
