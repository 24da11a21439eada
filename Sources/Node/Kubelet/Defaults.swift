import Simulation

/// The kubelet's durations and limits, with upstream's names where they exist.
enum Defaults {
    /// The delay between the deletion of a mirror pod and the creation of its replacement.
    static let mirrorPause: Duration = .milliseconds(10)
    /// How often each pod is synced even without a change. Upstream: `syncFrequency`. Up to 50% of
    /// random jitter is added, so that pods do not all sync at once.
    static let syncFrequency: Duration = .seconds(60)
    /// The initial delay before a failed container is restarted. Upstream: `initialBackOff`.
    static let containerBackoff: Duration = .seconds(10)
    /// The maximum back-off for container restarts and image pulls. Upstream: `MaxCrashLoopBackOff`.
    static let backoffMax: Duration = .seconds(300)
    /// The initial delay before a failed image pull is retried.
    static let imageBackoff: Duration = .seconds(10)
    /// The initial delay before a failed volume is retried. It doubles up to `volumeBackoffMax`.
    static let volumeBackoff: Duration = .milliseconds(500)
    static let volumeBackoffMax: Duration = .seconds(122)
    /// How often the lease is renewed. Upstream: a quarter of `nodeLeaseDurationSeconds`.
    static let leaseRenewInterval: Duration = .seconds(10)
    static let leaseDurationSeconds = 40
    /// How often the node's status is checked for changes. Upstream: `nodeStatusUpdateFrequency`.
    static let nodeStatusUpdateFrequency: Duration = .seconds(10)
    /// How often an unchanged node status is written. Upstream: `nodeStatusReportFrequency`.
    static let nodeStatusReportFrequency: Duration = .seconds(300)
    /// The shortest grace period for stopping a container. Upstream: `minimumGracePeriodInSeconds`.
    static let minimumGracePeriodSeconds = 2
    static let terminationGracePeriodSeconds = 30
    /// The delay between a pod's final status and the removal of its object. A real kubelet waits for the sync loop and
    /// the PLEG's relist (each runs once a second) and then unmounts the volumes.
    static let cleanUpTime: Duration = .seconds(2)
    /// The delay before a failed write of a pod's status is retried.
    static let statusRetry: Duration = .seconds(10)
    /// How often containers are listed even without an event. Upstream: 300 s in the evented PLEG
    /// and 1 s in the generic PLEG. This kubelet relies on events.
    static let relistPeriod: Duration = .seconds(10)
    /// The time between the removal of all containers of a pod and their next start; no back-off
    /// applies. Upstream: the period of the generic PLEG, which reports the removal.
    static let restartAllPause: Duration = .seconds(1)
    /// How often `/etc/kubernetes/manifests` is read. Upstream: `fileCheckFrequency`.
    static let fileCheckFrequency: Duration = .seconds(20)
    /// How many bytes of unread input or unsent output a remote terminal can buffer.
    static let terminalBytesMax = 65_536
    /// How many bytes a command can write after its client has disconnected. Source: two Linux pipe buffers.
    static let unreadExecBytesMax = 131_072
    /// The highest CPU limit that is written to a container's cgroup, in thousandths of a CPU.
    static let cpuMilliMax = 1 << 40

    /// The longest duration that a client may request, about 68 years. A longer duration would overflow.
    static let secondsMax = 1 << 31
    /// How often free memory and disk space are checked. Upstream: `evictionMonitoringPeriod`.
    static let evictionPeriod: Duration = .seconds(10)
    /// How long a pressure condition stays set after the shortage has ended. Upstream:
    /// `evictionPressureTransitionPeriod`.
    static let pressureTransitionPeriod: Duration = .minutes(5)
    /// Pods with at least this priority are never evicted. Upstream: `SystemCriticalPriority`.
    static let criticalPriority = 2_000_000_000
    /// The memory that a node uses without any container, in bytes.
    static let systemMemoryBytes = 512 << 20
}
