import API
import Simulation
import TestSupport
import Testing

@testable import ControllerManager

/// Manifests may have any number that fits in their fields.
@Suite("controllers and extreme numbers", .contained)
struct ExtremeNumberTests {
    @Test("of too many ended pods the evicted and the oldest go")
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

    @Test("a StatefulSet of two thousand million pods makes them burst by burst")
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

    @Test("annotations with the largest number there is stop no rollout")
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

    @Test("an autoscaler's figures may be larger than any sum")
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
