import CNI
import Machine
import PodNetwork
import Proxy
import Simulation

/// The program that sets up a node's pod network.
extension SystemPrograms {
    /// Writes the node's CNI configuration at each start, then enforces the network policies.
    static func runCalicoNode(_ cluster: Cluster, _ process: Process) async throws {
        guard let node = cluster.node(process.network.name) else { return }
        try node.files.put(CNINetwork.configurations + "/10-calico.conflist", calicoNetwork)
        await PolicyAgent(
            client: inClusterClient(cluster, process, direct: true), host: process.network,
            nodeName: process.network.name
        ).run()
    }

    private static let calicoNetwork = """
        {
          "name": "k8s-pod-network",
          "cniVersion": "1.0.0",
          "plugins": [
            {"type": "calico", "ipam": {"type": "calico-ipam"}},
            {"type": "portmap", "capabilities": {"portMappings": true}}
          ]
        }

        """
}
