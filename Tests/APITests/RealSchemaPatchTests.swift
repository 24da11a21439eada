import TestSupport
import Testing

@testable import API

/// Applies patches recorded from Kubernetes 1.36, using the real API schema.
@Suite("Patches of real kinds", .contained)
struct RealSchemaPatchTests {
    private let deployment = GroupVersionKind(apiVersion: "apps/v1", kind: "Deployment")
    private let service = GroupVersionKind(apiVersion: "v1", kind: "Service")

    private func apply(_ patch: Value, to object: Value, _ kind: GroupVersionKind) throws -> Value {
        let patch = try Patch(mediaType: MediaType.strategicMergePatch, body: patch)
        return try patch.apply(to: object, type: Schema.shared.type(of: kind), in: Schema.shared)
    }

    @Test("a patch inserts a new container first, and deletes a container by name")
    func containers() throws {
        func object(_ containers: Value) -> Value {
            ["spec": ["template": ["spec": ["containers": containers]]]]
        }
        let side: Value = ["name": "side", "image": "busybox"]
        let nginx: Value = ["name": "nginx", "image": "nginx"]
        let added = try apply(object([side]), to: object([nginx]), deployment)
        #expect(added == object([side, nginx]))
        let removed = try apply(
            object([["name": "side", "$patch": "delete"]]), to: added, deployment)
        #expect(removed == object([nginx]))
    }

    @Test("a disruption budget's selector is replaced as a whole, and every apply resends it")
    func selector() throws {
        let budget = GroupVersionKind(apiVersion: "policy/v1", kind: "PodDisruptionBudget")
        func object(_ labels: Value) -> Value { ["spec": ["selector": ["matchLabels": labels]]] }
        let old = object(["a": "b"])
        #expect(try apply(object(["c": "d"]), to: old, budget) == object(["c": "d"]))
        let live = try #require(old.object)
        let patch = try StrategicDiff(schema: Schema.shared).createThreeWay(
            original: live, modified: live, current: live, type: Schema.shared.type(of: budget))
        #expect(Value.object(patch) == old)
    }

    @Test("the ports of a service are merged by number")
    func ports() throws {
        let live: Value = ["spec": ["ports": [["name": "https", "port": 443, "targetPort": 6443]]]]
        let patched = try apply(
            ["spec": ["ports": [["port": 443, "name": "renamed"]]]], to: live, service)
        #expect(
            patched
                == ["spec": ["ports": [["name": "renamed", "port": 443, "targetPort": 6443]]]])
    }

    @Test("removing a duplicate env variable deletes both, and the next apply restores one")
    func doubledVariable() throws {
        func object(_ names: [String]) throws -> Object {
            let env = names.map { name -> Value in ["name": .string(name), "value": "x"] }
            let container: Value = ["name": "main", "env": .array(env)]
            let object: Value = ["spec": ["template": ["spec": ["containers": [container]]]]]
            return try #require(object.object)
        }
        let type = Schema.shared.type(of: deployment)
        func applied(_ last: Object, to live: Object, _ wanted: Object) throws -> Object {
            let patch = try StrategicDiff(schema: Schema.shared).createThreeWay(
                original: last, modified: wanted, current: live, type: type)
            return try #require(apply(.object(patch), to: .object(live), deployment).object)
        }
        let twice = try object(["MODE", "CITY", "MODE"])
        let once = try object(["MODE", "CITY"])
        let first = try applied(twice, to: twice, once)
        #expect(first == (try object(["CITY"])))
        #expect(try applied(once, to: first, once) == once)
    }

    @Test("removing a duplicate finalizer gives a patch that deletes both copies")
    func doubledFinalizer() throws {
        func object(_ names: Value) throws -> Object {
            let object: Value = ["metadata": ["finalizers": names]]
            return try #require(object.object)
        }
        let patch = try StrategicDiff(schema: Schema.shared).create(
            from: try object(["a/b", "a/b", "c/d"]), to: try object(["a/b", "c/d"]),
            type: Schema.shared.type(of: deployment))
        #expect(
            Value.object(patch)["metadata"]["$deleteFromPrimitiveList/finalizers"] == ["a/b"])
    }
}
