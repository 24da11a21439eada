import API
import Simulation

/// Computes how many disruptions a budget allows, from its expected and healthy pods.
///
/// ```
///   expected 5, minAvailable 3        desired 3   healthy 5   allowed 2
///   expected 5, maxUnavailable 20%    desired 4   healthy 5   allowed 1
/// ```
/// Upstream: kubernetes pkg/controller/disruption/disruption.go.
struct DisruptionPlan {
    var expected: Int
    var desired: Int
    var healthy: Int
    /// The pods that were evicted but whose deletion has not been observed, with their eviction times.
    var disrupted: [(name: String, since: Value)]

    /// `scale` is the total desired replica count of the pods' controllers.
    init(_ budget: PodDisruptionBudget, pods: [Pod], scale: Int, now: SimulatedInstant) {
        let spec = budget.spec
        switch (spec.maxUnavailable, spec.minAvailable) {
        case (.some(let most), _):
            expected = scale
            desired = max(0, scale - (most.scaled(to: scale, roundsUp: true) ?? 0))
        case (nil, .some(.int(let least))):
            expected = pods.count
            desired = least
        case (nil, .some(let least)):
            expected = scale
            desired = least.scaled(to: scale, roundsUp: true) ?? 0
        case (nil, nil):
            expected = pods.count
            desired = 0
        }
        var known: [String: Pod] = [:]
        for pod in pods { known[pod.metadata.name] = pod }
        disrupted = (budget.value["status"]["disruptedPods"].object ?? Object()).sorted.compactMap {
            entry in
            guard let pod = known[entry.name], !pod.metadata.isBeingDeleted,
                let since = entry.value.string.flatMap(instant),
                since.advanced(by: Defaults.disruptionTimeout) > now
            else { return nil }
            return (entry.name, entry.value)
        }
        let going = Set(disrupted.map(\.name))
        healthy = pods.count {
            $0.isReady && !$0.metadata.isBeingDeleted && !going.contains($0.metadata.name)
        }
    }

    /// Whether the budget depends on the controllers' desired replica count.
    static func needsScale(_ budget: PodDisruptionBudget) -> Bool {
        if budget.spec.maxUnavailable != nil { return true }
        if case .string = budget.spec.minAvailable { return true }
        return false
    }

    var allowed: Int { expected <= 0 ? 0 : max(0, healthy - desired) }

    func status(of budget: PodDisruptionBudget, now: String) -> Value {
        var status: Value = ["observedGeneration": .int(Int64(budget.metadata.generation ?? 0))]
        if !disrupted.isEmpty {
            status["disruptedPods"] = .object(
                Object(uniqueMembers: disrupted.map { (name: $0.name, value: $0.since) }))
        }
        status["disruptionsAllowed"] = .int(Int64(allowed))
        status["currentHealthy"] = .int(Int64(healthy))
        status["desiredHealthy"] = .int(Int64(desired))
        status["expectedPods"] = .int(Int64(expected))
        status["conditions"] = Self.conditions(
            of: budget, allowed > 0, allowed > 0 ? "SufficientPods" : "InsufficientPods", now: now)
        return status
    }

    /// The status of a budget whose pods could not be counted: no disruption is allowed.
    static func failure(_ message: String, of budget: PodDisruptionBudget, now: String) -> Value {
        var status = budget.value["status"] ?? .object(Object())
        status["disruptionsAllowed"] = 0
        status["conditions"] = conditions(of: budget, false, "SyncFailed", message, now: now)
        return status
    }

    /// The budget's conditions, with `DisruptionAllowed` updated. That condition's transition time changes only if its
    /// status changes.
    private static func conditions(
        of budget: PodDisruptionBudget, _ isAllowed: Bool, _ reason: String, _ message: String = "",
        now: String
    ) -> Value {
        let type = "DisruptionAllowed"
        let all = budget.value["status"]["conditions"].array ?? []
        let before = all.first { $0["type"].string == type }
        let word = isAllowed ? "True" : "False"
        let since = before["status"].string == word ? before["lastTransitionTime"].string : nil
        let condition: Value = [
            "type": .string(type), "status": .string(word),
            "observedGeneration": .int(Int64(budget.metadata.generation ?? 0)),
            "lastTransitionTime": .string(since ?? now), "reason": .string(reason),
            "message": .string(message),
        ]
        return .array(all.filter { $0["type"].string != type } + [condition])
    }
}
