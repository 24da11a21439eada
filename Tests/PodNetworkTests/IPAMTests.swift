import Encoding
import Simulation
import TestSupport
import Testing

@testable import PodNetwork

@Suite("IPAM", .contained)
struct IPAMTests {
    @Test("a node whose block is full takes the next unassigned block")
    func furtherBlocks() {
        let simulation = Simulation(seed: 1)
        let ipam = IPAM(simulation, pool: IPv4Block(IPv4Address(10, 244, 0, 0), prefixLength: 24))
        ipam.assign(IPv4Block(IPv4Address(10, 244, 0, 0), prefixLength: 26), to: "a")
        ipam.assign(IPv4Block(IPv4Address(10, 244, 0, 128), prefixLength: 26), to: "b")
        var given = (0..<65).compactMap { _ in ipam.allocate(on: "a") }
        #expect(given.first == IPv4Address(10, 244, 0, 1))
        #expect(given.last == IPv4Address(10, 244, 0, 64))
        given += (0..<191).compactMap { _ in ipam.allocate(on: "a") }
        // All addresses except the 64 of the other node.
        #expect(Set(given).count == 192)
        #expect(ipam.allocate(on: "a") == nil)
        ipam.release(IPv4Address(10, 244, 0, 70))
        #expect(ipam.allocate(on: "a") == IPv4Address(10, 244, 0, 70))
    }
}
