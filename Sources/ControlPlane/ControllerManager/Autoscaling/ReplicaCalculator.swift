import API
import Simulation

/// Computes how many pods would bring a metric to its target.
///
/// ```
///   3 pods use 90% of what they request, 60% is wanted: 3 * 90 / 60 = 4.5, so 5
/// ```
/// Pods without metrics are counted conservatively: as idle when scaling up, and as exactly at the
/// target when scaling down.
///
/// Upstream: kubernetes pkg/controller/podautoscaler/replica_calculator.go.
struct ReplicaCalculator {
    let currentReplicas: Int
    /// The usage of each pod in thousandths, keyed by pod name.
    let usage: [String: Int]
    /// The pods that are counted: those that have not finished and are not being deleted.
    let pods: [Pod]
    /// If set, only this container's request is counted.
    var container: String?
    /// The range of usage-to-target ratios that causes no scaling.
    let tolerated: ClosedRange<Double>

    struct Proposal: Equatable {
        var replicas: Int
        /// The current usage: a percentage of the pods' requests, or thousandths per pod.
        var current: Int
    }

    /// The proposal for a utilization target; nil if a pod has no request for the resource.
    func proposal(resource: String, utilization target: Int) -> Proposal? {
        let requests = pods.map { request(of: $0, for: resource) }
        guard !requests.contains(nil) else { return nil }
        let known = zip(pods, requests.compactMap(\.self)).compactMap { pod, request in
            usage[pod.metadata.name].map { (used: $0, request: request) }
        }
        let requested = known.reduce(0) { $0.addingOrClamped($1.request) }
        guard requested > 0 else { return nil }
        let used = known.reduce(0) { $0.addingOrClamped($1.used) }
        let percent = used.multipliedOrClamped(by: 100) / requested
        return Proposal(
            replicas: replicas(ratio: Double(percent) / Double(target), known: known.count),
            current: percent)
    }

    /// The proposal for an average value target; nil if no pod has metrics.
    func proposal(average target: Int) -> Proposal? {
        let known = pods.compactMap { usage[$0.metadata.name] }
        guard !known.isEmpty else { return nil }
        let average = known.reduce(0) { $0.addingOrClamped($1) } / known.count
        return Proposal(
            replicas: replicas(ratio: Double(average) / Double(target), known: known.count),
            current: average)
    }

    private func replicas(ratio: Double, known: Int) -> Int {
        if tolerated.contains(ratio) { return currentReplicas }
        let missing = pods.count - known
        guard missing > 0 else { return Int(clamping: (ratio * Double(known)).rounded(.up)) }
        // Pods without metrics count as idle when scaling up, and as on target when scaling down.
        let sum = ratio * Double(known) + (ratio < 1 ? Double(missing) : 0)
        let cautious = sum / Double(pods.count)
        let hasTurned = (cautious > 1) != (ratio > 1)
        if hasTurned || tolerated.contains(cautious) { return currentReplicas }
        return Int(clamping: sum.rounded(.up))
    }

    /// The pod's request for `resource`, in thousandths.
    private func request(of pod: Pod, for resource: String) -> Int? {
        if container == nil, let shared = pod.spec.resources?.requests[resource] {
            return shared.milliValue
        }
        var sum = 0
        let measured = pod.measuredContainers.filter { container == nil || container == $0.name }
        for container in measured {
            guard let request = container.resources.requests[resource] else { return nil }
            sum = sum.addingOrClamped(request.milliValue)
        }
        return sum
    }
}

extension Pod {
    /// The containers that an autoscaler measures: regular containers and sidecars.
    var measuredContainers: [Container] {
        spec.containers + spec.initContainers.filter(\.isSidecar)
    }
}
