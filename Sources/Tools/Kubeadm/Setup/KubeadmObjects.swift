package import API
import APIServer
import AddOnSupport
import Encoding

/// The objects that `kubeadm init` creates. A cluster that starts ready also gets its objects from this type.
///
/// Differs: the API server itself creates kubeadm's roles and bindings. A ready cluster with one control plane has
/// no ConfigMap `kubelet-config` until it is upgraded; `kubeadm join` then writes the usual configuration.
package struct KubeadmObjects: Sendable {
    let configuration: KubeadmConfiguration
    let layout: any ClusterLayout

    /// The YAML of the roles and bindings of all add-ons that a ready cluster has.
    package static let addOnAccess = Embedded.addOnAccess

    package init(configuration: KubeadmConfiguration, layout: any ClusterLayout) {
        self.configuration = configuration
        self.layout = layout
    }

    package var clusterConfiguration: Value {
        Self.configMap("kubeadm-config", "ClusterConfiguration", configuration.cluster)
    }

    package var kubeletConfiguration: Value {
        Self.configMap("kubelet-config", "kubelet", configuration.kubelet)
    }

    private static func configMap(_ name: String, _ key: String, _ content: Value) -> Value {
        [
            "apiVersion": "v1", "kind": "ConfigMap",
            "metadata": ["name": .string(name), "namespace": "kube-system"],
            "data": Value(stringMap: [key: YAMLWriter.write(content)]),
        ]
    }

    package func clusterInfo(authorityPEM: String) throws -> [Value] {
        try Manifest.documents(
            Embedded.clusterInfo.filling([
                "AUTHORITY_DATA": Base64.encode(Array(authorityPEM.utf8)),
                "API_URL": configuration.clusterURL,
            ]))
    }

    /// kubeadm's roles and bindings of these names.
    static func access(_ names: String...) -> [Value] {
        names.flatMap { name in
            BootstrapPolicy.roles.filter { $0["metadata"]["name"].string == name }
        }
    }

    /// The YAML of an add-on's roles and bindings: the documents that contain `name`.
    package static func access(ofAddOn name: String) -> String {
        Embedded.addOnAccess.split(separator: "---\n").filter { $0.contains(name) }.map {
            $0 + "---\n"
        }.joined()
    }

    package func dns() throws -> [Value] {
        try Manifest.documents(
            Embedded.coredns.filling([
                "CLUSTER_DOMAIN": configuration.dnsDomain,
                "DNS_SERVICE": "\(configuration.dnsService)",
                "IMAGE": KubeadmImages.dns, "CPU": layout.systemRequest(100),
            ]))
    }

    package func proxy() throws -> [Value] {
        let text = Embedded.kubeProxy.filling([
            "POD_NETWORK": configuration.podSubnet ?? "\"\"",
            "KUBERNETES_VERSION": configuration.version,
        ])
        return try Manifest.documents(text).map { object in
            guard let own = configuration.proxy, let usual = object["data"]["config.conf"].string
            else { return object }
            var map = object
            map["data"]["config.conf"] = .string(
                YAMLWriter.write(
                    MergePatch.apply(own, to: KubeadmConfiguration.Document.parse(usual))))
            return map
        }
    }
}
