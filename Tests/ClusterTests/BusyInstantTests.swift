import API
import Client
import Simulation
import TestSupport
import Testing

@testable import Cluster

@Suite("busy instants", .contained)
struct BusyInstantTests {
    @Test("booting and creating 100 pods at once stays far below the limit for endless work")
    func honestWork() throws {
        let cluster = try Cluster(simulation: Simulation(seed: 3), topology: Topology(nodeCount: 6))
        try cluster.boot()
        try cluster.simulation.run {
            let labels: Value = ["app": "many"]
            _ = try await cluster.admin.value(
                "POST", "/apis/apps/v1/namespaces/default/deployments",
                body: [
                    "apiVersion": "apps/v1", "kind": "Deployment", "metadata": ["name": "many"],
                    "spec": [
                        "replicas": 100, "selector": ["matchLabels": labels],
                        "template": [
                            "metadata": ["labels": labels],
                            "spec": ["containers": [["name": "main", "image": "nginx"]]],
                        ],
                    ],
                ])
            try await cluster.simulation.sleep(for: .seconds(20))
        }
        let busiest = cluster.simulation.jobsOfBusiestInstant
        #expect(busiest < 100_000, "\(busiest) jobs")
    }
}
