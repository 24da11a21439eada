package import API
package import Cluster
import ContainerRuntime
import Encoding
package import Machine
package import Scheduler
package import Simulation

/// Reads a cluster as it is at this instant.
///
/// The reader sends no request and takes no simulated time, so it does not affect later commands.
/// Objects come from the API server's cache, so none are found while no API server runs.
package struct ClusterReader: Sendable {
    package let cluster: Cluster

    package init(_ cluster: Cluster) { self.cluster = cluster }

    package var history: History { cluster.simulation.history }

    // MARK: - Objects

    /// The resource of each kind. It is cached because searching the catalog takes longer than reading an object.
    private static let resources: [Item.Kind: APIResource] = Item.Kind.allCases.reduce(into: [:]) {
        $0[$1] = resource(ofKind: $1.rawValue)
    }

    private static func resource(ofKind kind: String) -> APIResource? {
        ResourceCatalog.shared.resource(called: kind.lowercased())
    }

    /// Returns all objects of `kind`, sorted by namespace and name. An empty `namespace` means all namespaces.
    package func items(_ kind: Item.Kind, in namespace: String = "") -> [Item] {
        Self.resources[kind].map { items($0, in: namespace) } ?? []
    }

    package func items(_ resource: APIResource, in namespace: String = "") -> [Item] {
        cluster.cachedObjects(resource, namespace: resource.isNamespaced ? namespace : "")
            .map { Item($0, kind: resource.kind) }
    }

    package func item(_ kind: Item.Kind, _ name: String, in namespace: String = "") -> Item? {
        Self.resources[kind].flatMap { item($0, name, in: namespace) }
    }

    /// Returns the object for `subject`. A custom resource is read from its last recorded write.
    package func item(_ subject: History.Subject) -> Item? {
        guard let resource = Self.resource(ofKind: subject.kind) else {
            let last = history.entries.last { $0.write?.subject == subject }?.write
            return (last?.new as? Value).map { Item($0, kind: subject.kind) }
        }
        return item(resource, subject.name, in: subject.namespace)
    }

    private func item(_ resource: APIResource, _ name: String, in namespace: String) -> Item? {
        cluster.cachedObject(
            resource, namespace: resource.isNamespaced ? namespace : "", name: name
        )
        .map { Item($0, kind: resource.kind) }
    }

    package func items(_ kind: Item.Kind, ownedBy owner: Item) -> [Item] {
        items(kind, in: owner.namespace).filter { $0.isOwned(by: owner) }
    }

    /// The pods that a Service selects, excluding pods that have ended or are being deleted.
    package func pods(behind service: Item) -> [Item] {
        let selector = service.selector
        if selector.isEmpty { return [] }
        return items(.pod, in: service.namespace).filter {
            $0.has(labels: selector) && Pod($0.value).isActive
        }
    }

    /// The entries of a Service's EndpointSlices.
    package func endpoints(of service: Item) -> [Value] {
        let name = NamespacedName(namespace: service.namespace, name: service.name)
        return items(.endpointSlice, in: name.namespace).filter { $0.serviceOfSlice == name }
            .flatMap { $0.value.list("endpoints") }
    }

    /// The active pod whose IP is `address`. Pods with `hostNetwork` are ignored.
    package func pod(at address: String) -> Item? {
        items(.pod).first {
            $0.status.text("podIP") == address && $0.spec["hostNetwork"] != true
                && !Pod($0.value).isTerminal
        }
    }

    /// The newest Event about `item` that has one of `reasons`.
    func event(about item: Item, _ reasons: String...) -> Value? {
        items(.event, in: item.namespace.isEmpty ? "default" : item.namespace).filter {
            $0.value["involvedObject"]?.text("uid") == item.metadata.uid
                && reasons.contains($0.value.text("reason"))
        }.max { Int($0.metadata.resourceVersion) ?? 0 < Int($1.metadata.resourceVersion) ?? 0 }?
        .value
    }

    /// The report of the last scheduling cycle for `pod`; nil if the history no longer has it.
    package func schedulingReport(of pod: Item) -> CycleReport? {
        CausalChain(history).life(of: pod.subject).reversed().lazy.compactMap {
            $0.reconcile?.report as? CycleReport
        }.first
    }

    // MARK: - Containers

    /// Returns the first process of the container `name` in `pod`, if that container is running.
    package func process(of name: String, in pod: Item) -> Process? {
        guard let runtime = cluster.node(pod.spec.text("nodeName"))?.runtime,
            let container = containers(of: pod).last(where: {
                $0.name == name && $0.state == .running
            })
        else { return nil }
        return runtime.mainProcess(of: container.id)?.process
    }

    /// The runtime's containers of `pod`. A mirror pod's UID differs from that of its static pod.
    func containers(of pod: Item) -> [CRI.ContainerStatus] {
        let uid = pod.metadata.annotation("kubernetes.io/config.mirror") ?? pod.metadata.uid
        return cluster.node(pod.spec.text("nodeName"))?.runtime.containers(ofPod: uid) ?? []
    }

    /// Returns the log of each container's newest run. Empty if the item is not a pod.
    package func logs(of pod: Item) -> String {
        guard pod.kind == .pod, let runtime = cluster.node(pod.spec.text("nodeName"))?.runtime
        else { return "" }
        return pod.containers.map { spec in
            let name = spec.text("name")
            return "[\(name)]\n" + log(of: containers(of: pod).filter { $0.name == name }, runtime)
        }.joined()
    }

    /// Returns the log of the newest container called `name` on `node`. This works even if no API server is running.
    package func log(of name: String, on node: ClusterNode) -> String {
        log(of: node.runtime.containers(ofPod: nil).filter { $0.name == name }, node.runtime)
    }

    /// Whether a container called `name` runs on `node`.
    package func runs(_ name: String, on node: ClusterNode) -> Bool {
        node.runtime.containers(ofPod: nil).contains { $0.name == name && $0.state == .running }
    }

    private func log(of runs: [CRI.ContainerStatus], _ runtime: NodeRuntime) -> String {
        let newest = runs.max { $0.createdAt < $1.createdAt }
        let lines = newest.flatMap { runtime.log($0.id)?.entries().suffix(Self.logLines) } ?? []
        return lines.map { String(decoding: $0.bytes, as: UTF8.self).trimmed + "\n" }.joined()
    }

    private static let logLines = 200

    /// The last log line of the newest exited container among `containers`; nil if it wrote nothing.
    func lastLogLine(of containers: [CRI.ContainerStatus], on node: ClusterNode?) -> String? {
        guard
            let ended = containers.filter({ $0.state == .exited }).max(by: {
                $0.createdAt < $1.createdAt
            })
        else { return nil }
        let lines = node?.runtime.log(ended.id)?.entries().map {
            String(decoding: $0.bytes, as: UTF8.self).trimmed
        }
        // Remove klog's header to leave room for the message.
        return lines?.last { !$0.isEmpty }?.replacing(/^[IWEF]\d{4} [^\]]*\]\s/, with: "")
    }
}
