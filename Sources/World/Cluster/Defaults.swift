import Simulation

/// Limits and timeouts of this module.
enum Defaults {
    /// How long the certificates of the simulated Internet are valid. This equals the lifetime of their CA.
    static let publicLifetime: Duration = .hours(24 * 3650)
    /// How much simulated time a new cluster may take to start.
    static let bootLimit: Duration = .minutes(10)
    /// How often the state of a starting cluster is checked.
    static let bootPoll: Duration = .milliseconds(500)
    /// How long a component waits for a connection before it gives up.
    ///
    /// Upstream: kubernetes client-go/transport/cache.go, the dialer's timeout.
    static let dialTimeout: Duration = .seconds(30)
    /// How long a machine takes to reboot. For a restored cluster, the reboot starts at the last
    /// time recorded in the data directory.
    static let rebootTime: Duration = .seconds(30)
    /// How long a restored cluster waits for its pods.
    static let recallLimit: Duration = .seconds(60)
    /// The block size in bytes. A data folder stores files in blocks, and writes only the blocks that change.
    static let keptBlockBytes = 32 << 10
    /// The directory of the master that `--workspace` mirrors.
    static let home = "/root"
    /// How long pods survive on a node whose kubelet and runtime use different cgroup drivers.
    static let cgroupConflictPeriod: Duration = .seconds(100)
    /// The least time between two attempts of a kubelet to renew its certificate.
    static let rotationPause: Duration = .minutes(1)
    /// How long a starting API server tries to reach etcd. Source: apiserver storagebackend `dialTimeout`.
    static let etcdDialTimeout: Duration = .seconds(20)
    /// How long an API server waits for etcd during one request.
    static let requestLimit: Duration = .minutes(1)
    /// The maximum number of nodes that get a pod CIDR.
    static let podRangesMax = 1024
    /// How often a cluster on a real etcd saves its current time in that etcd.
    static let worldRecordInterval: Duration = .minutes(1)
}
