import API

/// Limits and defaults of the scheduler, as upstream has them.
enum Defaults {
    static let backoffFirst: Duration = .seconds(1)
    static let backoffLimit: Duration = .seconds(10)
    /// After this time an unschedulable pod is retried even if nothing seems to have changed.
    static let unschedulableTimeout: Duration = .seconds(300)
    /// The requests that scoring assumes for a container that has none. Upstream: DefaultMilliCPURequest.
    static let unrequested = ResourceAmounts(["cpu": "100m", "memory": "200Mi"] as Value)
    /// How long a pod's volumes may take to be bound. Upstream: VolumeBindingArgs.
    static let volumeBindLimit: Duration = .seconds(600)
    static let volumeBindPoll: Duration = .seconds(1)
    /// The score weight that applies when an existing pod has a required affinity to the incoming pod.
    /// Upstream: InterPodAffinityArgs.
    static let hardPodAffinityWeight = 1
    /// The upper bound on a resource amount: 4 PiB, or the same number of millicores. No node has that much capacity.
    /// Larger requests are reduced to this amount, so that sums cannot overflow.
    static let amountMax = 1 << 52
}
