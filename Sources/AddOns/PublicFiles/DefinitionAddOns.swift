import API
package import AddOnSupport

/// Differs: cert-manager and the VerticalPodAutoscaler have only their kinds, without
/// schemas; no controller acts on their objects.
extension AddOn {
    /// The add-ons that exercises install for their objects alone.
    package static let withoutControllers = [
        AddOn(
            "cert-manager",
            url:
                "https://github.com/cert-manager/cert-manager/releases/latest/download/cert-manager.yaml",
            manifest: kinds(
                of: "cert-manager.io", ["Certificate cert", "CertificateRequest", "Issuer"],
                global: "ClusterIssuer") + certManagerNamespace),
        AddOn(
            "vpa",
            url:
                "https://raw.githubusercontent.com/kubernetes/autoscaler/master/vertical-pod-autoscaler/deploy/vpa-v1-crd-gen.yaml",
            manifest: kinds(of: "autoscaling.k8s.io", ["VerticalPodAutoscaler vpa"])),
    ]

    /// Its program needs the node, and is therefore one of the cluster's own.
    package static let flannel = AddOn(
        "flannel",
        url: "https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml",
        manifest: Embedded.flannel)

    /// The kinds of NGINX Gateway Fabric 2.x, which its guide installs first.
    package static let gatewayFabric2Kinds = AddOn(
        "nginx-gateway-fabric-kinds",
        url: "https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v2.6.7/deploy/crds.yaml",
        manifest: Embedded.chartsNginxGatewayFabricCrdsKinds)

    private static let certManagerNamespace = """
        ---
        apiVersion: v1
        kind: Namespace
        metadata: {name: cert-manager}

        """
}
