import API
import Client
import Simulation

/// Maintains the pods of a StatefulSet in ordinal order, each with its own claims.
///
/// Upstream: kubernetes pkg/controller/statefulset.
struct StatefulSetReconciler: Reconciler {
    let informers: Informers
    let client: KubeClient
    let events: EventRecorder
    let ownWrites: OwnWrites

    static func start(
        _ informers: Informers, client: KubeClient, in group: inout TaskGroup<Void>
    ) {
        let events = EventRecorder(client: client, component: "statefulset-controller")
        let queue = WorkQueue<NamespacedName>(client.simulation)
        let ownWrites = OwnWrites(client.simulation, queue: queue)
        ownWrites.follow(informers.statefulSets)
        ownWrites.follow(informers.pods)
        ownWrites.follow(informers.claims)
        let controller = Controller(
            "statefulset-controller", of: StatefulSet.kind, simulation: client.simulation,
            reconciler: Self(
                informers: informers, client: client, events: events, ownWrites: ownWrites),
            queue: queue)
        informers.statefulSets.onChange { queue.add($0.object.namespacedName) }
        let sets = SelectorIndex(informers.statefulSets) { $0.selector }
        informers.pods.onChange { change in
            let pod = change.object
            if pod.metadata.controller != nil {
                queue.addController(of: pod, StatefulSet.self)
            } else if !pod.metadata.isBeingDeleted {
                for name in sets.selecting(pod.metadata) { queue.add(name) }
            }
        }
        events.start(in: &group)
        controller.start(informers, in: &group)
    }

    func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        guard ownWrites.admitsSync(of: name) else { return .done }
        guard let set = informers.statefulSets.get(name), !set.metadata.isBeingDeleted else {
            return .done
        }
        let candidates = informers.podsByController.claimable(by: set, selector: set.selector)
            .filter {
                $0.metadata.controller != nil || set.ordinal(of: $0) != nil
            }
        let own = try await Ownership(
            client: client, owner: set, selector: set.selector, ownWrites: ownWrites
        )
        .claimAll(candidates)
        let (current, update) = try await revisions(of: set, own)
        let plan = StatefulSetPlan(
            set, pods: own, current: current.metadata.name, update: update.metadata.name,
            now: client.simulation.now)
        client.simulation.history.found("pods: \(set.ordinals.count) wanted, \(own.count) exist")
        RaceActor.current?.report(.pods(found: own.count, wanted: set.ordinals.count))
        if let pod = own.first(where: { !$0.isReady || $0.metadata.isBeingDeleted }) {
            let goal = pod.metadata.isBeingDeleted ? "end" : "become ready"
            client.simulation.history.waits(for: "pod/\(pod.metadata.name) to \(goal)")
        }
        for pod in own { try await settleClaims(of: pod, in: set) }
        var failure: Status?
        do {
            for step in plan.steps() {
                switch step {
                case .create(let ordinal, let isNew):
                    try await create(ordinal, isNew ? update : current, of: set)
                case .delete(let pod): try await delete(pod, of: set)
                }
            }
        } catch { failure = error }
        // The status is written even after a failure.
        try await write(plan.status(), of: set)
        if let failure { throw failure }
        return plan.isWaitingForAvailability
            ? .requeue(after: .seconds(set.minReadySeconds)) : .done
    }

    /// Returns the current revision (the template before the update) and the update revision (the desired template).
    private func revisions(
        of set: StatefulSet, _ pods: [Pod]
    ) async throws(Status) -> (current: ControllerRevision, update: ControllerRevision) {
        var inUse = Set(pods.compactMap { $0.metadata.label(StatefulSetPlan.hashLabel) })
        let status = set.value["status"]
        inUse.formUnion(
            ["currentRevision", "updateRevision"].compactMap { status[$0].string })
        let revisions = Revisions<StatefulSet>(
            informers: informers, client: client, hashLabel: "controller.kubernetes.io/hash")
        let update = try await revisions.current(of: set) { inUse.contains($0.metadata.name) }
        let current = informers.controllerRevisions.get(
            NamespacedName(
                namespace: set.metadata.namespace, name: status["currentRevision"].string ?? ""))
        return (current ?? update, update)
    }

    // MARK: - Acting

    private func create(
        _ ordinal: Int, _ revision: ControllerRevision, of set: StatefulSet
    ) async throws(Status) {
        let pod = set.pod(ordinal, template: revision.template, revision: revision.metadata.name)
        let name = pod.metadata.name
        for claim in set.claims(ordinal) where informers.claims.get(claim.namespacedName) == nil {
            do { ownWrites.note(try await client.create(claim), for: set.namespacedName) } catch {
                if error.reason == .alreadyExists { continue }
                events.record(
                    set, .warning, reason: "FailedCreate",
                    message: "Create Claim \(claim.metadata.name) for Pod \(name) in StatefulSet "
                        + "\(set.metadata.name) failed error: \(error.message)")
                throw error
            }
            events.record(
                set, .normal, reason: "SuccessfulCreate",
                message: "Create Claim \(claim.metadata.name) Pod \(name) in StatefulSet "
                    + "\(set.metadata.name) success")
        }
        do { ownWrites.note(try await client.create(pod), for: set.namespacedName) } catch {
            // The cache lacks the pod, for example because the answer to its creation was lost.
            if error.reason == .alreadyExists { return }
            if PodControl.isNamespaceTerminating(error) { return }
            events.record(
                set, .warning, reason: "FailedCreate",
                message: "create Pod \(name) in StatefulSet \(set.metadata.name) failed error: "
                    + error.message)
            throw error
        }
        events.record(
            set, .normal, reason: "SuccessfulCreate",
            message: "Create Pod \(name) in StatefulSet \(set.metadata.name) successful")
    }

    /// Sets the owner of the pod's claims according to the retention policy.
    private func settleClaims(of pod: Pod, in set: StatefulSet) async throws(Status) {
        guard let ordinal = set.ordinal(of: pod) else { return }
        for made in set.claims(ordinal) {
            guard let claim = informers.claims.get(made.namespacedName),
                let owned = set.claim(claim, ownedAsPolicySays: pod)
            else { continue }
            do { ownWrites.note(try await client.update(owned), for: set.namespacedName) } catch {
                if error.reason != .notFound { throw error }
            }
        }
    }

    private func delete(_ pod: Pod, of set: StatefulSet) async throws(Status) {
        do {
            try await client.delete(
                Pod.self, namespace: pod.metadata.namespace, name: pod.metadata.name,
                options: [
                    "kind": "DeleteOptions", "apiVersion": "v1",
                    "preconditions": ["uid": .string(pod.metadata.uid)],
                ])
        } catch {
            // The pod is already gone, or has been replaced by another pod with the same name.
            if error.reason == .notFound || error.reason == .conflict { return }
            throw error
        }
        events.record(
            set, .normal, reason: "SuccessfulDelete",
            message: "Delete Pod \(pod.metadata.name) in StatefulSet \(set.metadata.name) "
                + "successful")
    }

    private func write(_ status: Value, of set: StatefulSet) async throws(Status) {
        if status == set.value["status"] { return }
        var changed = set
        changed.value["status"] = status
        do { ownWrites.note(try await client.updateStatus(changed), for: set.namespacedName) } catch
        {
            if error.reason != .notFound { throw error }
        }
    }
}
