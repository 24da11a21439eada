package import Simulation

/// Describes how an actor or a substitute can replace a running component; see ``ActorRegistry``.
package struct RaceHost: Sendable {
    /// The component's name in moves, such as `replicaset`.
    package let name: String
    /// Whether only one instance can run at a time, as with the kubelet of a node.
    package var isUnique = false
    /// The keys that the built-in instance syncs now, or is about to sync.
    package var dueKeys: @Sendable () -> [History.Subject] = { [] }
    let standby: Standby
    let client: @Sendable () -> KubeClient
    let runInstance: @Sendable () async -> Void

    /// - Parameters:
    ///   - name: The component's name in moves.
    ///   - standby: The switch that stops the built-in instance.
    ///   - client: Returns a client with the component's identity.
    ///   - runInstance: Runs a new instance with caches of its own, until the task is cancelled.
    package init(
        _ name: String, standby: Standby, client: @escaping @Sendable () -> KubeClient,
        runInstance: @escaping @Sendable () async -> Void
    ) {
        self.name = name
        self.standby = standby
        self.client = client
        self.runInstance = runInstance
    }
}
