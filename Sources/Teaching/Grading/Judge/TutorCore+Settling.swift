import Labs
import Session
import Simulation
import Tutor

extension TutorCore {
    /// Runs the cluster until each step that needs no further command is finished or has timed out.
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

    /// The longest time until kube-proxy applies a Service change: two syncs and the pause between them.
    private static let proxyDelay = Duration.milliseconds(1200)
    /// The time that is reserved for a check of the goals, so that the next input of a replay is not late.
    private static let checkTime = Duration.milliseconds(100)

    /// Checks the goals once more when kube-proxy has caught up with a command that ended at `end`.
    ///
    /// It does nothing unless a Service or its endpoints have just changed, and it ends before the `next` input.
    func settleAfterProxySync(following end: SimulatedInstant, before next: SimulatedInstant?) {
        let simulation = session.simulation
        let recent = simulation.history.entries.reversed().prefix {
            $0.instant.duration(to: end) < Self.proxyDelay
        }
        let kinds = recent.compactMap { $0.write?.subject.kind }
        guard kinds.contains("Service") || kinds.contains("EndpointSlice"),
            !progress.awaitedSteps.isEmpty
        else { return }
        let synced = end.advanced(by: Self.proxyDelay)
        let start = min(synced, next?.advanced(by: .zero - Self.checkTime) ?? synced)
        guard start > simulation.now else { return }
        simulation.advance(to: start)
        _ = progress.settle(texts, in: console)
    }
}
