import Encoding
package import Session
import Simulation

/// Notes which of a learner's commands was the first to show each clue of a step.
package struct ClueLog: Codable, Sendable {
    /// A command that has shown a clue.
    package struct Find: Codable, Sendable {
        /// Among the commands of the step, counted from 1.
        package let number: Int
        package let command: String
        package let line: String
    }

    let clues: [[String]]
    /// One for each clue; nil while no command has shown it.
    package private(set) var finds: [Find?]
    /// How many commands were typed in the step.
    package private(set) var commands = 0

    package init(_ step: Lab.Step?) {
        clues = step?.clues ?? []
        finds = clues.map { _ in nil }
    }

    /// Takes over what `other` knows of the same step: `undo` does not take back what was seen.
    package mutating func remember(_ other: ClueLog) { if other.clues == clues { self = other } }

    /// Without blanks and quotes, in which YAML, JSON and tables differ.
    private static func bare(_ text: String) -> String {
        String(
            decoding: text.utf8.filter { $0 != UInt8(ascii: " ") && $0 != UInt8(ascii: "\"") },
            as: UTF8.self)
    }

    /// What the learner has typed or computed from typed text is no clue.
    package mutating func take(_ command: String, _ result: ConsoleResult) {
        guard !clues.isEmpty else { return }
        commands += 1
        let lines = result.record.observedLines(of: result.output)
        for (index, clue) in clues.enumerated() where finds[index] == nil {
            finds[index] = lines.first { line in
                clue.contains { Self.bare(line).hasPart(Self.bare($0)) }
            }.map {
                Find(number: commands, command: command, line: $0)
            }
        }
    }
}
