import API
import Client
import Encoding
import Machine
import Simulation

/// The variables by which a container finds Services, such as `KUBERNETES_SERVICE_HOST`.
///
/// Upstream: kubernetes pkg/kubelet/envvars/envvars.go FromServices.
/// Differs: the environment variables for Services are sorted; upstream's order is random.
struct ServiceEnvironment: Sendable {
    private let services: Informer<Service>
    /// The variables by namespace, cached until a Service changes. The key "" is for pods that
    /// disable `enableServiceLinks`.
    private let known: Confined<[String: Environment]>

    init(_ services: Informer<Service>, _ simulation: Simulation) {
        self.services = services
        known = Confined(simulation, [:])
        services.observe { [known] _ in known.value = [:] }
    }

    /// The variables of the `kubernetes` Service and, with `enableServiceLinks`, of all Services in
    /// the pod's namespace.
    func variables(for pod: Pod) -> Environment {
        let namespace = pod.spec.enableServiceLinks ? pod.metadata.namespace : ""
        if let variables = known.value[namespace] { return variables }
        var linked = services.list(namespace: namespace).filter(Self.hasAddress)
        if let server = services.get(namespace: "default", name: "kubernetes"),
            Self.hasAddress(server),
            !linked.contains(where: { $0.metadata.name == "kubernetes" })
        {
            linked.append(server)
        }
        // `web` and `web-service` both give WEB_SERVICE_PORT; the later Service wins.
        let variables = Environment(
            linked.flatMap(Self.variables).sorted { $0.0.precedesByBytes($1.0) })
        known.value[namespace] = variables
        return variables
    }

    private static func hasAddress(_ service: Service) -> Bool {
        !service.spec.clusterIP.isEmpty && !service.spec.isHeadless && !service.spec.ports.isEmpty
    }

    private static func variables(of service: Service) -> [(String, String)] {
        let prefix = variableName(service.metadata.name)
        let address = service.spec.clusterIP
        var variables = [(prefix + "_SERVICE_HOST", address)]
        for (index, port) in service.spec.ports.enumerated() {
            if index == 0 { variables.append((prefix + "_SERVICE_PORT", "\(port.port)")) }
            if !port.name.isEmpty {
                variables.append(
                    (prefix + "_SERVICE_PORT_" + variableName(port.name), "\(port.port)"))
            }
            let transport = port.protocol.lowercased()
            let url = "\(transport)://\(address):\(port.port)"
            if index == 0 { variables.append((prefix + "_PORT", url)) }
            let portPrefix = "\(prefix)_PORT_\(port.port)_\(port.protocol.uppercased())"
            variables.append((portPrefix, url))
            variables.append((portPrefix + "_PROTO", transport))
            variables.append((portPrefix + "_PORT", "\(port.port)"))
            variables.append((portPrefix + "_ADDR", address))
        }
        return variables
    }

    private static func variableName(_ name: String) -> String {
        String(name.uppercased().map { $0 == "-" ? "_" : $0 })
    }
}
