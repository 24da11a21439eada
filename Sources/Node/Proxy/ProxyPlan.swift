package import API
import Encoding
package import PodNetwork

/// Computes the packet rules of one node from the services and their endpoints.
///
/// Worked example: a service `web` (10.96.0.20:80) with slices for 10.244.1.5:8080 (ready) and
/// 10.244.2.7:8080 (not ready) becomes one rule 10.96.0.20:80 → [10.244.1.5:8080].
///
/// Upstream: kubernetes pkg/proxy/iptables/proxier.go syncProxyRules, pkg/proxy/topology.go.
/// Differs: kube-proxy ignores topology hints and treats load balancer addresses as external IPs.
package struct ProxyPlan: Sendable {
    package private(set) var services: [PacketRules.ServiceRule] = []
    package private(set) var nodePorts: [PacketRules.ServiceRule] = []
    private(set) var healthChecks: [HealthCheckPorts.Check] = []

    /// `node` is the node that the rules are for.
    package init(services: [Service], slices: [EndpointSlice], node: String) {
        var byService: [NamespacedName: [EndpointSlice]] = [:]
        for slice in slices where slice.addressType == "IPv4" {
            guard let name = slice.metadata.labels["kubernetes.io/service-name"] else { continue }
            let service = NamespacedName(namespace: slice.metadata.namespace, name: name)
            byService[service, default: []].append(slice)
        }
        for service in services {
            guard service.spec.type != "ExternalName", !service.spec.isHeadless,
                let address = IPv4Address(service.spec.clusterIP)
            else { continue }
            let slices = byService[service.namespacedName] ?? []
            if let port = service.spec.healthCheckNodePort, port > 0 {
                healthChecks.append(
                    HealthCheckPorts.Check(
                        port: port, namespace: service.metadata.namespace,
                        name: service.metadata.name,
                        localEndpoints: Self.readyAddresses(in: slices, on: node)))
            }
            for port in service.spec.ports {
                guard let transport = PacketRules.Transport(rawValue: port.protocol) else {
                    continue
                }
                add(
                    ServicePortView(
                        service: service, port: port, transport: transport, address: address,
                        slices: slices, node: node))
            }
        }
    }

    private static func readyAddresses(in slices: [EndpointSlice], on node: String) -> Int {
        let endpoints = slices.flatMap(\.endpoints).filter {
            $0.nodeName == node && $0.conditions.ready ?? true
        }
        return Set(endpoints.compactMap(\.addresses.first)).count
    }

    private mutating func add(_ view: ServicePortView) {
        let spec = view.service.spec
        services.append(
            view.rule(at: view.address, isLocal: spec.internalTrafficPolicy == "Local"))
        // Clients inside the cluster may use all endpoints, whatever the external traffic policy.
        for address in view.externalAddresses { services.append(view.rule(at: address)) }
        if let nodePort = view.port.nodePort, nodePort > 0 {
            var rule = view.rule(at: .any, port: nodePort)
            if spec.externalTrafficPolicy == "Local" {
                rule.outsideBackends = view.backends(isLocal: true)
            }
            nodePorts.append(rule)
        }
    }
}

/// One port of one service with its backends.
private struct ServicePortView {
    let service: Service
    let port: ServicePort
    let transport: PacketRules.Transport
    let address: IPv4Address
    let slices: [EndpointSlice]
    let node: String

    /// The ready endpoints (only this node's if `isLocal`). Falls back to terminating endpoints
    /// that are still serving.
    func backends(isLocal: Bool) -> [PodNetwork.Endpoint] {
        var ready: Set<PodNetwork.Endpoint> = []
        var ending: Set<PodNetwork.Endpoint> = []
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
                    ready.insert(backend)
                } else if conditions.serving ?? isReady, conditions.terminating ?? false {
                    ending.insert(backend)
                }
            }
        }
        return (ready.isEmpty ? ending : ready).sorted()
    }

    var externalAddresses: [IPv4Address] {
        let balancers =
            service.status["loadBalancer"]["ingress"].array?
            .compactMap { $0["ip"].string } ?? []
        return (service.spec.externalIPs + balancers).compactMap { IPv4Address($0) }
    }

    /// Three hours unless the service says otherwise.
    private var affinityTimeout: Duration? {
        guard service.spec.sessionAffinity == "ClientIP" else { return nil }
        let config = service.value["spec"]["sessionAffinityConfig"]["clientIP"]
        return .seconds(config["timeoutSeconds"].int ?? 10_800)
    }

    func rule(
        at address: IPv4Address, port number: Int? = nil, isLocal: Bool = false
    ) -> PacketRules.ServiceRule {
        let suffix = port.name.isEmpty ? "" : ":\(port.name)"
        var rule = PacketRules.ServiceRule(
            frontend: PodNetwork.Endpoint(address, number ?? port.port), transport: transport,
            backends: backends(isLocal: isLocal), affinityTimeout: affinityTimeout,
            comment: "\(service.namespacedName)\(suffix)")
        rule.hasEndpoints = !rule.backends.isEmpty || !backends(isLocal: false).isEmpty
        return rule
    }
}
