import Simulation

/// The kubelet's times and limits, with upstream's names where it has one.
enum Defaults {
    /// Between the deletion of a mirror pod and its replacement.
    static let mirrorPause: Duration = .milliseconds(10)
    /// How often every pod is looked at, whatever happened. Upstream: `syncFrequency`; up to half
    /// more by chance, so that pods do not all come at once.
    static let syncFrequency: Duration = .seconds(60)
    /// First wait before a container that failed is started again. Upstream: `initialBackOff`.
    static let containerBackoff: Duration = .seconds(10)
    /// Longest wait for containers and image pulls. Upstream: `MaxCrashLoopBackOff`.
    static let backoffMax: Duration = .seconds(300)
    /// First wait before an image is pulled again.
    static let imageBackoff: Duration = .seconds(10)
    /// First wait before a volume is tried again, doubling up to `volumeBackoffMax`.
    static let volumeBackoff: Duration = .milliseconds(500)
    static let volumeBackoffMax: Duration = .seconds(122)
    /// How often the lease is renewed. Upstream: a quarter of `nodeLeaseDurationSeconds`.
    static let leaseRenewInterval: Duration = .seconds(10)
    static let leaseDurationSeconds = 40
    /// How often the node's status is looked at. Upstream: `nodeStatusUpdateFrequency`.
    static let nodeStatusUpdateFrequency: Duration = .seconds(10)
    /// How often it is written although nothing changed. Upstream: `nodeStatusReportFrequency`.
    static let nodeStatusReportFrequency: Duration = .seconds(300)
    /// The shortest time to stop a container in. Upstream: `minimumGracePeriodInSeconds`.
    static let minimumGracePeriodSeconds = 2
    static let terminationGracePeriodSeconds = 30
    /// From the final status of a pod's containers to the removal of its object: the sync loop and the
    /// PLEG's relist come once a second each, then volumes are unmounted.
    static let cleanUpTime: Duration = .seconds(2)
    /// The delay before a failed write of a pod's status is retried.
    static let statusRetry: Duration = .seconds(10)
    /// How often containers are listed although no event came. Upstream: the evented PLEG's 300 s
    /// and the generic one's 1 s; events suffice here.
    static let relistPeriod: Duration = .seconds(10)
    /// The time between the removal of all containers of a pod and their next start; no back-off
    /// applies. Upstream: the period of the generic PLEG, which reports the removal.
    static let restartAllPause: Duration = .seconds(1)
    /// How often `/etc/kubernetes/manifests` is read. Upstream: `fileCheckFrequency`.
    static let fileCheckFrequency: Duration = .seconds(20)
    /// Unit: bytes of unread input, or of unsent output, that a remote terminal may buffer.
    static let terminalBytesMax = 65_536
    /// Unit: bytes that a command can write after its client has gone. Source: two Linux pipe buffers.
    static let unreadExecBytesMax = 131_072
    /// Unit: thousandths of a CPU; no limit of a container is written higher.
    static let cpuMilliMax = 1 << 40

    /// The longest time that a client may ask for, about 68 years. Longer ones would overflow.
    static let secondsMax = 1 << 31
    /// How often free memory and disk space are checked. Upstream: `evictionMonitoringPeriod`.
    static let evictionPeriod: Duration = .seconds(10)
    /// How long a pressure condition outlasts its cause. Upstream: `evictionPressureTransitionPeriod`.
    static let pressureTransitionPeriod: Duration = .minutes(5)
    /// The lowest priority of pods that are never evicted. Upstream: `SystemCriticalPriority`.
    static let criticalPriority = 2_000_000_000
    /// Unit: bytes of memory that a node uses without any container.
    static let systemMemoryBytes = 512 << 20
}
