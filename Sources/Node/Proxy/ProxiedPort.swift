import Digests
import Encoding
import PodNetwork

/// One port of a Service with its endpoints, in the form that all modes of kube-proxy use.
///
/// Upstream: kubernetes pkg/proxy/serviceport.go, topology.go.
struct ProxiedPort: Sendable {
    /// The Service's namespace and name: `default/web`.
    var service: String
    /// The port's name; empty if it has none.
    var portName = ""
    var transport = PacketRules.Transport.tcp
    var clusterIP: Endpoint
    var externalIPs: [IPv4Address] = []
    var loadBalancerIPs: [IPv4Address] = []
    /// The only clients that may use `loadBalancerIPs`; empty allows all clients.
    var sourceRanges: [IPv4Block] = []
    var nodePort: Int?
    var healthCheckNodePort: Int?
    /// With `sessionAffinity: ClientIP`, how long an idle client keeps its endpoint.
    var affinitySeconds: Int?
    var endpoints: [Endpoint] = []
    /// The endpoints on this node.
    var localEndpoints: [Endpoint] = []
    var isInternalLocal = false
    var isExternalLocal = false

    /// The Service and the port name: `default/web:http`.
    var name: String { portName.isEmpty ? service : "\(service):\(portName)" }

    /// The external IPs and the load balancer's IPs, each with the port.
    var externalFrontends: [Endpoint] {
        (externalIPs + loadBalancerIPs).map { Endpoint($0, clusterIP.port) }
    }

    /// The load balancer's addresses, each with the port; empty unless `sourceRanges` restricts access.
    var restrictedFrontends: [Endpoint] {
        sourceRanges.isEmpty ? [] : loadBalancerIPs.map { Endpoint($0, clusterIP.port) }
    }

    var withoutNodePort: ProxiedPort {
        var port = self
        port.nodePort = nil
        return port
    }

    var isExternal: Bool { nodePort != nil || !externalFrontends.isEmpty }
    var internalEndpoints: [Endpoint] { isInternalLocal ? localEndpoints : endpoints }
    var externalEndpoints: [Endpoint] { isExternalLocal ? localEndpoints : endpoints }

    /// Whether any traffic is balanced over all endpoints. Traffic from inside the cluster to an external address is
    /// always balanced this way, regardless of the traffic policy.
    var usesAllEndpoints: Bool { !endpoints.isEmpty && (!isInternalLocal || isExternal) }
    var usesLocalEndpoints: Bool {
        !localEndpoints.isEmpty && (isInternalLocal || isExternalLocal && isExternal)
    }

    /// The first `length` characters of the hash of `text`, for use in chain names.
    static func hash(_ text: String, length: Int) -> String {
        String(Base32.encode(Digest.sha256.bytes(of: Array(text.utf8)).prefix(10)).prefix(length))
    }
}

extension [Endpoint] {
    /// The endpoints sorted as text, as upstream does, so 10.244.0.10 comes before 10.244.0.7.
    var inRuleOrder: [Endpoint] { map { ($0.description, $0) }.sorted { $0.0 < $1.0 }.map(\.1) }
}
