import API
import Client
import ContainerRuntime
import Encoding
import PodNetwork
import Simulation

/// The state and the services that the components of one kubelet share.
final class KubeletContext: Sendable {
    let configuration: KubeletConfiguration
    let client: KubeClient
    let runtime: any RuntimeService
    let recorder: EventRecorder
    let informers: SharedInformers
    let serviceEnvironment: ServiceEnvironment
    /// Watches only the kubelet's own node.
    private let nodes: Informer<Node>
    let statuses: StatusManager
    let tokens: TokenManager
    let failures: FailureTable
    let probes: ProbeManager
    let allocations: PodAllocations
    let remoteVolumes: RemoteVolumes
    private let allocatable: [String: Quantity]
    let started: SimulatedInstant
    /// When the eviction manager last detected a shortage of each resource.
    let lastShortages: Confined<[EvictionThreshold.Resource: SimulatedInstant]>

    var simulation: Simulation { client.simulation }
    var log: KubeletLog { configuration.log }
    var objects: ObjectCache { ObjectCache(client: client) }

    init(
        configuration: KubeletConfiguration, client: KubeClient, runtime: any RuntimeService
    ) {
        self.configuration = configuration
        self.client = client
        self.runtime = runtime
        started = client.simulation.now
        lastShortages = Confined(client.simulation, [:])
        recorder = EventRecorder(
            client: client, component: "kubelet", host: configuration.nodeName)
        informers = SharedInformers(client)
        serviceEnvironment = ServiceEnvironment(informers.make(), client.simulation)
        nodes = informers.make(fieldSelector: "metadata.name=\(configuration.nodeName)")
        statuses = StatusManager(client: client, log: configuration.log)
        tokens = TokenManager(client: client)
        failures = FailureTable(client.simulation)
        allocatable = configuration.allocatable
        allocations = PodAllocations(client.simulation, allocatable: allocatable)
        remoteVolumes = RemoteVolumes(client: client, configuration: configuration)
        probes = ProbeManager(
            client.simulation, runtime: runtime, recorder: recorder,
            network: configuration.hostNetwork)
    }

    /// The cached Node object; nil if the API server has no such node.
    var node: Node? { nodes.get(name: configuration.nodeName) }

    /// Why pods cannot get a network; nil if they can.
    var networkProblem: String? {
        runtime.networkFailure.map {
            "container runtime network not ready: NetworkReady=false "
                + "reason:NetworkPluginNotReady message:Network plugin returns error: \($0)"
        }
    }

    func logFailure(of pod: Pod, _ text: String) {
        log.error(
            "pod_workers.go:1324", "Error syncing pod, skipping",
            ["err": text, "pod": pod.namespacedName])
    }

    func state(of pod: Pod) -> PodRuntimeState {
        let uid = pod.metadata.uid
        return PodRuntimeState(
            sandboxes: runtime.podSandboxes(ofPod: uid), containers: runtime.containers(ofPod: uid))
    }

    func downwardSource(_ pod: Pod, podIPs: [String]) -> DownwardSource {
        DownwardSource(
            pod: pod, podIPs: podIPs, hostIP: configuration.address.description,
            allocatable: allocatable)
    }

    func record(
        _ pod: Pod, _ container: Container, _ severity: EventRecorder.Severity, _ reason: String,
        _ message: String
    ) {
        let isInit = pod.spec.initContainers.contains { $0.name == container.name }
        let isEphemeral = pod.spec.ephemeralContainers.contains { $0.name == container.name }
        let list = isInit ? "initContainers" : isEphemeral ? "ephemeralContainers" : "containers"
        recorder.record(
            pod, severity, reason: reason, message: message,
            fieldPath: "spec.\(list){\(container.name)}")
    }
}

/// The reasons why containers are waiting, which `kubectl get pods` shows in STATUS.
///
/// Upstream: kubernetes pkg/kubelet/reason_cache.go.
final class FailureTable: Sendable {
    private let table: Confined<[String: [String: KubeletFailure]]>

    init(_ simulation: Simulation) { table = Confined(simulation, [:]) }

    subscript(podUID: String) -> [String: KubeletFailure] {
        get { table.value[podUID] ?? [:] }
        set { table.value[podUID] = newValue.isEmpty ? nil : newValue }
    }
}

/// Formats a pod for messages: `name_namespace(uid)`.
///
/// Upstream: kubernetes pkg/kubelet/util/format/pod.go Pod.
func formatted(_ pod: Pod) -> String {
    "\(pod.metadata.name)_\(pod.metadata.namespace)(\(pod.metadata.uid))"
}
