package import API
package import Simulation

/// A namespace of a real Kubernetes cluster, which a lab uses instead of a simulated cluster.
package struct RealCluster: Sendable {
    /// The server's URL.
    package let server: String
    package let namespace: String
    /// The server's `gitVersion`.
    package let version: String
    let wallClock: @Sendable () -> SimulatedInstant
    /// Creates a transport to the server. The transport adds the credentials, so the session never sees them.
    let connect: @Sendable (Simulation) -> any APITransport

    package init(
        server: String, namespace: String, version: String,
        wallClock: @escaping @Sendable () -> SimulatedInstant,
        connect: @escaping @Sendable (Simulation) -> any APITransport
    ) {
        self.server = server
        self.namespace = namespace
        self.version = version
        self.wallClock = wallClock
        self.connect = connect
    }

    /// The kubeconfig for kubectl on the master. It names the server and the namespace.
    var kubeconfig: String {
        YAMLWriter.write(
            [
                "apiVersion": "v1", "kind": "Config", "current-context": "real",
                "clusters": [["name": "real", "cluster": ["server": .string(server)]]],
                "contexts": [
                    [
                        "name": "real",
                        "context": ["cluster": "real", "namespace": .string(namespace)],
                    ]
                ],
            ], sortedKeys: true)
    }
}
