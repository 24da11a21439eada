/// Limits and durations of the container runtime.
enum Defaults {
    /// How long containerd takes to create a sandbox and its namespaces.
    static let sandboxStartTime: Duration = .milliseconds(180)
    /// How long containerd takes to tear down a sandbox and its network.
    static let sandboxStopTime: Duration = .seconds(1)
    /// How long containerd takes to start a created container.
    static let containerStartTime: Duration = .milliseconds(60)
    /// The period over which a CPU limit is enforced, in microseconds. Source: the kubelet's default
    /// `cpuCFSQuotaPeriod`, 100ms.
    static let quotaPeriod = 100_000
    /// The smallest CPU quota per period, in microseconds. Upstream: `minQuotaPeriod`.
    static let quotaMin = 1000
    /// How long a registry takes to send its first byte.
    static let registryLatency: Duration = .milliseconds(900)
    /// The download speed of an image pull, in bytes per second.
    static let registryBandwidth = 24 << 20
    /// The size in bytes at which a container's log starts to drop its oldest entries.
    /// Source: kubelet's default `containerLogMaxSize`, 10Mi.
    static let logSizeMaxBytes = 10 << 20

    /// The longest termination message. Upstream: `MaxContainerTerminationMessageLength`.
    static let terminationMessageBytes = 4096
    /// The maximum number of log lines that are used in place of a missing termination message. Upstream:
    /// `MaxContainerTerminationMessageLogLines`.
    static let terminationLogLines = 80
    /// Upstream: `MaxContainerTerminationMessageLogLength`.
    static let terminationLogBytes = 2048
    /// The size of a pod's `/dev/shm`, in bytes. Source: containerd's `defaultShmSize`.
    static let sharedMemoryBytes = 64 << 20
}
