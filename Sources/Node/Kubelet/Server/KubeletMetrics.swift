import API
import ContainerRuntime
import Encoding
import Simulation

/// The kubelet's `/metrics`, computed from its state on each request.
///
/// Differs: of upstream's hundred or so kubelet metrics, only those on existing pods and containers
/// (with their CPU and memory) and on probe results are served.
/// Upstream: kubernetes pkg/kubelet/metrics/metrics.go, pkg/kubelet/prober.
struct KubeletMetrics: Sendable {
    let kubelet: KubeletProcess

    /// The subpaths of `/metrics`.
    static let paths = ["", "probes", "slis", "resource", "cadvisor"]

    func page(_ path: String) -> String {
        switch path {
        case "probes": kubelet.context.probes.answers.text
        case "slis": MetricFamily.ofHealth([("syncloop", "healthz", true)]).text
        case "resource", "cadvisor": MetricFamily.page(usage)
        default: MetricFamily.page(families)
        }
    }

    private var usage: [MetricFamily] {
        let labels = ["container", "namespace", "pod"]
        var cpu = MetricFamily(
            "container_cpu_usage_seconds_total", .counter, labels: labels,
            help: "[STABLE] Processor time since the container started.")
        var memory = MetricFamily(
            "container_memory_working_set_bytes", .gauge, labels: labels,
            help: "[STABLE] Memory that the container uses.")
        var node = MetricFamily(
            "node_memory_working_set_bytes", .gauge,
            help: "[STABLE] Memory that the system and all containers use.")
        node.set(Double(Defaults.systemMemoryBytes))
        for pod in kubelet.workers.pods {
            for container in kubelet.context.runtime.containers(ofPod: pod.metadata.uid) {
                guard let usage = kubelet.context.runtime.usage(container.id) else { continue }
                let values = [container.name, pod.metadata.namespace, pod.metadata.name]
                cpu.set(usage.cpuSeconds, values)
                memory.set(Double(usage.workingSetBytes), values)
                node.add(Double(usage.workingSetBytes))
            }
        }
        return [cpu, memory, node]
    }

    private var families: [MetricFamily] {
        var desired = MetricFamily(
            "kubelet_desired_pods", .gauge,
            help: "[ALPHA] Pods that the kubelet was told to run.")
        var runningPods = MetricFamily(
            "kubelet_running_pods", .gauge, help: "[BETA] Pods that have a running sandbox.")
        var containers = MetricFamily(
            "kubelet_running_containers", .gauge, labels: ["container_state"],
            help: "[BETA] Containers of these pods, by what has become of them.")
        var node = MetricFamily(
            "kubelet_node_name", .gauge, labels: ["node"],
            help: "[ALPHA] Always 1; the label is the name of the node.")
        node.set(1, [kubelet.context.configuration.nodeName])
        let pods = kubelet.workers.pods
        desired.set(Double(pods.count))
        runningPods.set(0)
        for state in pods.map({ kubelet.context.state(of: $0) }) {
            if state.readySandbox != nil { runningPods.add() }
            for container in state.containers { containers.add(1, ["\(container.state)"]) }
        }
        return [desired, runningPods, containers, node]
            + MetricFamily.ofProcess(
                started: kubelet.context.started.secondsSinceEpoch,
                version: kubelet.context.configuration.kubeletVersion)
    }
}
