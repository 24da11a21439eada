import API
import Client
import Simulation

/// The pods that back a Service, and their ports.
///
/// Upstream: kubernetes pkg/controller/endpoint, staging/src/k8s.io/endpointslice.
struct ServiceEndpoints: Sendable {
    let service: Service
    /// The pods, sorted by name.
    let pods: [Backend]

    /// Nil for a service without a selector.
    static func selector(of service: Service) -> LabelSelector? {
        guard let labels = service.value["spec"]["selector"], labels.object?.isEmpty == false else {
            return nil
        }
        return LabelSelector(["matchLabels": labels])
    }

    /// Records the selector's matches in the history of the current reconcile.
    func record(in history: History) {
        let selector = service.spec.selector.map { "\($0.key)=\($0.value)" }.sorted().joined(
            separator: ",")
        let ready = pods.count(where: \.isReady)
        history.found("pods with \(selector): \(pods.count) have an address, \(ready) ready")
        if ready == 0 { history.waits(for: "a ready pod with \(selector)") }
    }

    /// Whether the controllers manage the service's endpoints.
    static func isManaged(_ service: Service) -> Bool {
        !service.spec.selector.isEmpty && service.spec.type != "ExternalName"
    }

    /// The pod's hostname in the DNS records of a headless Service.
    func hostname(of backend: Backend) -> String? {
        backend.hostname.flatMap { backend.pod.spec.subdomain == service.metadata.name ? $0 : nil }
    }

    /// The Service's ports, resolved to this pod's port numbers.
    func ports(of pod: Pod) -> [EndpointPort] {
        service.spec.ports.compactMap { port in
            guard let number = Self.number(of: port, in: pod) else { return nil }
            var result = EndpointPort(.object(Object()))
            if !port.name.isEmpty { result.name = port.name }
            result.port = number
            result.protocol = port.protocol
            if let appProtocol = port.appProtocol { result.appProtocol = appProtocol }
            return result
        }
    }

    /// A numeric target port is used directly. A named one is looked up in the pod's containers.
    private static func number(of port: ServicePort, in pod: Pod) -> Int? {
        switch port.targetPort {
        case .int(let number): return number == 0 ? port.port : number
        case nil: return port.port
        case .string(let name):
            for container in pod.spec.containers + pod.spec.initContainers {
                for own in container.ports
                where own.name == name && own.protocol == port.protocol {
                    return own.containerPort
                }
            }
            return nil
        }
    }

    /// Groups the pods by their port numbers. The groups are in the order of their first pods. Pods
    /// that have none of the service's ports are left out.
    func groups(_ pods: [Backend]) -> [(ports: [EndpointPort], pods: [Backend])] {
        // Only a target port that is given by name can differ from pod to pod.
        if let first = pods.first,
            !service.spec.ports.contains(where: { $0.value["targetPort"].string != nil })
        {
            return [(ports(of: first.pod), pods)]
        }
        var groups: [(ports: [EndpointPort], pods: [Backend])] = []
        for backend in pods {
            let ports = ports(of: backend.pod)
            if ports.isEmpty { continue }
            if let index = groups.firstIndex(where: { $0.ports == ports }) {
                groups[index].pods.append(backend)
            } else {
                groups.append((ports, [backend]))
            }
        }
        return groups
    }

    static let triggerTime = "endpoints.kubernetes.io/last-change-trigger-time"
    static let headlessLabel = "service.kubernetes.io/headless"
}

extension ServiceEndpoints {
    /// Collects the live pods that the Service selects and that have an address.
    init(_ service: Service, _ informers: Informers) {
        let selected = Self.selector(of: service).map {
            informers.livePodsByLabel.selected(by: $0, in: service.metadata.namespace)
        }
        self.init(service: service, pods: selected?.compactMap(informers.backends.backend) ?? [])
    }
}

/// Adds a Service to `queue` when the Service, its pods or its endpoint objects change.
func feedServices(
    _ queue: WorkQueue<NamespacedName>, _ informers: Informers
) {
    let services = informers.servicesBySelector
    informers.services.onChange { queue.add($0.object.namespacedName) }
    informers.pods.onChange { change in
        var names = services.selecting(change.object.metadata)
        if case .updated(let old, let new) = change {
            let hasSameLabels = old.metadata.value["labels"] == new.metadata.value["labels"]
            if hasSameLabels, old.status == new.status,
                old.metadata.isBeingDeleted == new.metadata.isBeingDeleted
            {
                return
            }
            if !hasSameLabels { names += services.selecting(old.metadata) }
        }
        for name in names { queue.add(name) }
    }
}
