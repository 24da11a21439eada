import API
import CNI
import Client
import Encoding
import Machine
import PodNetwork
import Simulation
import Userland

/// Flannel: the pods of each node are attached to a bridge, with addresses from the node's pod CIDR.
///
/// Upstream: flannel-io/flannel main.go, pkg/subnet/kube/kube.go.
/// Differs: Flannel has no tunnel; it routes to the other nodes directly, as its backend `host-gw` does. Its one
/// container also does the work of the real manifest's init containers.
extension SystemPrograms {
    static func runFlannel(_ cluster: Cluster, _ process: Process) async throws {
        guard let node = cluster.node(process.network.name) else {
            throw ClusterError("flanneld needs hostNetwork: true")
        }
        let folder = "/etc/kube-flannel"
        let settings = try? JSONParser.parse(process.files.text(folder + "/net-conf.json") ?? "")
        guard let network = IPv4Block(settings["Network"].string ?? ""),
            let list = process.files.text(folder + "/cni-conf.json")
        else {
            throw ClusterError(
                "Failed to create SubnetManager: error parsing subnet config in \(folder)")
        }
        try node.files.put(CNINetwork.binaries + "/flannel", "#!program cni-flannel\n", mode: 0o755)
        try node.files.put(CNINetwork.configurations + "/10-flannel.conflist", list)
        guard HostKernel(node.files).value(of: HostKernel.bridgeFilter) != nil else {
            throw ClusterError(
                "Failed to check br_netfilter: stat \(HostKernel.path(of: HostKernel.bridgeFilter)): no such file or directory"
            )
        }
        let client = inClusterClient(cluster, process, direct: true)
        let subnet = try await lease(of: node.plan.name, in: network, client)
        try node.files.put(
            CNIPlugins.flannelSubnet,
            "FLANNEL_NETWORK=\(network)\nFLANNEL_SUBNET=\(subnet[1])/\(subnet.prefixLength)\nFLANNEL_MTU=1500\nFLANNEL_IPMASQ=true\n"
        )
        try await process.output.write("Wrote subnet file to \(CNIPlugins.flannelSubnet)\n")
        let rules = cluster.network.rules(of: node.network)
        if rules.tables.nat.chains["FLANNEL-POSTRTG"] == nil {
            rules.tables.nat["POSTROUTING"].append(
                Rule([.comment("flanneld masq")], .jump("FLANNEL-POSTRTG")))
        }
        rules.tables.nat["FLANNEL-POSTRTG"] = [
            Rule([.source(subnet), .not(.destination(network))], .masquerade(randomPort: true))
        ]
        await Routine(cluster.simulation, every: .seconds(5)).run(startingNow: true) {
            guard let nodes = try? await client.list(Node.self).items else { return .changed }
            let before = node.network.routes
            route(to: nodes, from: node, cluster)
            return node.network.routes == before ? .repeats : .changed
        }
    }

    private static func lease(of name: String, in network: IPv4Block, _ client: KubeClient)
        async throws -> IPv4Block
    {
        let failure = "Error registering network: failed to acquire lease: "
        let node: Node
        do { node = try await client.get(name: name) } catch {
            throw ClusterError("Failed to create SubnetManager: " + error.message)
        }
        guard let subnet = podRange(of: node) else {
            throw ClusterError(failure + "node \"\(name)\" pod cidr not assigned")
        }
        guard network.contains(subnet.base), network.prefixLength <= subnet.prefixLength else {
            throw ClusterError(
                failure
                    + "subnet \"\(network)\" specified in the flannel net config doesn't contain \"\(subnet)\" PodCIDR of the \"\(name)\" node"
            )
        }
        return subnet
    }

    private static func podRange(of node: Node) -> IPv4Block? {
        IPv4Block(node.value["spec"]["podCIDR"].string ?? "")
    }

    private static func route(to nodes: [Node], from own: ClusterNode, _ cluster: Cluster) {
        for node in nodes where node.metadata.name != own.plan.name {
            guard let range = podRange(of: node),
                let address = cluster.node(node.metadata.name)?.plan.address
            else { continue }
            own.network.routes.removeAll { $0.destination == range }
            own.network.routes.append(IPRoute(range, via: address, device: "eth0"))
        }
    }
}
