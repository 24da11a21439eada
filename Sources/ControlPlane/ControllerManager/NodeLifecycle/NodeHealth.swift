import API
import Simulation

/// What the node controller remembers about a node between two health checks.
struct NodeHealth: Sendable {
    /// The node as it was registered, kept to report its removal.
    let node: Node
    /// When the controller last saw a heartbeat, by the controller's own clock.
    var lastSign: SimulatedInstant
    /// The lease's renew time and the Ready condition's heartbeat time at the last check.
    var renewTime: String?
    var heartbeat: String?

    init(_ node: Node, _ lease: Lease?, now: SimulatedInstant) {
        self.node = node
        lastSign = now
        renewTime = lease?.spec.renewTime
        heartbeat = node.status[condition: "Ready"]?.lastHeartbeatTime
    }

    /// Records a heartbeat if the lease was renewed or the Ready condition has a newer heartbeat time.
    mutating func observe(_ node: Node, _ lease: Lease?, now: SimulatedInstant) {
        let beat = node.status[condition: "Ready"]?.lastHeartbeatTime
        if let renewed = lease?.spec.renewTime, renewed != renewTime {
            renewTime = renewed
            lastSign = now
        }
        if beat != heartbeat {
            heartbeat = beat
            lastSign = now
        }
    }

    /// The node with its conditions set to Unknown, for a node that has missed its heartbeats. This
    /// function is pure.
    ///
    /// Upstream: kubernetes pkg/controller/nodelifecycle/node_lifecycle_controller.go
    /// tryUpdateNodeHealth.
    static func markUnknown(_ node: Node, now: SimulatedInstant) -> Node {
        var node = node
        let time = CivilTime(now).rfc3339
        for type in ["Ready", "MemoryPressure", "DiskPressure", "PIDPressure"] {
            guard var condition = node.status[condition: type] else {
                node.status[condition: type] = NodeCondition([
                    "type": .string(type), "status": "Unknown",
                    "lastHeartbeatTime": .string(node.metadata.creationTimestamp ?? time),
                    "lastTransitionTime": .string(time), "reason": "NodeStatusNeverUpdated",
                    "message": "Kubelet never posted node status.",
                ])
                continue
            }
            if condition.status == "Unknown" { continue }
            condition.status = "Unknown"
            condition.reason = "NodeStatusUnknown"
            condition.message = "Kubelet stopped posting node status."
            condition.lastTransitionTime = time
            node.status[condition: type] = condition
        }
        return node
    }

    /// The taint key for a Ready condition of False or Unknown; otherwise nil.
    static func readinessTaint(of node: Node) -> String? {
        switch node.status[condition: "Ready"]?.status {
        case "False": notReady
        case "Unknown": unreachable
        default: nil
        }
    }

    /// The node's taints, with the `NoSchedule` taints updated to match its conditions. This
    /// function is pure.
    static func taints(of node: Node, now: SimulatedInstant) -> [Taint] {
        var wanted = [readinessTaint(of: node)].compactMap(\.self)
        for (type, key) in pressures where node.status[condition: type]?.status == "True" {
            wanted.append(key)
        }
        if node.spec.unschedulable { wanted.append(unschedulable) }
        return replace(
            [notReady, unreachable, unschedulable] + pressures.map(\.1), by: wanted,
            effect: "NoSchedule", in: node, now: now)
    }

    /// The key of the `NoExecute` taint that marks the node as not ready; nil if the node has no such taint.
    static func evictingTaint(of node: Node) -> String? {
        node.spec.taints.first {
            $0.effect == "NoExecute" && [notReady, unreachable].contains($0.key)
        }?.key
    }

    /// The node's taints, with the readiness `NoExecute` taint set to `key`, or removed if `key` is nil.
    static func taints(of node: Node, evicting key: String?, now: SimulatedInstant) -> [Taint] {
        replace(
            [notReady, unreachable], by: [key].compactMap(\.self), effect: "NoExecute", in: node,
            now: now)
    }

    /// Replaces the taints whose keys are in `managed` with `wanted`. Other taints are kept.
    private static func replace(
        _ managed: [String], by wanted: [String], effect: String, in node: Node,
        now: SimulatedInstant
    ) -> [Taint] {
        var taints = node.spec.taints.filter {
            $0.effect != effect || !managed.contains($0.key) || wanted.contains($0.key)
        }
        for key in wanted
        where !taints.contains(where: { $0.key == key && $0.effect == effect }) {
            var taint = Taint(key: key, effect: effect)
            taint.timeAdded = CivilTime(now).rfc3339
            taints.append(taint)
        }
        return taints
    }

    static let notReady = "node.kubernetes.io/not-ready"
    static let unreachable = "node.kubernetes.io/unreachable"
    static let unschedulable = "node.kubernetes.io/unschedulable"
    private static let pressures = [
        ("MemoryPressure", "node.kubernetes.io/memory-pressure"),
        ("DiskPressure", "node.kubernetes.io/disk-pressure"),
        ("PIDPressure", "node.kubernetes.io/pid-pressure"),
        ("NetworkUnavailable", "node.kubernetes.io/network-unavailable"),
    ]
}
