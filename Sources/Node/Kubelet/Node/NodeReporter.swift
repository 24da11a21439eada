import API
import Client
import Simulation

/// Registers the node and sends heartbeats: the lease every 10 s, the status every 5 min or as soon
/// as it changes.
///
/// Upstream: kubernetes pkg/kubelet/kubelet_node_status.go, component-helpers lease controller.
struct NodeReporter: Sendable {
    let context: KubeletContext
    private let builder: NodeStatusBuilder

    init(_ context: KubeletContext) {
        self.context = context
        builder = NodeStatusBuilder(context)
    }

    private var simulation: Simulation { context.simulation }
    private var name: String { context.configuration.nodeName }

    /// Registers the node, and retries until the API server accepts it.
    func register() async throws(CancellationError) {
        var backoff = Backoff(first: .milliseconds(100), limit: .seconds(7))
        while true {
            context.log.info(
                "kubelet_node_status.go:75", "Attempting to register node", ["node": name])
            do {
                try await context.client.create(builder.newNode(now: simulation.now))
                break
            } catch {
                if error.reason == .alreadyExists {
                    context.log.info(
                        "kubelet_node_status.go:124", "Node was previously registered",
                        ["node": name])
                    break
                }
                context.log.error(
                    "kubelet_node_status.go:107", "Unable to register node with API server",
                    ["err": error.message, "node": name])
                try await simulation.sleep(for: backoff.next())
            }
        }
        context.log.info(
            "kubelet_node_status.go:78", "Successfully registered node", ["node": name])
        context.recorder.record(
            Node(name: name), .normal, reason: "Starting", message: "Starting kubelet.")
    }

    /// Renews the node's lease until the task is cancelled. The kubelet is its only writer, so it
    /// reads the lease only when its own copy is stale.
    func renewLease() async {
        var last: Lease?
        let routine = Routine(simulation, .renewal, every: Defaults.leaseRenewInterval)
        await routine.run(startingNow: true) {
            if let lease = last {
                last = await Routine.repeating(.commit) { try? await renew(lease) }
                if last != nil { return .repeats }
            }
            do throws(Status) {
                last = try await Routine.repeating(.commit) { () async throws(Status) in
                    try await findAndRenew()
                }
            } catch {
                context.log.error(
                    "controller.go:145", "Failed to ensure lease exists, will retry",
                    ["err": error.message])
            }
            return .changed
        }
    }

    private var time: String { CivilTime(simulation.now).rfc3339(fractionDigits: 6) }

    private func renew(_ lease: Lease) async throws(Status) -> Lease {
        var lease = lease
        lease.spec.renewTime = time
        return try await context.client.update(lease)
    }

    private func findAndRenew() async throws(Status) -> Lease {
        do {
            return try await renew(
                try await context.client.get(namespace: "kube-node-lease", name: name))
        } catch {
            guard error.reason == .notFound else { throw error }
            var lease = Lease(namespace: "kube-node-lease", name: name)
            lease.spec.holderIdentity = name
            lease.spec.leaseDurationSeconds = Defaults.leaseDurationSeconds
            lease.spec.renewTime = time
            if let node = try? await context.client.get(Node.self, name: name) {
                lease.metadata.ownerReferences = [
                    OwnerReference([
                        "apiVersion": "v1", "kind": "Node", "name": .string(name),
                        "uid": .string(node.metadata.uid),
                    ])
                ]
            }
            return try await context.client.create(lease)
        }
    }

    /// Writes the node's status until the task is cancelled.
    ///
    /// One loop writes each change, and a second loop periodically rewrites an unchanged status.
    func reportStatus() async {
        guard (try? await context.informers.waitUntilSynced()) != nil else { return }
        let written = Confined<SimulatedInstant?>(simulation, nil)
        await withTaskGroup(of: Void.self) { group in
            group.addTask { await repeatStatus(written) }
            await reportChanges(written)
        }
    }

    /// Writes the first status and every change, and records the time of each write in `written`.
    private func reportChanges(_ written: Confined<SimulatedInstant?>) async {
        let routine = Routine(simulation, every: Defaults.nodeStatusUpdateFrequency)
        // The last status that needed no update, and the machine state that was observed at that time.
        var settled: (NodeStatus, NodeStatusBuilder.Observation)?
        await routine.run(startingNow: true) {
            guard let node = context.node else { return .repeats }
            let now = simulation.now
            let seen = builder.observation
            if let settled, settled == (node.status, seen) { return .repeats }
            let status = builder.status(seen, old: node.status, now: now)
            recordRebootEvent(old: node.status, new: status)
            if written.value != nil, status.isSameButForHeartbeats(as: node.status) {
                settled = (node.status, seen)
                return .repeats
            }
            guard await write(status, over: node) else { return .changed }
            written.value = now
            reportTransitions(of: node, to: status)
            return .changed
        }
    }

    /// Rewrites an unchanged status when the last write is five minutes old.
    private func repeatStatus(_ written: Confined<SimulatedInstant?>) async {
        let period = Defaults.nodeStatusReportFrequency
        let routine = Routine(simulation, .renewal, every: period)
        await routine.run {
            let now = simulation.now
            let age = written.value?.duration(to: now) ?? .zero
            routine.period = age < period ? period - age : Defaults.nodeStatusUpdateFrequency
            guard age >= period, let node = context.node else { return .undecided }
            let status = builder.status(builder.observation, old: node.status, now: now)
            guard status.isSameButForHeartbeats(as: node.status),
                await Routine.repeating(.commit, { await write(status, over: node) })
            else { return .undecided }
            written.value = now
            routine.period = period
            return .repeats
        }
    }

    /// Patches the node's status; false if that fails.
    private func write(_ status: NodeStatus, over node: Node) async -> Bool {
        let changes = MergePatch.create(
            from: node.status.value.object ?? Object(), to: status.value.object ?? Object())
        let written = try? await context.client.patch(
            Node.self, name: name, subresource: "status", type: MediaType.mergePatch,
            ["status": .object(changes)])
        return written != nil
    }

    /// Differs: a node's first change to Ready after it registers has no Event.
    private func reportTransitions(of node: Node, to status: NodeStatus) {
        for condition in status.conditions {
            guard let old = node.status[condition: condition.type], old.status != condition.status,
                let reason = condition.value["reason"].string, reason.hasPrefix("Kubelet"),
                reason != "KubeletReady"
                    || old.lastTransitionTime != node.metadata.creationTimestamp
            else { continue }
            let event = "Node" + reason.dropFirst("Kubelet".count)
            context.recorder.record(
                Node(name: name), .normal, reason: event,
                message: "Node \(name) status is now: \(event)")
            guard event == "NodeNotReady" else { continue }
            context.log.info(
                "setters.go:543", "Node became not ready",
                ["node": name, "message": condition.value["message"].string ?? ""])
        }
    }

    /// Upstream: kubernetes pkg/kubelet/nodestatus/setters.go MachineInfo.
    private func recordRebootEvent(old: NodeStatus, new: NodeStatus) {
        let before = old.value["nodeInfo"]["bootID"].string ?? ""
        guard !before.isEmpty, let now = new.value["nodeInfo"]["bootID"].string, now != before
        else { return }
        context.recorder.record(
            Node(name: name), .warning, reason: "Rebooted",
            message: "Node \(name) has been rebooted, boot id: \(now)")
    }
}
