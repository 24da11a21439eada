import Encoding
import API
import APIServer
import Simulation

/// Sends Kubarium's own requests to any working API server of a stacked control plane, and bypasses
/// all network faults. Goals use it, so that a broken route does not affect their result.
struct DirectTransport: APITransport {
    /// The server URL that selects this transport in a kubeconfig.
    static let url = "https://api.kubarium.invalid"

    let cluster: Cluster
    let chain: [[UInt8]]
    var token: String?

    func send(_ request: APIRequest) async throws(TransportError) -> APIResponse {
        // The request must take time, or a loop of requests would stop the simulation's clock.
        do { try await cluster.simulation.sleep(for: .microseconds(100)) } catch {
            throw .cancelled
        }
        guard let server = cluster.apiServer else { throw .unreachable("no API server is running") }
        var request = request
        request.peer = APIRequest.Peer(certificateChain: chain, address: "127.0.0.1")
        if let token, !token.isEmpty { request.headers["Authorization"] = "Bearer " + token }
        return await server.handle(request)
    }
}
