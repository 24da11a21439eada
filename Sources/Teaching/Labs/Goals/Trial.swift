package import Session

/// Judges a step with `trial:` lines by its outcome. That changes the cluster and takes its time, so it
/// happens only when the learner asks.
///
/// ```
/// the states hold, within some minutes ──▶ the hidden script runs ──▶ the states still hold
/// ```
package struct Trial {
    private let step: Lab.Step
    private let texts: Texts

    /// Between the looks. Together they outlast the kubelet's longest back-off, so a repair counts even
    /// if no pod has tried again yet. **Unit**: seconds.
    private static let pauses = [10, 20, 60, 120, 150]

    package init(_ step: Lab.Step, _ texts: Texts) { (self.step, self.texts) = (step, texts) }

    /// Why the step is not done; nil if it is.
    package func failure(in view: any ClusterView) -> String? {
        var unmet = unmetState(in: view)
        for pause in Self.pauses where unmet != nil {
            _ = view.runHidden("sleep \(pause)")
            unmet = unmetState(in: view)
        }
        if let unmet { return unmet }
        let problem = view.runHidden(step.trial.joined(separator: "\n"))
        return (unmetState(in: view) ?? problem).map(texts.failedTrial)
    }

    /// The sentence for the first state that does not hold now.
    package func unmetState(in view: any ClusterView) -> String? {
        for state in step.states {
            guard case .differs(let reason) = view.holds(state) else { continue }
            return step.missing[state.description] ?? texts.notSo(reason)
        }
        return nil
    }
}

extension Lab {
    /// Runs the set-up of the step at `index`, if it has one; returns why it has failed, if it has.
    package func setUp(stepAt index: Int, in view: any ClusterView) -> String? {
        step(at: index)?.setUp.flatMap(view.runHidden)
    }
}
