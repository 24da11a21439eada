import API
import Client
import Simulation

/// Monitors nodes. If a node's heartbeats stop, marks it as Unknown, taints it, and marks its pods not ready.
///
/// ```
///  lease renewed ──50 s of silence──▶ Ready=Unknown ──▶ taints unreachable ──▶ pods Ready=False
///                                                            └──▶ TaintEvictionReconciler
/// ```
/// `ZoneEvictions` limits how many nodes have their pods evicted at a time.
///
/// Upstream: kubernetes pkg/controller/nodelifecycle/node_lifecycle_controller.go.
/// Differs: the node lifecycle controller does not reconcile node labels; it leaves them to the
/// kubelet.
final class NodeLifecycle: Sendable {
    private let informers: Informers
    private let client: KubeClient
    private let events: EventRecorder
    private let options: ControllerOptions
    private let simulation: Simulation
    private let health: Confined<[String: NodeHealth]>
    private let evictions: Confined<ZoneEvictions>

    static func start(
        _ informers: Informers, client: KubeClient, options: ControllerOptions,
        in group: inout TaskGroup<Void>
    ) {
        let events = EventRecorder(client: client, component: "node-controller")
        let lifecycle = NodeLifecycle(informers, client, events, options)
        let controller = Controller(
            "node-lifecycle-controller", of: Node.kind, simulation: client.simulation,
            reconciler: NodeTaintReconciler(informers: informers, client: client))
        let queue = controller.queue
        informers.nodes.onChange { queue.add($0.object.namespacedName) }
        events.start(in: &group)
        controller.start(informers, in: &group)
        group.addTask { await lifecycle.run() }
    }

    private init(
        _ informers: Informers, _ client: KubeClient, _ events: EventRecorder,
        _ options: ControllerOptions
    ) {
        self.options = options
        self.informers = informers
        self.client = client
        self.events = events
        simulation = client.simulation
        health = Confined(client.simulation, [:])
        evictions = Confined(client.simulation, ZoneEvictions())
    }

    /// The time between two checks of the nodes.
    private var period: Duration { options.nodeMonitorPeriod + Defaults.nodeEvictionPeriod }

    private func run() async {
        await Routine(simulation, every: period).run(startingNow: true) {
            var nodes = informers.nodes.list()
            for index in nodes.indices {
                do throws(Status) { try await look(at: &nodes[index]) } catch {
                    simulation.note("node-controller", error.message)
                }
            }
            forgetGone()
            // Wait briefly, so that the `NoSchedule` taints are written first. They follow conditions without delay.
            do { try await simulation.sleep(for: Defaults.nodeEvictionPeriod) } catch {
                return .undecided
            }
            await taint(nodes)
            return .repeats
        }
    }

    private func restartGracePeriods(at instant: SimulatedInstant) {
        for index in health.value.values.indices {
            health.value.values[index].lastSign = max(health.value.values[index].lastSign, instant)
        }
    }

    private func forgetGone() {
        for (name, known) in health.value.sorted(by: { $0.key < $1.key })
        where informers.nodes.get(name: name) == nil {
            health.value[name] = nil
            record(known.node, "RemovingNode", "Removing Node \(name) from Controller")
        }
    }

    /// Checks a node's heartbeats, and marks the node if they have been missing for too long.
    private func look(at node: inout Node) async throws(Status) {
        let name = node.metadata.name
        let lease = informers.leases.get(namespace: "kube-node-lease", name: name)
        let now = simulation.now
        guard var known = health.value[name] else {
            health.value[name] = NodeHealth(node, lease, now: now)
            return record(node, "RegisteredNode", "Registered Node \(name) in Controller")
        }
        known.observe(node, lease, now: now)
        health.value[name] = known
        let ready = node.status[condition: "Ready"]
        let grace =
            ready == nil ? options.nodeStartupGracePeriod : options.nodeMonitorGracePeriod
        let silence = known.lastSign.duration(to: now)
        // If the kubelet has sent no heartbeat since the cluster's last change, it may have stopped.
        let earliestHeartbeat = known.lastSign.advanced(by: .zero - period)
        if ready?.status != "Unknown", simulation.hasChanged(since: earliestHeartbeat) {
            Routine.pass?.holds(until: known.lastSign.advanced(by: grace))
        }
        if silence > grace, ready?.status != "Unknown" {
            let silent = node
            node = try await simulation.reconcile(
                .init(Node.kind, node.namespacedName), by: "node-lifecycle-controller", because: nil
            ) {
                () async -> Result<Node, Status> in
                simulation.history.found(
                    "no heartbeat for \(Int(silence.inSeconds)) s; the limit is \(Int(grace.inSeconds)) s"
                )
                do throws(Status) { return .success(try await markUnknown(silent)) } catch {
                    return .failure(error)
                }
            }.get()
        }
    }

    private func markUnknown(_ node: Node) async throws(Status) -> Node {
        let marked = try await client.updateStatus(
            NodeHealth.markUnknown(node, now: simulation.now))
        // If the kubelet had already reported that the node is not ready, it updates its pods'
        // conditions itself.
        guard node.status[condition: "Ready"]?.isTrue ?? false else { return marked }
        tellNotReady(marked)
        try await markPods(of: node.metadata.name)
        return marked
    }

    // MARK: - Taints that evict

    private func taint(_ nodes: [Node]) async {
        let now = simulation.now
        let transition = evictions.value.judge(nodes, now: now)
        if transition == .resumes {
            // The control plane itself may have been cut off, so each node's grace period restarts.
            restartGracePeriods(at: now)
        }
        for node in nodes {
            var wanted = transition == .stopsAll ? nil : NodeHealth.readinessTaint(of: node)
            let present = NodeHealth.evictingTaint(of: node)
            if wanted == present { continue }
            if wanted != nil, present == nil {
                let zone = ZoneEvictions.zone(of: node)
                // The zone's rate limit depends on the time, so this pass must not be skipped.
                Routine.pass?.preventSkipping()
                if !evictions.value.takeEviction(in: zone, now: now) { wanted = nil }
            }
            if wanted == present { continue }
            do throws(Status) { try await taint(node.metadata.name, wanted) } catch {
                simulation.note("node-controller", error.message)
            }
        }
    }

    /// Sets the node's `NoExecute` taint to `key`, or removes the taint if `key` is nil.
    private func taint(_ name: String, _ key: String?) async throws(Status) {
        for attempt in 1...Defaults.taintAttempts {
            var node: Node = try await client.get(name: name)
            let taints = NodeHealth.taints(of: node, evicting: key, now: simulation.now)
            if taints == node.spec.taints { return }
            node.spec.taints = taints
            do throws(Status) {
                try await client.update(node)
                return
            } catch {
                // Conflicts are expected: `NoSchedule` taints are written at the same time.
                guard error.reason == .conflict, attempt < Defaults.taintAttempts else {
                    throw error
                }
            }
        }
    }

    private func record(_ node: Node, _ reason: String, _ what: String) {
        events.record(
            node, .normal, reason: reason, message: "Node \(node.metadata.name) event: \(what)")
    }

    private func tellNotReady(_ node: Node) {
        events.record(
            node, .normal, reason: "NodeNotReady",
            message: "Node \(node.metadata.name) status is now: NodeNotReady")
    }

    /// Marks all pods of a not-ready node as not ready.
    private func markPods(of node: String) async throws(Status) {
        for pod in informers.podsByNode[node] {
            guard var ready = pod.status[condition: "Ready"], ready.isTrue else { continue }
            var changed = pod
            ready.status = "False"
            ready.lastTransitionTime = CivilTime(simulation.now).rfc3339
            changed.status[condition: "Ready"] = ready
            do {
                try await client.updateStatus(changed)
                events.record(
                    pod, .warning, reason: "NodeNotReady", message: "Node is not ready")
            } catch {
                if error.reason != .notFound, error.reason != .conflict { throw error }
            }
        }
    }
}

extension NodeCondition {
    fileprivate var isTrue: Bool { status == "True" }
}

/// Keeps a node's `NoSchedule` taints in sync with its conditions.
///
/// Upstream: kubernetes pkg/controller/nodelifecycle doNoScheduleTaintingPass.
struct NodeTaintReconciler: Reconciler {
    let informers: Informers
    let client: KubeClient

    func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        guard let node = informers.nodes.get(name) else { return .done }
        let taints = NodeHealth.taints(of: node, now: client.simulation.now)
        if taints == node.spec.taints { return .done }
        var changed = node
        changed.spec.taints = taints
        do { try await client.update(changed) } catch {
            if error.reason != .notFound { throw error }
        }
        return .done
    }
}
