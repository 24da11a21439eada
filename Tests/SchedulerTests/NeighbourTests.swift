import API
import TestSupport
import Testing

@testable import Scheduler

@Suite("pods and their neighbours", .contained)
struct NeighbourTests {
    /// Two zones with two nodes each.
    private static func cluster(_ pods: [String: [PodInfo]] = [:]) -> Snapshot {
        var nodes: [NodeInfo] = []
        for (name, zone) in [("a1", "a"), ("a2", "a"), ("b1", "b"), ("b2", "b")] {
            var node = Node(name: name)
            node.metadata.labels = ["zone": zone, "host": name]
            node.value["status"]["allocatable"] = ["cpu": "4", "memory": "8Gi", "pods": "110"]
            var info = NodeInfo(node)
            for pod in pods[name] ?? [] { info.add(pod) }
            nodes.append(info)
        }
        return Snapshot(nodes: nodes)
    }

    private static func pod(
        _ name: String, app: String = "web", namespace: String = "default", _ spec: Value = [:]
    ) -> PodInfo {
        var pod = Pod(namespace: namespace, name: name)
        pod.metadata.uid = name
        pod.metadata.labels = ["app": app]
        pod.value["spec"] = spec
        pod.value["spec"]["containers"] = [["name": "main", "image": "busybox"]]
        return PodInfo(pod)
    }

    private static func near(
        _ app: String, _ key: String, kind: String = "podAffinity", namespaces: Value? = nil
    ) -> Value {
        var term: Value = [
            "topologyKey": .string(key), "labelSelector": ["matchLabels": ["app": .string(app)]],
        ]
        if let namespaces { term["namespaceSelector"] = namespaces }
        return ["affinity": [kind: ["requiredDuringSchedulingIgnoredDuringExecution": [term]]]]
    }

    /// The nodes that the filters leave, and why the others are refused.
    private static func places(
        _ pod: PodInfo, _ cluster: Snapshot
    ) -> (nodes: [String], reasons: Set<String>) {
        let rejections = SchedulingCycle().filter(pod, in: cluster)
        let nodes = zip(cluster.nodes, rejections).filter { $0.1 == nil }
        return (
            nodes.map(\.0.node.metadata.name),
            Set(rejections.compactMap(\.self).flatMap(\.reasons))
        )
    }

    @Test("a pod is placed in a domain whose pods satisfy its required affinity")
    func affinity() {
        let cluster = Self.cluster(["a1": [Self.pod("db", app: "db")]])
        let near = Self.places(Self.pod("web", Self.near("db", "zone")), cluster)
        #expect(near.nodes == ["a1", "a2"])
        #expect(near.reasons == ["node(s) didn't match pod affinity rules"])
        let alone = Self.pod("first", Self.near("web", "host"))
        #expect(
            Self.places(alone, cluster).nodes.count == 4, "the first of its kind may go anywhere")
        #expect(Self.places(Self.pod("x", Self.near("cache", "zone")), cluster).nodes.isEmpty)
    }

    @Test("the cache groups a node's replicas, and moves a terminating pod to a separate group")
    func groups() {
        var cache = SchedulerCache()
        cache.setNode(Node(name: "a1"))
        var pods = (0..<100).map { Self.pod("web\($0)", ["nodeName": "a1"]).pod }
        pods.append(Self.pod("web", namespace: "other", ["nodeName": "a1"]).pod)
        for pod in pods { cache.setPod(pod) }
        #expect(cache.all[0].groups.all.map(\.count) == [100, 1])
        pods[0].metadata.deletionTimestamp = "2023-03-15T22:10:00Z"
        cache.setPod(pods[0])
        #expect(cache.all[0].groups.all.map(\.count) == [99, 1, 1])
        for pod in pods { cache.removePod(pod.namespacedName) }
        #expect(cache.all[0].groups.all.isEmpty && cache.all[0].podCount == 0)
    }

    @Test("preemption on one node does not help against a pod on another node of its zone")
    func preemptionAcrossNodes() {
        var spec = Self.near("db", "zone", kind: "podAntiAffinity")
        spec["priority"] = 5
        let important: Value = ["priority": 9]
        let cluster = Self.cluster([
            "a1": [Self.pod("small", app: "db")], "a2": [Self.pod("large", app: "db", important)],
            "b2": [Self.pod("alone", app: "db")],
        ])
        let decision = SchedulingCycle().decide(Self.pod("web", spec), in: cluster) { _ in 0 }
        guard case .preempt(let candidate, _) = decision else {
            Issue.record("zone b can be freed")
            return
        }
        #expect(candidate.node == "b2")
    }

    @Test("the affinity terms of both the new pod and the existing pods apply")
    func antiAffinity() {
        let hermit = Self.pod(
            "hermit", app: "db", Self.near("web", "zone", kind: "podAntiAffinity"))
        let kept = Self.places(Self.pod("web"), Self.cluster(["a1": [hermit]]))
        #expect(kept.nodes == ["b1", "b2"])
        #expect(kept.reasons == ["node(s) didn't satisfy existing pods anti-affinity rules"])
        let keeps = Self.places(hermit, Self.cluster(["b1": [Self.pod("web")]]))
        #expect(keeps.nodes == ["a1", "a2"])
        #expect(keeps.reasons == ["node(s) didn't match pod anti-affinity rules"])
    }

    @Test("pod affinity sees pods of another namespace only if namespaceSelector matches it")
    func namespaceSelector() {
        var cluster = Self.cluster(["b2": [Self.pod("db", app: "db", namespace: "data")]])
        cluster.namespaces = ["data": ["team": "storage"], "default": [:]]
        #expect(Self.places(Self.pod("web", Self.near("db", "host")), cluster).nodes.isEmpty)
        let selector: Value = ["matchLabels": ["team": "storage"]]
        let wider = Self.pod("web", Self.near("db", "host", namespaces: selector))
        #expect(Self.places(wider, cluster).nodes == ["b2"])
    }

    private static func spread(_ constraint: Value) -> Value {
        var constraint = constraint
        constraint["maxSkew"] = 1
        constraint["labelSelector"] = ["matchLabels": ["app": "web"]]
        return ["topologySpreadConstraints": [constraint]]
    }

    @Test("a domain that would exceed maxSkew is rejected or gets a lower score")
    func topologySpread() {
        let cluster = Self.cluster(["a1": [Self.pod("w1")]])
        let strict = Self.spread(["topologyKey": "zone", "whenUnsatisfiable": "DoNotSchedule"])
        let places = Self.places(Self.pod("w2", strict), cluster)
        #expect(places.nodes == ["b1", "b2"])
        #expect(places.reasons == ["node(s) didn't match pod topology spread constraints"])
        var wide = strict
        wide["topologySpreadConstraints"] =
            Self.spread([
                "topologyKey": "zone", "whenUnsatisfiable": "DoNotSchedule", "minDomains": 3,
            ])["topologySpreadConstraints"]
        let full = Self.cluster(["a1": [Self.pod("w1")], "b1": [Self.pod("w2")]])
        #expect(Self.places(Self.pod("w3", wide), full).nodes.isEmpty, "a third zone is missing")
        let soft = Self.pod(
            "w2", Self.spread(["topologyKey": "zone", "whenUnsatisfiable": "ScheduleAnyway"]))
        guard
            case .node(let chosen, _) = SchedulingCycle().decide(
                soft, in: cluster, draw: { _ in 0 })
        else {
            Issue.record("all nodes fit")
            return
        }
        #expect(chosen == "b1")
    }
}

@Suite("preemption", .contained)
struct PreemptionTests {
    private static func pod(_ name: String, priority: Int, cpu: String, app: String = "") -> PodInfo
    {
        var pod = Pod(namespace: "default", name: name)
        pod.metadata.uid = name
        pod.metadata.labels = ["app": app]
        pod.value["spec"] = [
            "priority": .int(Int64(priority)),
            "containers": [["name": "main", "resources": ["requests": ["cpu": .string(cpu)]]]],
        ]
        return PodInfo(pod)
    }

    private static func cluster(_ nodes: [[PodInfo]]) -> Snapshot {
        Snapshot(
            nodes: nodes.enumerated().map { index, pods in
                var node = Node(name: "n\(index)")
                node.value["status"]["allocatable"] = ["cpu": "4", "memory": "8Gi", "pods": "110"]
                var info = NodeInfo(node)
                for pod in pods { info.add(pod) }
                return info
            })
    }

    private static func decide(_ pod: PodInfo, _ cluster: Snapshot) -> SchedulingCycle.Decision {
        SchedulingCycle().decide(pod, in: cluster) { _ in 0 }
    }

    @Test("only the necessary and least important pods are preempted")
    func victims() {
        let cluster = Self.cluster([
            [Self.pod("middle", priority: 5, cpu: "4")],
            [
                Self.pod("small", priority: 1, cpu: "1"), Self.pod("big", priority: 1, cpu: "2"),
                Self.pod("vip", priority: 9, cpu: "1"),
            ],
        ])
        guard
            case .preempt(let candidate, let error) = Self.decide(
                Self.pod("new", priority: 8, cpu: "2"), cluster)
        else {
            Issue.record("there are victims")
            return
        }
        #expect(candidate.node == "n1")
        #expect(candidate.victims.map(\.pod.metadata.name) == ["big"])
        #expect(error.description == "0/2 nodes are available: 2 Insufficient cpu.")
    }

    @Test("pods that a budget protects are spared if other pods can be preempted")
    func budgets() {
        var cluster = Self.cluster([
            [Self.pod("kept", priority: 0, cpu: "4", app: "db")],
            [Self.pod("free", priority: 1, cpu: "4")],
        ])
        var budget = PodDisruptionBudget(namespace: "default", name: "db")
        budget.spec.selector = LabelSelector(matchLabels: ["app": "db"])
        cluster.budgets = [budget]
        guard
            case .preempt(let candidate, _) = Self.decide(
                Self.pod("new", priority: 2, cpu: "1"), cluster)
        else {
            Issue.record("there are victims")
            return
        }
        #expect(candidate.node == "n1")
    }

    @Test("a pod that may not preempt reports that; lower-priority pods respect nominations")
    func limits() {
        var polite = Self.pod("polite", priority: 8, cpu: "1").pod
        polite.spec.preemptionPolicy = "Never"
        var cluster = Self.cluster([[Self.pod("old", priority: 0, cpu: "4")]])
        guard case .unschedulable(let error) = Self.decide(PodInfo(polite), cluster) else {
            Issue.record("it may not preempt")
            return
        }
        #expect(
            error.description == "0/1 nodes are available: 1 Insufficient cpu. no new claims to "
                + "deallocate, preemption: not eligible due to preemptionPolicy=Never.")
        cluster = Self.cluster([[]])
        cluster.nominated = [Nomination(pod: Self.pod("vip", priority: 9, cpu: "4"), node: "n0")]
        guard case .unschedulable = Self.decide(Self.pod("new", priority: 1, cpu: "1"), cluster)
        else {
            Issue.record("the room is promised")
            return
        }
    }
}
