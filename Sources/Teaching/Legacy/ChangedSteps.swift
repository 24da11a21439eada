package import Labs
package import Session
package import Tutor

/// Judges, in a proof of release 1 or 2, the steps whose goals release 3 has changed.
///
/// The replay goes from step to step by the goals of release 2, as the learner's prompt did. A changed
/// step keeps its points if the goals of release 3 are reached, too, at any time from the step before it on.
/// So wrong work loses its own step and no other.
package final class ChangedSteps {
    /// The steps that are not confirmed yet. **Order**: by their places.
    private var open: [(index: Int, scorecard: Scorecard)]
    private let texts: Texts

    package init(_ changed: [Int], of lab: Lab, _ texts: Texts) {
        (open, self.texts) = (changed.map { ($0, Scorecard(step: $0, of: lab)) }, texts)
    }

    /// Takes the events of an entry that `core`, which follows the earlier goals, has just replayed.
    package func take(_ events: [TutorEvent], of core: TutorCore) {
        guard let told = events.endedCommand,
            core.progress.lab?.name == open.first?.scorecard.lab.name
        else { return }
        let (done, view) = (core.progress.stepIndex, SessionConsole(core.session))
        for place in open.indices where open[place].index <= told.step + 1 {
            open[place].scorecard.take(told.command, told.result, written: told.written, in: view)
        }
        open.removeAll { index, scorecard in
            guard index < done, scorecard.onlyStatesAreLeft else { return false }
            return scorecard.openGoals(texts, in: view)?.sentences.isEmpty ?? true
        }
    }

    /// The places of the first `done` steps that lose their points, each with its first open goal.
    ///
    /// A proof ends with its last step, so that step's new states get time to come true.
    package func refused(of done: Int, on console: any Console) -> [(index: Int, goal: String)] {
        open.filter { $0.index < done }.compactMap { index, scorecard in
            if index == done - 1, let step = scorecard.step {
                _ = console.unmetState(of: step, patience: .full)
            }
            return scorecard.openGoals(texts, in: console)?.sentences.first.map { (index, $0) }
        }
    }
}
