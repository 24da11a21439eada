import API
import Encoding
import PodNetwork

/// Lists the ports that one node has to proxy, from the services and their endpoints.
///
/// Worked example: a service `web` (10.96.0.20:80) with slices for 10.244.1.5:8080 (ready) and
/// 10.244.2.7:8080 (not ready) becomes one port 10.96.0.20:80 → [10.244.1.5:8080].
///
/// Upstream: kubernetes pkg/proxy/iptables/proxier.go syncProxyRules, pkg/proxy/topology.go.
struct ProxyPlan: Sendable {
    let services: [Service]
    let slices: [EndpointSlice]
    let node: String
    /// The zone of `node`, if it has one.
    var zone: String?

    private var slicesByService: [NamespacedName: [EndpointSlice]] {
        Dictionary(grouping: slices.filter { $0.addressType == "IPv4" }) {
            NamespacedName(
                namespace: $0.metadata.namespace,
                name: $0.metadata.label("kubernetes.io/service-name") ?? "")
        }
    }

    /// The ports to proxy. This takes O(endpoints) time, so read it only when rules are needed.
    var ports: [ProxiedPort] {
        let byService = slicesByService
        return services.flatMap { service -> [ProxiedPort] in
            guard service.spec.type != "ExternalName",
                let address = IPv4Address(service.spec.clusterIP)
            else { return [] }
            return service.spec.ports.compactMap { port in
                PacketRules.Transport(rawValue: port.protocol).map {
                    ServicePortView(
                        service: service, port: port, transport: $0, address: address,
                        slices: byService[service.namespacedName] ?? [], node: node, zone: zone
                    ).proxied
                }
            }
        }
    }

    var healthChecks: [HealthCheckPorts.Check] {
        lazy var byService = slicesByService
        return services.compactMap { service in
            guard let port = service.spec.healthCheckNodePort, port > 0 else { return nil }
            return HealthCheckPorts.Check(
                port: port, namespace: service.metadata.namespace, name: service.metadata.name,
                localEndpoints: Self.readyAddresses(
                    in: byService[service.namespacedName] ?? [], on: node))
        }
    }

    private static func readyAddresses(in slices: [EndpointSlice], on node: String) -> Int {
        let endpoints = slices.flatMap(\.endpoints).filter {
            $0.nodeName == node && $0.conditions.ready ?? true
        }
        return Set(endpoints.compactMap(\.addresses.first)).count
    }

}

/// A topology hint of endpoints, such as `forZones: [{name: east}]`.
private struct Hint {
    let kind: String
    let name: String

    func names(in endpoint: Value) -> [String] {
        (endpoint["hints"][kind].array ?? []).compactMap { $0["name"].string }
    }

    func marks(_ endpoint: Value) -> Bool { names(in: endpoint).contains(name) }
}

/// One port of one service with its backends.
private struct ServicePortView {
    let service: Service
    let port: ServicePort
    let transport: PacketRules.Transport
    let address: IPv4Address
    let slices: [EndpointSlice]
    let node: String
    let zone: String?

    /// The hint that selects the endpoints for this node; `forNodes` takes precedence over `forZones`. Each field is
    /// used only if all ready endpoints set it, and at least one ready endpoint names this node or its zone.
    private var preferredHint: Hint? {
        let ready = slices.flatMap(\.endpoints).filter { $0.conditions.ready ?? true }.map(\.value)
        var hints = [Hint(kind: "forNodes", name: node)]
        if let zone { hints.append(Hint(kind: "forZones", name: zone)) }
        return hints.first { hint in
            ready.allSatisfy { !hint.names(in: $0).isEmpty } && ready.contains(where: hint.marks)
        }
    }

    /// The ready endpoints (only this node's if `isLocal`). Falls back to terminating endpoints
    /// that are still serving.
    func backends(isLocal: Bool) -> [PodNetwork.Endpoint] {
        var ready: Set<PodNetwork.Endpoint> = []
        var ending: Set<PodNetwork.Endpoint> = []
        let hint = isLocal ? nil : preferredHint
        for slice in slices {
            guard
                let own = slice.ports.first(where: {
                    $0.name ?? "" == port.name && $0.protocol == port.protocol
                }),
                let number = own.port
            else { continue }
            for endpoint in slice.endpoints where !isLocal || endpoint.nodeName == node {
                guard let address = endpoint.addresses.first.flatMap({ IPv4Address($0) }) else {
                    continue
                }
                let backend = PodNetwork.Endpoint(address, number)
                let conditions = endpoint.conditions
                let isReady = conditions.ready ?? true
                if isReady {
                    if hint?.marks(endpoint.value) ?? true { ready.insert(backend) }
                } else if conditions.serving ?? isReady, conditions.terminating ?? false {
                    ending.insert(backend)
                }
            }
        }
        return (ready.isEmpty ? ending : ready).sorted()
    }

    var proxied: ProxiedPort {
        let spec = service.spec
        var proxied = ProxiedPort(
            service: service.namespacedName.description, portName: port.name, transport: transport,
            clusterIP: PodNetwork.Endpoint(address, port.port))
        proxied.externalIPs = spec.externalIPs.compactMap { IPv4Address($0) }
        proxied.loadBalancerIPs = (service.status["loadBalancer"]["ingress"].array ?? []).compactMap
        { IPv4Address($0["ip"].string ?? "") }
        proxied.sourceRanges = spec.loadBalancerSourceRanges.compactMap {
            InterfaceAddress($0.trimmed)?.network
        }
        proxied.nodePort = port.nodePort == 0 ? nil : port.nodePort
        proxied.healthCheckNodePort = spec.healthCheckNodePort == 0 ? nil : spec.healthCheckNodePort
        if spec.sessionAffinity == "ClientIP" {
            proxied.affinitySeconds =
                spec.value["sessionAffinityConfig"]["clientIP"]["timeoutSeconds"].int ?? 10_800
        }
        proxied.isInternalLocal = spec.internalTrafficPolicy == "Local"
        proxied.isExternalLocal = spec.externalTrafficPolicy == "Local"
        proxied.endpoints = backends(isLocal: false)
        if proxied.isInternalLocal || proxied.isExternalLocal {
            proxied.localEndpoints = backends(isLocal: true)
        }
        return proxied
    }
}
