import ManifestFuzz
import PKI
import Simulation
import TestSupport
import Testing

@testable import Cluster

@Suite("odd manifests", .contained)
struct ManifestFuzzTests {
    @Test("a cluster stays healthy with random unusual manifests", arguments: [1, 2] as [UInt64])
    func fuzz(seed: UInt64) throws {
        let cluster = try Cluster(simulation: Simulation(seed: seed))
        try cluster.boot()
        let admin = try #require(cluster.pki.client("admin"))
        let handle = try #require(cluster.apiHandler)
        let simulation = cluster.simulation
        let run = try simulation.run {
            var run = ManifestRun()
            try await run.run(
                seed: seed, count: 30, afterwards: .seconds(20), certificateChain: admin.chain,
                simulation, handle)
            return run
        }
        #expect(run.complaints.isEmpty, "\(run.complaints.joined(separator: "\n"))")
        // Most manifests are unusual but valid.
        #expect(run.answers[201, default: 0] > run.answers[422, default: 0], "\(run.answers)")
    }
}
