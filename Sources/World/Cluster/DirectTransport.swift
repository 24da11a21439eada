import Encoding
import API
import APIServer
import Simulation

/// Kubarium's own way to a cluster whose control-plane nodes come and go: to whichever API server works, past all
/// faults of the network. Goals use it, so that they judge the cluster and not the way to it.
struct DirectTransport: APITransport {
    /// The server's address in a kubeconfig that takes this way.
    static let url = "https://api.kubarium.invalid"

    let cluster: Cluster
    let chain: [[UInt8]]
    var token: String?

    func send(_ request: APIRequest) async throws(TransportError) -> APIResponse {
        // Like any request it takes time, so that a loop of them lets the cluster go on.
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
