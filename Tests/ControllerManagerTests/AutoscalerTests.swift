import API
import Client
import Simulation
import TestSupport
import Testing

@testable import ControllerManager

@Suite("autoscalers", .contained)
struct AutoscalerTests {
    /// Pods that each request half a CPU.
    private static func calculator(_ count: Int, uses usage: [Int]) -> ReplicaCalculator {
        let pods = (0..<count).map { index in
            var pod = Pod(namespace: "default", name: "p\(index)")
            pod.value["spec"] = [
                "containers": [["name": "main", "resources": ["requests": ["cpu": "500m"]]]]
            ]
            return pod
        }
        let known = usage.enumerated().map { ("p\($0.offset)", $0.element) }
        return ReplicaCalculator(
            currentReplicas: count, usage: Dictionary(uniqueKeysWithValues: known), pods: pods,
            tolerated: 0.9...1.1)
    }

    @Test(
        "an autoscaler computes the replica count from the pods' usage relative to their requests",
        arguments: [
            (3, [450, 450, 450], 60, 5, 90),  // 3 * 90 / 60 = 4.5
            (3, [320, 320, 320], 60, 3, 64),  // within the 10% tolerance
            (4, [100, 100, 100, 100], 50, 2, 20),
            (3, [500, 500], 50, 4, 100),  // the unknown pod counts as idle
            (3, [100, 100], 50, 2, 20),  // the unknown pod counts as on target
            (4, [300, 300], 50, 4, 60),  // the unknown pods would reverse the direction
        ])
    func utilization(count: Int, usage: [Int], target: Int, replicas: Int, current: Int) {
        let calculator = Self.calculator(count, uses: usage)
        #expect(
            calculator.proposal(resource: "cpu", utilization: target)
                == ReplicaCalculator.Proposal(replicas: replicas, current: current))
        #expect(calculator.proposal(resource: "memory", utilization: target) == nil)
    }

    @Test("a metric for one container works even if the other containers have no requests")
    func oneContainer() {
        var pod = Pod(namespace: "default", name: "p")
        pod.value["spec"] = [
            "containers": [
                ["name": "main", "resources": ["requests": ["cpu": "500m"]]], ["name": "sidecar"],
            ]
        ]
        var calculator = ReplicaCalculator(
            currentReplicas: 1, usage: ["p": 500], pods: [pod], tolerated: 0.9...1.1)
        #expect(calculator.proposal(resource: "cpu", utilization: 50) == nil)
        calculator.container = "main"
        #expect(calculator.proposal(resource: "cpu", utilization: 50)?.replicas == 2)
    }

    @Test(
        "metrics that cannot be read are reported with upstream's wording",
        arguments: [
            (
                #"{"type":"Resource","resource":{"name":"cpu","target":{"averageUtilization":5}}}"#,
                "failed to get cpu resource metric value", "failed to get cpu utilization: why"
            ),
            (
                #"{"type":"ContainerResource","containerResource":{"name":"memory","target":{}}}"#,
                "failed to get memory container metric value", "failed to get memory usage: why"
            ),
            (
                #"{"type":"Pods","pods":{"metric":{"name":"rps"}}}"#,
                "failed to get pods metric value",
                "unable to get metric rps: unable to fetch metrics from custom metrics API: no "
                    + "custom metrics API (custom.metrics.k8s.io) registered"
            ),
            (
                #"{"type":"External","external":{"metric":{"name":"e","selector":"#
                    + #"{"matchLabels":{"b":"c","a":"b"}}}}}"#,
                "failed to get external metric value",
                "unable to get external metric t/e/&LabelSelector{MatchLabels:map[string]string{"
                    + "a: b,b: c,},MatchExpressions:[]LabelSelectorRequirement{},}: unable to fetch "
                    + "metrics from external metrics API: the server could not find the requested "
                    + "resource (get e.external.metrics.k8s.io)"
            ),
        ])
    func failures(metric: String, step: String, text: String) throws {
        let metric = MetricSpec(try JSONParser.parse(metric))
        #expect(metric.failedStep == step)
        #expect(metric.failure("why", namespace: "t") == text)
    }

    @Test("without a metrics server, an autoscaler reports that the metrics are unavailable")
    func noMetrics() throws {
        try TestCluster().run { cluster in
            try await cluster.admin.create(cluster.deployment("web", replicas: 2))
            _ = try await cluster.admin.value(
                "POST", "/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers",
                body: [
                    "metadata": ["name": "web"],
                    "spec": [
                        "maxReplicas": 4,
                        "scaleTargetRef": [
                            "apiVersion": "apps/v1", "kind": "Deployment", "name": "web",
                        ],
                    ],
                ])
            #expect(
                try await cluster.eventually {
                    try await cluster.events(of: "FailedGetResourceMetric") == [
                        "failed to get cpu utilization: unable to get metrics for resource cpu: "
                            + "unable to fetch metrics from resource metrics API: the server could "
                            + "not find the requested resource (get pods.metrics.k8s.io)"
                    ]
                })
        }
    }

    @Test("an average value target needs no resource requests")
    func averageValue() {
        let calculator = Self.calculator(2, uses: [300, 500])
        #expect(
            calculator.proposal(average: 100)
                == ReplicaCalculator.Proposal(replicas: 8, current: 400))
        #expect(Self.calculator(2, uses: []).proposal(average: 100) == nil)
    }

    /// Returns the replica count that an autoscaler chooses after each proposal. `second` is a proposal's time.
    private static func sizes(
        from first: Int, _ proposals: [(replicas: Int, second: Int)], behavior: Value? = nil,
        downscaleWindow: Duration = Defaults.downscaleWindow
    ) -> [Int] {
        var autoscaler = HorizontalPodAutoscaler(namespace: "default", name: "web")
        autoscaler.value["spec"] = ["maxReplicas": 16]
        autoscaler.value["spec"]["behavior"] = behavior
        let start = SimulatedInstant(secondsSinceEpoch: 0)
        var history = ScalingHistory(replicas: first, now: start, downscaleWindow: downscaleWindow)
        var current = first
        return proposals.map { proposal in
            let now = start.advanced(by: .seconds(proposal.second))
            let next = history.settle(proposal.replicas, current: current, autoscaler, now: now)
            history.note(change: next.replicas - current, at: now)
            current = next.replicas
            return current
        }
    }

    @Test("without `behavior`, replicas grow to at most max(2n, 4), and shrink after 5 minutes")
    func patience() {
        let proposals = [(50, 0), (50, 15), (2, 30), (2, 310), (2, 330)]
        #expect(Self.sizes(from: 1, proposals) == [4, 8, 16, 16, 2])
    }

    @Test("the default policies add four pods or double the pods every 15 seconds")
    func policies() {
        let behavior: Value = ["scaleUp": ["policies": .array(ScalingPolicies.up)]]
        let proposals = [(50, 0), (50, 15), (50, 20), (2, 40)]
        #expect(Self.sizes(from: 1, proposals, behavior: behavior) == [5, 10, 10, 10])
    }

    @Test("the controller manager's downscale window overrides the default of five minutes")
    func shorterWindow() {
        let proposals = [(2, 0), (2, 20), (2, 40)]
        #expect(Self.sizes(from: 10, proposals, downscaleWindow: .seconds(30)) == [10, 10, 2])
    }
}
