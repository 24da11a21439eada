package import API
package import Client
import Simulation

/// The informers and control loops of one add-on's program.
///
/// Differs: add-ons elect no leader; all replicas of a controller reconcile. So they have no Lease, and a failover has the
/// same result as upstream's, but without the pause.
package struct Operator: Sendable {
    /// Writes Events under the program's name.
    package let events: EventRecorder
    private let container: AddOnContainer
    private let informers: SharedInformers
    private let controllers: Confined<[Controller]>

    /// Creates an operator that has no loops yet. `name` appears in Events and in the output of `why`.
    package init(_ name: String, in container: AddOnContainer) {
        self.container = container
        events = EventRecorder(client: container.client, component: name)
        informers = SharedInformers(container.client)
        controllers = Confined(container.simulation, [])
    }

    /// Returns an informer for a kind. Call this before `run`.
    package func watch<Kind>(_: Kind.Type, fieldSelector: String = "") -> Informer<Kind> {
        informers.make(fieldSelector: fieldSelector)
    }

    /// Calls `body` for each object that changes, and again after a failure. Returns the loop's queue.
    @discardableResult
    package func reconcile<Kind>(
        _ informer: Informer<Kind>, _ body: @escaping @Sendable (Kind) async throws -> Void
    ) -> WorkQueue<NamespacedName> {
        let queue = add(Kind.kind) { if let object = informer.get($0) { try await body(object) } }
        informer.onChange { queue.add($0.object.namespacedName) }
        return queue
    }

    /// Calls `body` at the start, and again whenever any of `sources` changes.
    package func sync(
        on sources: [any ChangeSource], _ body: @escaping @Sendable () async throws -> Void
    ) {
        let queue = add("Configuration") { _ in try await body() }
        let name = NamespacedName(namespace: "", name: "all")
        queue.add(name)
        for source in sources { source.onAnyChange { queue.add(name) } }
    }

    /// Fills the caches, then runs the loops and `tasks` until the task is cancelled.
    package func run(beside tasks: [@Sendable () async throws -> Void] = []) async throws {
        try await together([
            { await informers.run() }, { await events.run() },
            {
                await container.log("Waiting for caches to sync")
                try await informers.waitUntilSynced()
                await container.log("Caches are synced")
                try await together(
                    controllers.value.map { controller in { @Sendable in await controller.run() } }
                        + tasks)
            },
        ])
    }

    private func add(
        _ kind: String, _ body: @escaping @Sendable (NamespacedName) async throws -> Void
    ) -> WorkQueue<NamespacedName> {
        let controller = Controller(
            events.component, of: kind, simulation: container.simulation,
            reconciler: Loop(container: container, body: body))
        controllers.value.append(controller)
        return controller.queue
    }

    private struct Loop: Reconciler {
        let container: AddOnContainer
        let body: @Sendable (NamespacedName) async throws -> Void

        func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
            do { try await body(name) } catch {
                let status = error as? Status ?? .internalError("\(error)")
                if status.code != 409 {
                    await container.log("Sync failed", ["key": name, "err": status.message])
                }
                throw status
            }
            return .done
        }
    }
}

/// An informer with its kind erased.
package protocol ChangeSource: Sendable {
    /// Calls `handler` after each change of the cache.
    func onAnyChange(_ handler: @escaping @Sendable () -> Void)
}

extension Informer: ChangeSource {
    package func onAnyChange(_ handler: @escaping @Sendable () -> Void) {
        onChange { _ in handler() }
    }
}

extension KubeClient {
    /// Merges `fields` into an object's status.
    package func mergeStatus<Kind: APIObject>(of object: Kind, _ fields: Value) async throws(Status)
    {
        try await patch(
            Kind.self, namespace: object.metadata.namespace, name: object.metadata.name,
            subresource: "status", type: MediaType.mergePatch, ["status": fields])
    }

    /// Adds or removes a finalizer. Does nothing if the object is already in that state.
    package func setFinalizer(_ name: String, _ isSet: Bool, on object: some APIObject)
        async throws(Status)
    {
        guard object.metadata.finalizers.contains(name) != isSet else { return }
        var object = object
        object.metadata.finalizers =
            object.metadata.finalizers.filter { $0 != name } + (isSet ? [name] : [])
        try await update(object)
    }
}

extension Informer<EndpointSlice> {
    /// Returns the EndpointSlices that belong to `service`.
    package func of(_ service: Service) -> [EndpointSlice] {
        list(namespace: service.metadata.namespace).filter {
            $0.metadata.labels["kubernetes.io/service-name"] == service.metadata.name
        }
    }
}
