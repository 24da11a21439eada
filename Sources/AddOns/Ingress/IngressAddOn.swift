import Encoding
package import AddOnSupport

extension AddOn {
    /// An Ingress controller behind a Service of type LoadBalancer.
    package static let ingressNginx = ingressNginx(provider: "cloud", Embedded.ingressNginx)

    /// The Ingress controller behind a NodePort Service. Ingresses show the address of the controller's node.
    package static let ingressNginxOnBareMetal = ingressNginx(
        provider: "baremetal",
        Embedded.ingressNginx.parts(between: "\n").filter { line in
            !["--publish-service", "externalTrafficPolicy", "# Only the"].contains(
                where: line.hasPart)
        }.joined(separator: "\n").replacing("type: LoadBalancer", with: "type: NodePort"))

    private static func ingressNginx(
        provider: String, _ manifest: @escaping @autoclosure @Sendable () -> String
    ) -> AddOn {
        AddOn(
            "ingress-nginx",
            url:
                "https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider/\(provider)/deploy.yaml",
            programs: ["nginx-ingress-controller": { try await IngressController($0).run() }],
            flags: [
                "configmap", "controller-class", "publish-service", "watch-ingress-without-class",
                "watch-namespace",
            ],
            manifest: manifest())
    }
}
