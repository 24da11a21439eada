import API
import Client
import Cluster
import Simulation

/// A typical use of a cluster, with a variable size. Its cost should grow at most linearly.
///
/// `make bench` times each workload at two sizes. `GrowthTests` counts the objects that components examine.
struct Workload: Sendable {
    /// Names what `size` counts, such as `pods under a NetworkPolicy`.
    let name: String
    /// The larger of the two sizes that `make bench` uses.
    var size = 800
    /// Runs the workload, and returns when the cluster has finished the requested work.
    let run: @Sendable (KubeClient, _ size: Int) async throws -> Void

    static let all = [
        plain, policy, applications, spread, foreground, preemption, definitions, keys, lists,
        services, claims, roles, orphans,
    ]

    static let plain = Workload(name: "pods of one Deployment") { client, size in
        try await client.create(deployment("web", size))
        try await client.waitForReplicas(size)
    }

    static let policy = Workload(name: "pods under a NetworkPolicy") { client, size in
        let pods: Value = ["podSelector": selector("web")]
        try await client.create(
            NetworkPolicy.named(
                "web", spec: ["podSelector": selector("web"), "ingress": [["from": [pods]]]]))
        try await plain.run(client, size)
    }

    static let applications = Workload(
        name: "Deployments with a Service and a budget each", size: 400
    ) {
        client, size in
        for name in (0..<size).map({ "app-\($0)" }) {
            try await client.create(deployment(name, 1))
            try await client.create(
                Service.named(name, spec: ["selector": labels(name), "ports": [["port": 80]]]))
            try await client.create(
                PodDisruptionBudget.named(
                    name, spec: ["selector": selector(name), "maxUnavailable": 1]))
        }
        try await client.waitForReplicas(size)
    }

    static let spread = Workload(name: "pods with topology spread and anti-affinity") {
        client, size in
        let term: Value = [
            "topologyKey": "kubernetes.io/hostname", "labelSelector": selector("web"),
        ]
        let constraint = MergePatch.apply(
            ["maxSkew": 1, "whenUnsatisfiable": "ScheduleAnyway"], to: term)
        let avoided: Value = [
            "preferredDuringSchedulingIgnoredDuringExecution": [
                ["weight": 1, "podAffinityTerm": term]
            ]
        ]
        let spec: Value = [
            "topologySpreadConstraints": [constraint], "affinity": ["podAntiAffinity": avoided],
        ]
        try await client.create(deployment("web", size, spec: spec))
        try await client.waitForReplicas(size)
    }

    static let foreground = Workload(name: "pods started and deleted in the foreground") {
        client, size in
        try await plain.run(client, size)
        try await client.delete(
            Deployment.self, namespace: "default", name: "web",
            options: ["propagationPolicy": "Foreground"])
        try await client.waitForDeployments(until: \.isEmpty)
    }

    static let preemption = Workload(name: "pods that preempt others", size: 160) { client, size in
        _ = try await client.value(
            "POST", "/apis/scheduling.k8s.io/v1/priorityclasses",
            body: ["metadata": ["name": "high"], "value": 1])
        // The first Deployment uses up this resource on all workers.
        let slots: Value = ["example.com/slot": Value(count: size / workers)]
        for node in try await client.list(Node.self).items {
            try await client.patch(
                Node.self, name: node.metadata.name, subresource: "status",
                ["status": ["capacity": slots, "allocatable": slots]])
        }
        let resources: Value = ["limits": ["example.com/slot": 1]]
        try await client.create(deployment("low", size, resources: resources))
        try await client.waitForReplicas(size)
        try await client.create(
            deployment("high", size, spec: ["priorityClassName": "high"], resources: resources))
        try await client.waitForDeployments { $0.first?.status.readyReplicas == size }
    }

    static let definitions = Workload(name: "CustomResourceDefinitions", size: 240) {
        client, size in
        let version: Value = [
            "name": "v1", "served": true, "storage": true,
            "schema": ["openAPIV3Schema": ["type": "object"]],
        ]
        for number in 0..<size {
            let names: Value = ["kind": .string("K\(number)"), "plural": .string("k\(number)s")]
            let spec: Value = [
                "group": "example.com", "scope": "Cluster", "names": names, "versions": [version],
            ]
            _ = try await client.value(
                "POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
                body: ["metadata": ["name": .string("k\(number)s.example.com")], "spec": spec])
            try await client.simulation.sleep(for: .milliseconds(10))
        }
    }

    static let keys = Workload(name: "keys patched into a ConfigMap and out again", size: 40_000) {
        client, size in
        try await client.create(ConfigMap(namespace: "default", name: "large"))
        for type in [MediaType.mergePatch, MediaType.strategicMergePatch] {
            for value in [Value.string("v"), .null] {
                let data = Object(uniqueMembers: (0..<size).map { ("k\($0)", value) })
                try await client.patch(
                    ConfigMap.self, namespace: "default", name: "large", type: type,
                    ["data": .object(data)])
            }
        }
    }

    static let lists = Workload(
        name: "ports and files added to a pod template by JSON patch", size: 4000
    ) { client, size in
        let volume: Value = [
            "name": "files", "configMap": ["name": "files", "items": [["key": "k", "path": "p"]]],
        ]
        try await client.create(deployment("web", 0, spec: ["volumes": [volume]]))
        func add(_ value: Value, at path: String) -> Value {
            ["op": "add", "path": .string("/spec/template/spec/" + path), "value": value]
        }
        var operations = [add([], at: "containers/0/ports")]
        for number in 1...size {
            operations.append(
                add(["containerPort": Value(count: number)], at: "containers/0/ports/-"))
            operations.append(
                add(["key": "k", "path": .string("p\(number)")], at: "volumes/0/configMap/items/-"))
        }
        try await client.patch(
            Deployment.self, namespace: "default", name: "web", type: MediaType.jsonPatch,
            .array(operations))
    }

    static let services = Workload(name: "Services with a node port", size: 2000) { client, size in
        for number in 0..<size {
            try await client.create(
                Service.named("s\(number)", spec: ["type": "NodePort", "ports": [["port": 80]]]))
        }
    }

    static let claims = Workload(name: "claims bound one after another", size: 2000) {
        client, size in
        let storage: Value = ["storage": "1Gi"]
        let modes: Value = ["ReadWriteOnce"]
        for name in (0..<size).map({ "v\($0)" }) {
            try await client.create(
                PersistentVolume.named(
                    name,
                    spec: ["capacity": storage, "accessModes": modes, "hostPath": ["path": "/v"]]))
            try await client.simulation.sleep(for: .milliseconds(200))
            try await client.create(
                PersistentVolumeClaim.named(
                    name,
                    spec: [
                        "storageClassName": "", "resources": ["requests": storage],
                        "accessModes": modes,
                    ]))
            while try await !client.get(
                PersistentVolumeClaim.self, namespace: "default", name: name
            ).isBound {
                try await client.simulation.sleep(for: .milliseconds(200))
            }
        }
    }

    static let roles = Workload(name: "ClusterRoles", size: 2000) { client, size in
        for number in 0..<size { try await client.create(ClusterRole(name: "r\(number)")) }
    }

    static let orphans = Workload(name: "Deployments beside as many pods without an owner") {
        client, size in
        let spec: Value = [
            "schedulerName": "none", "containers": [["name": "main", "image": "nginx"]],
        ]
        for number in 0..<size { try await client.create(Pod.named("p\(number)", spec: spec)) }
        for number in 0..<size { try await client.create(deployment("d\(number)", 0)) }
        try await client.waitForDeployments { $0.allSatisfy { $0.status.observedGeneration == 1 } }
    }

    // MARK: - Running

    private static let workers = 10

    /// Runs the workload on a new cluster. Returns the real time taken and the count of objects examined by components.
    func cost(size: Int) throws -> (time: Duration, examined: Int) {
        let cluster = try Cluster(
            simulation: Simulation(seed: 1), topology: Topology(nodeCount: 1 + Self.workers))
        try cluster.boot()
        let before = cluster.simulation.examined
        let time = try Stopwatch.time {
            try cluster.simulation.run(limit: .hours(1)) { try await run(cluster.admin, size) }
        }
        return (time, cluster.simulation.examined - before)
    }

    /// Times the workload at two sizes that differ by a factor of 8. If the cost grows linearly, the ratio is 8.
    var benchmark: Benchmark {
        Benchmark("growth: \(size) \(name)", aim: "8 times") {
            let (small, large) = try (cost(size: size / 8).time, cost(size: size).time)
            return Measurement(
                median: large,
                note: "one run; \((large / small * 10).rounded() / 10) times as long as \(size / 8)"
            )
        }
    }
}

private func labels(_ name: String) -> Value { ["app": .string(name), "team": "shop"] }

private func selector(_ name: String) -> Value { ["matchLabels": labels(name)] }

/// `spec` holds additional fields for the Deployment's pods.
private func deployment(_ name: String, _ replicas: Int, spec: Value = [:], resources: Value = [:])
    -> Deployment
{
    var spec = spec
    spec["containers"] = [["name": "main", "image": "nginx", "resources": resources]]
    let template: Value = ["metadata": ["labels": labels(name)], "spec": spec]
    return .named(
        name,
        spec: [
            "replicas": Value(count: replicas), "selector": selector(name), "template": template,
        ])
}

extension APIObject {
    fileprivate static func named(_ name: String, spec: Value) -> Self {
        var object = Self(namespace: "default", name: name)
        object.value["spec"] = spec
        return object
    }
}

extension KubeClient {
    fileprivate func waitForDeployments(until isDone: ([Deployment]) -> Bool) async throws {
        while !isDone(try await list(Deployment.self, namespace: "default").items) {
            try await simulation.sleep(for: .seconds(5))
        }
    }

    /// Waits until all Deployments together have `count` ready pods.
    fileprivate func waitForReplicas(_ count: Int) async throws {
        try await waitForDeployments { $0.reduce(0) { $0 + $1.status.readyReplicas } == count }
    }
}
