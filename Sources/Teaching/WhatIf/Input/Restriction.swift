import API
import Diagnosis

/// A reason why a patch must not add a pod to a workload.
enum Restriction: String, Codable, CaseIterable {
    /// The pods may keep data.
    case data
    /// The author has chosen the strategy `Recreate`, which means that a new pod must not run
    /// beside an old one.
    case recreate
}

extension Workload {
    var hasRecreate: Bool { item.spec["strategy"]["type"] == "Recreate" }

    /// Why a patch must not add a pod to this workload; nil if a patch may add one.
    var restriction: Restriction? { mayKeepData ? .data : hasRecreate ? .recreate : nil }

    /// Whether the workload has one pod, and must not get a second one.
    var mustStaySingle: Bool { isSingle && restriction != nil }

    /// Returns the reason why an outage during `event` must be accepted, or nil if a safe patch
    /// could prevent it.
    func reasonToAcceptOutage(in event: TrialEvent) -> Restriction? {
        // A pod without a controller can always be improved by running it from a controller.
        guard item.kind != .pod else { return nil }
        // If old and new pods overlap on a volume, a readiness probe or a preStop hook would
        // prolong the overlap.
        if event.isRelease { return stopsAllPodsFirst || overlapsOnVolume ? restriction : nil }
        if isSingle { return restriction }
        let isOnOneNode =
            nodeNames.count == 1
            || data.volumes.contains { $0.claim != nil && $0.storage == .local }
        return mayKeepData && isOnOneNode && event != .podLoss ? .data : nil
    }
}

extension Target {
    /// Returns the reason why an outage during `event` must be accepted, or nil if a safe patch of
    /// any of the workloads could prevent it.
    func reasonToAcceptOutage(in event: TrialEvent) -> Restriction? {
        let restrictions = workloads.map { workload -> Restriction? in
            // If a Service selects one member of a StatefulSet, no other member can take over.
            let isForOneMember = item.kind == .service && !workload.servesWithAllPods(item)
            return isForOneMember ? .data : workload.reasonToAcceptOutage(in: event)
        }
        return restrictions.contains(nil) ? nil : restrictions.first ?? nil
    }
}
