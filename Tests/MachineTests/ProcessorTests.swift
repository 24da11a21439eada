import Simulation
import TestSupport
import Testing

@testable import Machine

@Suite("A node's processors", .contained)
struct ProcessorTests {
    @Test(
        "CPU shares meet the demand where possible, never exceed it, and follow the weights",
        arguments: 1...UInt64(50))
    func shares(seed: UInt64) {
        var random = SeededGenerator(seed: seed)
        let claims = (0..<Int.random(in: 1...8, using: &random)).map { _ in
            (
                demand: Double.random(in: 0...2, using: &random),
                weight: Double.random(in: 2...2000, using: &random)
            )
        }
        let shares = Processors.shares(of: 4, among: claims)
        #expect(abs(shares.reduce(0, +) - min(4, claims.map(\.demand).reduce(0, +))) < 1e-9)
        let level = zip(shares, claims).map { $0 / $1.weight }.max() ?? 0
        for (share, claim) in zip(shares, claims) {
            #expect(abs(share - min(claim.demand, level * claim.weight)) < 1e-9)
        }
    }

    @Test("a CPU limit or a busy neighbour slows long work, but a limit spares a short command")
    func throttling() {
        let simulation = Simulation(seed: 1)
        let processors = Processors(simulation, count: 1)
        let limited = CPUGroup(simulation, on: processors, (request: 100, limit: 250))
        #expect(limited.charge(.milliseconds(20)) == .milliseconds(20))
        #expect(abs(limited.charge(.seconds(1)).inSeconds - 4) < 0.1)
        CPUGroup(simulation, on: processors, (request: 900, limit: 0)).spin(1)
        let small = CPUGroup(simulation, on: processors, (request: 100, limit: 0))
        #expect(abs(small.charge(.seconds(1)).inSeconds - 10) < 0.2)
    }
}
