import API
import Digests
import Encoding
import Simulation

/// Serves custom resources and manages the lifecycle of their CustomResourceDefinitions.
///
/// ```
///                    ┌──────────── at once, whenever a definition changes ───────────┐
/// cache of definitions ─▶ sync: registry, discovery, OpenAPI as the definitions say  │
///                    └─▶ queue ─▶ reconcile: names, conditions, end ─▶ etcd ─────────┘
/// ```
/// **Invariants**
/// 1. The served resources depend only on the cached definitions, so a restarted server serves the
///    same resources.
/// 2. A definition is removed only when none of its objects remain in etcd.
///
/// Upstream: kubernetes apiextensions-apiserver/pkg/apiserver and pkg/controller.
final class CustomResources: Sendable {
    private let registry: Registry
    private let simulation: Simulation
    private let webhooks: any WebhookTransport
    private struct State {
        /// For each definition, the fields that were compiled and the resulting kinds.
        var served: [String: (source: Value, kinds: [CustomKind], listed: [APIResource])] = [:]
        /// The definitions that are waiting for a name to be accepted. Maps each definition to its group.
        var wantingNames: [String: String] = [:]
        /// When each definition is due to be reconciled.
        var due: [String: SimulatedInstant] = [:]
    }
    private let state: Confined<State>
    private let wake: WaitQueue

    /// The delay before a deleted definition that still has objects is checked again.
    private static let recheck = Duration.seconds(5)

    /// `webhooks` is used to call conversion webhooks.
    init(_ registry: Registry, webhooks: any WebhookTransport) {
        self.registry = registry
        self.webhooks = webhooks
        simulation = registry.simulation
        state = Confined(registry.simulation, State())
        wake = WaitQueue(registry.simulation)
    }

    private var definitions: [CustomDefinition] {
        registry.cachedList(CustomDefinition.resource).map { CustomDefinition($0) }
    }

    /// Watches the definitions. Call it after the built-in resources are registered.
    func follow() {
        registry.store(CustomDefinition.resource)?.cache.onChange { [weak self] change in
            guard let self else { return }
            if let change { apply(change) } else { reload() }
        }
    }

    private func apply(_ change: CacheEvent) {
        let changed = CustomDefinition(change.object)
        if sync(changed.name, change.isDeletion ? nil : changed) { updateCatalog() }
        enqueue(changed.name)
        // When a definition releases a name, the other definitions in its group can use that name.
        for (name, group) in state.value.wantingNames where group == changed.group { enqueue(name) }
    }

    private func reload() {
        let all = definitions
        state.value.wantingNames = [:]
        let gone = Set(state.value.served.keys).subtracting(all.map(\.name)).sorted()
        let changes = gone.map { sync($0, nil) } + all.map { sync($0.name, $0) }
        if changes.contains(true) { updateCatalog() }
        for definition in all { enqueue(definition.name) }
    }

    // MARK: - What is served

    /// Updates the registry to serve the definition `name`, or to stop serving it if it was deleted.
    ///
    /// Returns whether the served resources changed.
    private func sync(_ name: String, _ definition: CustomDefinition?) -> Bool {
        state.value.wantingNames[name] = definition.flatMap {
            $0.names == $0.requestedNames ? nil : $0.group
        }
        let wanted = definition?.isEstablished == true ? definition : nil
        if wanted.map(Self.source) == state.value.served[name]?.source { return false }
        for kind in state.value.served.removeValue(forKey: name)?.kinds ?? [] {
            registry.remove(kind.resource, keepsObjects: wanted != nil)
        }
        guard let wanted else { return true }
        let kinds = wanted.kinds
        let webhook = ConversionWebhook(wanted, transport: webhooks, simulation: simulation)
        for kind in kinds {
            registry.add(
                ServedResource(kind, wanted, webhook: webhook), strategy: CustomStrategy(kind: kind)
            )
        }
        state.value.served[name] = (
            Self.source(wanted), kinds, kinds.map { CustomCatalog.resource($0, wanted) }
        )
        return true
    }

    private func updateCatalog() {
        let listed = state.value.served.keys.sorted().flatMap {
            state.value.served[$0]?.listed ?? []
        }
        registry.setCustomCatalog(CustomCatalog.sorted(listed))
    }

    /// The definition's fields from which the served kinds are built. The conditions are excluded, so that changing
    /// them does not rebuild the kinds.
    private static func source(_ definition: CustomDefinition) -> Value {
        [
            "spec": definition.value["spec"] ?? .null,
            "names": definition.value["status"]["acceptedNames"] ?? .null,
            "isTerminating": .bool(definition.isTerminating),
        ]
    }

    // MARK: - The life of a definition

    private func enqueue(_ name: String, after delay: Duration = .zero) {
        let instant = simulation.now.advanced(by: delay)
        state.value.due[name] = min(state.value.due[name] ?? instant, instant)
        wake.wakeAll()
    }

    func run() async {
        while !Task.isCancelled {
            do {
                let next = state.value.due.min { ($0.value, $0.key) < ($1.value, $1.key) }
                guard let (name, instant) = next else {
                    try await wake.wait()
                    continue
                }
                let left = simulation.now.duration(to: instant)
                if left > .zero {
                    _ = try await wake.wait(for: left)
                    continue
                }
                state.value.due[name] = nil
                await attempt(name)
            } catch { return }
        }
    }

    private func attempt(_ name: String) async {
        do throws(Status) {
            try await reconcile(name)
        } catch {
            // Conflicts and etcd failures are temporary, so retry.
            if error.reason != .notFound { enqueue(name, after: .seconds(1)) }
        }
    }

    private func reconcile(_ name: String) async throws(Status) {
        guard let value = try await registry.newest(CustomDefinition.resource, name: name) else {
            return
        }
        let definition = CustomDefinition(value)
        if definition.isTerminating { return try await finish(definition) }
        let others = definitions.filter { $0.group == definition.group && $0.name != name }
        let status = DefinitionStatus.next(
            definition, others: others.map(\.names), now: simulation.now)
        if status != value["status"] { try await write(definition, status: status) }
    }

    /// Deletes all objects of the definition, and removes its finalizer when none remain.
    private func finish(_ definition: CustomDefinition) async throws(Status) {
        let finalizers = (definition.value["metadata"]["finalizers"].array ?? [])
        guard finalizers.contains(.string(CustomDefinition.finalizer)) else { return }
        if try await deleteObjects(of: definition) {
            let status = DefinitionStatus.terminating(
                definition.value["status"], isDone: true, "InstanceDeletionCompleted",
                "removed all instances", now: simulation.now)
            let left = finalizers.filter { $0 != .string(CustomDefinition.finalizer) }
            return try await write(definition, status: status, finalizers: left)
        }
        let status = DefinitionStatus.terminating(
            definition.value["status"], isDone: false, "InstanceDeletionInProgress",
            "CustomResource deletion is in progress", now: simulation.now)
        if status != definition.value["status"] {
            try await write(definition, status: status)
        }
        enqueue(definition.name, after: Self.recheck)
    }

    /// Deletes the definition's objects. Returns true if none are left.
    private func deleteObjects(of definition: CustomDefinition) async throws(Status) -> Bool {
        guard let kind = state.value.served[definition.name]?.kinds.first,
            let store = registry.store(kind.resource)
        else { return true }
        let options = ListOptions()
        let found = try await store.list(namespace: "", options: options)
        if found.items.isEmpty { return true }
        _ = try await store.deleteCollection(
            namespace: "", list: options, options: DeleteOptions(), user: .apiServer)
        return try await store.list(namespace: "", options: options).items.isEmpty
    }

    private func write(
        _ definition: CustomDefinition, status: Value, finalizers: [Value]? = nil
    ) async throws(Status) {
        guard let store = registry.store(CustomDefinition.resource) else { return }
        var object = definition.value
        object["status"] = status
        if let finalizers { object["metadata"]["finalizers"] = .array(finalizers) }
        let changed = object
        _ = try await store.update(
            namespace: "", name: definition.name, subresource: "status",
            options: WriteOptions(user: .apiServer, fieldManager: "kube-apiserver")
        ) { (_: Value?) throws(Status) -> Value in changed }
    }
}

extension ServedResource {
    /// Creates the served resource for one version of a definition.
    convenience init(
        _ kind: CustomKind, _ definition: CustomDefinition, webhook: ConversionWebhook? = nil
    ) {
        self.init(
            resource: kind.resource, kind: kind.kind, isNamespaced: kind.isNamespaced,
            verbs: CustomCatalog.verbs,
            subresources: CustomCatalog.resource(kind, definition).subresources,
            storageVersion: GroupVersion(
                group: definition.group, version: definition.storageVersion),
            custom: kind, conversionWebhook: webhook,
            fieldVersions: webhook.map { FieldVersions(besides: kind, of: definition, webhook: $0) }
        )
    }
}

/// Builds the discovery entries of custom resources.
///
/// Upstream: kubernetes apiextensions-apiserver/pkg/apiserver/customresource_discovery_controller.go.
enum CustomCatalog {
    static let verbs = [
        "delete", "deletecollection", "get", "list", "patch", "create", "update", "watch",
    ]
    private static let verbsWhileTerminating = [
        "delete", "deletecollection", "get", "list", "watch",
    ]

    /// Sorts the served resources by group, version and name, and returns them with their groups in the same order.
    static func sorted(_ served: [APIResource]) -> (
        groups: [ResourceCatalog.Group], resources: [APIResource]
    ) {
        let resources = served.sorted {
            ($0.group, VersionOrder($0.version), $0.name)
                < ($1.group, VersionOrder($1.version), $1.name)
        }
        var groups: [ResourceCatalog.Group] = []
        for resource in resources {
            if groups.last?.name != resource.group {
                groups.append(
                    ResourceCatalog.Group(
                        name: resource.group, versions: [], preferredVersion: resource.version))
            }
            if groups[groups.count - 1].versions.last != resource.version {
                groups[groups.count - 1].versions.append(resource.version)
            }
        }
        return (groups, resources)
    }

    static func resource(_ kind: CustomKind, _ definition: CustomDefinition) -> APIResource {
        let names = definition.names
        var resource = APIResource(
            group: definition.group, version: kind.resource.version, name: names.plural,
            singularName: names.singular, kind: kind.kind, isNamespaced: kind.isNamespaced,
            shortNames: names.shortNames, categories: names.categories,
            verbs: kind.isTerminating ? verbsWhileTerminating : verbs,
            storageVersionHash: storageVersionHash(definition))
        let partVerbs = ["get", "patch", "update"]
        if kind.hasStatus {
            resource.subresources.append(
                APIResource.Subresource(
                    name: "status", kind: kind.groupVersionKind, hasOwnGroup: false,
                    verbs: partVerbs))
        }
        if kind.scale != nil {
            resource.subresources.append(
                APIResource.Subresource(
                    name: "scale",
                    kind: GroupVersionKind(apiVersion: "autoscaling/v1", kind: "Scale"),
                    hasOwnGroup: true, verbs: partVerbs))
        }
        return resource
    }

    /// Upstream: kubernetes apiserver/pkg/endpoints/discovery/storageversionhash.go.
    private static func storageVersionHash(_ definition: CustomDefinition) -> String {
        let name = "\(definition.group)/\(definition.storageVersion)/\(definition.names.kind)"
        return Base64.encode(Array(Digest.sha256.bytes(of: Array(name.utf8)).prefix(8)))
    }
}
