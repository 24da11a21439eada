import API
import Client
import Cluster
import Simulation
import TestSupport
import Testing

@Suite("The names of CustomResourceDefinitions", .contained)
struct DefinitionNamesTests {
    private static let path = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"

    @Test("a CRD with a conflicting kind is served once the other CRD is deleted")
    func releasedName() throws {
        let cluster = try Cluster(simulation: Simulation(seed: 1), topology: .document)
        try cluster.boot()
        try cluster.simulation.run {
            func served() async throws -> [String?]? {
                try await cluster.simulation.sleep(for: .seconds(1))
                let list = try await cluster.admin.value("GET", "/apis/example.com/v1")
                return list["resources"].array?.map { $0["name"].string }
            }
            let version: Value = [
                "name": "v1", "served": true, "storage": true,
                "schema": ["openAPIV3Schema": ["type": "object"]],
            ]
            for plural in ["shops", "stores"] {
                let spec: Value = [
                    "group": "example.com", "scope": "Cluster", "versions": [version],
                    "names": ["kind": "Shop", "plural": .string(plural)],
                ]
                _ = try await cluster.admin.value(
                    "POST", Self.path,
                    body: ["metadata": ["name": .string(plural + ".example.com")], "spec": spec])
                #expect(try await served() == ["shops"])
            }
            _ = try await cluster.admin.value("DELETE", Self.path + "/shops.example.com")
            #expect(try await served() == ["stores"])
        }
    }
}
