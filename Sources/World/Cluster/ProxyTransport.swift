import Encoding
import API
import PodNetwork
import Simulation

/// The interface that `kubectl proxy`'s port offers to another kubectl, which sends whole messages instead of bytes.
struct ProxyPort: Sendable {
    /// The machine or pod on which the proxy runs.
    let host: String
    let handle: ComponentTransport.APIHandler
}

/// How `kubectl --server=http://localhost:8001` reaches the API server.
struct ProxyTransport: APITransport {
    let network: NetworkNamespace
    let endpoint: PodNetwork.Endpoint
    /// The host name in the URL. The proxy accepts only certain names.
    let host: String

    func send(_ request: APIRequest) async throws(TransportError) -> APIResponse {
        guard let port = (try? network.offer(at: endpoint)) as? ProxyPort else {
            throw .unreachable("dial tcp \(endpoint): connect: connection refused")
        }
        var request = request
        request.headers["Host"] = "\(host):\(endpoint.port)"
        let client = endpoint.address.isLoopback ? nil : network.addresses.first
        request.peer = APIRequest.Peer(address: (client ?? .loopback).description)
        return await TypedWork.serving(TypedWork.current, asProxyOn: port.host) {
            await port.handle(request)
        }
    }
}
