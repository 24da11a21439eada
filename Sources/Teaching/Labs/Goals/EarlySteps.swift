package import Session
import Transcript

/// The steps that a learner may finish while an earlier step is still open.
///
/// A step's `after:` line names the steps that must be done first. Once those steps are done, the
/// step gets a separate `Scorecard`, which tracks its goals. If the learner reaches the step in the
/// normal order before finishing it, the lab's main scorecard takes over that progress.
struct EarlySteps {
    private struct Entry {
        let index: Int
        var scorecard: Scorecard

        /// Whether the step is done. `reached` has the indices of the steps of `lab` that are done already.
        func isDone(after reached: [Int], of lab: Lab, in view: any ClusterView) -> Bool {
            scorecard.step?.dependsOnStep(besides: reached, of: lab) == true
                && scorecard.isStepReached(skipsTests: true, in: view)
                || scorecard.isStepReached(in: view)
        }
    }

    /// The later steps that can be finished early now, in the lab's order.
    private var entries: [Entry] = []
    /// The indices of the steps that were finished early, in the order in which they were finished.
    private(set) var finished: [Int] = []
    /// The indices of the steps that were finished by their `otherwise:` conditions, and whose
    /// tests have not passed yet.
    private(set) var untested: Set<Int> = []

    /// The later steps that need no further command, and only wait for the cluster to reach a
    /// state.
    var awaited: [Lab.Step] {
        entries.map(\.scorecard).filter(\.onlyStatesAreLeft).compactMap(\.step)
    }

    /// Starts tracking each later step whose `after:` line names only finished steps. `main` is the
    /// scorecard of the whole lab.
    mutating func admit(behind main: Scorecard, in view: any ClusterView) {
        let steps = main.lab.steps
        let done = (Array(0..<main.stepIndex) + finished).map { steps[$0].name }
        for index in steps.indices.dropFirst(main.stepIndex + 1)
        where steps[index].prerequisites?.allSatisfy(done.contains) == true
            && !finished.contains(index) && !entries.contains(where: { $0.index == index })
        {
            var scorecard = main.scorecard(forStepAt: index)
            scorecard.setUp(in: view)
            entries.append(Entry(index: index, scorecard: scorecard))
        }
        entries.sort { $0.index < $1.index }
    }

    /// Checks a command against the tracked steps in order, and stops at the first step to which
    /// the command contributes.
    mutating func observe(
        _ command: Transcript.Command?, _ result: ConsoleResult, written: [String],
        in view: any ClusterView
    ) {
        for place in entries.indices {
            let outcome = entries[place].scorecard.observe(
                command, result, written: written, in: view)
            if outcome != .nothing { return }
        }
    }

    /// Whether one of the tracked steps has reached all its goals.
    func hasReachedStep(after reached: [Int], of lab: Lab, in view: any ClusterView) -> Bool {
        entries.contains { $0.isDone(after: reached, of: lab, in: view) }
    }

    /// Finishes the first tracked step whose goals are all reached. Returns false if there is no
    /// such step.
    mutating func finishNext(after reached: [Int], of lab: Lab, in view: any ClusterView) -> Bool {
        let place = entries.firstIndex { $0.isDone(after: reached, of: lab, in: view) }
        guard let place else { return false }
        let entry = entries.remove(at: place)
        finished.append(entry.index)
        if entry.scorecard.step?.dependsOnStep(besides: reached, of: lab) == true {
            untested.insert(entry.index)
        }
        return true
    }

    /// Runs the tests of each step in `untested` whose `depends:` steps are all finished (listed in `reached`).
    mutating func catchUpOnTests(after reached: [Int], of lab: Lab, in view: any ClusterView) {
        for index in untested.sorted() {
            guard let step = lab.step(at: index), !step.dependsOnStep(besides: reached, of: lab),
                step.states.filter(\.dependsOnEarlierWork).allSatisfy({ view.holds($0) == .holds })
            else { continue }
            untested.remove(index)
        }
    }

    /// Returns the progress of the step at `index`; nil if that step cannot be finished early now.
    func scorecard(ofStepAt index: Int) -> Scorecard? {
        entries.first { $0.index == index }?.scorecard
    }

    /// Stops tracking the step at `index`, and returns the step's progress; nil if the step was not
    /// tracked.
    mutating func remove(stepAt index: Int) -> Scorecard? {
        entries.firstIndex { $0.index == index }.map { entries.remove(at: $0).scorecard }
    }
}

extension StateCondition {
    /// Whether a mistake in an earlier step can make this condition fail even if this step was done correctly.
    package var dependsOnEarlierWork: Bool {
        if case .connections = test { true } else { isTest && !isRestriction }
    }
}

extension Lab.Step {
    /// Whether the step's `depends:` line names an unfinished step. `reached` has the indices of the finished steps.
    func dependsOnStep(besides reached: [Int], of lab: Lab) -> Bool {
        dependencies.contains { name in !reached.contains { lab.step(at: $0)?.name == name } }
    }
}
