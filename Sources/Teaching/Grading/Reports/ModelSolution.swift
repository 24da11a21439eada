import Encoding
import Labs
import Session
import Transcript
import Tutor

/// Recognizes a hand-in that contains exactly the commands of the lab's published solution.
struct ModelSolution {
    /// The first line of each command in the solution.
    private let firstLines: [String]
    private let allLines: [String]

    init(_ lab: Lab) {
        let commands = lab.steps.flatMap(Solution(lab).commands)
        // Store no commands for a Killercoda scenario whose text tells the learner what to run.
        // Using exactly those commands is not suspicious.
        let isGuided = lab.steps.allSatisfy { $0.checker != nil && $0.solutionText.isEmpty }
        firstLines = isGuided ? [] : Self.typed(commands.compactMap(\.input.first))
        allLines = isGuided ? [] : Self.typed(commands.flatMap(\.input))
    }

    func matches(_ text: String, _ workbench: LabWorkbench) -> Bool {
        guard !firstLines.isEmpty else { return false }
        guard let recording = try? workbench.recording(text) else {
            return Self.typed(
                TextFile.lines(text).compactMap { Prompt.split(String($0))?.command })
                == firstLines
        }
        let entries = recording.entries.compactMap {
            if case .line(let line) = $0.input { line } else { nil }
        }
        return Self.typed(entries) == allLines
    }

    private static func typed(_ lines: [String]) -> [String] {
        lines.map(\.trimmed).filter {
            !$0.isEmpty && $0 != "exit" && PromptWord(beginning: $0) == nil
        }
    }
}
