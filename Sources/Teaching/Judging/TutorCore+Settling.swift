import Labs
import Session
import Tutor

extension TutorCore {
    /// Runs the cluster until the steps that need no further command have finished or timed out.
    ///
    /// A learner may hand in while a rollout is still running. The prompt would finish that step without a further command.
    func settleAwaitedSteps() {
        var tried: Set<String> = []
        while let step = progress.awaitedSteps.first(where: { !tried.contains($0.name) }) {
            tried.insert(step.name)
            _ = console.unmetState(of: step, patience: .full)
            _ = progress.settle(texts, in: console)
        }
    }
}
