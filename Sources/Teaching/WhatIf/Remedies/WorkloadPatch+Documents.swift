import API
import Diagnosis
import Simulation

/// Expresses a workload's remedies as strategic merge patches and new objects.
extension WorkloadPatch {
    /// The workload's patch, if it needs one, followed by the patches of its autoscaler and its disruption
    /// budget.
    var changes: [Item] {
        let own = spec == [:] ? nil : Self.change(to: item, spec: spec)
        return [own, autoscalerChange, budgetChange].compactMap(\.self)
    }

    /// The patches as the report prints them. A patch names a namespace only if the user's manifest
    /// does.
    var documents: [Value] {
        changes.map { change in
            var document = change.value
            let origin = application.origins[change.subject] ?? application.origins[item.subject]
            if origin?.namesNamespace != true { document["metadata"]["namespace"] = nil }
            return document
        }
    }

    private var selector: Value { item.spec["selector"] ?? [:] }

    private var spec: Value {
        var spec: Value = [:]
        if remedies.contains(.replicas), workload.autoscaler == nil { spec["replicas"] = 2 }
        if remedies.contains(.recreate) {
            spec["strategy"] = ["type": "Recreate", "rollingUpdate": .null]
        } else if remedies.contains(.rollingUpdate) {
            spec["strategy"] = Self.rollingUpdate(surge: 1, unavailable: 0)
        } else if remedies.contains(.roomForRollout) {
            spec["strategy"] = Self.rollingUpdate(surge: 0, unavailable: 1)
        }
        if podSpec != [:] { spec["template"] = ["spec": podSpec] }
        return spec
    }

    private var podSpec: Value {
        var spec: Value = [:]
        for list in ["initContainers", "containers"] {
            let changed = workload.podSpec.list(list).compactMap { container($0.text("name")) }
            if !changed.isEmpty { spec[list] = .array(changed) }
        }
        // The hook's wait counts against the grace period. Extend the period to make up for the wait.
        if remedies.contains(.preStop),
            let seconds = workload.podSpec["terminationGracePeriodSeconds"].int
        {
            spec["terminationGracePeriodSeconds"] = Value(
                count: Int(Int32(clamping: seconds)) + Defaults.preStopSeconds)
        }
        if remedies.contains(.spreading) { spec["topologySpreadConstraints"] = [spreading] }
        return spec
    }

    /// Returns the patch for the container `name`, or nil if the container needs no change.
    private func container(_ name: String) -> Value? {
        var container: Value = ["name": .string(name)]
        if remedies.contains(.readinessProbe),
            let port = unprobed.first(where: { $0.name == name })?.port
        {
            container["readinessProbe"] = [
                "tcpSocket": ["port": Value(count: port)], "periodSeconds": 5,
            ]
        }
        if remedies.contains(.preStop), unhooked.contains(name) {
            container["lifecycle"] = [
                "preStop": ["sleep": ["seconds": Value(count: Defaults.preStopSeconds)]]
            ]
        }
        return container.object?.count == 1 ? nil : container
    }

    private var spreading: Value {
        var constraint: Value = [
            "maxSkew": 1, "topologyKey": "kubernetes.io/hostname",
            "whenUnsatisfiable": "DoNotSchedule",
            // Honor taints. Otherwise tainted and cordoned nodes would count as nodes with zero
            // pods, and block scheduling.
            "nodeTaintsPolicy": "Honor", "labelSelector": selector,
        ]
        // Count only pods of the same revision. Otherwise a rollout may put all new pods on one
        // node.
        if item.kind == .deployment { constraint["matchLabelKeys"] = ["pod-template-hash"] }
        return constraint
    }

    private var autoscalerChange: Item? {
        guard remedies.contains(.replicas), let autoscaler = workload.autoscaler else { return nil }
        var spec: Value = ["minReplicas": 2]
        if autoscaler.spec["maxReplicas"].int ?? 0 < 2 { spec["maxReplicas"] = 2 }
        return Self.change(to: autoscaler, spec: spec)
    }

    private var budgetChange: Item? {
        if remedies.contains(.looserBudget), let budget = workload.budgets.first {
            return Self.change(to: budget, spec: ["minAvailable": .null, "maxUnavailable": 1])
        }
        guard remedies.contains(.budget) else { return nil }
        var budget = Self.change(to: item, spec: ["maxUnavailable": 1, "selector": selector]).value
        budget["apiVersion"] = "policy/v1"
        budget["kind"] = "PodDisruptionBudget"
        return Item(budget, kind: "PodDisruptionBudget")
    }

    private static func rollingUpdate(surge: Value, unavailable: Value) -> Value {
        [
            "type": "RollingUpdate",
            "rollingUpdate": ["maxSurge": surge, "maxUnavailable": unavailable],
        ]
    }

    /// Returns a patch for `item` that sets the fields in `spec`.
    private static func change(to item: Item, spec: Value) -> Item {
        let object: Value = [
            "apiVersion": item.value["apiVersion"] ?? .null, "kind": .string(item.kindName),
            "metadata": ["name": .string(item.name), "namespace": .string(item.namespace)],
            "spec": spec,
        ]
        return Item(object, kind: item.kindName)
    }
}
