package import Encoding
import PodNetwork

/// Non-default address ranges and authorization modes, which outside clients need for their test setups.
extension Topology {
    /// The machines' network. The pod and Service ranges must not overlap it.
    private var machineNetwork: IPv4Block {
        IPv4Block(nameServer, prefixLength: isLarge ? 21 : 24)
    }

    /// Sets the Service range. The API server gets the first address of `block`, and DNS the tenth.
    ///
    /// - Throws: If the block cannot be used.
    package mutating func useServiceNetwork(_ block: IPv4Block) throws(ClusterError) {
        guard (12...28).contains(block.prefixLength) else {
            throw ClusterError("a range of services has 12 to 28 bits in front, as 10.96.0.0/12")
        }
        serviceNetwork = block
        kubernetesService = block[1]
        dnsService = block[10]
    }

    /// Sets the pod range. Every node gets 64 addresses of `block`.
    ///
    /// - Throws: If the block cannot be used.
    package mutating func usePodNetwork(_ block: IPv4Block) throws(ClusterError) {
        guard (8...24).contains(block.prefixLength), block.count / 64 >= nodes.count else {
            throw ClusterError(
                "a range of pods has 8 to 24 bits in front, as 10.244.0.0/16, and 64 addresses for "
                    + "each node")
        }
        podNetwork = block
        for index in nodes.indices {
            nodes[index].podBlock = IPv4Block(block[index * 64], prefixLength: 26)
            nodes[index].podOffset = 1
        }
    }

    /// An error message if the address ranges overlap; otherwise nil.
    package var rangeProblem: String? {
        if podNetwork.overlaps(serviceNetwork) {
            return "pods (\(podNetwork)) and services (\(serviceNetwork)) have addresses in common"
        }
        for block in [podNetwork, serviceNetwork] where block.overlaps(machineNetwork) {
            return "\(block) has addresses of the machines (\(machineNetwork))"
        }
        return nil
    }

    /// An error message if `authorizationModes` is not supported; otherwise nil.
    package var authorizationProblem: String? {
        let known = ["Node", "RBAC", "AlwaysAllow"]
        if let other = authorizationModes.first(where: { !known.contains($0) }) {
            return
                "authorization mode \(other) is not supported; there are \(known.joined(separator: ", "))"
        }
        let modes = Set(authorizationModes)
        if modes.contains("AlwaysAllow") || modes == ["Node", "RBAC"] { return nil }
        if modes == ["RBAC"], !hasNodes { return nil }
        return "a cluster with nodes needs the authorization modes Node,RBAC or AlwaysAllow"
    }
}

extension IPv4Block {
    func overlaps(_ other: IPv4Block) -> Bool { contains(other.base) || other.contains(base) }
}
