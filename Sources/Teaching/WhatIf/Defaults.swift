import Simulation

/// The sizes, times and limits that `kubarium what-if` uses.
enum Defaults {
    /// The CPUs of each simulated node. Nodes are large, so that resource requests rarely affect a
    /// result.
    static let cpus = 64
    /// The memory of each simulated node, in GiB.
    static let memory = 256
    /// The maximum number of pods on one node. This is the default of the kubelet's `maxPods`.
    static let podsPerNode = 110
    /// How many seconds the preStop hook in a suggested patch waits. This is longer than kube-proxy
    /// needs to remove the pod, and far shorter than the default grace period.
    static let preStopSeconds = 5
    /// Kubernetes' default for a pod's `terminationGracePeriodSeconds`.
    static let gracePeriodSeconds = 30
    /// A rollout or drain is considered stuck if no pod changes for this long. This is the default
    /// of a Deployment's `progressDeadlineSeconds`.
    static let patience: Duration = .minutes(10)
    /// A Service is considered recovered once it has had no outage for this long.
    static let calm: Duration = .seconds(5)
    /// How long a rollout of a broken image is observed.
    static let badReleaseTime: Duration = .minutes(1)
    /// How long a drained node stays cordoned.
    static let maintenanceTime: Duration = .minutes(1)
    /// The shortest time for which the cluster is observed after a node is powered off. Kubernetes
    /// notices the loss within this time.
    static let nodeLossTime: Duration = .seconds(90)
    /// The maximum number of rounds of adding patches and measuring again. Fixing one problem can reveal another.
    static let rounds = 4
    /// The maximum processor time for simulating one event, in seconds.
    static let trialSeconds = 300
    /// The maximum number of input files that `what-if` reads.
    static let files = 2000
    /// The largest total size of the input files, in bytes.
    static let bytes = 16 << 20
}
