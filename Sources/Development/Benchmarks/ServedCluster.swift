import Cluster
import Dispatch
import Gateway
import NIOCore
import NIOPosix
import PKI
import Simulation

/// A booted cluster behind the gateway. A separate thread drives the cluster, as in `kubarium serve`.
final class ServedCluster: Sendable {
    private let listener: GatewayListener
    private let authority: String
    private let admin: Identity
    /// All clients share a thread, so that the server has the other core.
    private let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    /// The path of a pod that exists as soon as the cluster has booted.
    let pod: String

    private init(_ cluster: Cluster, _ listener: GatewayListener, _ admin: Identity) {
        self.listener = listener
        self.admin = admin
        authority = cluster.pki.authority.certificatePEM
        pod = "/api/v1/namespaces/kube-system/pods/etcd-\(cluster.topology.controlPlane.name)"
    }

    /// Runs `body` while a cluster is served.
    ///
    /// - Throws: Any error from booting the cluster, from a socket or from `body`.
    static func with<Result>(_ body: (ServedCluster) throws -> Result) throws -> Result {
        // TLS clients check a certificate's validity against their own clock.
        let simulation = Simulation(
            seed: 1, start: RealTimeDriver.wallClock.advanced(by: .minutes(-2)),
            hasRealSecrets: true)
        let cluster = try Cluster(simulation: simulation)
        try cluster.boot()
        simulation.advance(to: RealTimeDriver.wallClock)
        let driver = RealTimeDriver(simulation)
        guard let admin = cluster.pki.client("admin"), let server = cluster.pki.apiServer else {
            throw ClusterError("the cluster has no certificates")
        }
        let listener = try GatewayListener(
            simulation: simulation, driver: driver,
            identity: server, port: 0
        ) { cluster.apiHandler }
        defer { listener.close() }
        let stopped = DispatchSemaphore(value: 0)
        DispatchQueue.global().async {
            driver.run()
            stopped.signal()
        }
        defer {
            driver.stop()
            stopped.wait()
        }
        let served = ServedCluster(cluster, listener, admin)
        defer { try? served.group.syncShutdownGracefully() }
        return try body(served)
    }

    /// Opens a new connection as the administrator.
    ///
    /// - Throws: A TLS error or a socket error.
    func connect() throws -> KeepAliveClient {
        try KeepAliveClient(
            port: listener.port, authorityPEM: authority, identity: admin, group: group)
    }
}
