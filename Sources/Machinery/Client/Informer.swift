package import API
import Simulation

/// A local cache of all objects of a kind, kept up to date by a reflector.
///
/// A read is free and never waits, but its result may be slightly out of date. All informers of a component share the
/// objects' trees with the API server: nothing is copied.
///
/// A node's heartbeat updates an informer's cache but calls no handler, so that an idle cluster can skip heartbeats.
package final class Informer<Kind: APIObject>: Sendable {
    /// One change to the cache.
    package enum Change: Sendable {
        case added(Kind)
        case updated(old: Kind, new: Kind)
        case deleted(Kind)

        /// The object's current state, or its last state if it was deleted.
        package var object: Kind {
            @_specialize(where Kind == Pod) get {
                switch self {
                case .added(let object), .updated(_, let object), .deleted(let object): object
                }
            }
        }
    }

    private struct State {
        var hasSynced = false
        var handlers: [@Sendable (Change) -> Void] = []
        /// The resourceVersion of the last list.
        var listVersion = ""
        var listHandlers: [@Sendable (String) -> Void] = []
        /// Whether a change makes the component act, instead of only updating other caches.
        var causesWork = false
    }
    let store: ObjectStore
    private let reflector: Reflector<Kind>
    private let state: Confined<State>
    private let synced: WaitQueue

    package init(
        client: KubeClient, namespace: String = "", labelSelector: String = "",
        fieldSelector: String = ""
    ) {
        var reflector = Reflector<Kind>(client: client)
        reflector.namespace = namespace
        reflector.labelSelector = labelSelector
        reflector.fieldSelector = fieldSelector
        self.reflector = reflector
        store = ObjectStore(client.simulation)
        state = Confined(client.simulation, State())
        synced = WaitQueue(client.simulation)
    }

    /// Adds a handler, which is called for all existing objects and then for each change, in order.
    /// A handler must not wait; it usually adds a name to a queue.
    package func onChange(_ handler: @escaping @Sendable (Change) -> Void) {
        state.value.causesWork = true
        observe(handler)
    }

    /// Like ``onChange(_:)``, for a handler that only keeps another cache up to date.
    ///
    /// A race does not delay events for such a handler.
    package func observe(_ handler: @escaping @Sendable (Change) -> Void) {
        state.value.handlers.append(handler)
        for object in list() { handler(.added(object)) }
    }

    /// Adds a handler that gets the resourceVersion of each list, once the listed objects are in the cache.
    ///
    /// If a list has been read already, the handler is called at once with the latest list's version.
    package func onList(_ handler: @escaping @Sendable (_ resourceVersion: String) -> Void) {
        state.value.listHandlers.append(handler)
        if hasSynced { handler(state.value.listVersion) }
    }

    /// Keeps the cache up to date until the task is cancelled.
    package func run() async {
        await reflector.run(hasHandlers: { [self] in state.value.causesWork }) { [self] delta in
            switch delta {
            case .replace(let objects, let version): replace(objects, at: version)
            // A bookmark arrives only in a race. It stands for the relist that follows an expired watch.
            case .event(.bookmark, let object): noteList(at: object.metadata.resourceVersion)
            case .event(.deleted, let object): remove(object)
            case .event(_, let object): put(object)
            }
        }
    }

    package var hasSynced: Bool { state.value.hasSynced }

    /// Waits until the first list has been read.
    package func waitUntilSynced() async throws(CancellationError) {
        while !state.value.hasSynced { try await synced.wait() }
    }

    // MARK: - Reading

    package func get(namespace: String = "", name: String) -> Kind? {
        get(NamespacedName(namespace: namespace, name: name))
    }

    package func get(_ name: NamespacedName) -> Kind? { store[name].map { Kind($0.value) } }

    /// All objects in the order of namespace and name.
    package func list() -> [Kind] { store.list(store.ordered.entries[...]) }

    package func list(namespace: String) -> [Kind] {
        store.list(store.ordered.entries(in: namespace))
    }

    package var count: Int { store.ordered.entries.count }

    // MARK: - Applying

    private func replace(_ objects: [Kind], at version: String) {
        let names = Set(objects.map { $0.namespacedName })
        for object in list() where !names.contains(object.namespacedName) { remove(object) }
        for object in objects { put(object) }
        noteList(at: version)
        state.value.hasSynced = true
        synced.wakeAll()
    }

    private func noteList(at version: String) {
        state.value.listVersion = version
        for handler in state.value.listHandlers { handler(version) }
    }

    /// Specialized for the kinds that change most often, because generic code is several times slower.
    @_specialize(where Kind == Pod) @_specialize(where Kind == Node)
    @_specialize(where Kind == EndpointSlice)
    private func put(_ object: Kind) {
        let old = store.put(object.value, object.namespacedName).map { Kind($0) }
        guard let old else { return tell(.added(object)) }
        // After a relist, a known name may belong to a different object.
        guard old.metadata.uid == object.metadata.uid else {
            tell(.deleted(old))
            return tell(.added(object))
        }
        guard old.metadata.resourceVersion != object.metadata.resourceVersion,
            !object.isHeartbeat(after: old)
        else { return }
        tell(.updated(old: old, new: object))
    }

    private func remove(_ object: Kind) {
        guard store.remove(object.namespacedName) else { return }
        tell(.deleted(object))
    }

    private func tell(_ change: Change) {
        for handler in state.value.handlers { handler(change) }
    }
}
