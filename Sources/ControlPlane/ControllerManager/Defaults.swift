import Simulation

/// Times and limits of the controllers.
enum Defaults {
    /// The maximum number of endpoints mirrored from one subset. Upstream:
    /// `mirroringMaxEndpointsPerSubset`.
    static let mirroredEndpointsMax = 1000
    /// The delay between a namespace's deletion and the deletion of its contents.
    ///
    /// Upstream: kubernetes pkg/controller/namespace namespaceDeletionGracePeriod.
    static let namespaceDeletionGracePeriod = Duration.seconds(5)
    /// How long to wait for other controllers' finalizers before a namespace is checked again.
    static let finalizerWait = Duration.seconds(8)
    /// Upstream: pkg/controller/replicaset BurstReplicas. Upstream's value for DaemonSets is 250.
    static let burstReplicas = 500
    static let daemonBurst = 250
    /// The first delay before a node's failed daemon pod is replaced; it doubles with each failure.
    /// Upstream: failedPodsBackoff.
    static let daemonBackoff = Duration.seconds(1)
    static let daemonBackoffLimit = Duration.minutes(15)
    /// The size of the first batch of pod creations. Each successful batch doubles the size.
    static let slowStartInitialBatch = 1
    /// How long an evicted pod is counted as disrupted while it still exists. Upstream: DeletionTimeout.
    static let disruptionTimeout = Duration.minutes(2)
    /// How long to wait for a creation or deletion to be observed. Upstream: ExpectationsTimeout.
    static let expectationTimeout = Duration.minutes(5)
    /// Upstream: endpointslice controller, `--max-endpoints-per-slice`.
    static let endpointsPerSlice = 100
    /// Upstream: endpoints controller, `maxCapacity`.
    static let endpointsAddressesMax = 1000
    /// How often an unbound claim is checked for a matching volume. Upstream: `--pvclaimbinder-sync-period`.
    static let claimSyncPeriod = Duration.seconds(15)
    /// How long a volume stays attached to a node that is not Ready. Upstream: ReconcilerMaxWaitForUnmountDuration.
    static let maxWaitForUnmount = Duration.minutes(6)
    /// How often the controller checks whether a volume may be detached from a node that is not Ready.
    static let detachRetry = Duration.seconds(5)
    /// How often a volume that is being wiped is checked.
    static let recyclerPoll = Duration.seconds(2)
    /// The pod CIDRs that are assigned to nodes, one per node. Source: `--cluster-cidr`, `--node-cidr-mask-size`.
    static let podRanges = (0..<256).map { "10.244.\($0).0/24" }
    /// `--node-monitor-period`.
    static let nodeMonitorPeriod = Duration.seconds(5)
    /// `--node-monitor-grace-period`.
    static let nodeMonitorGracePeriod = Duration.seconds(50)
    /// `--node-startup-grace-period`.
    static let nodeStartupGracePeriod = Duration.seconds(60)
    /// The delay between checking the nodes and adding `NoExecute` taints. Upstream: `NodeEvictionPeriod`.
    static let nodeEvictionPeriod = Duration.milliseconds(100)
    /// The minimum time between two node evictions in one zone. Source: `--node-eviction-rate`, 0.1.
    static let evictionInterval = Duration.seconds(10)
    /// The eviction interval for a large zone when most of its nodes are not ready. Source:
    /// `--secondary-node-eviction-rate`, 0.01.
    static let secondaryEvictionInterval = Duration.seconds(100)
    /// A zone with more nodes than this is large. Source: `--large-cluster-size-threshold`.
    static let largeZoneSize = 50
    /// The fraction of not-ready nodes that makes a zone unhealthy. Source: `--unhealthy-zone-threshold`.
    static let unhealthyZoneThreshold = 0.55
    /// How many times the controller tries to write a taint if node updates conflict. Upstream: `UpdateTaintBackoff`.
    static let taintAttempts = 5
    /// The initial and the maximum delay after a failed sync of a Job.
    static let jobRetry = Duration.seconds(1)
    static let jobRetryLimit = Duration.minutes(1)
    /// The initial and the maximum back-off after a Job's pod has failed.
    static let jobPodBackoff = Duration.seconds(10)
    static let jobPodBackoffLimit = Duration.minutes(10)
    /// Upstream: pkg/apis/batch/validation maxParallelismForIndexedJob.
    static let jobIndexLimit = 100_000
    /// Upstream: pkg/controller/podgc gcCheckPeriod.
    static let podCollectionPeriod = Duration.seconds(20)
    /// The maximum number of finished pods that are kept. Source: `--terminated-pod-gc-threshold`.
    static let terminatedPodThreshold = 12_500
    /// A controller's limit of requests per second, and its burst size. Source: `--kube-api-qps`,
    /// `--kube-api-burst`.
    static let requestsPerSecond = 20
    static let requestBurst = 30
    /// How long a signed certificate is valid. Source: `--cluster-signing-duration`.
    static let certificateLifetime = Duration.hours(365 * 24)
    /// The time between two checks for old certificate requests. Upstream: cleaner `pollingInterval`.
    static let requestCleaningPeriod = Duration.hours(1)
    /// How long an issued, denied or failed request is kept. Upstream: `approvedExpiration`,
    /// `deniedExpiration`.
    static let closedRequestLifetime = Duration.hours(1)
    /// How long a request may wait for its approval or its certificate. Upstream: `pendingExpiration`.
    static let openRequestLifetime = Duration.hours(24)
    /// A margin that ensures that the scheduled time has passed. Upstream: cronjob nextScheduleDelta.
    static let cronDelay = Duration.milliseconds(100)
    /// Source: `--horizontal-pod-autoscaler-sync-period`.
    static let autoscalerSyncPeriod = Duration.seconds(15)
    /// The fraction by which a metric may miss its target. Source: `--horizontal-pod-autoscaler-tolerance`.
    static let autoscalerTolerance = 0.1
    /// How far an autoscaler looks back before it scales down. Source:
    /// `--horizontal-pod-autoscaler-downscale-stabilization`.
    static let downscaleWindow = Duration.seconds(300)
    /// The time between two recounts of a quota. Source: `--resource-quota-sync-period`.
    static let quotaResyncPeriod = Duration.minutes(5)
}
