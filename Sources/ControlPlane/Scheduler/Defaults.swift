import API

/// Limits and defaults of the scheduler, as upstream has them.
enum Defaults {
    static let backoffFirst: Duration = .seconds(1)
    static let backoffLimit: Duration = .seconds(10)
    /// After this time an unschedulable pod is retried even if nothing seems to have changed.
    static let unschedulableTimeout: Duration = .seconds(300)
    /// What scoring counts for a container that has no request. Upstream: DefaultMilliCPURequest.
    static let unrequested = ResourceAmounts(["cpu": "100m", "memory": "200Mi"] as Value)
    /// How long a pod's volumes may take to be bound. Upstream: VolumeBindingArgs.
    static let volumeBindLimit: Duration = .seconds(600)
    static let volumeBindPoll: Duration = .seconds(1)
    /// The score weight of an existing pod's required affinity to the incoming pod.
    /// Upstream: InterPodAffinityArgs.
    static let hardPodAffinityWeight = 1
    /// A cap that exceeds any node's resources: 4 PiB, or as many thousandths of a CPU. Larger
    /// requests are reduced to it, so that sums cannot overflow.
    static let amountMax = 1 << 52
}
