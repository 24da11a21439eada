package import API
import Encoding

/// A node as the scheduler sees it; its properties are those of `NodeState`.
///
/// A scheduling cycle copies hundreds of `NodeInfo` values for each pod. The state is stored in a one-element
/// array, so copying a `NodeInfo` copies only a reference. The state itself is copied on write.
@dynamicMemberLookup
package struct NodeInfo: Sendable {
    private var state: [NodeState]

    package init(_ node: Node) { state = [NodeState(node)] }

    package subscript<Member>(dynamicMember path: KeyPath<NodeState, Member>) -> Member {
        state[0][keyPath: path]
    }

    package mutating func update(_ node: Node) { state[0].update(node) }
    package mutating func add(_ pod: PodInfo) { state[0].add(pod) }
    /// Updates one of the node's pods. Returns false if the pod's requests must be counted again.
    mutating func update(_ pod: Pod) -> Bool { state[0].update(pod) }
    package mutating func remove(_ name: NamespacedName) { state[0].remove(name) }
}

/// A node's allocatable resources, its pods and their requests.
package struct NodeState: Sendable {
    package private(set) var node: Node
    /// The node's name.
    package let name: String
    /// The node's taints.
    package private(set) var taints: [Taint]
    /// Whether the node is cordoned.
    package private(set) var isUnschedulable: Bool
    package private(set) var allocatable: Resources
    /// The maximum number of pods on the node.
    package private(set) var podsMax: Int
    package private(set) var requested = Resources()
    /// The total requests, with defaults substituted for pods that have no requests. Used only for scoring.
    package private(set) var nonZeroRequested = Resources()
    package private(set) var pods: [NamespacedName: PodInfo] = [:]
    /// The number of `pods`. It is stored separately, because `pods.count` would cause a CPU cache miss for each node.
    private(set) var podCount = 0
    private(set) var groups = PodGroups()
    /// The pods with pod affinity or anti-affinity. They are usually few, and are checked for every
    /// incoming pod.
    private(set) var groupsWithAffinity = PodGroups()
    package private(set) var labels: [String: String]
    /// The host ports in use, each with the number of pods that use it.
    package private(set) var usedPorts: [HostPort: Int] = [:]
    /// The size in bytes of each image on the node, keyed by each of the image's names.
    private(set) var imageBytes: NameTable<Int>

    fileprivate init(_ node: Node) {
        self.node = node
        name = node.metadata.name
        taints = node.spec.taints
        labels = node.metadata.labels
        isUnschedulable = node.spec.unschedulable
        allocatable = Resources(node.status.allocatable)
        podsMax = node.status.allocatable["pods"]?.value ?? 110
        imageBytes = Self.imageBytes(of: node)
    }

    fileprivate mutating func update(_ node: Node) {
        // A heartbeat leaves most fields of a node unchanged.
        let old = exchange(&self.node, with: node).value
        func isChanged(_ part: String, _ name: String) -> Bool {
            node.value[part][name] != old[part][name]
        }
        if isChanged("status", "images") { imageBytes = Self.imageBytes(of: node) }
        isUnschedulable = node.spec.unschedulable
        if isChanged("spec", "taints") { taints = node.spec.taints }
        if isChanged("metadata", "labels") { labels = node.metadata.labels }
        guard isChanged("status", "allocatable") else { return }
        allocatable = Resources(node.status.allocatable)
        podsMax = node.status.allocatable["pods"]?.value ?? 110
    }

    private static func imageBytes(of node: Node) -> NameTable<Int> {
        var bytes = NameTable<Int>()
        for image in node.status.images {
            for name in image.names { bytes[PodInfo.withTag(name)] = image.sizeBytes }
        }
        return bytes
    }

    fileprivate mutating func add(_ pod: PodInfo) {
        remove(pod.pod.namespacedName)
        pods[pod.pod.namespacedName] = pod
        podCount += 1
        groups.add(pod)
        if pod.affinity != nil { groupsWithAffinity.add(pod) }
        requested += pod.requests
        nonZeroRequested += pod.nonZeroRequests
        for port in pod.pod.spec.hostPorts { usedPorts[port, default: 0] += 1 }
    }

    fileprivate mutating func update(_ pod: Pod) -> Bool {
        let name = pod.namespacedName
        guard pod.spec.nodeName != nil, let info = pods[name]?.updated(to: pod) else {
            return false
        }
        pods[name] = info
        return true
    }

    fileprivate mutating func remove(_ name: NamespacedName) {
        guard let pod = pods.removeValue(forKey: name) else { return }
        podCount -= 1
        groups.remove(pod)
        if pod.affinity != nil { groupsWithAffinity.remove(pod) }
        requested -= pod.requests
        nonZeroRequested -= pod.nonZeroRequests
        for port in pod.pod.spec.hostPorts {
            let count = (usedPorts[port] ?? 1) - 1
            usedPorts[port] = count > 0 ? count : nil
        }
    }
}
