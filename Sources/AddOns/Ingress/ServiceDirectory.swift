import API
import AddOnSupport
import Client
import Encoding
import PodNetwork

/// Finds the pods behind a Service port.
struct ServiceDirectory: Sendable {
    let services: Informer<Service>
    private let slices: Informer<EndpointSlice>

    init(_ loops: Operator) {
        services = loops.watch(Service.self)
        slices = loops.watch(EndpointSlice.self)
    }

    var sources: [any ChangeSource] { [services, slices] }

    /// The `HOST:PORT` addresses of each backend's ready pods. An ExternalName Service has its external name instead.
    func pods(of backends: Set<Backend>) -> [Backend: [String]] {
        Dictionary(uniqueKeysWithValues: backends.map { ($0, pods(of: $0)) })
    }

    /// The published addresses of the Service `NAMESPACE/NAME`; empty if the Service does not exist.
    func publishedAddresses(of name: String) -> [String] {
        name.splitOnce("/").flatMap { services.get(namespace: $0.0, name: $0.1) }?
            .publishedAddresses ?? []
    }

    /// The Service port that `backend` names; nil if the Service or the port does not exist.
    func port(of backend: Backend) -> ServicePort? {
        services.get(backend.service)?.spec.ports.first {
            [$0.name, "\($0.port)"].contains(backend.port)
        }
    }

    private func pods(of backend: Backend) -> [String] {
        if let name = services.get(backend.service)?.spec.externalName, Int(backend.port) != nil {
            return ["\(name):\(backend.port)"]
        }
        guard let service = services.get(backend.service), let port = port(of: backend)
        else { return [] }
        return slices.of(service).flatMap { slice -> [PodNetwork.Endpoint] in
            guard let number = slice.ports.first(where: { $0.name ?? "" == port.name })?.port else {
                return []
            }
            return slice.endpoints.filter { $0.conditions.ready ?? true }.compactMap {
                IPv4Address($0.addresses.first ?? "")
            }.map { PodNetwork.Endpoint($0, number) }
        }.sorted().map(\.description)
    }
}

extension Service {
    var balancerAddresses: [String] {
        status["loadBalancer"].list("ingress").compactMap { $0["ip"].string }
    }

    /// The addresses that an Ingress or a Gateway shows in its status if its proxy is behind this Service.
    var publishedAddresses: [String] {
        spec.type == "LoadBalancer" ? balancerAddresses : [spec.clusterIP]
    }
}

extension Array where Element: APIObject {
    /// The objects, oldest first. In a conflict, the older object wins.
    var oldestFirst: [Element] {
        sorted { $0.metadata.creationTimestamp ?? "" < $1.metadata.creationTimestamp ?? "" }
    }
}
