package import Etcd
package import Simulation

/// Where a cluster's etcd stores its data.
package enum ClusterStorage: Sendable {
    /// The data is lost when the process exits.
    case memory
    /// A folder on the real machine, used by the simulated etcd.
    case directory(String)
    /// A real etcd, which the cluster's API server uses instead of its own.
    case external(ExternalStore)
    /// A real Kubernetes cluster. Only the master's shell is simulated, and its kubectl talks to that cluster.
    case real(RealCluster)

    /// Whether the cluster's data outlives the session. A replay cannot rebuild such a cluster.
    package var isKept: Bool {
        if case .memory = self { false } else { true }
    }

    package var real: RealCluster? {
        if case .real(let cluster) = self { cluster } else { nil }
    }

    var directory: String? {
        if case .directory(let path) = self { path } else { nil }
    }
}

/// A real etcd outside this process.
package struct ExternalStore: Sendable {
    /// The address as the user wrote it.
    package var description: String
    /// Locks the etcd, so that no other process runs a cluster on it.
    let claim: @Sendable (Simulation) async throws(ClusterError) -> Void
    /// Creates a client of the etcd for use in a simulation.
    let connect: @Sendable (Simulation) throws(ClusterError) -> any EtcdService

    /// Both closures throw a message for the user on failure. `claim` may be called more than once.
    package init(
        description: String,
        connect: @escaping @Sendable (Simulation) throws(ClusterError) -> any EtcdService,
        claim: @escaping @Sendable (Simulation) async throws(ClusterError) -> Void = {
            (_: Simulation) throws(ClusterError) in
        }
    ) {
        self.description = description
        self.connect = connect
        self.claim = claim
    }
}
