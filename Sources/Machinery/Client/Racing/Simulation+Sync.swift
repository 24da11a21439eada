package import Simulation

extension Simulation {
    /// Runs `body` as one reconcile of a component that can be an actor.
    ///
    /// With `--pace step`, a reconcile waits until the `ReconcileGate` releases it. An actor's
    /// reconcile skips that gate, because the actor has already waited for its move. The history
    /// names a second instance like this: `replicaset-controller (replicaset-2)`.
    package func sync<Result>(
        _ subject: History.Subject, by component: String, because cause: Cause?,
        _ body: () async -> Result
    ) async -> Result {
        guard let actor = RaceActor.current else {
            return await reconcile(subject, by: component, because: cause, body)
        }
        let role = actor.role
        let name = role.name == role.component ? component : "\(component) (\(role.name))"
        reconciles.admitNext()
        return await reconcile(subject, by: name, because: cause) {
            guard role.scope.contains(subject) else { return await body() }
            if case .reconcile(let entry)? = Cause.current { actor.note(.sync(entry: entry)) }
            actor.openSyncs.value += 1
            defer { actor.openSyncs.value -= 1 }
            return await body()
        }
    }
}
