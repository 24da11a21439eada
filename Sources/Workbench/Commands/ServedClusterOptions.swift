import ArgumentParser
package import Cluster
import Encoding
import PodNetwork

/// The options of `serve` that have the same names as flags of upstream components.
package struct ServedClusterOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp("The addresses of services; 10.96.0.0/12 by default.", valueName: "cidr")
    )
    var serviceClusterIpRange: String?

    @Option(
        help: ArgumentHelp("The addresses of pods; 10.244.0.0/16 by default.", valueName: "cidr"))
    var clusterCidr: String?

    @Option(
        help: ArgumentHelp(
            "Authorization modes: Node,RBAC or AlwaysAllow.", valueName: "modes"))
    var authorizationMode: String?

    package init() {}

    package func validate() throws {
        // Ranges and modes are validated later, together with the nodes that the other options request.
        for text in [serviceClusterIpRange, clusterCidr] { _ = try text.map(Self.block) }
    }

    /// Returns `topology` with these options applied.
    ///
    /// - Throws: If the resulting topology is not valid.
    package func applied(to topology: Topology) throws -> Topology {
        var topology = topology
        do {
            if let text = serviceClusterIpRange { try topology.useServiceNetwork(Self.block(text)) }
            if let text = clusterCidr { try topology.usePodNetwork(Self.block(text)) }
        } catch let error as ClusterError { throw Failure(error.description) }
        if let authorizationMode {
            topology.authorizationModes = authorizationMode.split(separator: ",").map(String.init)
        }
        if let problem = topology.rangeProblem ?? topology.authorizationProblem {
            throw Failure(problem)
        }
        return topology
    }

    private static func block(_ text: String) throws -> IPv4Block {
        guard let block = IPv4Block(text) else {
            throw ValidationError("\(text) is not a range of IPv4 addresses, such as 10.96.0.0/12")
        }
        return block
    }
}
