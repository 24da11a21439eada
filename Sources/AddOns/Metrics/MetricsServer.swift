import API
import AddOnSupport
import Client
import PKI
import PodNetwork
import PromQL
import Simulation
import Userland

/// Collects container usage from each kubelet, and serves the latest values as `metrics.k8s.io`.
///
/// ```
///   kubectl top, autoscaler ─▶ API server ─(APIService)─▶ metrics-server ─▶ kubelet /metrics/resource
/// ```
///
/// Upstream: kubernetes-sigs/metrics-server.
/// Differs: metrics-server answers only the API server, and a node's CPU is the sum of its containers'.
struct MetricsServer: Sendable {
    private struct Usage {
        var cpuSeconds = 0.0
        var bytes = 0.0
        /// The CPU usage, which is known only after the second scrape.
        var cpus: Double?

        var json: Value {
            [
                "cpu": .string("\(Int(clamping: ((cpus ?? 0) * 1e9).rounded()))n"),
                "memory": .string("\(Int(clamping: bytes / 1024))Ki"),
            ]
        }
    }

    private struct Scrape {
        let time: SimulatedInstant
        let window: Duration?
        var node = Usage()
        var pods: [NamespacedName: [String: Usage]] = [:]

        /// The pod metrics that the API serves.
        var figures: [NamespacedName: [String: Value]] { pods.mapValues { $0.mapValues(\.json) } }
    }

    private let container: AddOnContainer
    private let loops: Operator
    private let nodes: Informer<Node>
    private let pods: Informer<Pod>
    /// The last scrape of each node.
    private let scrapes: Confined<[String: Scrape]>
    private static let version: Value = "metrics.k8s.io/v1beta1"

    init(_ container: AddOnContainer) {
        self.container = container
        loops = Operator("metrics-server", in: container)
        nodes = loops.watch(Node.self)
        pods = loops.watch(Pod.self)
        scrapes = Confined(container.simulation, [:])
    }

    func run() async throws {
        let period =
            try container.process.flag("metric-resolution", GoDuration.parse) ?? .seconds(60)
        let port = try container.process.flag("secure-port") { Int($0) } ?? 443
        let trusted = try await container.client.get(
            ConfigMap.self, namespace: "kube-system", name: "extension-apiserver-authentication")
        let verifier = CertificateVerifier(
            roots: PEM.decode(
                trusted.data["requestheader-client-ca-file"] ?? "", type: "CERTIFICATE"))
        let tls = TLSServerOptions(
            certificateChain: try Identity.selfMade(
                for: "localhost", addresses: [], container.simulation
            ).chain, requestsClientCertificate: true)
        try await loops.run(beside: [
            {
                try await container.every(period, as: .renewal) { await scrapeAll() }
            },
            {
                try await container.serve(on: port, tls: tls) { request, connection in
                    if ["/livez", "/readyz"].contains(request.path) {
                        return .text("ok").repeatable
                    }
                    do throws(Status) {
                        guard
                            (try? verifier.verifyClient(
                                chain: connection.tlsSession?.peerCertificateChain ?? [],
                                now: container.simulation.now)) != nil
                        else { throw .unauthorized }
                        return .json(try answer(request)).repeatable
                    } catch { return .json(error.value, status: error.code) }
                }
            },
        ])
    }

    private func scrapeAll() async -> Routine.Outcome {
        let simulation = container.simulation
        let before = scrapes.value
        for node in nodes.list() { await scrape(node) }
        // Changed metrics count as a change of the cluster, because an autoscaler may read them.
        if scrapes.value.mapValues(\.figures) != before.mapValues(\.figures) {
            simulation.noteChange()
        }
        // After a cluster change between two scrapes, this result mixes old and new usage. The next result may differ.
        return before.values.contains { simulation.hasChanged(since: $0.time) }
            ? .undecided : .repeats
    }

    private func scrape(_ node: Node) async {
        let name = node.metadata.name
        let account = AddOnContainer.accountDirectory
        let scraper = Scraper(
            process: container.process, tokenFile: account + "/token",
            authorityFile: container.process.isOn("kubelet-insecure-tls") == true
                ? nil : account + "/ca.crt")
        do {
            let samples = try await scraper.samples(
                at: "https://\(node.kubeletAddress)/metrics/resource")
            scrapes.value[name] = read(samples, after: scrapes.value[name])
        } catch {
            scrapes.value[name] = nil
            await container.log("Failed to scrape node", ["err": "\(error)", "node": name])
        }
    }

    /// Kubelets report cumulative CPU time, so the usage is the increase between two scrapes.
    private func read(_ samples: [Sample], after last: Scrape?) -> Scrape {
        let now = container.simulation.now
        var scrape = Scrape(time: now, window: last?.time.duration(to: now))
        for sample in samples {
            let pod = NamespacedName(
                namespace: sample.labels["namespace"], name: sample.labels["pod"])
            let name = sample.labels["container"]
            var usage = scrape.pods[pod]?[name] ?? Usage()
            switch sample.labels[Labels.name] {
            case "node_memory_working_set_bytes": scrape.node.bytes = sample.value
            case "container_memory_working_set_bytes": usage.bytes = sample.value
            case "container_cpu_usage_seconds_total":
                usage.cpuSeconds = sample.value
                guard let window = scrape.window, let before = last?.pods[pod]?[name]?.cpuSeconds,
                    before <= sample.value
                else { break }
                usage.cpus = (sample.value - before) / window.inSeconds
                scrape.node.cpus = (scrape.node.cpus ?? 0) + (usage.cpus ?? 0)
            default: break
            }
            scrape.pods[pod, default: [:]][name] = usage
        }
        return scrape
    }

    // MARK: - The API

    private func answer(_ request: HTTPRequest) throws(Status) -> Value {
        let info = RequestInfo(method: request.method, path: request.path)
        guard request.method == "GET", FormFields(request)["watch"] == nil else {
            throw .methodNotAllowed
        }
        switch info.resource {
        case "nodes":
            return try select(nodes.list(), info, FormFields(request)) {
                metrics(of: $0, on: $0.metadata.name) { ["usage": $0.node.json] }
            }
        case "pods":
            return try select(
                info.namespace.isEmpty ? pods.list() : pods.list(namespace: info.namespace), info,
                FormFields(request), metrics(of:))
        case "" where request.path.hasPrefix("/apis/"):
            return [
                "kind": "APIResourceList", "apiVersion": "v1", "groupVersion": Self.version,
                "resources": [
                    [
                        "name": "nodes", "singularName": "", "namespaced": false,
                        "kind": "NodeMetrics", "verbs": ["get", "list"],
                    ],
                    [
                        "name": "pods", "singularName": "", "namespaced": true,
                        "kind": "PodMetrics", "verbs": ["get", "list"],
                    ],
                ],
            ]
        default: throw .noSuchResource
        }
    }

    private func select<Kind: APIObject>(
        _ objects: [Kind], _ info: RequestInfo, _ query: FormFields, _ metrics: (Kind) -> Value?
    ) throws(Status) -> Value {
        if !info.name.isEmpty {
            guard
                let found = objects.first(where: { $0.metadata.name == info.name }).flatMap(metrics)
            else { throw .notFound(info.groupResource, info.name) }
            return found
        }
        guard let labels = try? Selector(parsing: query["labelSelector"] ?? ""),
            let fields = try? Selector(parsing: query["fieldSelector"] ?? ""),
            fields.requirements.allSatisfy({
                ["metadata.name", "metadata.namespace"].contains($0.key)
            })
        else {
            throw .badRequest(
                "invalid selector; the only fields are metadata.name and metadata.namespace")
        }
        let selected = objects.filter {
            labels.matches($0.metadata.labels)
                && fields.matches([
                    "metadata.name": $0.metadata.name, "metadata.namespace": $0.metadata.namespace,
                ])
        }
        return [
            "kind": .string(Kind.kind + "MetricsList"), "apiVersion": Self.version, "metadata": [:],
            "items": .array(selected.compactMap(metrics)),
        ]
    }

    private func metrics(of pod: Pod) -> Value? {
        metrics(of: pod, on: pod.spec.nodeName ?? "") { scrape in
            guard let containers = scrape.pods[pod.namespacedName],
                containers.values.allSatisfy({ $0.cpus != nil })
            else { return nil }
            return [
                "containers": .array(
                    containers.sorted { $0.key < $1.key }.map {
                        ["name": .string($0), "usage": $1.json]
                    })
            ]
        }
    }

    private func metrics<Kind: APIObject>(
        of object: Kind, on node: String, _ usage: (Scrape) -> Value?
    ) -> Value? {
        guard let scrape = scrapes.value[node], let window = scrape.window,
            let fields = usage(scrape).object
        else { return nil }
        let time = Value.string(CivilTime(scrape.time).rfc3339)
        var result: Value = [
            "kind": .string(Kind.kind + "Metrics"), "apiVersion": Self.version,
            "metadata": ["creationTimestamp": time], "timestamp": time,
            "window": .string(GoDuration.text(window)),
        ]
        for name in ["name", "namespace", "labels"] {
            result["metadata"][name] = object.value["metadata"][name]
        }
        for (name, value) in fields { result[name] = value }
        return result
    }
}
