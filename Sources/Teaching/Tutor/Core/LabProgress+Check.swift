import Labs
import Session
import Simulation

/// The output of `check` for a step that is not finished yet.
struct CheckAnswer {
    /// About three lines for the learner: the first unmet goal, what the cluster has instead, and
    /// advice.
    var lines: [String]
    /// The lines for the lab's author: each goal with a checkbox and the rule that decides the
    /// goal.
    var rules: [String]
}

extension LabProgress {
    /// Performs `check`, which includes any test of the open step that runs only on request. The
    /// returned `rules` are the output of `check --all`.
    ///
    /// - Parameter hasNews: Whether the lab has already reported progress for the same command
    ///   line.
    /// - Parameter slip: Returns the common mistake, such as a wrong namespace, that explains why a
    ///   goal is unmet.
    func report(
        _ texts: Texts, showsRules: Bool, hasNews: Bool, files: (String) -> String?,
        causes: CauseFinder, hunt: HuntVerdict?,
        slip: (Checklist.Gap, Lab.Step) -> Slip?, in view: any ClusterView
    ) -> (events: [TutorEvent], rules: [String]) {
        let before = stepIndex
        let isJudgedOnRequest = step?.isJudgedOnRequest == true
        let settled = settle(texts, in: view, isAsked: true, hunt: hunt)
        if isJudgedOnRequest, stepIndex > before { return (settled, []) }
        guard let scorecard else { return (.note(texts.noLab), []) }
        guard let step = scorecard.step else {
            // If the last step has just been finished, that step's events already announce the end
            // of the lab.
            return (hasNews || !settled.isEmpty ? settled : [ending(of: scorecard.lab)], [])
        }
        guard let goals = openGoals(texts, in: view) else { return (settled, []) }
        // Do not reveal the cause where the learner must find it: in a drill, or in a step with clues or a trial.
        let maySayCause = scorecard.lab.drill == nil && !hasClues && !step.isJudgedOnRequest
        let answer = answer(
            to: goals, of: step, scorecard.obstacles(in: view), slip, maySayCause ? causes : nil,
            texts)
        let credit =
            step.givesPartialCredit ? [texts.earnedSoFar(points, of: scorecard.lab.points)] : []
        let lines = (showsRules ? answer.rules : answer.lines) + credit
        let advice =
            goals.hasUnmetState ? CommandAdvice.onManifests(in: scorecard, texts, files: files) : []
        return (settled + [.checked(step: step.name, lines)] + advice, answer.rules)
    }

    /// Builds the output of `check`. `obstacles` are the explanations from the step's `blocked`
    /// lines whose conditions hold now.
    private func answer(
        to goals: OpenGoals, of step: Lab.Step, _ obstacles: [String],
        _ slip: (Checklist.Gap, Lab.Step) -> Slip?, _ causes: CauseFinder?, _ texts: Texts
    ) -> CheckAnswer {
        let rules = goals.rules(texts) + obstacles
        guard let item = goals.checklist.firstOpen, let gap = item.gap else {
            // No single goal can be named if a test or a scenario's script decides the step. Show
            // the messages of that test or script.
            let headline = step.checker == nil ? [] : [texts.checkerHasFailed]
            return CheckAnswer(lines: headline + goals.sentences + obstacles, rules: rules)
        }
        var explanation = item.explanation
        let cause = causes?.cause(of: gap, in: goals.checklist)
        if item.isGuard {
            explanation += obstacles.prefix(1)
        } else if let obstacle = obstacles.first {
            explanation = [obstacle]
        } else if let cause, cause.replacesAdvice {
            explanation = cause.lines
        } else if let slip = slip(gap, step) {
            explanation = texts.lines(slip) + (slip.isWholeAdvice ? [] : item.advice)
        } else if let cause {
            explanation = cause.lines + item.advice
        } else if item.advice.isEmpty, !step.hints.isEmpty {
            explanation.append(texts.mayAskForHint)
        }
        return CheckAnswer(lines: [item.headline(texts)] + explanation, rules: rules)
    }
}
