import Machine
import API
import ContainerRuntime
import Encoding
import PodNetwork
import Simulation

/// Builds the Node object and the status that a kubelet reports.
///
/// Upstream: kubernetes pkg/kubelet/nodestatus/setters.go, pkg/kubelet/kubelet_node_status.go.
struct NodeStatusBuilder: Sendable {
    private let context: KubeletContext
    private var configuration: KubeletConfiguration { context.configuration }
    /// The machine's system information, which does not change while the kubelet runs.
    private let nodeInfo: Value

    init(_ context: KubeletContext) {
        self.context = context
        nodeInfo = Self.nodeInfo(context.configuration)
    }

    /// The inputs of the node's status that can change while the kubelet runs.
    struct Observation: Equatable, Sendable {
        var isShortOfMemory: Bool
        var isShortOfDisk: Bool
        /// Why the node is not ready; nil if it is ready.
        var problem: String?
        var images: [CRI.ImageStatus]
    }

    var observation: Observation {
        Observation(
            isShortOfMemory: context.isUnderPressure(.memory),
            isShortOfDisk: context.isUnderPressure(.disk),
            problem: context.runtime.isServing
                ? context.networkProblem : "container runtime is down",
            images: context.runtime.images())
    }

    func newNode(now: SimulatedInstant) -> Node {
        var node = Node(name: configuration.nodeName)
        var labels = configuration.labels
        for prefix in ["kubernetes.io/", "beta.kubernetes.io/"] {
            labels[prefix + "arch"] = "amd64"
            labels[prefix + "os"] = "linux"
        }
        labels["kubernetes.io/hostname"] = configuration.nodeName
        node.metadata.labels = labels
        node.metadata.annotations = [
            "volumes.kubernetes.io/controller-managed-attach-detach": "true"
        ]
        node.spec.taints = configuration.taints
        node.status = status(observation, old: NodeStatus(.object(Object())), now: now)
        return node
    }

    /// Builds the status for `seen`. Unchanged conditions keep their `lastTransitionTime`.
    func status(_ seen: Observation, old: NodeStatus, now: SimulatedInstant) -> NodeStatus {
        var members = old.value.object ?? Object()
        (members["capacity"], members["allocatable"]) = amounts(old: old.value)
        members["conditions"] = .array(conditions(seen, old: old, now: now))
        members["addresses"] = [
            ["type": "InternalIP", "address": .string(configuration.address.description)],
            ["type": "Hostname", "address": .string(configuration.nodeName)],
        ]
        members["daemonEndpoints"] = ["kubeletEndpoint": ["Port": .int(Int64(Node.kubeletPort))]]
        members["nodeInfo"] = nodeInfo
        members["features"] = ["supplementalGroupsPolicy": true]
        let images = seen.images.map { image -> Value in
            [
                "names": .array([.string(image.imageID), .string(image.image)]),
                "sizeBytes": .int(Int64(image.sizeBytes)),
            ]
        }
        members["images"] = images.isEmpty ? nil : .array(images)
        return NodeStatus(.object(members))
    }

    /// The node's capacity, and the part of it that pods can request.
    ///
    /// An administrator adds extended resources, such as `example.com/dongle`, to the capacity. The kubelet copies them
    /// to `allocatable`, and removes them from `allocatable` when they are removed from the capacity.
    private func amounts(old: Value) -> (capacity: Value, allocatable: Value) {
        var capacity: Value = [
            "cpu": .string(String(configuration.hardware.cpus)),
            "ephemeral-storage": .string(configuration.ephemeralStorage),
            "memory": .string(configuration.memory),
            "pods": .string(String(configuration.podsMax)),
        ]
        for (name, amount) in old["capacity"].object ?? Object()
        where name.utf8.contains(UInt8(ascii: "/")) {
            capacity[name] = amount
        }
        var allocatable = capacity
        for name in configuration.reserved.keys.sorted() {
            allocatable[name] = configuration.allocatable[name].map { .string($0.description) }
        }
        for (name, _) in old["allocatable"].object ?? Object() where capacity[name] == nil {
            allocatable[name] = .null
        }
        return (capacity, allocatable)
    }

    private static func nodeInfo(_ configuration: KubeletConfiguration) -> Value {
        var generator = SeededGenerator(seed: 0, stream: configuration.nodeName)
        func hex(_ count: Int) -> String {
            Hex.text(generator.bytes(count))
        }
        func uuid() -> String { "\(hex(4))-\(hex(2))-\(hex(2))-\(hex(2))-\(hex(6))" }
        let machine = hex(16)
        let system = uuid()
        // Each boot of the machine gets a different boot ID.
        for _ in 0..<min(configuration.bootCount, 1000) { _ = uuid() }
        return [
            "machineID": .string(machine), "systemUUID": .string(system),
            "bootID": .string(uuid()), "kernelVersion": .string(configuration.kernelVersion),
            "osImage": .string(configuration.osImage),
            "containerRuntimeVersion": .string(configuration.containerRuntimeVersion),
            "kubeletVersion": .string(configuration.kubeletVersion), "kubeProxyVersion": "",
            "operatingSystem": "linux", "architecture": "amd64",
        ]
    }

    private func conditions(_ seen: Observation, old: NodeStatus, now: SimulatedInstant) -> [Value]
    {
        let time = CivilTime(now).rfc3339
        let relaxed = [
            (
                "MemoryPressure", "KubeletHasSufficientMemory",
                "kubelet has sufficient memory available"
            ),
            ("DiskPressure", "KubeletHasNoDiskPressure", "kubelet has no disk pressure"),
            ("PIDPressure", "KubeletHasSufficientPID", "kubelet has sufficient PID available"),
        ]
        var conditions = relaxed.map {
            condition($0.0, isTrue: false, $0.1, $0.2, old: old, time: time)
        }
        if seen.isShortOfMemory {
            conditions[0] = condition(
                "MemoryPressure", isTrue: true, "KubeletHasInsufficientMemory",
                "kubelet has insufficient memory available", old: old, time: time)
        }
        if seen.isShortOfDisk {
            conditions[1] = condition(
                "DiskPressure", isTrue: true, "KubeletHasDiskPressure", "kubelet has disk pressure",
                old: old, time: time)
        }
        if let problem = seen.problem {
            conditions.append(
                condition(
                    "Ready", isTrue: false, "KubeletNotReady", problem,
                    old: old, time: time))
        } else {
            conditions.append(
                condition(
                    "Ready", isTrue: true, "KubeletReady", "kubelet is posting ready status",
                    old: old, time: time))
        }
        let names = conditions.compactMap { $0["type"].string }
        return old.conditions.filter { !names.contains($0.type) }.map(\.value) + conditions
    }

    private func condition(
        _ type: String, isTrue: Bool, _ reason: String, _ message: String, old: NodeStatus,
        time: String
    ) -> Value {
        let status = isTrue ? "True" : "False"
        let before = old[condition: type]
        let since = before?.status == status ? before?.lastTransitionTime : nil
        return [
            "type": .string(type), "status": .string(status), "lastHeartbeatTime": .string(time),
            "lastTransitionTime": .string(since ?? time), "reason": .string(reason),
            "message": .string(message),
        ]
    }
}
