package import API
import Encoding
package import Etcd
package import Kinds
package import Simulation

/// Every resource that is served, each with its store.
///
/// The server's own components (admission plugins, authorizers, reconcilers) also read and write
/// through the registry, bypassing the request pipeline.
package final class Registry: Sendable {
    package let simulation: Simulation
    let feed: CacheFeed
    let metrics: ServerMetrics
    let keyValues: any KeyValueStore
    private let eventLease: EventLease
    private struct State {
        /// The stores by resource name. Few groups and versions share a name, so each list is short.
        var stores = NameTable<[ResourceStore]>()
        var served: [GroupVersionResource: ServedResource] = [:]
        var groupVersions: Set<GroupVersion> = []
        var groups: Set<String> = []
        /// The resource that serves each kind. If there are several, the first one is used.
        var kinds: [GroupVersionKind: GroupVersionResource] = [:]
        var builtIn = ResourceCatalog.shared
        /// The resources that this server serves itself.
        var ownCatalog = ResourceCatalog.shared
        /// The group versions that are served by extension API servers.
        var remoteVersions: [GroupVersion] = []
        var remoteResources: [APIResource] = []
        /// The OpenAPI documents of extension API servers, keyed by the path after `/openapi/v3/`.
        var remoteDocuments: [String: Value] = [:]
        /// The local and remote resources together, for discovery.
        var catalog = ResourceCatalog.shared
        /// The custom resources among `catalog`.
        var customKinds: [CustomKind] = []
        var catalogGeneration = 0
        var customObserver: (@Sendable (Value) -> Void)?
    }
    private let state: Confined<State>
    private let admission: AdmissionChain
    let random: RandomStream

    package init(
        _ simulation: Simulation, store: any KeyValueStore, eventTimeToLive: Duration? = nil,
        encryption: StorageEncryption = StorageEncryption()
    ) {
        self.simulation = simulation
        keyValues = store
        eventLease = EventLease(
            simulation, store: store,
            timeToLive: eventTimeToLive?.components.seconds ?? APIServerDefaults.eventTimeToLive)
        metrics = ServerMetrics(simulation)
        feed = CacheFeed(simulation, store: store, encryption: encryption)
        random = simulation.random("apiserver")
        state = Confined(simulation, State())
        admission = AdmissionChain(simulation)
    }

    /// Starts serving `resource`, with the rules in `strategy`.
    package func add(_ resource: ServedResource, strategy: any Strategy) {
        state.value.served[resource.resource] = resource
        state.value.groupVersions.insert(resource.resource.groupVersion)
        state.value.groups.insert(resource.resource.group)
        guard resource.verbs.contains("get"), resource.verbs.contains("create") else {
            return setStore(nil, of: resource.resource)
        }
        if state.value.kinds[resource.groupVersionKind] == nil {
            state.value.kinds[resource.groupVersionKind] = resource.resource
        }
        let store = ResourceStore(
            resource: resource, strategy: strategy, feed: feed, store: keyValues,
            eventLease: eventLease, admission: admission, simulation: simulation, metrics: metrics)
        setStore(store, of: resource.resource)
        if resource.custom != nil, let observe = state.value.customObserver {
            onNewSpec(of: resource.resource, observe)
        }
    }

    private func setStore(_ store: ResourceStore?, of resource: GroupVersionResource) {
        var stores = state.value.stores[resource.resource] ?? []
        stores.removeAll { $0.resource.resource == resource }
        if let store { stores.append(store) }
        state.value.stores[resource.resource] = stores.isEmpty ? nil : stores
    }

    /// Stops serving `resource`; its objects stay in etcd. Set `keepsObjects` if the resource will
    /// be added again immediately, so that watches continue.
    func remove(_ resource: GroupVersionResource, keepsObjects: Bool) {
        guard let served = state.value.served.removeValue(forKey: resource) else { return }
        setStore(nil, of: resource)
        state.value.groupVersions = Set(state.value.served.keys.map(\.groupVersion))
        state.value.groups = Set(state.value.served.keys.map(\.group))
        if state.value.kinds[served.groupVersionKind] == resource {
            state.value.kinds[served.groupVersionKind] = nil
        }
        if !keepsObjects { feed.dropCache(for: served) }
    }

    /// All served resources, built-in and custom, for discovery.
    package var catalog: ResourceCatalog { state.value.catalog }

    /// The catalog without the groups of extension API servers.
    var ownCatalog: ResourceCatalog { state.value.ownCatalog }

    /// The custom resources that are served, in the order of the catalog.
    var customKinds: [CustomKind] { state.value.customKinds }

    /// Increases whenever `catalog` changes, so that derived data can be invalidated.
    var catalogGeneration: Int { state.value.catalogGeneration }

    /// Sets the built-in resources that the catalog lists. Call it before the server handles any request.
    func setBuiltIn(_ catalog: ResourceCatalog) {
        state.value.builtIn = catalog
        state.value.ownCatalog = catalog
        state.value.catalog = catalog
    }

    /// Sets the custom resources that the catalog lists beside the built-in ones.
    func setCustomCatalog(
        _ custom: (groups: [ResourceCatalog.Group], resources: [APIResource]),
        besides builtIn: ResourceCatalog? = nil
    ) {
        let builtIn = builtIn ?? state.value.builtIn
        state.value.ownCatalog = ResourceCatalog(
            groups: builtIn.groups + custom.groups, resources: builtIn.resources + custom.resources)
        joinCatalogs()
        state.value.customKinds = custom.resources.compactMap {
            state.value.served[$0.groupVersionResource]?.custom
        }
    }

    var remoteDocuments: [String: Value] { state.value.remoteDocuments }

    /// Sets the resources and OpenAPI documents of extension API servers, for discovery. For an unavailable server,
    /// only the group and version are known.
    func setRemote(
        _ versions: [GroupVersion], _ resources: [APIResource], documents: [String: Value]
    ) {
        let isSame =
            versions == state.value.remoteVersions && resources == state.value.remoteResources
            && documents == state.value.remoteDocuments
        if isSame { return }
        state.value.remoteResources = resources
        state.value.remoteDocuments = documents
        state.value.remoteVersions = versions
        joinCatalogs()
    }

    private func joinCatalogs() {
        var catalog = state.value.ownCatalog
        for version in state.value.remoteVersions { catalog.add(version) }
        for resource in state.value.remoteResources { catalog.add(resource) }
        state.value.catalog = catalog
        state.value.catalogGeneration += 1
    }

    /// Sets the admission plugins, which all resources share.
    package func setAdmission(_ plugins: [any AdmissionPlugin]) { admission.plugins = plugins }

    /// Runs admission on a body that is not stored, and returns the mutated body.
    func admitPart(_ request: AdmissionRequest) async throws(Status) -> Value {
        try await admission.admitPart(request)
    }

    package func resource(_ resource: GroupVersionResource) -> ServedResource? {
        store(resource)?.resource ?? state.value.served[resource]
    }

    func store(_ resource: GroupVersionResource) -> ResourceStore? {
        state.value.stores[resource.resource]?.first {
            $0.resource.resource.group.hasSameBytes(as: resource.group)
                && $0.resource.resource.version.hasSameBytes(as: resource.version)
        }
    }

    package func serves(_ groupVersion: GroupVersion) -> Bool {
        state.value.groupVersions.contains(groupVersion)
    }

    package func serves(group: String) -> Bool { state.value.groups.contains(group) }

    /// Whether a router handles unknown paths in this group and version. Upstream has a router for
    /// each built-in group, and for each served version of a custom resource.
    func hasRouter(for place: GroupVersion) -> Bool {
        serves(place)
            || serves(group: place.group) && ResourceCatalog.shared.group(named: place.group) != nil
    }

    /// Whether the requested custom resource has a definition, and the request fits that
    /// definition's scope. Always true for a built-in API group, even if the resource is unknown.
    ///
    /// Upstream: kubernetes apiextensions-apiserver/pkg/apiserver/customresource_handler.go ServeHTTP.
    func isDefined(_ info: RequestInfo) -> Bool {
        guard let resource = resource(info.groupVersionResource) else {
            return ResourceCatalog.shared.group(named: info.group) != nil
        }
        if resource.custom == nil { return true }
        if !resource.isNamespaced { return info.namespace.isEmpty }
        // Only a list or a watch may span all namespaces.
        return !info.namespace.isEmpty || ["list", "watch"].contains(info.verb)
    }

    /// The resources that serve the same objects as `resource` under another version or group, in order.
    ///
    /// Upstream: kubernetes apiserver/pkg/endpoints/runtime equivalent_registry.go.
    func equivalents(of resource: GroupVersionResource) -> [ServedResource] {
        guard let prefix = state.value.served[resource]?.keyPrefix else { return [] }
        return state.value.served.values
            .filter { $0.keyPrefix == prefix && $0.resource != resource && !$0.verbs.isEmpty }
            .sorted { $0.resource.description < $1.resource.description }
    }

    /// Converts an object from one resource to an equivalent resource.
    func convert(
        _ object: Value, from source: GroupVersionResource, to target: GroupVersionResource
    ) async throws(Status) -> Value {
        guard source != target, let source = store(source), let target = store(target) else {
            return object
        }
        return try await target.conversion.served(try await source.conversion.stored(object))
    }

    // MARK: - For the server's own parts

    /// The cached object; nil if the object does not exist or has not reached the cache yet.
    package func cached(
        _ resource: GroupVersionResource, namespace: String = "", name: String
    ) -> Value? {
        guard let store = store(resource) else { return nil }
        return store.cache.entry(for: store.resource.key(namespace: namespace, name: name))?.object
    }

    package func cached<Kind: APIObject>(
        _: Kind.Type, namespace: String = "", name: String
    ) -> Kind? {
        cached(Kind.resource, namespace: namespace, name: name).map { Kind($0) }
    }

    /// All objects of a resource as the cache has them, in the order of their keys.
    package func cachedList(_ resource: GroupVersionResource, namespace: String = "") -> [Value] {
        guard let store = store(resource), store.cache.count > 0 else { return [] }
        let entries = store.cache.entries(prefix: store.resource.keyPrefix(namespace: namespace))
        simulation.examined += entries.count
        return entries.map(\.object)
    }

    func hasAny(_ resource: GroupVersionResource) -> Bool { store(resource)?.cache.count ?? 0 > 0 }

    /// The newest object, read from etcd; nil if there is none.
    package func newest(
        _ resource: GroupVersionResource, namespace: String = "", name: String
    ) async throws(Status) -> Value? {
        guard let store = store(resource) else { return nil }
        return try await store.read(store.resource.key(namespace: namespace, name: name))?.object
    }

    /// The object in an unencrypted record of etcd, with its resourceVersion; nil if the record has no object.
    package static func object(in record: KeyValue) -> Value? {
        StoredObject.value(of: record.value).map {
            StoredObject.served($0, revision: record.modRevision)
        }
    }

    /// Creates an object for the server itself; an object that exists already stays as it is.
    package func ensure(
        _ object: Value, as manager: String = "kube-apiserver"
    ) async throws(Status) {
        guard let resource = resource(of: object), let store = store(resource) else { return }
        let namespace = object["metadata"]["namespace"].string ?? ""
        let name = object["metadata"]["name"].string ?? ""
        let key = store.resource.key(namespace: namespace, name: name)
        guard try await store.read(key) == nil else { return }
        do throws(Status) {
            _ = try await store.create(
                object, namespace: namespace,
                options: WriteOptions(user: .apiServer, fieldManager: manager))
        } catch {
            guard error.reason == .alreadyExists else { throw error }
        }
    }

    /// Like `ensure`, but if the object exists, its top-level `fields` are set to those of `object`.
    func ensure(_ object: Value, keeping fields: [String]) async throws(Status) {
        guard let resource = resource(of: object), let store = store(resource) else { return }
        let metadata = ObjectMeta(object["metadata"] ?? [:])
        guard
            let found = try await newest(
                resource, namespace: metadata.namespace, name: metadata.name)
        else { return try await ensure(object) }
        guard fields.contains(where: { found[$0] != object[$0] }) else { return }
        _ = try await store.update(
            namespace: metadata.namespace, name: metadata.name,
            options: WriteOptions(user: .apiServer, fieldManager: "kube-apiserver")
        ) { old in
            fields.reduce(into: old ?? object) { $0[$1] = object[$1] }
        }
    }

    /// Calls `observe` whenever an object of `resource` is created or its `spec` changes.
    package func onNewSpec(
        of resource: GroupVersionResource, _ observe: @escaping @Sendable (Value) -> Void
    ) {
        store(resource)?.cache.onChange { event in
            guard let event, event.previous["spec"] != event.object["spec"] else { return }
            observe(event.object)
        }
    }

    /// Like `onNewSpec`, but for all custom resources. Call it before the server runs.
    package func onNewCustomSpec(_ observe: @escaping @Sendable (Value) -> Void) {
        state.value.customObserver = observe
    }

    /// The resource that serves objects of this object's kind.
    package func resource(of object: Value) -> GroupVersionResource? {
        let kind = GroupVersionKind(
            apiVersion: object["apiVersion"].string ?? "", kind: object["kind"].string ?? "")
        return state.value.kinds[kind]
    }
}
