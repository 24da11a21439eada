import API
import Client
import Simulation

/// Maintains the desired number of pods for a ReplicaSet or a ReplicationController.
///
/// Upstream: kubernetes pkg/controller/replicaset/replica_set.go, and pkg/controller/replication,
/// which wraps the ReplicaSet controller.
struct ReplicaSetReconciler<Owner: Replicating>: Reconciler {
    let informers: Informers
    let client: KubeClient
    let pods: PodControl
    let expectations: Expectations
    let ownWrites: OwnWrites

    static func start(
        _ informers: Informers, client: KubeClient, in group: inout TaskGroup<Void>
    ) {
        let events = EventRecorder(client: client, component: Owner.controllerName)
        let expectations = Expectations(client.simulation)
        let queue = WorkQueue<NamespacedName>(client.simulation)
        let ownWrites = OwnWrites(client.simulation, queue: queue)
        if Owner.awaitsOwnWrites {
            ownWrites.follow(Owner.informer(in: informers))
            ownWrites.follow(informers.pods)
        }
        let controller = Controller(
            Owner.controllerName, of: Owner.kind, simulation: client.simulation,
            reconciler: Self(
                informers: informers, client: client,
                pods: PodControl(client: client, events: events, ownWrites: ownWrites),
                expectations: expectations, ownWrites: ownWrites),
            queue: queue)
        Owner.informer(in: informers).onChange { change in
            if case .deleted(let set) = change { expectations.forget(set.namespacedName) }
            queue.add(change.object.namespacedName)
        }
        let sets = SelectorIndex(Owner.informer(in: informers)) { $0.spec.selector }
        informers.pods.onChange { podChanged($0, sets, expectations, queue) }
        events.start(in: &group)
        controller.start(informers, in: &group)
    }

    private static func podChanged(
        _ change: Informer<Pod>.Change, _ sets: SelectorIndex<Owner>, _ expectations: Expectations,
        _ queue: WorkQueue<NamespacedName>
    ) {
        let pod = change.object
        if let owner = pod.metadata.controller {
            guard owner.kind == Owner.kind else { return }
            let name = NamespacedName(namespace: pod.metadata.namespace, name: owner.name)
            if case .added = change { expectations.creationSeen(name) }
            if case .deleted = change { expectations.deletionSeen(name, pod) }
            if pod.metadata.isBeingDeleted { expectations.deletionSeen(name, pod) }
            queue.add(name)
        } else if !pod.metadata.isBeingDeleted {
            // The pod is an orphan, so any set whose selector matches may adopt it.
            for name in sets.selecting(pod.metadata) { queue.add(name) }
        }
        if case .updated(let old, _) = change { queue.addController(of: old, Owner.self) }
    }

    func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        guard ownWrites.admitsSync(of: name) else { return .done }
        guard let set = Owner.informer(in: informers).get(name) else { return .done }
        let isSettled = expectations.areFulfilled(name)
        let candidates = informers.livePodsByController.claimable(
            by: set, selector: set.spec.selector)
        let own = try await Ownership(
            client: client, owner: set, selector: set.spec.selector, ownWrites: ownWrites
        ).claimAll(candidates)
        let active = own.filter(\.isActive)
        record(active, of: set, isSettled: isSettled)
        let all = informers.podsByController.count(ownedBy: set)
        slowDown(forEnded: all - own.count)
        var failure: Status?
        if isSettled, !set.metadata.isBeingDeleted {
            do { try await scale(set, active) } catch { failure = error }
        }
        let status = ReplicaSetPlan.status(
            of: set, pods: own, failure: failure, wanted: set.spec.replicas - active.count,
            now: client.simulation.now)
        try await write(status, of: set)
        if let failure { throw failure }
        if set.spec.minReadySeconds > 0, status.readyReplicas == set.spec.replicas,
            status.availableReplicas != set.spec.replicas
        {
            return .requeue(after: .seconds(set.spec.minReadySeconds))
        }
        return .done
    }

    /// Differs: a ReplicaSet whose pods keep failing replaces them more and more slowly; upstream's
    /// creates twenty a second without end.
    private func slowDown(forEnded count: Int) { ReconcileCost.add(objects: 10 * max(0, count)) }

    private func record(_ active: [Pod], of set: Owner, isSettled: Bool) {
        let history = client.simulation.history
        let wanted = set.spec.replicas
        let ready = active.count(where: \.isReady)
        history.found("pods: \(wanted) wanted, \(active.count) active, \(ready) ready")
        RaceActor.current?.report(.pods(found: active.count, wanted: wanted))
        if !isSettled { history.waits(for: "the watch events of its own last writes") }
        if ready < active.count { history.waits(for: "its pods to become ready") }
    }

    private func scale(_ set: Owner, _ active: [Pod]) async throws(Status) {
        let missing = set.spec.replicas - active.count
        if missing > 0 {
            try await create(min(missing, Defaults.burstReplicas), for: set)
        } else if missing < 0 {
            let count = min(-missing, Defaults.burstReplicas)
            let victims = ReplicaSetPlan.victims(count, among: active, neighbours: related(to: set))
            try await delete(victims, for: set)
        }
    }

    /// The active pods of this set and of its siblings, which have the same owner.
    private func related(to set: Owner) -> [Pod] {
        let siblings = set.metadata.controller.map {
            Owner.byController(in: informers).owned(byUID: $0.uid, in: set.metadata.namespace)
        }
        return (siblings ?? [set]).flatMap { informers.livePodsByController.owned(by: $0) }.filter(
            \.isActive)
    }

    /// Creates pods in batches that double after each success, so that a quota error stops the
    /// creation early.
    private func create(_ count: Int, for set: Owner) async throws(Status) {
        let name = set.namespacedName
        expectations.expect(name, creations: count)
        let pod = PodControl.pod(from: set.spec.template, of: set)
        var batch = Defaults.slowStartInitialBatch
        var left = count
        while left > 0 {
            var failure: Status?
            let size = min(batch, left)
            for _ in 0..<size {
                do { try await pods.create(pod, for: set) } catch {
                    expectations.creationSeen(name)
                    failure = failure ?? error
                }
            }
            left -= size
            batch *= 2
            guard let failure else { continue }
            for _ in 0..<left { expectations.creationSeen(name) }
            if PodControl.isNamespaceTerminating(failure) { return }
            throw failure
        }
    }

    private func delete(_ victims: [Pod], for set: Owner) async throws(Status) {
        let name = set.namespacedName
        expectations.expect(name, deletions: victims)
        var failure: Status?
        for pod in victims {
            do { try await pods.delete(pod, for: set) } catch {
                expectations.deletionSeen(name, pod)
                if error.reason != .notFound { failure = failure ?? error }
            }
        }
        if let failure { throw failure }
    }

    private func write(_ status: ReplicaSetStatus, of set: Owner) async throws(Status) {
        if status == set.status { return }
        var changed = set
        changed.status = status
        do { ownWrites.note(try await client.updateStatus(changed), for: set.namespacedName) } catch
        {
            if error.reason != .notFound { throw error }
        }
    }
}
