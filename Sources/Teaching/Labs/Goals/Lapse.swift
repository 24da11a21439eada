package import Session

/// A goal that has a `lasts:` line and no longer holds. The goal's step earns no points until the goal holds again.
package struct Lapse: Equatable, Sendable {
    /// The index of the step.
    package let step: Int
    /// The goal's name.
    package let goal: String
    /// What was expected and what was found, for a report.
    package let feedback: String

    /// Checks the `lasts:` goals of the finished steps, and returns the first broken goal of each step.
    ///
    /// A goal is skipped if a step in its `lasts: unless` line is unfinished or broken, because that step may
    /// be the cause. Tests are checked last, after all other broken steps have been found. For a test that
    /// has never passed, the step's `depends:` line is used instead of `lasts: unless`.
    package static func all(of scorecard: Scorecard, _ texts: Texts, in view: any ClusterView)
        -> [Lapse]
    {
        let steps = scorecard.lab.steps
        let finished = scorecard.reachedSteps
        var standing = Set(finished.map { steps[$0].name })
        var lapses: [Lapse] = []
        for wantsTests in [false, true] {
            for index in finished.sorted() where standing.contains(steps[index].name) {
                for goal in steps[index].goals {
                    guard let state = goal.state, state.isTest == wantsTests,
                        var excusing = goal.excusingSteps
                    else { continue }
                    if state.dependsOnEarlierWork, scorecard.untestedSteps.contains(index) {
                        excusing = steps[index].dependencies
                    }
                    guard excusing.allSatisfy(standing.contains),
                        case .differs(let reason) = view.holds(state)
                    else { continue }
                    let gap = Checklist.Gap(
                        state, of: steps[index], reason: reason, in: view, texts)
                    let feedback = texts.feedback(on: goal.label, gap, isGuard: false)
                    lapses.append(Lapse(step: index, goal: goal.label, feedback: feedback))
                    standing.remove(steps[index].name)
                    break
                }
            }
        }
        return lapses
    }
}
