import API
import Client
import Simulation

/// Which pods stand behind a service, and at which ports.
///
/// Upstream: kubernetes pkg/controller/endpoint, staging/src/k8s.io/endpointslice.
struct ServiceEndpoints: Sendable {
    let service: Service
    /// In the order of their names.
    let pods: [Pod]

    init(_ service: Service, pods: [Pod]) {
        self.service = service
        let (selector, namespace) = (service.spec.selector, service.metadata.namespace)
        self.pods = pods.filter { pod in
            let labels = pod.value["metadata"]["labels"]
            return pod.metadata.namespace == namespace && !pod.isTerminal
                && pod.status.podIP != nil
                && selector.allSatisfy { labels[$0.key].string == $0.value }
        }
    }

    /// Adds the result of the selector to the current reconcile.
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

    /// The name by which a pod is known below a headless service.
    func hostname(of pod: Pod) -> String? {
        guard let hostname = pod.spec.hostname, !hostname.isEmpty,
            pod.spec.subdomain == service.metadata.name
        else { return nil }
        return hostname
    }

    /// The ports of the service as numbers of this pod.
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

    /// A port by number is taken as it is; one by name is looked up in the pod's containers.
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

    /// Pods that have the same port numbers, in the order of their first pods. Pods that have none
    /// of the service's ports are left out.
    func groups(_ pods: [Pod]) -> [(ports: [EndpointPort], pods: [Pod])] {
        // Only a target port that is given by name can differ from pod to pod.
        if let first = pods.first,
            !service.spec.ports.contains(where: { $0.value["targetPort"].string != nil })
        {
            return [(ports(of: first), pods)]
        }
        var groups: [(ports: [EndpointPort], pods: [Pod])] = []
        for pod in pods {
            let ports = ports(of: pod)
            if ports.isEmpty { continue }
            if let index = groups.firstIndex(where: { $0.ports == ports }) {
                groups[index].pods.append(pod)
            } else {
                groups.append((ports, [pod]))
            }
        }
        return groups
    }

    static func reference(to pod: Pod) -> ObjectReference {
        ObjectReference([
            "kind": "Pod", "namespace": .string(pod.metadata.namespace),
            "name": .string(pod.metadata.name), "uid": .string(pod.metadata.uid),
        ])
    }

    static let triggerTime = "endpoints.kubernetes.io/last-change-trigger-time"
    static let headlessLabel = "service.kubernetes.io/headless"
}

/// Queues the services whose endpoints a change of a pod may touch.
func servicesSelecting(_ pod: Pod, in services: Informer<Service>) -> [NamespacedName] {
    let labels = pod.value["metadata"]["labels"]
    return services.list(namespace: pod.metadata.namespace).filter { service in
        let selector = service.value["spec"]["selector"].object ?? Object()
        return !selector.isEmpty && selector.allSatisfy { labels[$0.name] == $0.value }
    }.map { $0.namespacedName }
}

/// Puts services into `queue` when they, their pods or what was made for them change.
func feedServices(
    _ queue: WorkQueue<NamespacedName>, _ informers: Informers
) {
    let services = informers.services
    services.onChange { queue.add($0.object.namespacedName) }
    informers.pods.onChange { change in
        var names = servicesSelecting(change.object, in: services)
        if case .updated(let old, let new) = change {
            if old.status == new.status, old.metadata.labels == new.metadata.labels,
                old.metadata.isBeingDeleted == new.metadata.isBeingDeleted
            {
                return
            }
            names += servicesSelecting(old, in: services)
        }
        for name in names { queue.add(name) }
    }
}
