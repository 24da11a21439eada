import API
import APIServer
import CNI
import Encoding
import Kubeadm
import Machine
import PodNetwork
import Proxy
import Simulation
import Userland

/// Calico's program, which sets up a node's pod network.
extension SystemPrograms {
    /// Writes the node's CNI configuration at each start, then enforces the network policies.
    static func runCalicoNode(_ cluster: Cluster, _ process: Process) async throws {
        guard let node = cluster.node(process.network.name) else { return }
        if cluster.topology.isBare { try admit(node, cluster) }
        try node.files.put(CNINetwork.configurations + "/10-calico.conflist", calicoNetwork)
        await PolicyAgent(
            client: inClusterClient(cluster, process, direct: true), host: process.network,
            nodeName: process.network.name
        ).run()
    }

    /// Calico takes its address pool from kubeadm's configuration, and turns forwarding on by itself.
    private static func admit(_ node: ClusterNode, _ cluster: Cluster) throws {
        let map = cluster.apiServer?.registry.cached(
            ConfigMap.resource, namespace: "kube-system", name: "kubeadm-config")
        let configuration = KubeadmConfiguration.Document.parse(
            map["data"]["ClusterConfiguration"].string ?? "")
        cluster.ipam.pool =
            configuration["networking"]["podSubnet"].string.flatMap { IPv4Block($0) }
            ?? IPv4Block(IPv4Address(192, 168, 0, 0), prefixLength: 16)
        cluster.ipam.admit(node.plan.name)
        try HostKernel(node.files).set(HostKernel.forwarding, to: "1")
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
