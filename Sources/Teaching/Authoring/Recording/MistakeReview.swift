import Labs
import Simulation

/// The teacher, whom `kubarium record` asks about the mistakes that a step's tests do not detect.
package protocol MistakeReviewer {
    func show(_ line: String)
    /// Asks whether the work that `mistake` describes deserves full points.
    func allows(_ mistake: String, byDefault: Bool) -> Bool
    /// Shows the numbered `mistakes`, and returns the indices of those that do not deserve full points.
    func refused(among mistakes: [String]) -> [Int]
}

/// Asks the teacher about each step's mistakes, and adds goals for each rejected mistake.
///
/// A mistake gets its own question if it changes something that the task mentions, or if it breaks later
/// steps. All other mistakes appear in one list, and are allowed unless the teacher selects them.
struct MistakeReview {
    let teacher: any MistakeReviewer
    let texts: Texts

    func review(_ draft: inout LabDraft) {
        var renamed: [History.Subject] = []
        for index in draft.steps.indices {
            let step = draft.steps[index]
            let caught = step.mistakes.filter { $0.outcome == .caught }
            let open = step.mistakes.filter { mistake in
                ![.caught, .caughtLater].contains(mistake.outcome)
                    && !(mistake.isOmission && mistake.outcome == .hasNoEffect)
                    && mistake.renamed.map(draft.needsName) != true
            }
            if !open.isEmpty {
                teacher.show(texts.heading(ofStep: index + 1, task: step.comments.last))
                for goal in step.goals.isEmpty ? step.deeds : step.goals {
                    teacher.show("  " + goal.name)
                }
                teacher.show(texts.tried(caught.count + open.count, caught: caught.count))
            }
            let refused = refusals(among: open)
            draft.steps[index].goals = (step.goals + refused.flatMap(\.demands)).withoutRedundant
            draft.steps[index].substitutes +=
                caught.flatMap(\.demands).compactMap { $0.isTest ? $0.fallbacks.first : $0 }
                .withoutRedundant
            renamed += open.compactMap(\.renamed).filter { subject in
                !refused.contains { $0.renamed == subject }
            }
        }
        for subject in renamed { draft.acceptAnyName(for: subject, texts) }
    }

    private func refusals(among mistakes: [Mistake]) -> [Mistake] {
        var refused: [Mistake] = []
        var rest: [Mistake] = []
        for var mistake in mistakes {
            // Skip the mistake of omitting a part if a goal already requires a value in that part.
            if mistake.isOmission, refused.contains(where: { $0.part == mistake.part }) { continue }
            let breaksLater = mistake.outcome == .breaksLaterSteps
            guard mistake.mention > .none || breaksLater else {
                rest.append(mistake)
                continue
            }
            let text = mistake.text + (breaksLater ? texts.breaksLaterSteps : "")
            let isAllowed = mistake.mention != .value && !breaksLater
            if teacher.allows(text, byDefault: isAllowed) { continue }
            // Do not require the part's values, because the teacher has just allowed other values.
            let allowed = mistakes.filter { $0.part == mistake.part && !$0.isOmission }.flatMap(
                \.demands)
            if mistake.isOmission { mistake.demands.removeAll(where: allowed.contains) }
            refused.append(mistake)
        }
        guard !rest.isEmpty else { return refused }
        return refused + teacher.refused(among: rest.map(\.text)).map { rest[$0] }
    }
}
