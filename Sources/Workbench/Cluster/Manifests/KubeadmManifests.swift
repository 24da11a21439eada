import Encoding

/// The objects that `kubeadm init` creates for nodes that join the cluster.
///
/// Differs: kubeadm's `kubelet-config` is not created; `kubeadm join` writes the default configuration.
enum KubeadmManifests {
    /// YAML of all objects, in the order in which they are created.
    static func yaml(_ topology: Topology, authorityPEM: String) -> String {
        """
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: kubeadm-config, namespace: kube-system}
        data:
          ClusterConfiguration: |
            \(clusterConfiguration(topology).replacing("\n", with: "\n    "))
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: cluster-info, namespace: kube-public}
        data:
          kubeconfig: |
            apiVersion: v1
            clusters:
            - cluster:
                certificate-authority-data: \(Base64.encode(Array(authorityPEM.utf8)))
                server: \(topology.apiURL)
              name: ""
            contexts: null
            current-context: ""
            kind: Config
            preferences: {}
            users: null

        """
    }

    static func clusterConfiguration(_ topology: Topology) -> String {
        """
        apiServer: {}
        apiVersion: kubeadm.k8s.io/v1beta4
        caCertificateValidityPeriod: 87600h0m0s
        certificateValidityPeriod: 8760h0m0s
        certificatesDir: /etc/kubernetes/pki
        clusterName: kubernetes
        controllerManager: {}
        dns: {}
        encryptionAlgorithm: RSA-2048
        etcd:
          local:
            dataDir: /var/lib/etcd
        imageRepository: registry.k8s.io
        kind: ClusterConfiguration
        kubernetesVersion: \(topology.kubernetesVersion)
        networking:
          dnsDomain: \(topology.clusterDomain)
          podSubnet: \(topology.podNetwork)
          serviceSubnet: \(topology.serviceNetwork)
        proxy: {}
        scheduler: {}
        """
    }
}
