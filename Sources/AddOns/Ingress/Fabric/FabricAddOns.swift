import API
package import AddOnSupport
import Encoding

extension AddOn {
    /// The kinds of the Gateway API's standard channel.
    package static let gatewayAPI = AddOn(
        "gateway-api",
        url:
            "https://github.com/kubernetes-sigs/gateway-api/releases/latest/download/standard-install.yaml",
        manifest: Embedded.gatewayApi.map(\.text).joined(separator: "---\n"))

    /// A controller for the GatewayClass `nginx`, behind a Service of type LoadBalancer.
    package static let gatewayFabric = gatewayFabric("default", Embedded.nginxGatewayFabric)

    /// Variants of `gatewayFabric`: one with a NodePort Service, and version 2 with either Service type. Version 2
    /// creates a Service for each Gateway.
    package static let gatewayFabricVariants = [
        gatewayFabric("nodeport", onNodePorts(Embedded.nginxGatewayFabric)),
        gatewayFabric("default", at: "v" + FabricManifests.version, Embedded.nginxGatewayFabric2),
        gatewayFabric(
            "nodeport", at: "v" + FabricManifests.version, onNodePorts(Embedded.nginxGatewayFabric2)
        ),
    ]

    private static func onNodePorts(_ manifest: String) -> String {
        manifest.replacing("type: LoadBalancer", with: "type: NodePort")
    }

    /// The controller's own CRDs, which its installation guide applies first. Their objects have no effect.
    package static let gatewayFabricKinds = AddOn(
        "nginx-gateway-fabric-kinds",
        url: "https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/main/deploy/crds.yaml",
        manifest: kinds(of: "gateway.nginx.org", ["NginxGateway"]))

    private static func gatewayFabric(
        _ folder: String, at tag: String = "main",
        _ manifest: @escaping @autoclosure @Sendable () -> String
    ) -> AddOn {
        AddOn(
            "nginx-gateway-fabric",
            url:
                "https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/\(tag)/deploy/\(folder)/deploy.yaml",
            programs: [
                "nginx-gateway": { try await FabricController.run($0) },
                "nginx-agent": { try await FabricAgent.run($0) },
            ],
            flags: ["gateway-ctlr-name", "service", "controller", "gateway"],
            needs: gatewayAPI.name, manifest: manifest())
    }
}
