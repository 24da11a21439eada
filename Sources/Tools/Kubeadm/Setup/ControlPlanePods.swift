import API
import Encoding
import Machine
import PodNetwork
import Userland

/// The control plane's pods, as kubeadm writes them to `/etc/kubernetes/manifests`.
///
/// Source: `kubeadm init --dry-run` of Kubernetes 1.34.
package struct ControlPlanePods {
    package static let directory = "/etc/kubernetes/manifests"
    /// The path of the API server's static token file.
    package static let tokenFile = "\(NodeSetup.pki)/tokens.csv"

    let layout: any ClusterLayout
    let configuration: KubeadmConfiguration
    /// The `NAME=URL` of each existing etcd member, if this node joins an etcd cluster.
    var etcdPeers: [String] = []

    private var pki: String { NodeSetup.pki }

    /// The pods without `extraArgs` and `extraVolumes`, in the order in which kubeadm upgrades them.
    private var plain: [StaticPod] {
        (layout.hasExternalEtcd ? [] : [etcd]) + [apiServer, controllerManager]
            + (layout.hasNodes ? [scheduler] : [])
    }

    /// The pods with `extraArgs` and `extraVolumes`.
    var all: [StaticPod] {
        let cluster = configuration.cluster
        let parts = [
            "etcd": cluster["etcd"]["local"], "kube-apiserver": cluster["apiServer"],
            "kube-controller-manager": cluster["controllerManager"],
            "kube-scheduler": cluster["scheduler"],
        ]
        return plain.map { $0.extended(by: parts[$0.name] ?? nil) }
    }

    /// The host directories that the pods mount in addition to the Kubernetes directories.
    package static var hostDirectories: [String] { (trustMounts + [volumePlugins]).map(\.path) }

    private static let trustMounts: [StaticPod.Mount] = [
        .init("ca-certs", "/etc/ssl/certs"), .init("etc-ca-certificates", "/etc/ca-certificates"),
        .init("usr-local-share-ca-certificates", "/usr/local/share/ca-certificates"),
        .init("usr-share-ca-certificates", "/usr/share/ca-certificates"),
    ]
    private static let volumePlugins = StaticPod.Mount(
        "flexvolume-dir", "/usr/libexec/kubernetes/kubelet-plugins/volume/exec", isReadOnly: false)

    private var etcd: StaticPod {
        let name = configuration.name
        let address = configuration.address
        let client = "https://\(address):2379"
        let peer = "https://\(address):2380"
        return StaticPod(
            name: "etcd", image: KubeadmImages.etcd,
            requests: ["cpu": layout.systemRequest(100), "memory": "100Mi"],
            annotations: ["kubeadm.kubernetes.io/etcd.advertise-client-urls": client],
            flags: [
                "--advertise-client-urls=\(client)", "--cert-file=\(pki)/etcd/server.crt",
                "--client-cert-auth=true", "--data-dir=/var/lib/etcd",
                "--key-file=\(pki)/etcd/server.key",
                "--listen-client-urls=https://127.0.0.1:2379,\(client)", "--name=\(name)",
                "--trusted-ca-file=\(pki)/etcd/ca.crt",
                "--feature-gates=InitialCorruptCheck=true", "--initial-advertise-peer-urls=\(peer)",
                "--initial-cluster=" + (etcdPeers + ["\(name)=\(peer)"]).joined(separator: ","),
                "--listen-metrics-urls=http://127.0.0.1:2381",
                "--listen-peer-urls=\(peer)", "--peer-cert-file=\(pki)/etcd/peer.crt",
                "--peer-client-cert-auth=true", "--peer-key-file=\(pki)/etcd/peer.key",
                "--peer-trusted-ca-file=\(pki)/etcd/ca.crt", "--snapshot-count=10000",
                "--watch-progress-notify-interval=5s",
            ] + (etcdPeers.isEmpty ? [] : ["--initial-cluster-state=existing"])
                + Self.chosenFlags(ofEtcd: layout),
            mounts: [
                .init("etcd-data", "/var/lib/etcd", isReadOnly: false),
                .init("etcd-certs", "\(pki)/etcd", isReadOnly: false),
            ],
            probes: .init(
                port: 2381, scheme: "HTTP", liveness: "/livez", readiness: "/readyz",
                startup: "/readyz"))
    }

    private var apiServer: StaticPod {
        let address = configuration.address.description
        return StaticPod(
            name: "kube-apiserver", image: image("kube-apiserver"),
            requests: ["cpu": layout.systemRequest(250)],
            annotations: [
                "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint":
                    "\(address):\(configuration.port)"
            ],
            flags: [
                "--advertise-address=\(address)", "--allow-privileged=true",
                "--authorization-mode=" + layout.authorizationModes.joined(separator: ","),
                "--client-ca-file=\(pki)/ca.crt", "--etcd-cafile=\(pki)/etcd/ca.crt",
                "--etcd-servers=" + layout.etcdURLs.joined(separator: ","),
                "--secure-port=\(configuration.port)",
                "--service-account-issuer=https://kubernetes.default.svc.\(configuration.dnsDomain)",
                "--service-account-key-file=\(pki)/sa.pub",
                "--service-account-signing-key-file=\(pki)/sa.key",
                "--service-cluster-ip-range=\(configuration.serviceSubnet)",
                "--tls-cert-file=\(pki)/apiserver.crt",
                "--tls-private-key-file=\(pki)/apiserver.key",
                "--enable-bootstrap-token-auth=true",
                "--etcd-certfile=\(pki)/apiserver-etcd-client.crt",
                "--etcd-keyfile=\(pki)/apiserver-etcd-client.key",
                "--kubelet-client-certificate=\(pki)/apiserver-kubelet-client.crt",
                "--kubelet-client-key=\(pki)/apiserver-kubelet-client.key",
                "--kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname",
                "--proxy-client-cert-file=\(pki)/front-proxy-client.crt",
                "--proxy-client-key-file=\(pki)/front-proxy-client.key",
                "--requestheader-allowed-names=front-proxy-client",
                "--requestheader-client-ca-file=\(pki)/front-proxy-ca.crt",
                "--requestheader-extra-headers-prefix=X-Remote-Extra-",
                "--requestheader-group-headers=X-Remote-Group",
                "--requestheader-username-headers=X-Remote-User",
            ] + Self.chosenFlags(ofAPIServer: layout),
            mounts: (Self.trustMounts + [.init("k8s-certs", pki)]).sorted(),
            // AlwaysAllow disables anonymous requests. The kubelet's probes depend on those, so omit the probes.
            probes: layout.authorizationModes.contains("AlwaysAllow")
                ? nil
                : .init(
                    host: address, port: configuration.port, liveness: "/livez",
                    readiness: "/readyz",
                    startup: "/livez"))
    }

    private var controllerManager: StaticPod {
        let kubeconfig = "/etc/kubernetes/controller-manager.conf"
        // At the default of 20 requests a second, 5,000 pods would take over four minutes.
        let limits = layout.isLarge ? ["--kube-api-burst=100", "--kube-api-qps=100"] : []
        let ranges: [String]? = configuration.podSubnet.map {
            [
                "--allocate-node-cidrs=true", "--cluster-cidr=\($0)",
                "--service-cluster-ip-range=\(configuration.serviceSubnet)",
            ]
        }
        return StaticPod(
            name: "kube-controller-manager", image: image("kube-controller-manager"),
            requests: ["cpu": layout.systemRequest(200)],
            flags: limits + (ranges ?? []) + delegation(kubeconfig) + [
                "--bind-address=127.0.0.1",
                "--kubeconfig=\(kubeconfig)", "--leader-elect=true", "--root-ca-file=\(pki)/ca.crt",
                "--service-account-private-key-file=\(pki)/sa.key",
                "--use-service-account-credentials=true",
                "--client-ca-file=\(pki)/ca.crt",
                "--cluster-name=\(configuration.clusterName)",
                "--cluster-signing-cert-file=\(pki)/ca.crt",
                "--cluster-signing-key-file=\(pki)/ca.key",
                "--controllers=*,bootstrapsigner,tokencleaner",
                "--requestheader-client-ca-file=\(pki)/front-proxy-ca.crt",
            ],
            mounts: (Self.trustMounts + [
                Self.volumePlugins, .init("k8s-certs", pki), .kubeconfig(kubeconfig),
            ])
            .sorted(),
            probes: .init(
                port: ComponentPorts.controllerManager, liveness: "/healthz", startup: "/healthz"))
    }

    private var scheduler: StaticPod {
        let kubeconfig = "/etc/kubernetes/scheduler.conf"
        return StaticPod(
            name: "kube-scheduler", image: image("kube-scheduler"),
            requests: ["cpu": layout.systemRequest(100)],
            flags: [
                "--bind-address=127.0.0.1", "--kubeconfig=\(kubeconfig)", "--leader-elect=true",
            ] + delegation(kubeconfig),
            mounts: [.kubeconfig(kubeconfig)],
            probes: .init(
                port: ComponentPorts.scheduler, liveness: "/livez", readiness: "/readyz",
                startup: "/livez"))
    }

    private func image(_ name: String) -> String {
        KubeadmImages.component(name, version: configuration.version)
    }

    private func delegation(_ kubeconfig: String) -> [String] {
        ["--authentication-kubeconfig=\(kubeconfig)", "--authorization-kubeconfig=\(kubeconfig)"]
    }

    // MARK: - Kubarium's command line

    /// The flags that the pods have because of options on Kubarium's command line.
    package static func chosenFlags(_ layout: any ClusterLayout) -> [(
        component: String, flag: String
    )] {
        (layout.hasExternalEtcd ? [] : chosenFlags(ofEtcd: layout)).map { ("etcd", $0) }
            + chosenFlags(ofAPIServer: layout).map { ("kube-apiserver", $0) }
    }

    private static func chosenFlags(ofEtcd layout: any ClusterLayout) -> [String] {
        layout.etcdQuotaBytes.map { ["--quota-backend-bytes=\($0)"] } ?? []
    }

    private static func chosenFlags(ofAPIServer layout: any ClusterLayout) -> [String] {
        var flags: [String] = []
        for (name, plugins) in [
            ("disable", layout.disableAdmissionPlugins),
            ("enable", layout.enableAdmissionPlugins),
        ] where !plugins.isEmpty {
            flags.append("--\(name)-admission-plugins=\(plugins.joined(separator: ","))")
        }
        if layout.tokenFile != nil { flags.append("--token-auth-file=\(tokenFile)") }
        return flags
    }
}
