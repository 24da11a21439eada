import API
import Client
import Simulation

/// Deletes expired bootstrap tokens.
///
/// Upstream: kubernetes pkg/controller/bootstrap/tokencleaner.go.
struct TokenCleaner: Reconciler {
    let secrets: Informer<Secret>
    let client: KubeClient

    static func start(
        _ informers: Informers, client: KubeClient, in group: inout TaskGroup<Void>
    ) {
        let controller = Controller(
            "token-cleaner", of: Secret.kind, simulation: client.simulation,
            reconciler: Self(secrets: informers.bootstrapSecrets, client: client))
        let queue = controller.queue
        informers.bootstrapSecrets.onChange { queue.add($0.object.namespacedName) }
        controller.start(informers, in: &group)
    }

    func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        guard let secret = secrets.get(name), let token = BootstrapToken(secret),
            let end = token.expiration
        else { return .done }
        let now = client.simulation.now
        guard token.isOver(at: now) else { return .requeue(after: now.duration(to: end)) }
        try await client.delete(
            Secret.self, namespace: name.namespace, name: name.name,
            options: ["preconditions": ["uid": .string(secret.metadata.uid)]])
        return .done
    }
}
