import Labs
import Session
import Transcript

extension LabProgress {
    /// What `check` shows: what is done, what differs, what to type next. It runs the open step's trial, if that has one.
    ///
    /// `hasNews` if the lab has just said something about the same command.
    func report(
        _ texts: Texts, hasNews: Bool, files: (String) -> String?, in view: any ClusterView
    ) -> [TutorEvent] {
        let before = stepIndex
        let isTrial = step?.isJudgedOnRequest == true
        let settled = settle(texts, in: view, isAsked: true)
        if isTrial, stepIndex > before { return settled }
        guard let scorecard else { return .note(texts.noLab) }
        guard let step = scorecard.step else {
            // What has just been finished says so already.
            return hasNews || !settled.isEmpty ? settled : [ending(of: scorecard.lab)]
        }
        let lines =
            scorecard.lastDifference.map(texts.lines(of:)) ?? []
        if let command = scorecard.nextCommand {
            return settled + [
                .checked(
                    step: step.name, lines + [texts.next(command.input.joined(separator: "\n"))])
            ]
        }
        let goals = openGoals(texts, in: view)
        let listed = goals?.checklist.lines(texts, withDetails: true) ?? []
        let reasons =
            (listed.isEmpty ? goals?.sentences ?? [] : listed) + scorecard.obstacles(in: view)
        let credit =
            step.givesPartialCredit ? [texts.earnedSoFar(points, of: scorecard.lab.points)] : []
        let advice =
            goals?.hasUnmetState == true
            ? CommandAdvice.onManifests(in: scorecard, texts, files: files) : []
        return settled + [.checked(step: step.name, lines + reasons + credit)] + advice
    }
}
