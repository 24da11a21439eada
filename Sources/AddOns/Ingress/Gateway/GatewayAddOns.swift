import API
package import AddOnSupport
import Encoding

extension AddOn {
    /// The kinds of the Gateway API's standard channel.
    package static let gatewayAPI = AddOn(
        "gateway-api",
        url:
            "https://github.com/kubernetes-sigs/gateway-api/releases/latest/download/standard-install.yaml",
        manifest: GatewayDefinitions.manifest)

    /// A controller for the GatewayClass `nginx`, behind a Service of type LoadBalancer.
    package static let gatewayFabric = gatewayFabric("default", Embedded.nginxGatewayFabric)

    /// The same behind a Service of type NodePort.
    package static let gatewayFabricOnNodePorts = gatewayFabric(
        "nodeport",
        Embedded.nginxGatewayFabric.replacing("type: LoadBalancer", with: "type: NodePort"))

    /// The controller's own kinds, which its guide installs first. Nothing acts on their objects.
    package static let gatewayFabricKinds = AddOn(
        "nginx-gateway-fabric-kinds",
        url: "https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/main/deploy/crds.yaml",
        manifest: kinds(of: "gateway.nginx.org", ["NginxGateway"]))

    private static func gatewayFabric(
        _ folder: String, _ manifest: @escaping @autoclosure @Sendable () -> String
    ) -> AddOn {
        AddOn(
            "nginx-gateway-fabric",
            url:
                "https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/main/deploy/\(folder)/deploy.yaml",
            programs: ["nginx-gateway": { try await GatewayController($0).run() }],
            flags: ["gateway-ctlr-name", "service"], needs: gatewayAPI.name, manifest: manifest())
    }
}
