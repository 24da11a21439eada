package import Labs
package import Session
package import Simulation
package import Transcript

/// Describes how a lecture presents one command of a lab's solution: whether the audience sees the
/// command, and which lines of its output are highlighted.
package struct LectureCommand: Sendable, Hashable {
    /// Whether and how the command is presented. The raw values must match the type `Cue` in
    /// `page/messages.d.ts`.
    package enum Role: String, Sendable {
        case shown
        /// The command only prepares something: it writes a file, waits, or changes the shell. The
        /// lecture shows the cluster's activity during this command as part of the previous
        /// command.
        case setUp
        /// The command is hidden, because the lab's author has selected other commands with `show:`
        /// lines.
        case leftOut
    }

    package let role: Role
    /// The command's output, without the lines printed by commands that only wait. For example, in
    /// `mv a b; clock advance 1m`, the output of `clock` is removed.
    package let output: [String]
    /// The indices of the output lines to highlight. A line is highlighted if it contains the text
    /// of one of the step's `show:` lines. If no output line matches, the lines that contain a
    /// goal's expected value are highlighted.
    package let marked: [Int]

    /// - Parameter command: The command, with the output that the console has shown.
    /// - Parameter view: The cluster after the command.
    package init(
        _ command: Transcript.Command, _ record: CommandRecord, of step: Lab.Step,
        in view: any ClusterView
    ) {
        let texts = step.lecture.shown
        let values = step.facts.flatMap(\.signs).compactMap(\.shown)
            .compactMap { Fact.words(of: $0, in: view) }
        let isChosen = texts.contains { text in
            (command.input + command.output).contains { $0.contains(text) }
        }
        if isChosen {
            role = .shown
        } else if Self.isSetUp(command, record) {
            role = .setUp
        } else {
            role = texts.isEmpty ? .shown : .leftOut
        }
        let ofWaits = record.pieces.filter { Self.onlyWaits($0.record) }.flatMap(\.output)
        let output = command.output.filter { !ofWaits.contains($0) }
        self.output = output
        let places = output.indices
        let named = places.filter { place in texts.contains { output[place].contains($0) } }
        marked =
            named.isEmpty
            ? places.filter { place in values.contains { Fact.shows(output[place], $0) } } : named
    }

    /// Shell builtins that never change the cluster. They are listed because `CommandRecord`
    /// assumes that they might change it.
    private static let shellWords = ["cd", "exit", "export", "unset", "alias"]

    private static func isSetUp(_ command: Transcript.Command, _ record: CommandRecord) -> Bool {
        let writesFile = command.isEditor || command.input.count > 1 && !record.hasUsedNetwork
        let onlyChangesShell =
            !record.mayHaveChangedCluster
            || !record.runs.isEmpty
                && record.runs.allSatisfy { shellWords.contains($0.arguments.first ?? "") }
        return writesFile || onlyWaits(record) || command.output.isEmpty && onlyChangesShell
    }

    private static func onlyWaits(_ record: CommandRecord) -> Bool {
        !record.runs.isEmpty
            && record.runs.allSatisfy {
                $0.kind == .waits || $0.arguments.starts(with: ["kubectl", "wait"])
            }
    }
}
