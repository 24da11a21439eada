import Labs
import Session

/// Withdraws a finished step's points while a lasting goal (one with a `lasts:` line) of that step is unmet.
extension LabProgress {
    /// Checks the lasting goals of the finished steps, and returns a note for each step that has
    /// lost or regained its points.
    ///
    /// - Parameter wasOver: Whether the lab had ended before the last input. If so, a step can
    ///   regain its points but cannot lose them, because the learner may be cleaning up.
    func reviewFinishedSteps(wasOver: Bool, _ texts: Texts, in view: any ClusterView)
        -> [TutorEvent]
    {
        guard let scorecard, !wasOver || !lapses.isEmpty else { return [] }
        let before = lapses
        lapses = Lapse.all(of: scorecard, texts, in: view)
            .filter { lapse in !wasOver || before.contains { $0.step == lapse.step } }
        let lost = lapses.filter { lapse in !before.contains { $0.step == lapse.step } }
        let regained = before.filter { lapse in !lapses.contains { $0.step == lapse.step } }
        return .of(
            TutorEvent.notes,
            lost.map { texts.noLongerHolds(step: $0.step + 1, $0.goal) }
                + regained.map { texts.holdsAgain(step: $0.step + 1) })
    }
}
