import API
import Encoding
import PodNetwork
import Simulation

/// The HTTPS port on which the API server, a kubelet or another component serves clients in pods
/// and on hosts, over the simulated network.
///
/// The listener carries bytes between connections and the server's pipeline, as the gateway does for
/// real sockets. Components of the cluster use `ComponentTransport` or `KubeletDirectory` instead.
struct APIListener: Sendable {
    private let simulation: Simulation
    /// Returns the DER certificates, leaf first. It is called at each handshake.
    private let certificateChain: @Sendable () -> [[UInt8]]

    init(_ simulation: Simulation, certificateChain: @escaping @Sendable () -> [[UInt8]]) {
        self.simulation = simulation
        self.certificateChain = certificateChain
    }

    /// Serves until the task is cancelled.
    func serve(_ listener: Listener, _ handle: @escaping ComponentTransport.APIHandler) async {
        await withDiscardingTaskGroup { group in
            while let connection = try? await listener.accept() {
                group.addTask { await serve(connection, handle) }
            }
            listener.close()
            group.cancelAll()
        }
    }

    private func serve(
        _ connection: Connection,
        _ handle: ComponentTransport.APIHandler
    ) async {
        defer { connection.close() }
        let session: TLSSession
        do {
            session = try await connection.acceptTLS(
                TLSServerOptions(
                    certificateChain: certificateChain(), requestsClientCertificate: true))
        } catch {
            guard error == .notTLS else { return }
            // Go's net/http sends exactly this response to plain HTTP on a TLS port.
            try? await connection.write(
                "HTTP/1.0 400 Bad Request\r\n\r\n"
                    + "Client sent an HTTP request to an HTTPS server.\n")
            return
        }
        let peer = APIRequest.Peer(
            certificateChain: session.peerCertificateChain,
            address: connection.remote.address.description)
        await TypedWork.serving(connection.opener) {
            await HTTPConversation(simulation: simulation).run(connection, from: peer, handle)
        }
    }
}
