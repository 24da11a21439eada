import Drills
import Labs
import Phrases
import Session

/// Plays one drill in which the learner must build something, and checks these rules.
///
/// 1. At the start, no goal is met yet, and no prohibition is violated. Waiting earns no points.
/// 2. Each solution listed under `wrong:` loses points, and each one under `also:` gets all points.
/// 3. The model solution gets all points.
struct TaskPlay {
    let drill: BuildingDrill
    let step: Lab.Step
    let outcomeCheck: OutcomeCheck
    let stage: DrillStage
    let texts: Texts

    /// Plays the drill, and returns a message for each broken rule.
    ///
    /// - Parameter variant: Selects one extra attempt to try besides the model solution: doing
    ///   nothing, or one of the listed alternatives. If nil, all are tried.
    func findings(variant: Int?) -> [String] {
        if let failure = stage.console.runHidden(drill.preparation) {
            return ["prepare: fails: \(failure)"]
        }
        let others =
            [idleFindings]
            + drill.task.alternatives.map { alternative in { findings(of: alternative) } }
        let chosen = variant.map { [others[$0 % others.count]] } ?? others
        return chosen.flatMap(stage.aside) + findings(typing: drill.task.solution, "the solution")
    }

    private func idleFindings() -> [String] {
        let unmet = outcomeCheck.unmetStates(in: stage.console)
        let early = step.states.filter { $0.isGuard == (unmet[$0] != nil) }.map { state in
            let name = step.goal(with: .state(state)).label
            return unmet[state].map {
                "at first, a guard is broken: \(name): \($0.text(in: .english))"
            }
                ?? "at first, a goal holds already: \(name)"
        }
        guard early.isEmpty else { return early }
        return outcomeCheck.marks(in: stage.console).reached == 0 ? [] : ["waiting earns points"]
    }

    private func findings(of alternative: BuildingTask.Alternative) -> [String] {
        if alternative.isCorrect {
            return findings(typing: alternative.commands, "also: in line \(alternative.line)")
        }
        let label = "wrong: in line \(alternative.line)"
        // The commands of a wrong solution must succeed. Otherwise it would lose points for the
        // wrong reason.
        if let failure = stage.firstFailure(of: alternative.commands) {
            return ["\(label): \(failure)"]
        }
        // One unmet goal is enough, so use the check that stops at the first one.
        return outcomeCheck.failure(in: stage.console) == nil ? ["\(label) gets all points"] : []
    }

    private func findings(typing commands: [String], _ label: String) -> [String] {
        if let failure = stage.firstFailure(of: commands) {
            return ["\(label): \(failure)"]
        }
        let marks = outcomeCheck.marks(in: stage.console)
        let lines = marks.isComplete ? [] : marks.rules(texts)
        return lines.isEmpty
            ? [] : [(["\(label) does not pass:"] + lines).joined(separator: "\n    ")]
    }
}
