import API
import Simulation
import TestSupport
import Testing

@testable import ControllerManager

@Suite("StatefulSet plans", .contained)
struct StatefulSetTests {
    private static func set(_ spec: Value, replicas: Int = 4) -> StatefulSet {
        var set = StatefulSet(namespace: "default", name: "web")
        set.metadata.uid = "set"
        set.value["spec"] = spec
        set.value["spec"]["replicas"] = .int(Int64(replicas))
        return set
    }

    private static func pod(_ ordinal: Int, _ revision: String = "old", ready: Bool = true) -> Pod {
        var pod = Pod(namespace: "default", name: "web-\(ordinal)")
        pod.metadata.uid = "pod-\(ordinal)"
        pod.metadata.labels[StatefulSetPlan.hashLabel] = revision
        pod.value["status"] = [
            "phase": "Running",
            "conditions": [["type": "Ready", "status": ready ? "True" : "False"]],
        ]
        return pod
    }

    @Test(
        "up to maxUnavailable pods are updated at once",
        arguments: [
            // Each case has the unready pods, `maxUnavailable`, and the pods to delete (highest ordinal first).
            ([], .null, [3]), ([], 2, [3, 2]), ([], "60%", [3, 2]), ([], "10%", [3]),
            ([1], 2, [3]), ([1, 2], 2, []),
        ] as [([Int], Value, [Int])])
    func maxUnavailable(unready: [Int], limit: Value, deleted: [Int]) {
        let rolling: Value = ["rollingUpdate": ["maxUnavailable": limit]]
        let plan = StatefulSetPlan(
            Self.set(["podManagementPolicy": "Parallel", "updateStrategy": rolling]),
            pods: (0..<4).map { Self.pod($0, ready: !unready.contains($0)) },
            current: "old", update: "new", now: SimulatedInstant(secondsSinceEpoch: 0))
        #expect(plan.steps() == deleted.map { .delete(Self.pod($0)) })
    }

    @Test(
        "a claim's owner follows from the retention policy",
        arguments: [
            // The last two columns are the claim's owner for a current replica and for a scaled-down replica.
            ("Retain", "Retain", nil, nil), ("Delete", "Retain", "set", "set"),
            ("Retain", "Delete", nil, "pod-5"), ("Delete", "Delete", "set", "pod-5"),
        ] as [(String, String, String?, String?)])
    func retention(whenDeleted: String, whenScaled: String, wanted: String?, surplus: String?) {
        let set = Self.set([
            "persistentVolumeClaimRetentionPolicy": [
                "whenDeleted": .string(whenDeleted), "whenScaled": .string(whenScaled),
            ]
        ])
        for (pod, owner) in [(Self.pod(1), wanted), (Self.pod(5), surplus)] {
            var claim = PersistentVolumeClaim(namespace: "default", name: "data")
            // The owner reference from an earlier policy is removed.
            claim.metadata.ownerReferences = [
                owner == "set" ? OwnerReference(controller: pod) : OwnerReference(controller: set)
            ]
            let owned = set.claim(claim, ownedAsPolicySays: pod) ?? claim
            #expect(owned.metadata.ownerReferences.map(\.uid) == [owner].compactMap(\.self))
        }
    }
}
