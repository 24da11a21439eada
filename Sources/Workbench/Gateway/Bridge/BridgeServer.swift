package import Cluster
import Foundation
import PKI
import Simulation

/// A session's `ClientBridge` on a real socket: `--kubeconfig` of the prompt and of `run`.
///
/// ```
///   sockets ─▶ GatewayListener ─▶ BridgeCalls ── inputs ──▶ the session's thread
///              a simulation of its own, at the wall's pace
/// ```
/// The gateway waits for clients in real time. It uses a separate, empty simulation for that, so
/// that the session's simulation depends only on the inputs.
package struct BridgeServer {
    package let bridge: any ClientBridge
    /// `https://127.0.0.1:PORT`.
    package let server: String
    /// The name of the bridge's context in the kubeconfig.
    package let context: String
    private let listener: GatewayListener
    private let hasStopped = DispatchSemaphore(value: 0)
    /// A closure that restores the user's kubeconfig context, then calls the closure passed to it. A second caller
    /// waits for the first, so that the process does not exit while the file is locked.
    private let withdraw: @Sendable (() -> Void) -> Void
    /// Signal handlers that restore the user's context before the process exits.
    private let signals: [any DispatchSourceSignal]

    /// Listens on a free port of 127.0.0.1. Adds credentials, valid only for this run, to the kubeconfig at `path`.
    ///
    /// - Throws: If the file is not a kubeconfig, or cannot be written.
    package init(kubeconfig path: String) throws(GatewayError) {
        let file = KubeconfigFile(path: path)
        try file.check()
        signal(SIGPIPE, SIG_IGN)
        let simulation = Simulation(seed: 0, start: RealTimeDriver.wallClock, hasRealSecrets: true)
        let authority: SocketAuthority
        let identity: Identity
        let admin: Identity
        do throws(PKIError) {
            authority = try SocketAuthority(
                beside: CertificateAuthority(
                    commonName: "kubernetes", simulation: simulation),
                clientsNow: simulation.now)
            identity = try authority.issue(
                commonName: "kube-apiserver", names: ["localhost"], addresses: ["127.0.0.1"],
                for: .server)
            admin = try authority.issue(commonName: "kubarium", for: .client)
        } catch { throw GatewayError(error.description) }
        let driver = RealTimeDriver(simulation)
        let calls = BridgeCalls(simulation, driver, admitting: admin.chain[0])
        listener = try GatewayListener(
            simulation: simulation, driver: driver, identity: identity, port: 0,
            authorities: ClientAuthorities(named: [authority.certificate])
        ) { calls.answer }
        bridge = calls
        server = "https://127.0.0.1:\(listener.port)"
        do {
            context =
                try file.add(
                    KubeconfigFile.Entry(
                        port: listener.port, hasFixedPort: false, authority: authority,
                        admin: admin,
                        isOfSession: true)) ?? ""
        } catch {
            listener.close()
            throw error
        }
        let turns = DispatchQueue(label: "kubeconfig")
        withdraw = { [context] then in
            turns.sync {
                file.withdrawOrWarn(context, isDead: true)
                then()
            }
        }
        signals = Signals.ending.map { [withdraw] number in
            Signals.source(for: number) { withdraw { _exit(128 + number) } }
        }
        Thread.detachNewThread { [hasStopped] in
            driver.run()
            hasStopped.signal()
        }
    }

    /// Restores the user's context, ends the watches cleanly, and closes the socket.
    package func close() {
        withdraw { for source in signals { source.cancel() } }
        listener.endStreams(listener.driver.stop)
        _ = hasStopped.wait(timeout: .now() + .milliseconds(2 * Defaults.farewellMillis))
        listener.driver.stop()
        listener.close()
    }
}
