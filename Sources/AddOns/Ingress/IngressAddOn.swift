import Encoding
package import AddOnSupport

extension AddOn {
    private static let rights = account(
        "ingress-nginx", in: "ingress-nginx", "list,watch services,secrets",
        "list,watch endpointslices discovery.k8s.io",
        "list,watch ingresses,ingressclasses networking.k8s.io",
        "patch ingresses/status networking.k8s.io", "create,patch events")

    private static let labels =
        "app.kubernetes.io/name: ingress-nginx, app.kubernetes.io/instance: ingress-nginx, "
        + "app.kubernetes.io/component: controller"

    /// An Ingress controller behind a Service of type LoadBalancer.
    package static let ingressNginx = ingressNginx(provider: "cloud", source)

    /// The same behind a Service of type NodePort; Ingresses show the address of its node.
    package static let ingressNginxOnBareMetal = ingressNginx(
        provider: "baremetal",
        source.parts(between: "\n").filter { line in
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
                "controller-class", "publish-service", "watch-ingress-without-class",
                "watch-namespace",
            ],
            manifest: manifest())
    }

    /// That of the Deployment and of the Service.
    private static let controllerMetadata = #"""
        metadata: {name: ingress-nginx-controller, namespace: ingress-nginx} #-
        metadata: #+
          name: ingress-nginx-controller #+
          namespace: ingress-nginx #+
          labels: {\#(labels)} #+
        """#

    private static let source = #"""
        apiVersion: v1
        kind: Namespace
        metadata: {name: ingress-nginx}
        ---
        \#(rights)
        ---
        # A stand-in without webhooks, which guides delete or wait for. #+
        apiVersion: admissionregistration.k8s.io/v1 #+
        kind: ValidatingWebhookConfiguration #+
        metadata: {name: ingress-nginx-admission} #+
        --- #+
        # An Ingress with ingressClassName: nginx belongs to this controller.
        apiVersion: networking.k8s.io/v1
        kind: IngressClass
        metadata: {name: nginx}
        spec: {controller: k8s.io/ingress-nginx}
        ---
        apiVersion: apps/v1
        kind: Deployment
        \#(controllerMetadata)
        spec:
          selector:
            matchLabels: {app: ingress-nginx-controller}
          template:
            metadata:
              labels: {app: ingress-nginx-controller} #-
              labels: {app: ingress-nginx-controller, \#(labels)} #+
            spec:
              serviceAccountName: ingress-nginx
              containers:
              - name: controller
                image: registry.k8s.io/ingress-nginx/controller:v1.13.3
                args:
                - --controller-class=k8s.io/ingress-nginx
                - --publish-service=ingress-nginx/ingress-nginx-controller
                ports: [{containerPort: 80}, {containerPort: 443}] #-
                ports: [{name: http, containerPort: 80}, {name: https, containerPort: 443}] #+
        ---
        apiVersion: v1
        kind: Service
        \#(controllerMetadata)
        spec:
          type: LoadBalancer
          # Only the controller's node accepts outside clients, and keeps their address.
          externalTrafficPolicy: Local
          selector: {app: ingress-nginx-controller}
          ports:
          - {name: http, port: 80, nodePort: 30080}
          - {name: https, port: 443, nodePort: 30443}

        """#
}
