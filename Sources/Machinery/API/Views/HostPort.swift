/// A host port that a pod requests. The address `0.0.0.0` means all addresses.
package struct HostPort: Hashable, Sendable {
    package var address: String
    package var transport: String
    package var port: Int
    /// The port in the pod to which traffic is forwarded.
    package var containerPort: Int

    /// Whether the two ports conflict, so that their pods cannot run on the same node.
    package func conflicts(with other: HostPort) -> Bool {
        port == other.port && transport == other.transport
            && (address == other.address || address == "0.0.0.0" || other.address == "0.0.0.0")
    }
}

extension PodSpec {
    /// The ports that a pod wants on its host.
    package var hostPorts: [HostPort] {
        var ports: [HostPort] = []
        for container in containers {
            for port in container.ports {
                let number = port.hostPort ?? (hostNetwork ? port.containerPort : 0)
                if number > 0 {
                    ports.append(
                        HostPort(
                            address: port.hostIP ?? "0.0.0.0", transport: port.protocol,
                            port: number, containerPort: port.containerPort))
                }
            }
        }
        return ports
    }
}
