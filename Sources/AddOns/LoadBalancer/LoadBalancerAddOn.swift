package import AddOnSupport

extension AddOn {
    private static let rights = account(
        "metallb", in: "metallb-system", "list,watch services,nodes", "patch services/status",
        "list,watch endpointslices discovery.k8s.io",
        "list,watch ipaddresspools,l2advertisements metallb.io", "create,patch events")

    /// Addresses for Services of type LoadBalancer.
    package static let metalLB = AddOn(
        "metallb",
        url:
            "https://raw.githubusercontent.com/metallb/metallb/main/config/manifests/metallb-native.yaml",
        programs: [
            "metallb-controller": { try await AddressController($0).run() },
            "metallb-speaker": { try await Speaker($0).run() },
        ],
        manifest: #"""
            apiVersion: v1
            kind: Namespace
            metadata: {name: metallb-system}
            ---
            \#(definition(of: IPAddressPool.self, columns: ["Addresses": ".spec.addresses"]))
            ---
            \#(definition(of: L2Advertisement.self, columns: ["Pools": ".spec.ipAddressPools"]))
            ---
            \#(rights)
            ---
            # Gives Services an address from an IPAddressPool.
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: controller, namespace: metallb-system} #-
            metadata: #+
              name: controller #+
              namespace: metallb-system #+
              labels: {app: metallb, component: controller} #+
            spec:
              selector:
                matchLabels: {app: controller} #-
                matchLabels: {app: metallb, component: controller} #+
              template:
                metadata:
                  labels: {app: controller} #-
                  labels: {app: metallb, component: controller} #+
                spec:
                  serviceAccountName: metallb
                  containers:
                  - name: controller
                    image: quay.io/metallb/controller:v0.15.2
            ---
            # Draws the packets for those addresses to one node, given an L2Advertisement.
            apiVersion: apps/v1
            kind: DaemonSet
            metadata: {name: speaker, namespace: metallb-system} #-
            metadata: #+
              name: speaker #+
              namespace: metallb-system #+
              labels: {app: metallb, component: speaker} #+
            spec:
              selector:
                matchLabels: {app: speaker} #-
                matchLabels: {app: metallb, component: speaker} #+
              template:
                metadata:
                  labels: {app: speaker} #-
                  labels: {app: metallb, component: speaker} #+
                spec:
                  serviceAccountName: metallb
                  hostNetwork: true
                  tolerations: [{operator: Exists}]
                  containers:
                  - name: speaker
                    image: quay.io/metallb/speaker:v0.15.2

            """#)
}
