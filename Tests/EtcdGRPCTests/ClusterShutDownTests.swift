import Cluster
import EtcdGRPC
import RealEtcd
import Simulation
import TestSupport
import Testing

@Suite("A cluster on an etcd outside its process", .contained)
struct ClusterShutDownTests {
    @Test("a cluster on an external etcd warns about unsaved state, and shuts down all its tasks")
    func shutDown() async throws {
        try await onOwnThread {
            let keys = try EtcdKeys()
            let own = try OwnEtcd(keys)
            defer { withExtendedLifetime(own) {} }
            let address = try EtcdAddress("https://127.0.0.1:\(own.port)")
            let credentials = try keys.credentials()
            let store = ExternalStore(description: "test") { simulation throws(ClusterError) in
                do {
                    return try RemoteEtcd(
                        simulation: simulation, addresses: [address], credentials: credentials)
                } catch { throw ClusterError("\(error)") }
            }
            let cluster = try Cluster(
                simulation: Simulation(seed: 1), topology: Topology(nodeCount: 0),
                storage: .external(store))
            try cluster.boot()
            #expect(cluster.startNotes.map { $0.hasPrefix("--store keeps only") } == [true])
            cluster.shutDown()
            #expect(cluster.simulation.taskCount == 0)
        }
    }
}
