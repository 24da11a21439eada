package import AddOnSupport

extension AddOn {
    private static let rights = account(
        "ingress-nginx", in: "ingress-nginx", "list,watch services,secrets",
        "list,watch endpointslices discovery.k8s.io",
        "list,watch ingresses,ingressclasses networking.k8s.io",
        "patch ingresses/status networking.k8s.io", "create,patch events")

    /// An Ingress controller behind a Service of type LoadBalancer.
    package static let ingressNginx = AddOn(
        "ingress-nginx",
        url:
            "https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider/cloud/deploy.yaml",
        programs: [
            "nginx-ingress-controller": { try await IngressController($0).run() }
        ],
        manifest: #"""
            apiVersion: v1
            kind: Namespace
            metadata: {name: ingress-nginx}
            ---
            \#(rights)
            ---
            # An Ingress with ingressClassName: nginx belongs to this controller.
            apiVersion: networking.k8s.io/v1
            kind: IngressClass
            metadata: {name: nginx}
            spec: {controller: k8s.io/ingress-nginx}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: ingress-nginx-controller, namespace: ingress-nginx}
            spec:
              selector:
                matchLabels: {app: ingress-nginx-controller}
              template:
                metadata:
                  labels: {app: ingress-nginx-controller}
                spec:
                  serviceAccountName: ingress-nginx
                  containers:
                  - name: controller
                    image: registry.k8s.io/ingress-nginx/controller:v1.13.3
                    args:
                    - --controller-class=k8s.io/ingress-nginx
                    - --publish-service=ingress-nginx/ingress-nginx-controller
                    ports: [{containerPort: 80}, {containerPort: 443}]
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: ingress-nginx-controller, namespace: ingress-nginx}
            spec:
              type: LoadBalancer
              # Only the controller's node accepts outside clients, and keeps their address.
              externalTrafficPolicy: Local
              selector: {app: ingress-nginx-controller}
              ports:
              - {name: http, port: 80, nodePort: 30080}
              - {name: https, port: 443, nodePort: 30443}

            """#)
}
