import API
package import AddOnSupport
import Encoding

extension AddOn {
    /// The kinds of the Gateway API's standard channel.
    package static let gatewayAPI = AddOn(
        "gateway-api",
        url:
            "https://github.com/kubernetes-sigs/gateway-api/releases/latest/download/standard-install.yaml",
        manifest: replacing(
            kinds(
                of: Gateway.resource.group,
                ["Gateway gtw", "HTTPRoute", "GRPCRoute", "ReferenceGrant"],
                global: "GatewayClass gc"), with: GatewayDefinitions.manifest))

    /// A controller for the GatewayClass `nginx`, behind a Service of type LoadBalancer.
    package static let gatewayFabric = gatewayFabric("default", fabric)

    /// The same behind a Service of type NodePort.
    package static let gatewayFabricOnNodePorts = gatewayFabric(
        "nodeport", fabric.replacing("type: LoadBalancer", with: "type: NodePort"))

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

    private static let fabricRights = account(
        "nginx-gateway", in: "nginx-gateway", "list,watch namespaces,services,secrets",
        "list,watch endpointslices discovery.k8s.io",
        "list,watch gatewayclasses,gateways,httproutes,grpcroutes,referencegrants gateway.networking.k8s.io",
        "patch gatewayclasses/status,gateways/status,httproutes/status gateway.networking.k8s.io")

    private static let fabricLabels =
        "{app.kubernetes.io/name: nginx-gateway, app.kubernetes.io/instance: nginx-gateway}"

    private static let fabric = """
        # The add-on gateway-api must be installed first.
        apiVersion: v1
        kind: Namespace
        metadata: {name: nginx-gateway}
        ---
        \(fabricRights)
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: nginx-gateway
          namespace: nginx-gateway
          labels: \(fabricLabels)
        spec:
          selector:
            matchLabels: \(fabricLabels)
          template:
            metadata:
              labels: \(fabricLabels)
            spec:
              serviceAccountName: nginx-gateway
              containers:
              - name: nginx-gateway
                image: ghcr.io/nginx/nginx-gateway-fabric:1.6.2
                args:
                - --gateway-ctlr-name=gateway.nginx.org/nginx-gateway-controller
                - --service=nginx-gateway
                env:
                - name: POD_NAMESPACE
                  valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
                ports: [{name: http, containerPort: 80}, {name: https, containerPort: 443}]
        ---
        # A listener with another port needs an entry here.
        apiVersion: v1
        kind: Service
        metadata:
          name: nginx-gateway
          namespace: nginx-gateway
          labels: \(fabricLabels)
        spec:
          type: LoadBalancer
          externalTrafficPolicy: Local
          selector: \(fabricLabels)
          ports:
          - {name: http, port: 80}
          - {name: https, port: 443}
        ---
        # A Gateway with gatewayClassName: nginx belongs to this controller.
        apiVersion: gateway.networking.k8s.io/v1
        kind: GatewayClass
        metadata: {name: nginx}
        spec: {controllerName: gateway.nginx.org/nginx-gateway-controller}

        """
}
