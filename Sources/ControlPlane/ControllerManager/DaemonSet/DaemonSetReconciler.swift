import API
import Client
import Simulation

/// Keeps one pod of a DaemonSet on every eligible node.
struct DaemonSetReconciler: Reconciler {
    let informers: Informers
    let client: KubeClient
    let pods: PodControl
    let events: EventRecorder
    let expectations: Expectations
    let ownWrites: OwnWrites
    let backoff: DaemonBackoff

    static func start(
        _ informers: Informers, client: KubeClient, in group: inout TaskGroup<Void>
    ) {
        let events = EventRecorder(client: client, component: "daemonset-controller")
        let expectations = Expectations(client.simulation)
        let queue = WorkQueue<NamespacedName>(client.simulation)
        let ownWrites = OwnWrites(client.simulation, queue: queue)
        ownWrites.follow(informers.daemonSets)
        ownWrites.follow(informers.pods)
        let controller = Controller(
            "daemonset-controller", of: DaemonSet.kind, simulation: client.simulation,
            reconciler: Self(
                informers: informers, client: client,
                pods: PodControl(client: client, events: events, ownWrites: ownWrites),
                events: events,
                expectations: expectations, ownWrites: ownWrites,
                backoff: DaemonBackoff(client.simulation)),
            queue: queue)
        informers.daemonSets.onChange { change in
            if case .deleted(let set) = change { expectations.forget(set.namespacedName) }
            queue.add(change.object.namespacedName)
        }
        informers.pods.onChange { podChanged($0, expectations, queue) }
        informers.controllerRevisions.onChange { change in
            let revision = change.object.metadata
            guard let owner = revision.controller, owner.kind == DaemonSet.kind else { return }
            queue.add(NamespacedName(namespace: revision.namespace, name: owner.name))
        }
        informers.nodes.onChange { change in
            if case .updated(let old, let new) = change, !Self.mayMatter(old, new) { return }
            for set in informers.daemonSets.list() { queue.add(set.namespacedName) }
        }
        events.start(in: &group)
        controller.start(informers, in: &group)
    }

    private static func mayMatter(_ old: Node, _ new: Node) -> Bool {
        old.spec != new.spec || old.metadata.labels != new.metadata.labels
    }

    private static func podChanged(
        _ change: Informer<Pod>.Change, _ expectations: Expectations,
        _ queue: WorkQueue<NamespacedName>
    ) {
        let pod = change.object
        guard let owner = pod.metadata.controller, owner.kind == DaemonSet.kind else { return }
        let name = NamespacedName(namespace: pod.metadata.namespace, name: owner.name)
        if case .added = change { expectations.creationSeen(name) }
        if case .deleted = change { expectations.deletionSeen(name, pod) }
        if pod.metadata.isBeingDeleted { expectations.deletionSeen(name, pod) }
        queue.add(name)
    }

    func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        guard ownWrites.admitsSync(of: name) else { return .done }
        guard let set = informers.daemonSets.get(name), !set.metadata.isBeingDeleted else {
            return .done
        }
        let hash = try await hash(of: set)
        let own = try await Ownership(
            client: client, owner: set, selector: set.selector, ownWrites: ownWrites
        )
        .claimAll(informers.podsByController.claimable(by: set, selector: set.selector))
        let nodes = informers.nodes.list()
        var wait: Duration?
        var failure: Status?
        if expectations.areFulfilled(name) {
            do { wait = try await act(set, nodes: nodes, pods: own, hash: hash) } catch {
                failure = error
            }
        }
        let now = client.simulation.now
        let status = DaemonPlan.status(set, nodes: nodes, pods: own, hash: hash, now: now)
        let wanted = status["desiredNumberScheduled"].int ?? 0
        let ready = status["numberReady"].int ?? 0
        client.simulation.history.found(
            "pods: \(wanted) wanted, \(own.count) exist, \(ready) ready")
        RaceActor.current?.report(.pods(found: own.count, wanted: wanted))
        if ready < wanted { client.simulation.history.waits(for: "its pods to become ready") }
        try await write(status, of: set)
        if let failure { throw failure }
        if set.minReadySeconds > 0, status["numberReady"] != status["numberAvailable"] {
            return .requeue(after: .seconds(set.minReadySeconds))
        }
        return wait.map { .requeue(after: $0) } ?? .done
    }

    /// The hash of the current template. Each pod is labelled with the hash of its template.
    private func hash(of set: DaemonSet) async throws(Status) -> String {
        let label = DaemonPlan.hashLabel
        let live = Set(
            informers.podsByController.owned(by: set).compactMap { $0.metadata.label(label) })
        let revisions = Revisions<DaemonSet>(
            informers: informers, client: client, hashLabel: label)
        let current = try await revisions.current(of: set) {
            live.contains($0.metadata.label(label) ?? "")
        }
        return current.metadata.label(label) ?? ""
    }

    /// Returns the time until the next failed pod can be replaced; nil if no pod is waiting.
    private func act(
        _ set: DaemonSet, nodes: [Node], pods own: [Pod], hash: String
    ) async throws(Status) -> Duration? {
        let now = client.simulation.now
        var work = DaemonPlan.work(set, nodes: nodes, pods: own, hash: hash, now: now)
        let waits = work.failed.map { backoff.wait(for: $0, of: set, hash: hash) }
        work.failed = zip(work.failed, waits).filter { $0.1 == nil }.map(\.0)
        let nextWait = waits.compactMap(\.self).min()
        for pod in work.failed {
            events.record(
                set, .warning, reason: "FailedDaemonPod",
                message: "Found failed daemon pod \(pod.namespacedName) on node "
                    + "\(pod.spec.nodeName ?? ""), will try to kill it")
        }
        var doomed = work.podsToDelete + work.failed
        if work.nodesToCreate.isEmpty, doomed.isEmpty {
            let step = DaemonRollout(set, hash: hash, nodes: nodes, now: now)
                .step(DaemonPlan.byNode(own))
            work.nodesToCreate = step.nodesToCreate
            doomed = step.podsToDelete
        }
        let name = set.namespacedName
        let targets = work.nodesToCreate.prefix(Defaults.daemonBurst)
        if targets.isEmpty, doomed.isEmpty { return nextWait }
        expectations.expect(name, creations: targets.count, deletions: doomed)
        var failure: Status?
        for node in targets {
            do {
                try await pods.create(DaemonPlan.pod(of: set, on: node, hash: hash), for: set)
            } catch {
                expectations.creationSeen(name)
                failure = failure ?? error
            }
        }
        for pod in doomed {
            do { try await pods.delete(pod, for: set) } catch {
                expectations.deletionSeen(name, pod)
                if error.reason != .notFound { failure = failure ?? error }
            }
        }
        if let failure, !PodControl.isNamespaceTerminating(failure) { throw failure }
        return nextWait
    }

    private func write(_ status: Value, of set: DaemonSet) async throws(Status) {
        if status == set.value["status"] { return }
        var changed = set
        changed.value["status"] = status
        do { ownWrites.note(try await client.updateStatus(changed), for: set.namespacedName) } catch
        {
            if error.reason != .notFound { throw error }
        }
    }
}
