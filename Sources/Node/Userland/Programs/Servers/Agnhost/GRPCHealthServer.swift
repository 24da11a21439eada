import Encoding
import Machine
package import PodNetwork
import Simulation

/// `agnhost grpc-health-checking`: a server that answers gRPC health checks.
///
/// After a request to `/make-not-serving` on its HTTP port, the server reports NOT_SERVING.
struct GRPCHealthServer: Sendable {
    private let server: AgnhostServer
    private let flags: AgnhostFlags
    private let isServing: Confined<Bool>

    init(_ process: Process, _ flags: AgnhostFlags) {
        server = AgnhostServer(process)
        self.flags = flags
        isServing = Confined(process.simulation, true)
    }

    func run() async -> Int32 {
        await withTaskGroup(of: Void.self) { group in
            group.addTask {
                _ = await server.serve(on: flags.number("port", 5000)) { [isServing] request, _ in
                    GRPCHealth.answer(request, isServing: isServing.value)
                }
            }
            group.addTask {
                _ = await server.serve(on: flags.number("http-port", 8080)) {
                    [isServing] request, _ in
                    guard request.path == "/make-not-serving" else { return .notFound }
                    isServing.value = false
                    return .text("")
                }
            }
        }
        return AgnhostServer.ended
    }
}

/// The health check of `grpc.health.v1.Health`. Probes call no other method of that service.
///
/// Differs: gRPC health checks use HTTP/1.1, like all HTTP on the simulated network; the messages
/// are the real ones.
/// Source: grpc `doc/health-checking.md`, `doc/PROTOCOL-HTTP2.md` (length-prefixed messages).
package enum GRPCHealth {
    package static let path = "/grpc.health.v1.Health/Check"

    /// Builds a health check request for `service`. An empty `service` checks the whole server.
    package static func request(service: String) -> HTTPRequest {
        var message: [UInt8] = []
        let name = service.bytes
        // Protobuf field 1 is a string. Names are far shorter than 127 bytes, so one length byte is enough.
        if !name.isEmpty { message = [0x0a, UInt8(min(name.count, 127))] + name.prefix(127) }
        return HTTPRequest(
            method: "POST", target: path,
            headers: HTTPHeaders([("Content-Type", "application/grpc")]), body: framed(message))
    }

    static func answer(_ request: HTTPRequest, isServing: Bool) -> HTTPResponse {
        guard request.target == path else { return .notFound }
        // Protobuf field 1 is a number: 1 is SERVING, and 2 is NOT_SERVING.
        return HTTPResponse(
            status: 200,
            headers: HTTPHeaders([("Content-Type", "application/grpc"), ("Grpc-Status", "0")]),
            body: framed([0x08, isServing ? 1 : 2]))
    }

    /// The reported status (1 is SERVING); nil if this is not a health check response.
    package static func status(in response: HTTPResponse) -> Int? {
        guard response.headers["Grpc-Status"] == "0", response.body.count == 7,
            response.body[5] == 0x08
        else { return nil }
        return Int(response.body[6])
    }

    private static func framed(_ message: [UInt8]) -> [UInt8] {
        [0, 0, 0, 0, UInt8(message.count)] + message
    }
}
