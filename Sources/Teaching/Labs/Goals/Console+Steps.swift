package import Phrases
import Session
import Transcript

/// How long a replay waits for the cluster to satisfy a step's goals.
package enum Patience {
    case none
    /// Waits only for the goals that the lab marks with `wait until`.
    case asWritten
    /// Waits for every goal. Used if the learner's copied terminal text shows that the step was
    /// done.
    case full
}

extension Console {
    /// Waits for each cluster condition of `step`, for as long as `patience` allows. Returns why
    /// the first unmet condition does not hold, or nil if all conditions hold.
    package func unmetState(of step: Lab.Step, patience: Patience) -> Phrase? {
        for state in step.states {
            let written = step.waits.first { $0.condition == state }?.limit
            let limit: Duration? =
                switch patience {
                case .none: nil
                case .asWritten: written
                case .full: written ?? Session.Defaults.conditionLimit
                }
            let outcome = limit.map { wait(until: state, within: $0) } ?? holds(state)
            if case .differs(let reason) = outcome { return reason }
        }
        return nil
    }

    /// Waits for each `wait until` goal of `step` whose object already exists, for example for a
    /// pod that is still starting.
    package func awaitStatesUnderWay(of step: Lab.Step) {
        for written in step.waits {
            var object = written.condition
            object.test = .exists
            guard holds(written.condition) != .holds, holds(object) == .holds else { continue }
            _ = wait(until: written.condition, within: written.limit)
        }
    }
}
