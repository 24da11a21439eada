import API
import Client
import Cluster
import Simulation

/// Benchmarks of one cluster in this process.
enum ClusterBenchmarks {
    /// Measures the time from start-up to a prompt, with three nodes Ready and the pods of kube-system Running.
    static let start = Benchmark("start to prompt", aim: "80 ms") {
        func boot() throws -> Cluster {
            let cluster = try Cluster(simulation: Simulation(seed: 1))
            try cluster.boot()
            return cluster
        }
        let first = try boot()
        let memory = ProcessMemory.readable
        withExtendedLifetime(first) {}
        let time = try Stopwatch.median(of: 9) { _ = try boot() }
        return Measurement(median: time, note: "resident after the first: \(memory)")
    }

    /// Each node has 64 pod addresses, so a thousand pods need this many worker nodes.
    private static let workers = 20

    /// Measures the time from the first create request until all 1,000 pods are Running.
    static let thousandPods = Benchmark("1000 pods from create to Running", aim: "1 s") {
        let time = try start(pods: 1000)
        return Measurement(
            median: time, note: "one run, \(workers) workers, memory \(ProcessMemory.readable)")
    }

    /// Compares 1,600 pods with 200 pods. If the cost grows linearly, the ratio of the times is 8.
    static let deployment = Benchmark("a Deployment of 1,600 pods with a Service") {
        let (small, large) = try (
            deploy(200, on: boot(nodes: 1 + workers)), deploy(1600, on: boot(nodes: 1 + workers))
        )
        return Measurement(
            median: large,
            note: "one run; \((large / small * 10).rounded() / 10) times as long as 200 pods")
    }

    static let thousandNodes = Benchmark("start of 1,000 nodes", aim: "3 s; 10 s; 3 s") {
        let began = ContinuousClock.now
        let cluster = try boot(nodes: 1000)
        let start = began.duration(to: .now)
        let pods = try deploy(5000, on: cluster)
        let deletion = try Stopwatch.time {
            try cluster.simulation.run {
                try await cluster.admin.delete(Namespace.self, name: "bench")
                while (try? await cluster.admin.get(Namespace.self, name: "bench")) != nil {
                    try await cluster.simulation.sleep(for: .seconds(1))
                }
            }
        }
        return Measurement(
            median: start,
            note:
                "one run; 5,000 pods Running \(pods.readable); deleting their namespace \(deletion.readable)"
        )
    }

    static let post = Benchmark("POST of a ConfigMap in process", aim: "60 µs") {
        let cluster = try boot(nodes: 3)
        let count = 2000
        let client = cluster.admin
        let times = try Stopwatch.times(5) { run in
            try cluster.simulation.run {
                for index in 0..<count {
                    try await client.create(
                        ConfigMap(namespace: "default", name: "m-\(run)-\(index)"))
                }
            }
        }
        return Measurement(median: times[2] / count)
    }

    private static func boot(nodes: Int) throws -> Cluster {
        let cluster = try Cluster(
            simulation: Simulation(seed: 1), topology: Topology(nodeCount: nodes))
        try cluster.boot()
        return cluster
    }

    private static func deploy(_ count: Int, on cluster: Cluster) throws -> Duration {
        try Stopwatch.time {
            try cluster.simulation.run { try await cluster.admin.rollOut(pods: count, in: "bench") }
        }
    }

    /// Measures the cost of recording the history that the `why` command reads.
    static let history = Benchmark("200 pods with their causes recorded", aim: "1.05 times") {
        // The first run of a pair changes the heap for the second, so the order alternates.
        let pairs = try (0..<21).map { index in
            let isWithFirst = index.isMultiple(of: 2)
            let first = try start(pods: 200, recording: isWithFirst)
            let second = try start(pods: 200, recording: !isWithFirst)
            return isWithFirst ? (with: first, without: second) : (with: second, without: first)
        }
        let ratio = pairs.map { $0.with / $0.without }.sorted()[pairs.count / 2]
        return Measurement(
            median: pairs.map(\.with).sorted()[pairs.count / 2],
            note: "\((ratio * 100).rounded() / 100) times as long as without")
    }

    private static func start(pods count: Int, recording: Bool = true) throws -> Duration {
        let cluster = try boot(nodes: 1 + workers)
        cluster.simulation.history.isRecording = recording
        let client = cluster.admin
        return try Stopwatch.time {
            try cluster.simulation.run {
                for index in 0..<count { try await client.create(pod("bench-\(index)")) }
                while try await running(client) < count {
                    try await cluster.simulation.sleep(for: .seconds(1))
                }
            }
        }
    }

    private static func running(_ client: KubeClient) async throws -> Int {
        let pods = try await client.list(Pod.self, namespace: "default")
        return pods.items.count { $0.status.phase == "Running" }
    }

    private static func pod(_ name: String) -> Pod {
        var pod = Pod(namespace: "default", name: name)
        pod.value["spec"]["containers"] = [
            ["name": "main", "image": "busybox", "command": ["sleep", "999999"]]
        ]
        return pod
    }

    /// Measures a component's GET of a pod, including the network, authentication, authorization and storage.
    static let get = Benchmark("GET of a pod in process") {
        let cluster = try Cluster(simulation: Simulation(seed: 1))
        try cluster.boot()
        let client = cluster.admin
        let name = "etcd-\(cluster.topology.controlPlane.name)"
        let count = 2000
        let time = try Stopwatch.median(of: 5) {
            try cluster.simulation.run {
                for _ in 0..<count {
                    _ = try await client.get(Pod.self, namespace: "kube-system", name: name)
                }
            }
        }
        return Measurement(
            median: time / count, note: "with the cluster's own work going on in virtual time")
    }

    /// Measures one sleep and wake-up, which takes one timer and one pass through the run queue.
    static let event = Benchmark("one event of the simulation") {
        let simulation = Simulation(seed: 1)
        let count = 200_000
        let time = try Stopwatch.median(of: 5) {
            try simulation.run {
                for _ in 0..<count { try await simulation.sleep(for: .microseconds(1)) }
            }
        }
        return Measurement(median: time / count, note: "timer, run queue, resumption")
    }
}
