/// A `hostPort`: forwards a port on a host to a port of one of the host's pods.
///
/// Upstream: containernetworking plugins `portmap`.
package struct HostPortMapping: Hashable, Sendable {
    /// The host's address and port. The address `.any` means all addresses of the host.
    package var frontend: Endpoint
    package var containerPort: Int
    package var transport: PacketRules.Transport

    package init(frontend: Endpoint, containerPort: Int, transport: PacketRules.Transport) {
        self.frontend = frontend
        self.containerPort = containerPort
        self.transport = transport
    }
}
