import API
package import Client
package import Encoding
import Simulation

/// kube-scheduler: assigns each unscheduled pod to the node that suits it best.
///
/// ```
///   informers ──▶ cache (nodes, pods on them)
///        └──────▶ queue ──pop──▶ SchedulingCycle.decide ──▶ assume ──▶ bind
/// ```
/// Pods are scheduled one at a time. The next cycle starts when the previous pod's binding is
/// written, unless that pod must wait for its volumes.
///
/// Differs: the scheduler writes a binding before it starts the next cycle, unless the pod waits
/// for volumes; upstream always binds concurrently.
package final class SchedulerProcess: Sendable {
    package let name = "kube-scheduler"
    /// The scheduling cycle for each profile. Pods whose `schedulerName` matches no profile are ignored.
    private let cycles: [String: SchedulingCycle]
    private let client: KubeClient
    private let configuration: SchedulerConfiguration
    private let host: String
    private let standby: Standby
    private let simulation: Simulation
    private let informers: SharedInformers
    private let pods: Informer<Pod>
    private let nodes: Informer<Node>
    private let namespaces: Informer<Namespace>
    private let budgets: Informer<PodDisruptionBudget>
    private let binder: VolumeBinder
    private let devices: DeviceBinder
    private let peers: PeerSelectors
    private let events: SchedulingEvents
    private let ties: RandomStream
    private let state: Confined<State>
    private let work: WaitQueue

    private struct State {
        var cache = SchedulerCache()
        var queue = SchedulingQueue()
        var search = NodeSearch()
        var metrics = SchedulerMetrics()
        var hasSynced = false
    }

    /// Creates a scheduler that runs on the machine `host`.
    package init(
        client: KubeClient, configuration: SchedulerConfiguration = SchedulerConfiguration(),
        host: String = "localhost"
    ) {
        self.client = client
        self.configuration = configuration
        self.host = host
        standby = Standby(client.simulation)
        let profiles = configuration.profiles
        cycles = Dictionary(uniqueKeysWithValues: profiles.map { ($0.name, SchedulingCycle($0)) })
        simulation = client.simulation
        informers = SharedInformers(client)
        pods = informers.make()
        nodes = informers.make()
        namespaces = informers.make()
        budgets = informers.make()
        binder = VolumeBinder(client: client, informers)
        devices = DeviceBinder(client: client, informers)
        peers = PeerSelectors(informers)
        events = SchedulingEvents(client: client, host: host)
        ties = simulation.random("\(profiles[0].name) ties")
        state = Confined(simulation, State())
        work = WaitQueue(simulation)
    }

    /// Whether the informers have synced and scheduling has started.
    package var isReady: Bool { state.value.hasSynced }

    /// The current values of the scheduler's metrics.
    package var metrics: [MetricFamily] {
        let gated = pods.list().count {
            $0.spec.nodeName == nil && !$0.spec.schedulingGates.isEmpty
        }
        let pending = state.value.queue.counts + [(queue: "gated", count: gated)]
        return state.value.metrics.families(pending: pending)
    }

    /// Runs until the task is cancelled.
    package func run() async {
        RaceActor.current?.showQueue { [self] in dueKeys }
        RaceActor.current?.remember { [self] in assumptions }
        pods.onChange { [self] in podChanged($0) }
        nodes.onChange { [self] in nodeChanged($0) }
        namespaces.onChange { [self] in namespaceChanged($0) }
        budgets.onChange { [self] in budgetChanged($0) }
        binder.claims.onChange { [self] _ in roomMayBeFree() }
        binder.volumes.onChange { [self] _ in roomMayBeFree() }
        binder.classes.onChange { [self] _ in roomMayBeFree() }
        devices.onChange { [self] in roomMayBeFree() }
        await withTaskGroup(of: Void.self) { group in
            informers.run(in: &group)
            group.addTask { [self] in await events.run() }
            group.addTask { [self] in
                do { try await informers.waitUntilSynced() } catch { return }
                state.value.hasSynced = true
                await scheduleAll()
            }
        }
    }

    // MARK: - Races

    /// Lets the actors of a race replace this scheduler.
    package var raceHost: RaceHost {
        let profile = configuration.profiles[0].name
        var offer = RaceHost(
            profile == "default-scheduler" ? "scheduler" : profile, standby: standby,
            client: { [client] in client },
            runInstance: { [client, configuration, host] in
                await SchedulerProcess(client: client, configuration: configuration, host: host)
                    .run()
            })
        offer.dueKeys = { [self] in
            state.value.queue.namesInFlight.map { History.Subject(Pod.kind, $0) } + dueKeys
        }
        return offer
    }

    private var dueKeys: [History.Subject] {
        state.value.queue.dueNames.map { History.Subject(Pod.kind, $0) }
    }

    /// The assumed pods: the cache counts them on a node, but the informer does not show their binding yet.
    private var assumptions: [Remark] {
        pods.list().filter { $0.spec.nodeName == nil }.compactMap { pod in
            state.value.cache.node(of: pod.namespacedName).map {
                .assumes(pod: pod.metadata.name, node: $0)
            }
        }
    }

    // MARK: - What it hears

    private func podChanged(_ change: Informer<Pod>.Change) {
        let pod = change.object
        if case .deleted = change {
            state.value.queue.remove(pod.namespacedName)
            state.value.cache.removePod(pod.namespacedName)
            return roomMayBeFree()
        }
        if pod.spec.nodeName != nil {
            state.value.queue.remove(pod.namespacedName)
            state.value.cache.setPod(pod)
            if pod.isTerminal {
                roomMayBeFree()
            } else if isNewNeighbour(change) {
                state.value.queue.neighbourChanged(at: simulation.now)
                work.wakeAll()
            }
        } else if pod.metadata.isBeingDeleted {
            state.value.queue.remove(pod.namespacedName)
        } else if cycles[pod.spec.schedulerName] != nil, pod.spec.schedulingGates.isEmpty {
            noteNomination(change)
            state.value.queue.add(pod, at: simulation.now)
            work.wakeAll()
        }
    }

    /// Picks up a `nominatedNodeName` set elsewhere, such as by this scheduler before a restart.
    private func noteNomination(_ change: Informer<Pod>.Change) {
        let node = change.object.status.nominatedNodeName
        if case .updated(let old, _) = change, old.status.nominatedNodeName == node { return }
        if case .added = change, node == nil { return }
        state.value.cache.nominate(change.object, to: node)
    }

    /// Whether a pod was newly bound to a node or its labels changed.
    private func isNewNeighbour(_ change: Informer<Pod>.Change) -> Bool {
        guard case .updated(let old, let new) = change else { return true }
        return old.spec.nodeName == nil
            || old.value["metadata"]["labels"] != new.value["metadata"]["labels"]
    }

    private func namespaceChanged(_ change: Informer<Namespace>.Change) {
        let metadata = change.object.metadata
        if case .deleted = change {
            state.value.cache.setNamespace(metadata.name, labels: nil)
        } else {
            state.value.cache.setNamespace(metadata.name, labels: metadata.labels)
        }
    }

    private func budgetChanged(_ change: Informer<PodDisruptionBudget>.Change) {
        let budget = change.object
        if case .deleted = change {
            state.value.cache.setBudget(budget.namespacedName, nil)
        } else {
            state.value.cache.setBudget(budget.namespacedName, budget)
        }
    }

    private func nodeChanged(_ change: Informer<Node>.Change) {
        let node = change.object
        switch change {
        case .deleted: state.value.cache.removeNode(node.metadata.name)
        case .added: state.value.cache.setNode(node)
        case .updated(let old, _):
            state.value.cache.setNode(node)
            // Only a change of these fields can make a waiting pod schedulable.
            let offersTheSame =
                old.spec == node.spec
                && old.metadata.value["labels"] == node.metadata.value["labels"]
                && old.status.value["allocatable"] == node.status.value["allocatable"]
            if offersTheSame { return }
        }
        roomMayBeFree()
    }

    private func roomMayBeFree() {
        state.value.queue.moveAllToActive(at: simulation.now)
        work.wakeAll()
    }

    // MARK: - What it does

    private func scheduleAll() async {
        await withDiscardingTaskGroup { bindings in
            while !Task.isCancelled {
                let next: Pod?
                do { next = try await nextPod() } catch { return }
                guard let pod = next else {
                    do { try await waitForWork() } catch { return }
                    continue
                }
                let name = pod.namespacedName
                await simulation.sync(
                    .init(Pod.kind, name), by: pod.spec.schedulerName,
                    because: state.value.queue.cause(of: name)
                ) {
                    // An actor may have taken over while this cycle waited for `step`.
                    if standby.isOn {
                        return state.value.queue.putBack(name, at: simulation.now, retries: true)
                    }
                    await schedule(pod, &bindings)
                }
            }
        }
    }

    /// Takes the next pod from the queue; nil if none is due.
    private func nextPod() async throws(CancellationError) -> Pod? {
        try await standby.waitUntilOff()
        let hasMove = try await RaceActor.current?.awaitMove { [self] in dueKeys.first } ?? false
        // An actor in a race ignores the back-off, and retries a pod on each of its moves.
        let now = simulation.now.advanced(by: hasMove ? Defaults.backoffLimit : .zero)
        return state.value.queue.pop(at: now)?.pod
    }

    private func waitForWork() async throws(CancellationError) {
        guard let wakeUp = state.value.queue.nextWakeUp() else { return try await work.wait() }
        let pause = simulation.now.duration(to: wakeUp)
        if pause > .zero { _ = try await work.wait(for: pause) }
    }

    /// Schedules one pod. If the pod's volumes are not bound yet, binding can be slow and therefore
    /// runs as a task in the group `bindings`.
    private func schedule(_ pod: Pod, _ bindings: inout DiscardingTaskGroup) async {
        guard let cycle = cycles[pod.spec.schedulerName] else {
            // The queued pod has been replaced by a pod that uses another scheduler.
            return state.value.queue.remove(pod.namespacedName)
        }
        var info: PodInfo
        do {
            info = PodInfo(
                pod, claims: try binder.claims(of: pod), devices: try devices.devices(of: pod))
        } catch {
            simulation.history.found(error.text)
            let count = state.value.cache.all.count
            return await reject(pod, because: FitError(nodeCount: count, refusal: error.text))
        }
        info.peers = peers.of(pod)
        switch decide(info, cycle) {
        case .node(let node, let scores):
            if Safeguard.assumedPods.isInPlace { state.value.cache.assume(info, on: node) }
            if Klog.isEnabled(10) { await log(scores, of: pod.namespacedName) }
            if info.claims.waiting.isEmpty {
                await bind(info, to: node)
            } else {
                bindings.addTask { [self, info] in await bind(info, to: node) }
            }
        case .preempt(let candidate, let error):
            await makeRoom(for: pod, candidate)
            await reject(pod, because: error, promised: candidate.node)
        case .unschedulable(let error):
            let kept = error.isWaitingForVictims ? pod.status.nominatedNodeName : nil
            await reject(pod, because: error, promised: kept)
        }
    }

    private func decide(_ pod: PodInfo, _ cycle: SchedulingCycle) -> SchedulingCycle.Decision {
        let cluster = state.value.cache.snapshot
        let named = (pod.pod.status.nominatedNodeName.map { [$0] } ?? Array(pod.namedNodes ?? []))
            .compactMap { state.value.cache.positions[$0] }
        let tested = state.value.search.run(
            count: cluster.nodes.count, named: named, test: cycle.test(for: pod, in: cluster))
        let examined = tested.map { cluster.nodes[$0.index] }
        let rejections = tested.map(\.rejection)
        simulation.examined += tested.count
        let decision = cycle.decide(pod, in: cluster, examined: examined, rejections: rejections) {
            count in
            count > 1 ? ties.int(in: 0..<count) : 0
        }
        let report = CycleReport(
            examined, rejections: rejections,
            decision: decision)
        simulation.history.attach(report)
        return decision
    }

    private func log(_ scores: [SchedulingCycle.NodeScore], of pod: NamespacedName) async {
        // A single feasible node is not scored.
        for entry in scores where scores.count > 1 {
            for (plugin, score) in entry.plugins {
                await Klog.info(
                    10, "schedule_one.go:1", "Plugin scored node for pod",
                    ["pod": pod, "plugin": plugin, "node": entry.node, "score": score])
            }
            await Klog.info(
                10, "schedule_one.go:1", "Calculated node's final score for pod",
                ["pod": pod, "node": entry.node, "score": entry.score])
        }
    }

    /// Nominates the pod and evicts the victims; lower-priority pods lose their nomination to the
    /// node.
    private func makeRoom(for pod: Pod, _ candidate: PreemptionCandidate) async {
        state.value.metrics.preempted(candidate.victims.count)
        let losers = state.value.cache.nominated(to: candidate.node, below: pod)
        state.value.cache.nominate(pod, to: candidate.node)
        await PreemptionExecutor(
            client: client, events: events, schedulerName: pod.spec.schedulerName
        )
        .evict(candidate, for: pod)
        for loser in losers {
            state.value.cache.nominate(loser, to: nil)
            await patchStatus(of: loser, ["nominatedNodeName": .null])
        }
    }

    private func bind(_ info: PodInfo, to node: String) async {
        let pod = info.pod
        let name = pod.namespacedName
        let path = client.path(of: Pod.self, namespace: name.namespace, name: name.name)
        var binding = Binding(namespace: name.namespace, name: name.name)
        binding.value["metadata"]["uid"] = .string(pod.metadata.uid)
        binding.value["target"] = ["kind": "Node", "name": .string(node)]
        do {
            if !info.claims.waiting.isEmpty, let chosen = nodes.get(name: node) {
                try await binder.bind(info.claims.choice(on: chosen) ?? [], on: node)
            }
            if let chosen = nodes.get(name: node) {
                try await devices.bind(info.devices, of: pod, on: chosen)
            }
            _ = try await client.value("POST", path + "/binding", body: binding.value)
            state.value.queue.done(name)
            state.value.metrics.attempted(by: pod.spec.schedulerName, .scheduled)
            events.record(
                pod, reason: "Scheduled", action: "Binding",
                note: "Successfully assigned \(name) to \(node)")
            await Klog.info(
                2, "schedule_one.go:1", "Successfully bound pod to node",
                ["pod": name, "node": node])
        } catch {
            simulation.note(self.name, "binding \(name) to \(node): \(error.message)")
            await Klog.failure(
                error, "schedule_one.go:1", "Error scheduling pod; retrying",
                ["err": error.message, "pod": name])
            state.value.metrics.attempted(by: pod.spec.schedulerName, .error)
            state.value.cache.removePod(name)
            // Another scheduler may have bound the pod. In that case, the pod must still be counted on its node.
            if let known = pods.get(name), known.spec.nodeName != nil {
                state.value.cache.setPod(known)
            }
            if error.reason == .notFound {
                state.value.queue.remove(name)
            } else {
                state.value.queue.putBack(name, at: simulation.now, retries: true)
                work.wakeAll()
            }
        }
    }

    /// `promised` is the pod's nominated node.
    private func reject(
        _ pod: Pod, because error: FitError, promised: String? = nil
    ) async {
        let name = pod.namespacedName
        state.value.queue.putBack(name, at: simulation.now, retries: false)
        state.value.metrics.attempted(by: pod.spec.schedulerName, .unschedulable)
        simulation.history.waits(
            for: promised.map { "the preempted pods on \($0) to end" }
                ?? "a change of nodes, pods or volumes")
        if promised == nil { state.value.cache.nominate(pod, to: nil) }
        events.record(
            pod, .warning, reason: "FailedScheduling", action: "Scheduling",
            note: error.description)
        var status: Value = .object(Object())
        if promised != pod.status.nominatedNodeName {
            status["nominatedNodeName"] = promised.map(Value.string) ?? .null
        }
        let old = pod.status.conditions.first { $0.type == "PodScheduled" }
        if old?.status != "False" || old?.message != error.description {
            status["conditions"] = [condition(of: pod, error, since: old)]
        }
        if status != .object(Object()) { await patchStatus(of: pod, status) }
    }

    private func condition(of pod: Pod, _ error: FitError, since old: PodCondition?) -> Value {
        let isOld = old?.status == "False"
        var condition: Value = [
            "type": "PodScheduled", "status": "False", "lastProbeTime": .null,
            "lastTransitionTime": .string(
                isOld ? old?.lastTransitionTime ?? "" : CivilTime(simulation.now).rfc3339),
            "reason": "Unschedulable", "message": .string(error.description),
        ]
        if let generation = pod.metadata.generation {
            condition["observedGeneration"] = .int(Int64(generation))
        }
        return condition
    }

    private func patchStatus(of pod: Pod, _ status: Value) async {
        let name = pod.namespacedName
        do {
            try await client.patch(
                Pod.self, namespace: name.namespace, name: name.name, subresource: "status",
                ["status": status])
        } catch {
            simulation.note(self.name, "status of \(name): \(error.message)")
        }
    }
}
