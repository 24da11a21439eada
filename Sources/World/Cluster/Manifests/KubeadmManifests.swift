import AddOnSupport
import Encoding

/// The objects that `kubeadm init` creates for nodes that join the cluster.
///
/// Differs: kubeadm's `kubelet-config` is not created; `kubeadm join` writes the default configuration.
enum KubeadmManifests {
    /// YAML of all objects, in the order in which they are created.
    static func yaml(_ topology: Topology, authorityPEM: String) -> String {
        Embedded.kubeadmObjects.filling([
            "CLUSTER_CONFIGURATION": clusterConfiguration(topology).replacing("\n", with: "\n    "),
            "AUTHORITY_DATA": Base64.encode(Array(authorityPEM.utf8)),
            "API_URL": topology.apiURL,
        ])
    }

    /// YAML of kubeadm's ClusterConfiguration, without a newline at its end.
    static func clusterConfiguration(_ topology: Topology) -> String {
        let text = Embedded.clusterConfiguration.filling([
            "KUBERNETES_VERSION": topology.kubernetesVersion,
            "CLUSTER_DOMAIN": topology.clusterDomain,
            "POD_NETWORK": "\(topology.podNetwork)",
            "SERVICE_NETWORK": "\(topology.serviceNetwork)",
        ])
        return String(text.dropLast())
    }
}
