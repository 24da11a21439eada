import API
import Client
import Simulation

/// Deletes objects whose owners are gone, and carries out foreground and orphan deletions.
///
/// ```
///   monitors of all resources ──▶ OwnerGraph ──changed uids──▶ queue ──▶ verdict ──▶ API server
/// ```
/// Monitors of custom resources come and go with their definitions.
///
/// Upstream: kubernetes pkg/controller/garbagecollector.
final class GarbageCollector: Sendable {
    private let client: KubeClient
    private let simulation: Simulation
    private let monitors: [ResourceMonitor]
    private let graph: Confined<OwnerGraph>
    private let queue: WorkQueue<String>
    private let watcher: KubeClient
    private let catalog: Confined<ResourceCatalog>
    /// Receives a message when a CustomResourceDefinition has changed.
    private let definitions: Mailbox<Void>
    private let observers: Confined<[Observer]>
    private let standby: Standby?

    /// Called for every change of every resource that is collected.
    typealias Observer = @Sendable (APIResource, ResourceMonitor.Change) -> Void

    /// The collector watches with `watcher` and writes with `client`. While `standby` is on, it only watches.
    init(
        watching watcher: KubeClient, client: KubeClient, catalog: ResourceCatalog = .shared,
        standby: Standby? = nil
    ) {
        self.standby = standby
        self.client = client
        self.watcher = watcher
        simulation = client.simulation
        self.catalog = Confined(client.simulation, catalog)
        definitions = Mailbox(client.simulation)
        let resources = catalog.resources.filter(Self.isCollected).filter {
            catalog.group(named: $0.group)?.preferredVersion == $0.version
        }
        monitors = resources.map { ResourceMonitor(client: watcher, resource: $0) }
        graph = Confined(client.simulation, OwnerGraph())
        queue = WorkQueue(client.simulation)
        observers = Confined(client.simulation, [])
    }

    /// Calls `observer` for every change from now on. This shares the watches with controllers that
    /// count objects of all kinds.
    func onChange(_ observer: @escaping Observer) { observers.value.append(observer) }

    /// Events are skipped: they own nothing and expire by themselves.
    private static func isCollected(_ resource: APIResource) -> Bool {
        let verbs = resource.verbs
        return resource.name != "events" && verbs.contains("list") && verbs.contains("watch")
            && verbs.contains("delete")
    }

    /// Runs until the task is cancelled. If `collects` is false, the collector only maintains the graph for its
    /// observers.
    func run(collects: Bool = true) async {
        await withTaskGroup(of: Void.self) { group in
            for monitor in monitors {
                group.addTask { [self] in
                    await monitor.run { self.apply($0, of: monitor.resource) }
                }
            }
            if collects { group.addTask { [self] in await work() } }
            group.addTask { [self] in await followCustomResources() }
        }
    }

    // MARK: - Custom resources

    /// Repeats discovery whenever a CustomResourceDefinition changes.
    ///
    /// Upstream: garbagecollector.go Sync, which polls every 30 s.
    private func followCustomResources() async {
        var running: [APIResource: Task<Void, Never>] = [:]
        defer { for task in running.values { task.cancel() } }
        while !Task.isCancelled {
            do {
                guard try await definitions.next() != nil else { return }
                while definitions.nextNow() != nil {}
                let discovery = try await CustomDiscovery(watcher)
                // Keep monitoring a group that does not answer, because its resources may still exist.
                let failed = discovery.failedGroups.map(\.group)
                let unknown = running.keys.filter { failed.contains($0.group) }
                let found = discovery.resources.filter(Self.isCollected)
                for resource in Set(running.keys).subtracting(found + unknown).sorted(by: {
                    $0.name < $1.name
                }) {
                    running.removeValue(forKey: resource)?.cancel()
                    apply(.replace([]), of: resource)
                    catalog.value.remove(resource.groupVersionResource)
                }
                for resource in found where running[resource] == nil {
                    catalog.value.add(resource)
                    running[resource] = monitor(resource)
                }
                if failed.isEmpty { continue }
                try await simulation.sleep(for: .seconds(1))
                definitions.send(())
            } catch is CancellationError {
                return
            } catch {
                simulation.note("garbage-collector", "discovery: \(error)")
                do { try await simulation.sleep(for: .seconds(1)) } catch { return }
                definitions.send(())
            }
        }
    }

    private func monitor(_ resource: APIResource) -> Task<Void, Never> {
        let monitor = ResourceMonitor(client: watcher, resource: resource)
        return simulation.spawn("garbage collector: \(resource.name)") { [self] in
            await monitor.run { self.apply($0, of: resource) }
        }
    }

    // MARK: - What it hears

    private func apply(_ change: ResourceMonitor.Change, of resource: APIResource) {
        for observer in observers.value { observer(resource, change) }
        let kind = resource.groupVersionKind
        switch change {
        case .put(let object): put(OwnerGraph.Node(object, kind: kind))
        case .remove(let object): remove(OwnerGraph.Node(object, kind: kind))
        case .replace(let objects):
            let nodes = objects.map { OwnerGraph.Node($0, kind: kind) }
            let living = Set(nodes.map(\.uid))
            let gone = graph.value.nodes(of: kind).filter { !living.contains($0.uid) }
            for node in gone.sorted(by: { $0.name < $1.name }) { remove(node) }
            for node in nodes { put(node) }
            if nodes.isEmpty, gone.isEmpty { return }
        }
        if resource.name == "customresourcedefinitions" { definitions.send(()) }
    }

    private func put(_ node: OwnerGraph.Node) {
        let old = graph.value.node(node.uid)
        if old == node { return }
        graph.value.put(node)
        if !node.owners.isEmpty || node.waitsForDependents || node.orphansDependents {
            queue.add(node.uid)
        }
        if node.waitsForDependents {
            for dependent in graph.value.dependents(of: node.uid) { queue.add(dependent.uid) }
        }
        for owner in old?.owners ?? [] { queueIfWaiting(owner.uid) }
    }

    private func remove(_ node: OwnerGraph.Node) {
        let known = graph.value.node(node.uid) ?? node
        graph.value.remove(node.uid)
        for dependent in graph.value.dependents(of: node.uid) { queue.add(dependent.uid) }
        for owner in known.owners { queueIfWaiting(owner.uid) }
    }

    private func queueIfWaiting(_ uid: String) {
        if graph.value.node(uid)?.waitsForDependents ?? false { queue.add(uid) }
    }

    // MARK: - What it does

    /// The objects that the collector is processing or has queued.
    var dueKeys: [History.Subject] { queue.unfinishedNames.compactMap(subject) }

    private func subject(_ uid: String) -> History.Subject? {
        graph.value.node(uid).map { History.Subject($0.kind.kind, $0.name) }
    }

    private func work() async {
        RaceActor.current?.showQueue { [self] in queue.dueNames.compactMap(subject) }
        while let uid = try? await queue.next(unless: standby, subject: { [self] in subject($0) }) {
            if let subject = subject(uid) {
                await simulation.sync(
                    subject, by: "garbage-collector", because: queue.cause(of: uid)
                ) {
                    if standby?.isOn == true { return queue.add(uid) }
                    await processOrRetry(uid)
                }
            }
            queue.done(uid)
        }
    }

    private func processOrRetry(_ uid: String) async {
        do throws(Status) {
            try await process(uid)
            queue.forget(uid)
        } catch {
            if error.reason == .notFound { return }
            simulation.note("garbage-collector", "\(uid): \(error.message)")
            queue.addRateLimited(uid)
        }
    }

    private func process(_ uid: String) async throws(Status) {
        var absent: Set<String> = []
        var present: Set<String> = []
        // Two rounds are enough: the first looks up unknown owners, and the second acts on the result.
        for _ in 0..<2 {
            let verdict = graph.value.verdict(on: uid, absent: absent, present: present)
            guard let node = graph.value.node(uid) else { return }
            switch verdict {
            case .nothing: return
            case .lookUp(let owners):
                for owner in owners {
                    if try await exists(owner, for: node) {
                        present.insert(owner.uid)
                    } else {
                        let name = "\(owner.kind.lowercased())/\(owner.name)"
                        simulation.history.found("its owner \(name) is gone")
                        RaceActor.current?.report(.ownerIsGone(name))
                        absent.insert(owner.uid)
                    }
                }
            case .delete(let propagation):
                if let latest = try await confirmed(node) { try await delete(latest, propagation) }
                return
            case .dropReferences(let uids):
                if let latest = try await confirmed(node) { try await drop(uids, from: latest) }
                return
            case .unblockOwners:
                if let latest = try await confirmed(node) { try await unblockOwners(of: latest) }
                return
            case .finishForeground: return try await remove("foregroundDeletion", from: node)
            case .orphanDependents:
                for dependent in graph.value.dependents(of: uid) {
                    try await orphan(dependent, of: uid)
                }
                return try await remove("orphan", from: node)
            }
        }
    }

    /// An object as the API server has just returned it.
    ///
    /// A write that uses `version` as a precondition fails if the object has changed.
    private struct Latest {
        let node: OwnerGraph.Node
        let path: String
        let version: Value?
    }

    /// Reads the object. Returns nil if it has been replaced by another object of the same name.
    ///
    /// - Throws: 404 if it is gone.
    private func read(_ node: OwnerGraph.Node) async throws(Status) -> Latest? {
        guard let path = path(node) else { return nil }
        let object = try await client.value("GET", path)
        let latest = OwnerGraph.Node(object, kind: node.kind)
        guard latest.uid == node.uid else { return nil }
        return Latest(node: latest, path: path, version: object["metadata"]["resourceVersion"])
    }

    /// Reads the object from the server. Returns nil if the object is gone or was replaced, or if its owners differ
    /// from those in the graph.
    ///
    /// The graph can lag. After `--cascade=orphan`, the owner may already be gone from the graph while the object's
    /// reference to it is still there. When the delayed event arrives, the object is queued again.
    private func confirmed(_ node: OwnerGraph.Node) async throws(Status) -> Latest? {
        if let latest = try await read(node), latest.node.owners == node.owners { return latest }
        RaceActor.current?.report(.objectDiffers)
        return nil
    }

    /// Whether the owner exists on the server with the referenced uid.
    private func exists(
        _ owner: OwnerReference, for node: OwnerGraph.Node
    ) async throws(Status) -> Bool {
        let kind = GroupVersionKind(apiVersion: owner.apiVersion, kind: owner.kind)
        // If the owner's kind is not served, its absence cannot be proved, so assume that it exists.
        guard let resource = catalog.value.resource(of: kind) else { return true }
        let namespace = resource.isNamespaced ? node.name.namespace : ""
        do {
            let object = try await client.value(
                "GET", path(resource, NamespacedName(namespace: namespace, name: owner.name)))
            return object["metadata"]["uid"].string == owner.uid
        } catch {
            // If the 404 does not name the owner, then `--runtime-config` has disabled the owner's kind.
            if error.reason == .notFound { return error.details?.name != owner.name }
            throw error
        }
    }

    /// Upstream: kubernetes pkg/controller/garbagecollector/operations.go deleteObject.
    private func delete(_ latest: Latest, _ propagation: String) async throws(Status) {
        do {
            try await sendDelete(of: latest, at: latest.version, propagation)
        } catch {
            guard error.reason == .conflict,
                try await read(latest.node)?.node.owners == latest.node.owners
            else { throw error }
            // The owners are unchanged, so retry without the version. Otherwise an object that
            // changes often would never be deleted.
            try await sendDelete(of: latest, at: nil, propagation)
        }
    }

    private func sendDelete(
        of latest: Latest, at version: Value?, _ propagation: String
    ) async throws(Status) {
        let node = latest.node
        var options: Value = ["kind": "DeleteOptions", "apiVersion": "v1"]
        // The path identifies the object only by name, and a new object may have that name when the request arrives.
        if Safeguard.uidPrecondition.isInPlace {
            options["preconditions"] = ["uid": .string(node.uid)]
            options["preconditions"]["resourceVersion"] = version
        }
        options["propagationPolicy"] = .string(propagation)
        _ = try await client.value("DELETE", latest.path, body: options)
    }

    private func drop(_ uids: [String], from latest: Latest) async throws(Status) {
        let left = latest.node.owners.filter { !uids.contains($0.uid) }
        try await set("ownerReferences", of: latest, to: left.map(\.value))
    }

    private func orphan(_ dependent: OwnerGraph.Node, of owner: String) async throws(Status) {
        do throws(Status) {
            if let latest = try await read(dependent) { try await drop([owner], from: latest) }
        } catch {
            if error.reason != .notFound { throw error }
        }
    }

    /// Clears `blockOwnerDeletion`. The resulting watch event triggers the next decision about the object.
    private func unblockOwners(of latest: Latest) async throws(Status) {
        let references = latest.node.owners.map { owner in
            var value = owner.value
            value["blockOwnerDeletion"] = false
            return value
        }
        try await set("ownerReferences", of: latest, to: references)
    }

    private func remove(_ finalizer: String, from node: OwnerGraph.Node) async throws(Status) {
        guard let latest = try await read(node) else { return }
        let left = latest.node.finalizers.filter { $0 != finalizer }
        try await set("finalizers", of: latest, to: left.map(Value.string))
    }

    /// Replaces a list in the object's metadata.
    private func set(_ list: String, of latest: Latest, to items: [Value]) async throws(Status) {
        var metadata: Value = ["uid": .string(latest.node.uid)]
        metadata["resourceVersion"] = latest.version
        metadata[list] = items.isEmpty ? Value.null : .array(items)
        _ = try await client.value(
            "PATCH", latest.path, body: ["metadata": metadata], contentType: MediaType.mergePatch)
    }

    private func path(_ node: OwnerGraph.Node) -> String? {
        catalog.value.resource(of: node.kind).map { path($0, node.name) }
    }

    private func path(_ resource: APIResource, _ name: NamespacedName) -> String {
        var path = resource.group.isEmpty ? "/api" : "/apis/\(resource.group)"
        path += "/\(resource.version)"
        if !name.namespace.isEmpty { path += "/namespaces/\(name.namespace)" }
        return "\(path)/\(resource.name)/\(name.name)"
    }
}
