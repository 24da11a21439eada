import API
import Encoding
import Simulation
import TestSupport
import Testing

@testable import APIServer

@Suite("Unscheduled pods, bindings and evictions", .contained)
struct PodPlacementTests {
    private static let pods = "/api/v1/namespaces/default/pods"
    private static let pod: Value = [
        "metadata": ["name": "p"], "spec": ["containers": [["name": "c", "image": "i"]]],
    ]

    private static func binding(_ target: Value, uid: String = "") -> Value {
        ["metadata": ["name": "p", "uid": .string(uid), "labels": ["a": "b"]], "target": target]
    }

    @Test(
        "an unscheduled pod has no log, and an invalid query is rejected before the pod lookup"
    )
    func log() throws {
        try TestServer().run { server in
            try await server.create(Self.pods, Self.pod)
            let silent = await server.send("GET", Self.pods + "/p/log")
            #expect(silent.status == 204)
            #expect(silent.headers["Content-Type"] == nil)
            for (query, code, message) in [
                (
                    "tailLines=-1", 422,
                    "tailLines: Invalid value: -1: must be greater than or equal to 0"
                ),
                (
                    "sinceSeconds=1&sinceTime=2020-01-01T00:00:00Z", 422,
                    "[]: Forbidden: at most one of `sinceTime` or `sinceSeconds` may be specified"
                ),
                (
                    "sinceTime=x", 400,
                    #"parsing time "x" as "2006-01-02T15:04:05Z07:00": cannot parse "x" as "2006""#
                ),
            ] {
                let refused = try await server.failure("GET", Self.pods + "/none/log?" + query)
                #expect(refused?.code == code)
                #expect(refused?.message.hasSuffix(message) == true)
            }
        }
    }

    @Test("a binding applies only to the pod with its uid, and must name a node")
    func binding() throws {
        try TestServer().run { server in
            try await server.create(Self.pods, Self.pod)
            for (body, code, message) in [
                (Self.binding([:]), 500, "target.name: Required value"),
                (
                    Self.binding(["kind": "Pod", "name": "n"]), 500,
                    #"target.kind: Unsupported value: "Pod": supported values: "Node", "<empty>""#
                ),
                (
                    Self.binding(["name": "n"], uid: "other"), 409,
                    "Precondition failed: UID in precondition: other, UID in object meta: "
                ),
            ] {
                let refused = try await server.failure("POST", Self.pods + "/p/binding", body)
                #expect(refused?.code == code)
                #expect(refused?.message.contains(message) == true)
            }
            #expect(try await server.get(Self.pods + "/p")["spec"]["nodeName"] == nil)
        }
    }

    @Test("a pod has the labels of its binding, and the zone and region of its node")
    func topology() throws {
        try TestServer().run { server in
            let zone = "topology.kubernetes.io/zone"
            let labels: Value = ["topology.kubernetes.io/zone": "z", "kubernetes.io/os": "linux"]
            try await server.create(
                "/api/v1/nodes", ["metadata": ["name": "n", "labels": labels]])
            try await server.create(Self.pods, Self.pod)
            try await server.create(Self.pods + "/p/binding", Self.binding(["name": "n"]))
            let bound = try await server.get(Self.pods + "/p")
            #expect(bound["metadata"]["labels"] == ["a": "b", "topology.kubernetes.io/zone": "z"])
            var placed = Self.pod
            placed["metadata"] = ["name": "q", "labels": ["topology.kubernetes.io/zone": "mine"]]
            placed["spec"]["nodeName"] = "n"
            let created = try await server.create(Self.pods, placed)
            #expect(created["metadata"]["labels"][zone].string == "z")
        }
    }

    @Test("a watcher sees why an evicted pod is deleted")
    func eviction() throws {
        try TestServer().run { server in
            try await server.create(Self.pods, Self.pod)
            try await server.create(Self.pods + "/p/binding", Self.binding(["name": "n"]))
            try await server.create(
                Self.pods + "/p/eviction",
                ["apiVersion": "policy/v1beta1", "kind": "Eviction", "metadata": ["name": "p"]])
            let going = try await server.get(Self.pods + "/p")
            #expect(going["metadata"]["deletionTimestamp"] != nil)
            #expect(
                Pod(going).status[condition: "DisruptionTarget"]?.reason == "EvictionByEvictionAPI")
        }
    }
}
