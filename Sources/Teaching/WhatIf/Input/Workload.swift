import API
import Diagnosis

/// A pod, or an object with a pod template, from the user's manifests.
struct Workload {
    let item: Item
    /// The HorizontalPodAutoscaler that scales this workload, if any.
    let autoscaler: Item?
    /// The PodDisruptionBudgets that select this workload's pods.
    private(set) var budgets: [Item] = []
    var data = KeptData()

    /// Returns nil if `item` is not a pod and has no pod template. `items` are all objects of the
    /// application.
    init?(_ item: Item, among items: [Item]) {
        guard Self.template(of: item)["spec"]["containers"] != nil else { return nil }
        self.item = item
        let neighbours = items.filter { $0.namespace == item.namespace }
        autoscaler = neighbours.first {
            let target = $0.spec["scaleTargetRef"]
            return $0.kindName == "HorizontalPodAutoscaler"
                && target["kind"].string == item.kindName && target["name"].string == item.name
        }
        budgets = neighbours.filter { $0.kind == .budget && isSelected(by: $0.spec["selector"]) }
    }

    /// Returns the keys that lead from an object of `kind` to its pod template.
    static func templatePath(of kind: Item.Kind?) -> [String] {
        switch kind {
        case .pod: []
        case .cronJob: ["spec", "jobTemplate", "spec", "template"]
        default: ["spec", "template"]
        }
    }

    private static func template(of item: Item) -> Value {
        templatePath(of: item.kind).reduce(item.value) { $0[$1] ?? [:] }
    }

    var podSpec: Value { Self.template(of: item)["spec"] ?? [:] }
    var podLabels: [String: String] {
        Self.template(of: item)["metadata"]["labels"].stringMap ?? [:]
    }
    var containers: [Value] { podSpec.list("initContainers") + podSpec.list("containers") }

    /// The containers that run as long as the pod does, native sidecars included.
    var servers: [Value] {
        podSpec.list("containers")
            + podSpec.list("initContainers").filter { $0["restartPolicy"] == "Always" }
    }

    // MARK: - Replicas and strategy

    /// Whether the pods are meant to run all the time. False for a Job or a CronJob.
    var runsSteadily: Bool { item.kind != .job && item.kind != .cronJob }

    /// Whether `kubectl rollout` and `kubectl set image` can replace this workload's pods.
    var canRollOut: Bool { [.deployment, .statefulSet, .daemonSet].contains(item.kind) }

    /// The number of pods under low load: an autoscaler's minimum, or else `spec.replicas`.
    var replicas: Int {
        let count = autoscaler.map { $0.spec["minReplicas"] } ?? item.spec["replicas"]
        return Int(Int32(clamping: count.int ?? 1))
    }

    var isSingle: Bool { item.kind != .daemonSet && replicas < 2 }

    /// Whether a rollout ends the last old pod before a new pod is ready.
    var stopsAllPodsFirst: Bool {
        if hasRecreate { return true }
        guard item.kind == .deployment else { return isSingle }
        let limits = item.spec["strategy"]["rollingUpdate"]
        let unavailable = limits["maxUnavailable"]
        let lacksSurge = limits["maxSurge"] == 0 || limits["maxSurge"] == "0%"
        return unavailable == "100%" || unavailable.int ?? 0 >= replicas || isSingle && lacksSurge
    }

    /// The names of the nodes to which the template restricts its pods; empty if it names no node.
    var nodeNames: [String] {
        let key = "kubernetes.io/hostname"
        if let name = (podSpec["nodeName"] ?? podSpec["nodeSelector"][key]).string { return [name] }
        let required = podSpec["affinity"]["nodeAffinity"][
            "requiredDuringSchedulingIgnoredDuringExecution"]
        return (required?.list("nodeSelectorTerms") ?? []).flatMap { $0.list("matchExpressions") }
            .filter { $0.text("key") == key && $0["operator"] == "In" }
            .flatMap { $0.texts("values") }
    }

    /// Whether each pod needs a separate node, because of anti-affinity or a host port.
    var needsOwnNodes: Bool {
        let terms = podSpec["affinity"]["podAntiAffinity"]?.list(
            "requiredDuringSchedulingIgnoredDuringExecution")
        let ports = servers.flatMap { $0.list("ports") }
        return terms?.contains { $0["topologyKey"] == "kubernetes.io/hostname" } == true
            || ports.contains { $0["hostPort"] != nil || podSpec["hostNetwork"] == true }
    }

    // MARK: - Selectors and ports

    func isSelected(by selector: Value?) -> Bool {
        selector.map { LabelSelector($0).matches(podLabels) } ?? false
    }

    /// Whether `service` selects all of this workload's pods, or one of them.
    func serves(_ service: Item) -> Bool {
        guard runsSteadily, item.namespace == service.namespace, !service.selector.isEmpty else {
            return false
        }
        let labels = podLabels.merging(memberLabels(namedBy: service)) { _, added in added }
        return service.selector.allSatisfy { labels[$0.key] == $0.value }
    }

    /// Whether `service` selects all of this workload's pods.
    func servesWithAllPods(_ service: Item) -> Bool {
        serves(service) && (isSingle || memberLabels(namedBy: service).isEmpty)
    }

    /// If `service` selects one pod of a StatefulSet by name or index, returns the labels that the
    /// StatefulSet adds to that pod. Empty if the workload has no such pod.
    private func memberLabels(namedBy service: Item) -> [String: String] {
        let nameKey = "statefulset.kubernetes.io/pod-name"
        let indexKey = "apps.kubernetes.io/pod-index"
        let named = service.selector[nameKey]?.split(separator: "-").last.map(String.init)
        let first = item.spec["ordinals"]["start"].int ?? 0
        guard item.kind == .statefulSet,
            let index = (named ?? service.selector[indexKey]).flatMap({ Int($0) }),
            first >= 0, index >= first, index - first < replicas
        else { return [:] }
        return [nameKey: "\(item.name)-\(index)", indexKey: "\(index)"]
    }

    /// The TCP ports that `container` declares.
    static func declaredPorts(of container: Value) -> [Int] {
        container.list("ports").filter { $0["protocol"] ?? "TCP" == "TCP" }
            .compactMap { $0["containerPort"].int }
    }

    /// The port numbers that the probes of `container` check.
    static func probedPorts(of container: Value) -> [Int] {
        ["startupProbe", "readinessProbe", "livenessProbe"].compactMap { name in
            let probe = container[name]
            return (probe["httpGet"] ?? probe["tcpSocket"] ?? probe["grpc"])["port"].int
        }
    }

    /// Returns the container port to which the Service port `servicePort` forwards. Returns nil if
    /// its `targetPort` is a name that no container declares.
    func podPort(behind servicePort: Value) -> Int? {
        let written = servicePort["targetPort"] ?? .null
        // The API server reads 0 and an empty name as "the same as `port`".
        let target = [.null, 0, ""].contains(written) ? servicePort["port"] : written
        let named = servers.flatMap { $0.list("ports") }.first { $0["name"] == target }
        return target.int ?? named["containerPort"].int
    }

    /// The container that declares or probes `port`.
    func container(naming port: Int) -> Value? {
        servers.first { Self.declaredPorts(of: $0).contains(port) }
            ?? servers.first { Self.probedPorts(of: $0).contains(port) }
    }

    /// Returns the container that declares or probes `port`. If none does, returns the first
    /// container.
    func server(at port: Int) -> Value { container(naming: port) ?? servers.first ?? [:] }
}
