package import Cluster
import Dispatch
import Foundation
import PKI
import Synchronization

/// `kubarium serve`: a cluster on real sockets, driven at the pace of the wall clock.
///
/// The cluster's simulation should start at about `RealTimeDriver.wallClock`: clients judge the
/// server's certificate by their own clock.
package struct GatewayServer: Sendable {
    private let cluster: Cluster

    package init(cluster: Cluster) { self.cluster = cluster }

    /// Checks that `run` will be able to serve. Call it before starting a cluster.
    ///
    /// - Throws: `GatewayError` if the port is busy or the file is not a kubeconfig.
    package static func check(port: Int, kubeconfigPath: String?) throws(GatewayError) {
        if let problem = LoopbackPort.problem(port) { throw problem }
        try kubeconfigPath.map(KubeconfigFile.init)?.check()
    }

    /// Serves the booted cluster until SIGINT or SIGTERM, on this thread; returns the exit code. A
    /// second signal ends the process at once.
    ///
    /// `announce` gets one line, without a newline, when the server is ready and when the clock falls behind.
    /// An administrator's credentials are added to the file `kubeconfigPath`, readable by its owner only.
    ///
    /// - Throws: `GatewayError` if the port is busy or the file cannot be written.
    package func run(
        port: Int, kubeconfigPath: String?, keys: SocketPKI, announce: @escaping (String) -> Void
    ) throws(GatewayError) -> Int32 {
        try Self.check(port: port, kubeconfigPath: kubeconfigPath)
        signal(SIGPIPE, SIG_IGN)
        let cluster = cluster
        let driver = RealTimeDriver(cluster.simulation)
        cluster.webhooks.outsideTransport = LoopbackWebhooks(cluster.simulation, driver: driver)
        let listener = try GatewayListener(
            simulation: cluster.simulation, driver: driver, identity: keys.apiServer,
            port: port,
            authorities: ClientAuthorities(
                named: keys.clientAuthorities, intermediates: [keys.authority.bridge])
        ) { cluster.apiHandler }
        defer { listener.close() }
        let server = "https://127.0.0.1:\(listener.port)"
        var line = "kubarium: serving \(server)"
        var added: (file: KubeconfigFile, context: String)?
        // Keep the kubeconfig entries, because a stored cluster can be served on the same port again.
        defer { added.map { $0.file.withdrawOrWarn($0.context, isDead: false) } }
        if let kubeconfigPath {
            let file = KubeconfigFile(path: kubeconfigPath)
            let context = try file.add(
                KubeconfigFile.Entry(
                    port: listener.port, hasFixedPort: port != 0, authority: keys.authority,
                    admin: keys.admin))
            line += ", kubeconfig \(kubeconfigPath)"
            if let context { line += ", context \(context)" }
            added = (file, context ?? KubeconfigFile.usualContext)
        }
        let isEnding = Atomic<Bool>(false)
        let interrupts = ([SIGINT] + Signals.ending).map { number in
            Signals.source(for: number) {
                if isEnding.exchange(true, ordering: .relaxed) { _exit(128 + number) }
                listener.endStreams(driver.stop)
                // Stop after a timeout, in case the cluster is too busy to end the streams.
                DispatchQueue.global().asyncAfter(
                    deadline: .now() + .milliseconds(Defaults.farewellMillis)
                ) { driver.stop() }
            }
        }
        defer {
            for interrupt in interrupts { interrupt.cancel() }
            // A second signal ends the process immediately.
            for number in [SIGINT, SIGTERM] { signal(number, SIG_DFL) }
        }
        announce(line)
        driver.run(onSlow: {
            announce(
                "kubarium: the cluster is too busy for this machine, so its clock runs slower than yours; it catches up once you delete the pods that never wait"
            )
        })
        return 0
    }
}
