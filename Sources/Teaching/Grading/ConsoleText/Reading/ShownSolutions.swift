import Evidence
import Labs
import Phrases

/// The steps of which a terminal's screen says that the learner has used `solution` or `skip`. They earn nothing, as at the prompt.
struct ShownSolutions {
    private var names: Set<String> = []

    /// `lines` are those of one attempt at `lab`.
    init(in lines: [String], of lab: Lab) {
        guard TerminalLine.hasLabHeading(in: lines) else { return }
        // The window may have broken a sentence anywhere.
        func squeezed(_ text: String) -> String { text.filter { $0 != " " && $0 != "#" } }
        let said = squeezed(lines.filter { $0.hasPrefix(Texts.mark) }.joined())
        for (step, points) in zip(lab.steps, lab.pointsOfSteps) where points > 0 {
            let sentences = Language.allCases.map(Texts.init).flatMap {
                [$0.solution(step.label, points: points), $0.skipping(step.label, points: points)]
            }
            if sentences.map(squeezed).contains(where: { said.contains($0) }) {
                names.insert(step.name)
            }
        }
    }

    /// `verdict` without the points of these steps.
    func deducted(from verdict: Verdict, _ texts: Texts) -> Verdict {
        var verdict = verdict
        for index in verdict.steps.indices where names.contains(verdict.steps[index].name) {
            verdict.steps[index].reason = texts.solutionWasUsed
            verdict.outcome = .failed
            verdict.reason = verdict.reason ?? texts.solutionWasUsed
        }
        return verdict
    }
}
