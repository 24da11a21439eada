package import API
import Encoding
import PodNetwork

/// The client through which the kubelet and a driver's sidecars call a Container Storage Interface (CSI) driver.
///
/// Differs: CSI calls are JSON over HTTP on a loopback port, not gRPC on a Unix socket.
package struct CSIClient: Sendable {
    private let address: String
    private let web: WebClient

    /// A client of the driver at `address`, which is `HOST:PORT`.
    package init(_ address: String, _ web: WebClient) {
        self.address = address
        self.web = web
    }

    /// Calls `method`, such as `Controller/CreateVolume`.
    ///
    /// - Throws: The error as gRPC prints it.
    @discardableResult
    package func call(_ method: String, _ request: Value = [:]) async throws(Status) -> Value {
        let response: HTTPResponse
        do {
            response = try await web.send(
                "POST", "http://\(address)/csi.v1.\(method)", headers: HTTPHeaders(),
                body: JSONWriter.compact(request))
        } catch { throw .serviceUnavailable("rpc error: code = Unavailable desc = \(error)") }
        guard response.status == 200, let answer = try? JSONParser.parse(response.body) else {
            throw .serviceUnavailable("rpc error: " + text(response.body))
        }
        return answer
    }
}
