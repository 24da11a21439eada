import API
import Client
import Simulation
import TestSupport
import Testing

@testable import ControllerManager

@Suite("Disruption budgets", .contained)
struct DisruptionTests {
    private static let epoch = SimulatedInstant(secondsSinceEpoch: 0)

    private static func pods(_ count: Int, ready: Int) -> [Pod] {
        (0..<count).map { index in
            var pod = Pod(namespace: "default", name: "p\(index)")
            pod.value["status"] = [
                "conditions": [["type": "Ready", "status": index < ready ? "True" : "False"]]
            ]
            return pod
        }
    }

    @Test(
        "the allowed disruptions follow from the required number of healthy pods",
        arguments: [
            (["minAvailable": 3], 5, 5, 3, 2), (["minAvailable": "50%"], 5, 5, 3, 2),
            (["maxUnavailable": 1], 5, 5, 4, 1), (["maxUnavailable": "30%"], 5, 4, 3, 1),
            (["minAvailable": 3], 5, 2, 3, 0), (["maxUnavailable": 9], 5, 5, 0, 5),
            (["minAvailable": 0], 0, 0, 0, 0),
        ] as [(Value, Int, Int, Int, Int)])
    func arithmetic(spec: Value, count: Int, ready: Int, desired: Int, allowed: Int) {
        var budget = PodDisruptionBudget(namespace: "default", name: "b")
        budget.value["spec"] = spec
        let plan = DisruptionPlan(
            budget, pods: Self.pods(count, ready: ready), scale: count, now: Self.epoch)
        #expect(plan.desired == desired)
        #expect(plan.healthy == ready)
        #expect(plan.allowed == allowed)
    }

    @Test("an evicted pod uses up the disruption budget until its disruptedPods entry expires")
    func disrupted() {
        var budget = PodDisruptionBudget(namespace: "default", name: "b")
        budget.value["spec"] = ["minAvailable": 2]
        budget.value["status"] = ["disruptedPods": ["p0": "1970-01-01T00:00:00Z"]]
        let pods = Self.pods(3, ready: 3)
        func allowed(after time: Duration) -> Int {
            DisruptionPlan(budget, pods: pods, scale: 0, now: Self.epoch.advanced(by: time)).allowed
        }
        #expect(allowed(after: .seconds(1)) == 0)
        #expect(allowed(after: .minutes(3)) == 1)
    }

    @Test("a pod's DisruptionTarget condition is reset if the pod is not deleted after all")
    func staleCondition() throws {
        let cluster = try TestCluster()
        try cluster.run { cluster in
            try await cluster.admin.create(cluster.deployment("stays", replicas: 1))
            func shown() async throws -> PodCondition? {
                try await cluster.pods().first?.status[condition: PodCondition.disruptionTarget]
            }
            #expect(
                try await cluster.eventually { try await cluster.pods().first?.isReady == true })
            let pod = try #require(try await cluster.pods().first)
            let condition = Disruption.eviction.condition(of: pod, at: cluster.simulation.now)
            try await cluster.admin.patch(
                Pod.self, namespace: "default", name: pod.metadata.name, subresource: "status",
                ["status": ["conditions": [condition.value]]])
            try await cluster.simulation.sleep(for: .seconds(110))
            #expect(try await shown()?.isTrue == true)
            try await cluster.simulation.sleep(for: .seconds(20))
            #expect(try await shown()?.isTrue == false)
        }
        #expect(cluster.refusals == [])
    }

    @Test("a budget whose pods cannot be counted allows no disruption, and reports why")
    func uncountable() throws {
        let cluster = try TestCluster()
        try cluster.run { cluster in
            var job = Job(namespace: "default", name: "work")
            var template = TestCluster.template("work")
            template["spec"]["restartPolicy"] = "Never"
            job.value["spec"] = ["template": template]
            try await cluster.admin.create(job)
            #expect(try await cluster.eventually { try await cluster.pods("app=work").count == 1 })
            var budget = PodDisruptionBudget(namespace: "default", name: "work")
            budget.value["spec"] = [
                "maxUnavailable": 1, "selector": ["matchLabels": ["app": "work"]],
            ]
            try await cluster.admin.create(budget)
            #expect(
                try await cluster.eventually {
                    let budget: PodDisruptionBudget = try await cluster.admin.get(
                        namespace: "default", name: "work")
                    let condition = budget.value["status"]["conditions"].array?.first
                    return condition["reason"].string == "SyncFailed"
                })
            let message =
                "Failed to calculate the number of expected pods: jobs.batch does not implement the "
                + "scale subresource"
            #expect(
                try await cluster.eventually {
                    try await cluster.events(of: "CalculateExpectedPodCountFailed") == [message]
                })
        }
        #expect(cluster.refusals == [])
    }

    @Test("an eviction is refused until enough pods are ready again")
    func evictions() throws {
        let cluster = try TestCluster()
        try cluster.run { cluster in
            var budget = PodDisruptionBudget(namespace: "default", name: "web")
            budget.value["spec"] = [
                "maxUnavailable": 1, "selector": ["matchLabels": ["app": "web"]],
            ]
            try await cluster.admin.create(budget)
            try await cluster.admin.create(cluster.deployment("web", replicas: 2))
            func status() async throws -> PodDisruptionBudgetStatus {
                let found: PodDisruptionBudget = try await cluster.admin.get(
                    namespace: "default", name: "web")
                return found.status
            }
            #expect(try await cluster.eventually { try await status().disruptionsAllowed == 1 })
            #expect(try await status().expectedPods == 2)
            let names = try await cluster.pods("app=web").map(\.metadata.name)
            func evict(_ name: String) async throws {
                _ = try await cluster.admin.value(
                    "POST", "/api/v1/namespaces/default/pods/\(name)/eviction",
                    body: [
                        "kind": "Eviction", "apiVersion": "policy/v1",
                        "metadata": ["name": .string(name)],
                    ])
            }
            try await evict(names[0])
            await #expect(throws: Status.self) { try await evict(names[1]) }
            #expect(try await cluster.eventually { try await status().disruptionsAllowed == 1 })
            try await evict(names[1])
        }
        #expect(cluster.refusals == [])
    }
}
