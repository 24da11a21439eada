import API
package import AddOnSupport

extension AddOn {
    /// The VerticalPodAutoscaler. Exercises install it only so that objects of its kind can be created.
    ///
    /// Differs: the VerticalPodAutoscaler has only its kind, without a schema; no controller acts on its objects.
    package static let verticalAutoscaler = AddOn(
        "vpa",
        url:
            "https://raw.githubusercontent.com/kubernetes/autoscaler/master/vertical-pod-autoscaler/deploy/vpa-v1-crd-gen.yaml",
        manifest: kinds(of: "autoscaling.k8s.io", ["VerticalPodAutoscaler vpa"]))

    /// The Flannel add-on. Its program needs access to the node, and is therefore implemented outside this module.
    package static let flannel = AddOn(
        "flannel",
        url: "https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml",
        manifest: Embedded.flannel)

    /// The kinds of NGINX Gateway Fabric 2.x, which its guide installs first.
    package static let gatewayFabric2Kinds = AddOn(
        "nginx-gateway-fabric-kinds",
        url: "https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v2.6.7/deploy/crds.yaml",
        manifest: Embedded.chartsNginxGatewayFabricCrdsKinds)
}
