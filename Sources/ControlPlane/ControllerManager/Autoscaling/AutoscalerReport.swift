import API
import Simulation

/// The status of an autoscaler while it is being written.
struct AutoscalerReport {
    var autoscaler: HorizontalPodAutoscaler
    /// The current time in RFC 3339 format.
    let time: String

    init(_ autoscaler: HorizontalPodAutoscaler, now: SimulatedInstant) {
        self.autoscaler = autoscaler
        time = CivilTime(now).rfc3339
        desiredReplicas = autoscaler.value["status"]["desiredReplicas"].int ?? 0
    }

    var currentReplicas: Int {
        get { autoscaler.value["status"]["currentReplicas"].int ?? 0 }
        set { autoscaler.value["status"]["currentReplicas"] = .int(Int64(newValue)) }
    }
    var desiredReplicas: Int {
        get { autoscaler.value["status"]["desiredReplicas"].int ?? 0 }
        set { autoscaler.value["status"]["desiredReplicas"] = .int(Int64(newValue)) }
    }
    var currentMetrics: [Value] {
        get { autoscaler.value["status"]["currentMetrics"].array ?? [] }
        set { autoscaler.value["status"]["currentMetrics"] = .array(newValue) }
    }

    /// Sets a condition. Its transition time changes only if its status changes.
    mutating func set(_ type: String, _ isTrue: Bool, _ reason: String, _ message: String) {
        let status = isTrue ? "True" : "False"
        var conditions = autoscaler.value["status"]["conditions"].array ?? []
        let index = conditions.firstIndex { $0["type"].string == type }
        let old = index.map { conditions[$0] }
        let since = old["status"].string == status ? old["lastTransitionTime"].string : nil
        let new: Value = [
            "type": .string(type), "status": .string(status),
            "lastTransitionTime": .string(since ?? time), "reason": .string(reason),
            "message": .string(message),
        ]
        if let index { conditions[index] = new } else { conditions.append(new) }
        autoscaler.value["status"]["conditions"] = .array(conditions)
    }

    /// Reports whether a stabilization window has changed the proposal.
    mutating func stabilize(_ proposed: Int, to stable: Int) {
        if stable > proposed {
            set(
                "AbleToScale", true, "ScaleDownStabilized",
                "recent recommendations were higher than current one, applying the highest recent "
                    + "recommendation")
        } else if stable < proposed {
            set(
                "AbleToScale", true, "ScaleUpStabilized",
                "recent recommendations were lower than current one, applying the lowest recent "
                    + "recommendation")
        } else {
            set("AbleToScale", true, "ReadyForNewScale", "recommended size matches current size")
        }
    }

    /// Reports whether a limit prevented scaling the workload to the size that the metrics call for.
    mutating func limit(_ wanted: Int, to bounded: Int) {
        if bounded == wanted {
            set(
                "ScalingLimited", false, "DesiredWithinRange",
                "the desired count is within the acceptable range")
        } else if bounded < wanted, bounded == autoscaler.maxReplicas {
            set(
                "ScalingLimited", true, "TooManyReplicas",
                "the desired replica count is more than the maximum replica count")
        } else if bounded > wanted, bounded == autoscaler.minReplicas {
            set(
                "ScalingLimited", true, "TooFewReplicas",
                "the desired replica count is less than the minimum replica count")
        } else {
            let (reason, way) =
                bounded < wanted
                ? ("ScaleUpLimit", "increasing") : ("ScaleDownLimit", "decreasing")
            set(
                "ScalingLimited", true, reason,
                "the desired replica count is \(way) faster than the maximum scale rate")
        }
    }
}
