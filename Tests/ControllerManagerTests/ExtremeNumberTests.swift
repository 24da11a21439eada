import API
import Simulation
import TestSupport
import Testing

@testable import ControllerManager

/// Manifests may have any number that fits in their fields.
@Suite("controllers and extreme numbers", .contained)
struct ExtremeNumberTests {
    @Test("if there are too many finished pods, evicted pods and the oldest pods are deleted")
    func surplusPods() {
        let pods = (0..<6).map { number in
            Pod([
                "metadata": [
                    "name": .string("p\(number)"),
                    "creationTimestamp": .string("2023-03-15T22:10:0\(6 - number)Z"),
                ],
                "status": [
                    "phase": number == 0 ? "Running" : "Failed",
                    "reason": number == 1 ? "Evicted" : "OutOfcpu",
                ],
            ])
        }
        #expect(PodGarbageCollector.surplus(of: pods, threshold: 5).isEmpty)
        #expect(
            PodGarbageCollector.surplus(of: pods, threshold: 2).map(\.metadata.name) == [
                "p1", "p5", "p4",
            ])
    }

    @Test("a StatefulSet with two billion replicas creates its pods in bursts")
    func hugeStatefulSet() {
        let set = StatefulSet([
            "metadata": ["name": "web", "namespace": "default"],
            "spec": [
                "replicas": 2_147_483_647, "podManagementPolicy": "Parallel",
                "ordinals": ["start": 2_147_483_647],
            ],
        ])
        let plan = StatefulSetPlan(
            set, pods: [], current: "a", update: "a", now: SimulatedInstant(secondsSinceEpoch: 0))
        #expect(plan.steps().count == 500)
        #expect(plan.steps().first == .create(2_147_483_647, isNew: true))
    }

    @Test("an annotation with the maximum integer does not stop a rollout")
    func annotations() {
        func set(_ name: String, _ replicas: Int) -> ReplicaSet {
            ReplicaSet([
                "metadata": [
                    "name": .string(name),
                    "annotations": [
                        "deployment.kubernetes.io/revision": "9223372036854775807",
                        "deployment.kubernetes.io/max-replicas": "-9223372036854775808",
                        "deployment.kubernetes.io/desired-replicas": "1",
                    ],
                ],
                "spec": ["replicas": .int(Int64(replicas))],
            ])
        }
        let deployment = Deployment([
            "metadata": ["name": "web"],
            "spec": [
                "replicas": 2_147_483_647,
                "strategy": ["rollingUpdate": ["maxSurge": "2147483647%", "maxUnavailable": 0]],
            ],
        ])
        let plan = RolloutPlan(
            deployment: deployment, newSet: set("new", 2_147_483_646),
            oldSets: [set("old", 2_147_483_647)])
        #expect(!plan.scalingSteps().isEmpty)
    }

    @Test("an autoscaler handles metric values whose sum would overflow")
    func autoscaler() {
        let pods = (0..<3).map { number in
            Pod([
                "metadata": ["name": .string("p\(number)")],
                "spec": ["containers": [["name": "c", "resources": ["requests": ["cpu": "9E"]]]]],
            ])
        }
        let usage = ["p0": Int.max, "p1": Int.max, "p2": Int.max]
        let calculator = ReplicaCalculator(
            currentReplicas: 3, usage: usage, pods: pods, tolerated: 0.9...1.1)
        #expect(calculator.proposal(average: 1)?.replicas == .max)
        #expect(calculator.proposal(resource: "cpu", utilization: 1) != nil)
    }
}
