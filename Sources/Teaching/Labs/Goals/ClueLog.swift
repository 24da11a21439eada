import Encoding
package import Session
import Simulation

/// Records which of the learner's commands first showed each clue. A clue is a text in an output
/// that reveals the cause of a drill's fault.
package struct ClueLog: Codable, Sendable {
    /// A command that has shown a clue.
    package struct Find: Codable, Sendable {
        /// The command's position among the step's commands, counted from 1.
        package let number: Int
        package let command: String
        package let line: String
    }

    let clues: [[String]]
    /// For each clue, the first command that showed the clue; nil if no command has shown it.
    package private(set) var finds: [Find?]
    /// How many commands were typed in the step.
    package private(set) var commands = 0

    package init(_ step: Lab.Step?) {
        clues = step?.clues ?? []
        finds = clues.map { _ in nil }
    }

    /// Copies the content of `other` if both logs are for the same clues. This keeps a clue marked
    /// as seen after the learner types `undo`.
    package mutating func remember(_ other: ClueLog) { if other.clues == clues { self = other } }

    /// Removes spaces and double quotes, so that a clue matches in YAML, in JSON and in a table.
    private static func bare(_ text: String) -> String {
        String(
            decoding: text.utf8.filter { $0 != UInt8(ascii: " ") && $0 != UInt8(ascii: "\"") },
            as: UTF8.self)
    }

    /// Searches a command's output for the clues. Lines that only repeat what the learner typed, as
    /// with `echo`, are ignored.
    package mutating func observe(_ command: String, _ result: ConsoleResult) {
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
