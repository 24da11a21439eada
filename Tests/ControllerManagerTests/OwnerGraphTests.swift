import API
import TestSupport
import Testing

@testable import ControllerManager

@Suite("Owner graph", .contained)
struct OwnerGraphTests {
    private static func pod(_ name: String, owner: String, blocks: Bool, deleting: Bool) -> Value {
        var metadata: Value = [
            "name": .string(name), "namespace": "default", "uid": .string(name),
            "ownerReferences": [
                [
                    "apiVersion": "v1", "kind": "Pod", "name": .string(owner),
                    "uid": .string(owner), "blockOwnerDeletion": .bool(blocks),
                ]
            ],
        ]
        if deleting {
            metadata["deletionTimestamp"] = "2023-03-15T22:10:00Z"
            metadata["finalizers"] = ["foregroundDeletion"]
        }
        return ["metadata": metadata]
    }

    @Test("an ownership cycle does not block deletion forever")
    func circle() {
        var graph = OwnerGraph()
        let kind = GroupVersionKind(apiVersion: "v1", kind: "Pod")
        func put(_ name: String, owner: String, blocks: Bool = true, deleting: Bool) {
            graph.put(
                OwnerGraph.Node(
                    Self.pod(name, owner: owner, blocks: blocks, deleting: deleting), kind: kind))
        }
        func verdict(_ name: String) -> OwnerGraph.Verdict {
            graph.verdict(on: name, absent: [], present: [])
        }
        put("a", owner: "c", deleting: true)
        put("b", owner: "a", deleting: false)
        put("c", owner: "b", deleting: false)
        #expect(verdict("a") == .nothing)
        #expect(verdict("b") == .delete(propagation: "Foreground"))
        put("b", owner: "a", deleting: true)
        // `a` depends on `c` and is already waiting for deletion. To break the cycle, `c` first stops blocking `b`.
        #expect(verdict("c") == .unblockOwners)
        put("c", owner: "b", blocks: false, deleting: false)
        #expect(verdict("c") == .delete(propagation: "Foreground"))
        #expect(verdict("b") == .finishForeground)
    }
}
