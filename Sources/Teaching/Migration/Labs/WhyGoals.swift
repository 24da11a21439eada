import Labs
import Session
import Transcript

/// Some goals look for a line in the output of Kubarium's command `why`. This type adapts those
/// goals, so that their steps stay solvable.
///
/// Up to release 4, `why pod/web` printed the object's whole history. Today the history needs
/// `--all`. If a step's solution reached a goal through that history, the learner can now reach the
/// goal by just running `why`.
enum WhyGoals {
    private static let runsWhy = try? EffectPattern(parsing: "run program=why")

    /// Adds the alternative `or: did run program=why` to each goal whose text came from the output
    /// of `why`.
    static func upgraded(_ original: Lab.Step, in transcript: Transcript) -> Lab.Step {
        let commands = transcript.section(original.name)?.commands ?? []
        let history = commands.filter { printsHistory($0.input) }.flatMap(\.output)
        // The output of `solution:` commands is not recorded. If one of those commands is `why`,
        // assume that every goal may depend on its output.
        let hasUnknownOutput = original.solution.contains { printsHistory($0.input) }
        guard let runsWhy, hasUnknownOutput || !history.isEmpty else { return original }
        var step = original
        for (index, goal) in original.goals.enumerated() {
            guard var fact = goal.fact, let text = fact.signs[0].shown else { continue }
            let words = text.split(separator: " ").map(String.init)
            guard hasUnknownOutput || history.contains(where: { Fact.shows($0, words) }) else {
                continue
            }
            fact.signs.append(.did(runsWhy))
            step.goals[index].rule = .fact(fact)
        }
        return step
    }

    /// Whether `input` runs `why` for an object, without `--all`, a pipe or a redirection.
    private static func printsHistory(_ input: [String]) -> Bool {
        let line = input.joined(separator: " ")
        return line.contains(/(^|; *)why [^|>;]+$/) && !line.contains("--all")
    }
}
