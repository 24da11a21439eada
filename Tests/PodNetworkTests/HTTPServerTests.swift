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

    @Test("a running server frees each connection that has ended")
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

    @Test("header values are trimmed, and a line may end without CR")
    func fields() throws {
        let simulation = Simulation(seed: 1)
        func read(_ head: String) throws -> [String] {
            let reader = HTTP1.Reader(simulation, FixedSource(simulation, Array(head.utf8)))
            let request = try simulation.run { try await HTTP1.readRequest(from: reader) }
            return request?.headers.fields.map { "\($0.name)=\($0.value)" } ?? []
        }
        #expect(
            try read("GET  / HTTP/1.1\r\nHost: \t a:80 \r\nEmpty: \nName:茶 叶\r\n\r\n")
                == ["Host=a:80", "Empty=", "Name=茶 叶"])
        #expect(throws: HTTPError.self) { try read("GET / HTTP/1.1\r\nno colon\r\n\r\n") }
    }
}
