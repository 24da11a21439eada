package import Simulation

/// The reason a pod is terminated, as recorded in its `DisruptionTarget` condition.
///
/// The condition is written before the pod is deleted, so that observers know why the pod ended. A Job can then choose
/// not to count the pod as failed.
package enum Disruption: Sendable {
    case eviction
    /// Preempted by the scheduler with this name.
    case preemption(String)
    case taint
    /// The pod's node is gone.
    case collection

    package var reason: String {
        switch self {
        case .eviction: "EvictionByEvictionAPI"
        case .preemption: "PreemptionByScheduler"
        case .taint: "DeletionByTaintManager"
        case .collection: "DeletionByPodGC"
        }
    }

    var message: String {
        switch self {
        case .eviction: "Eviction API: evicting"
        case .preemption(let scheduler):
            "\(scheduler): preempting to accommodate a higher priority pod"
        case .taint: "Taint manager: deleting due to NoExecute taint"
        case .collection: "PodGC: node no longer exists"
        }
    }

    /// The condition for `pod`.
    package func condition(of pod: Pod, at now: SimulatedInstant) -> PodCondition {
        var condition = PodCondition([
            "type": .string(PodCondition.disruptionTarget), "status": "True",
            "lastProbeTime": .null, "lastTransitionTime": .string(CivilTime(now).rfc3339),
            "reason": .string(reason), "message": .string(message),
        ])
        condition.observedGeneration = pod.metadata.generation
        return condition
    }

    /// A status patch that appends this condition to the pod's conditions.
    package func patch(of pod: Pod, at now: SimulatedInstant) -> Value {
        let present = pod.status.conditions.map(\.type).filter {
            $0 != PodCondition.disruptionTarget
        }
        let order = (present + [PodCondition.disruptionTarget]).map {
            ["type": .string($0)] as Value
        }
        return [
            "status": [
                "$setElementOrder/conditions": .array(order),
                "conditions": [condition(of: pod, at: now).value],
            ]
        ]
    }
}

extension PodCondition {
    package static let disruptionTarget = "DisruptionTarget"
}
