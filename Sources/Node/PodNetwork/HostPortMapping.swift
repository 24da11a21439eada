import Encoding

/// A port of a host that leads to a port of one of its pods: `hostPort`.
///
/// Upstream: containernetworking plugins `portmap`.
package struct HostPortMapping: Hashable, Sendable {
    /// The host's port; `.any` as its address stands for all of the host's addresses.
    package var frontend: Endpoint
    package var containerPort: Int
    package var transport: PacketRules.Transport

    package init(frontend: Endpoint, containerPort: Int, transport: PacketRules.Transport) {
        (self.frontend, self.containerPort) = (frontend, containerPort)
        self.transport = transport
    }
}

extension NetworkNamespace {
    /// Opens ports of this host for a pod; where two pods want the same, the first one has it.
    package func add(_ mappings: [HostPortMapping], to pod: NetworkNamespace) {
        guard let address = pod.addresses.first else { return }
        for mapping in mappings {
            hostPorts.append((mapping, Endpoint(address, mapping.containerPort)))
        }
    }

    package func removePortMappings(to pod: NetworkNamespace) {
        hostPorts.removeAll { pod.addresses.contains($0.target.address) }
    }

    /// Where a packet to one of this host's addresses goes on to; nil if it stays.
    func hostPort(_ endpoint: Endpoint, _ transport: PacketRules.Transport) -> Endpoint? {
        hostPorts.first {
            let frontend = $0.mapping.frontend
            return frontend.port == endpoint.port && $0.mapping.transport == transport
                && (frontend.address == .any || frontend.address == endpoint.address)
        }?.target
    }
}
