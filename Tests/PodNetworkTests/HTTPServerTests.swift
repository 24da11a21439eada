import Encoding
import Simulation
import TestSupport
import Testing

@testable import PodNetwork

@Suite("HTTPServer", .contained)
struct HTTPServerTests {
    private struct Served {
        weak let connection: Connection?
    }

    @Test("a server that goes on running frees each connection that has ended")
    func endedConnections() throws {
        let simulation = Simulation(seed: 1)
        let host = SimulatedNetwork(simulation).makeHost("a", addresses: [IPv4Address(10, 0, 0, 2)])
        let served = Confined(simulation, [Served]())
        let server = HTTPServer(simulation) { _, connection in
            served.value.append(Served(connection: connection))
            return HTTPResponse(status: 200)
        }
        let listener = try host.listen(80)
        simulation.spawn("server") { await server.serve(listener) }
        simulation.spawn("client") {
            for _ in 0..<20 {
                guard let connection = try? await host.connect(to: Endpoint(.loopback, 80))
                else { return }
                try? await HTTP1.writeRequest(
                    HTTPRequest(method: "GET", target: "/"), to: connection)
                _ = try? await HTTP1.readResponseHead(from: HTTP1.Reader(simulation, connection))
                connection.close()
            }
        }
        simulation.advance(to: simulation.now.advanced(by: .seconds(60)))
        #expect(served.value.count == 20)
        #expect(served.value.count { $0.connection != nil } == 0)
    }
}
