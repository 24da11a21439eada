import API
import Client
import Simulation
import TestSupport
import Testing

@testable import ControllerManager

@Suite("ResourceClaims", .contained)
struct ResourceClaimTests {
    private static let template: Value = [
        "apiVersion": "resource.k8s.io/v1", "kind": "ResourceClaimTemplate",
        "metadata": ["name": "card", "namespace": "default"],
        "spec": [
            "spec": [
                "devices": [
                    "requests": [["name": "card", "exactly": ["deviceClassName": "card"]]]
                ]
            ]
        ],
    ]

    private static func deployment(_ cluster: TestCluster) -> Deployment {
        var deployment = cluster.deployment("render", replicas: 2)
        deployment.value["spec"]["template"]["spec"]["resourceClaims"] = [
            ["name": "gpu", "resourceClaimTemplateName": "card"]
        ]
        return deployment
    }

    @Test("each pod gets a claim and a device; the next pod waits until a device is released")
    func templates() throws {
        let cluster = try TestCluster()
        try cluster.run { cluster in
            var kind = DeviceClass(name: "card")
            kind.value["spec"] = [
                "selectors": [["cel": ["expression": "device.driver == 'gpu.example.com'"]]]
            ]
            try await cluster.admin.create(kind)
            var slice = ResourceSlice(name: "node-2")
            slice.value["spec"] = [
                "driver": "gpu.example.com", "nodeName": "node-2",
                "pool": ["name": "node-2", "generation": 1, "resourceSliceCount": 1],
                "devices": [["name": "card-0"]],
            ]
            try await cluster.admin.create(slice)
            try await cluster.admin.create(ResourceClaimTemplate(Self.template))
            try await cluster.admin.create(Self.deployment(cluster))
            func running() async throws -> [Pod] { try await cluster.pods().filter(\.isReady) }
            #expect(try await cluster.eventually { try await running().count == 1 })
            let first = try #require(try await running().first)
            #expect(first.spec.nodeName == "node-2")
            let claim: ResourceClaim = try await cluster.admin.get(
                namespace: "default", name: try #require(first.resourceClaims.first?.claim))
            #expect(claim.reservedFor.map(\.name) == [first.metadata.name])
            #expect(claim.allocation?["devices"]["results"].array?.first["device"] == "card-0")
            let other = try #require(
                try await cluster.pods().first { $0.metadata.name != first.metadata.name })
            #expect(
                other.status[condition: "PodScheduled"]?.message?
                    .contains("cannot allocate all claims") ?? false)

            try await cluster.admin.delete(
                Pod.self, namespace: "default", name: first.metadata.name)
            #expect(
                try await cluster.eventually {
                    let names = try await running().map(\.metadata.name)
                    return !names.isEmpty && names != [first.metadata.name]
                })
        }
        #expect(cluster.refusals == [])
    }
}
