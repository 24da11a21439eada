package import API
import AddOnSupport
import ContainerRuntime
package import Encoding
import Machine
import Simulation

/// The configuration that kubeadm needs to set up one node. It has cluster, kubelet and node settings.
package struct KubeadmConfiguration: Sendable {
    /// The `ClusterConfiguration`, with its defaults.
    var cluster: Value
    /// The `KubeletConfiguration`.
    var kubelet: Value
    /// What the user has set in the `KubeProxyConfiguration`.
    var proxy: Value?
    package var name: String
    package var address: IPv4Address
    package var port = 6443
    var criSocket = "unix:///var" + NodeRuntime.socket
    /// The taints that the node gets if it is a control-plane node.
    package var taints = [Self.controlPlaneTaint]
    var kubeletArguments: [String] = []
    /// Further names in the API server's certificate.
    private var localNames: [String] = []

    static let controlPlaneTaint: Value = [
        "effect": "NoSchedule", "key": "node-role.kubernetes.io/control-plane",
    ]

    /// The documents with kubeadm's defaults.
    package enum Document: String, CaseIterable, Sendable {
        case initial = "InitConfiguration", join = "JoinConfiguration", cluster =
            "ClusterConfiguration"
        case kubelet = "KubeletConfiguration", proxy = "KubeProxyConfiguration"

        package var defaults: Value {
            switch self {
            case .initial: Self.parse(Embedded.initConfiguration)
            case .join: Self.parse(Embedded.joinConfiguration)
            case .cluster: Self.clusterDefaults
            case .kubelet: Self.parse(Embedded.kubeletConfig)
            case .proxy:
                ["apiVersion": "kubeproxy.config.k8s.io/v1alpha1", "kind": .string(rawValue)]
            }
        }

        private static let clusterDefaults = parse(Embedded.clusterConfiguration)

        package static func parse(_ text: String) -> Value {
            (try? Manifest.documents(text))?.first ?? [:]
        }
    }

    private static let shortKubelet = Document.parse(Embedded.kubeletConfigShort)

    /// Merges the settings in `cluster` and `kubelet` over kubeadm's defaults for `node`.
    init(_ node: any KubeadmHost, cluster: Value, kubelet: Value = [:]) {
        name = node.name
        address = node.address
        self.cluster = MergePatch.apply(cluster, to: Document.cluster.defaults)
        self.kubelet = [:]
        self.kubelet = MergePatch.apply(kubelet, to: withDNS(Document.kubelet.defaults))
    }

    /// The configuration with which the first control-plane node of a ready cluster was set up.
    ///
    /// Differs: the kubelet's `config.yaml` of a ready cluster leaves out most fields that have their default.
    package init(readyNode name: String, address: IPv4Address, cluster: Value, isStacked: Bool) {
        self.name = name
        self.address = address
        self.cluster = cluster
        kubelet = Self.shortKubelet
        criSocket = "unix://" + NodeRuntime.socket
        kubelet = withDNS(kubelet)
        localNames = isStacked ? [] : ["localhost", "127.0.0.1"]
    }

    private func withDNS(_ kubelet: Value) -> Value {
        MergePatch.apply(
            ["clusterDNS": [.string("\(dnsService)")], "clusterDomain": .string(dnsDomain)],
            to: kubelet)
    }

    // MARK: - Fields

    var version: String { cluster.text("kubernetesVersion") }
    var clusterName: String { cluster.text("clusterName") }
    var dnsDomain: String { cluster["networking"]["dnsDomain"].string ?? "" }
    package var podSubnet: String? {
        cluster["networking"]["podSubnet"].string.flatMap { $0.isEmpty ? nil : $0 }
    }
    var serviceSubnet: String { cluster["networking"]["serviceSubnet"].string ?? "" }
    var dnsService: IPv4Address { IPv4Block(serviceSubnet)?[10] ?? .any }
    package var etcdDirectory: String {
        cluster["etcd"]["local"]["dataDir"].string ?? "/var/lib/etcd"
    }
    var certificateLifetime: Duration? {
        cluster["certificateValidityPeriod"].string.flatMap(GoDuration.parse)
    }

    /// The control-plane endpoint, `HOST:PORT`, in front of all API servers.
    var endpoint: String? {
        let text = cluster.text("controlPlaneEndpoint")
        return text.isEmpty ? nil : text.contains(":") ? text : "\(text):\(port)"
    }

    /// The API server on this node.
    package var localURL: String { "https://\(address):\(port)" }
    /// Where users and other nodes find the API.
    var clusterURL: String { endpoint.map { "https://" + $0 } ?? localURL }

    /// The names and addresses in the API server's certificate.
    package var serverNames: (dns: [String], addresses: [String]) {
        let further =
            [endpoint?.splitOnce(":")?.0].compactMap(\.self)
            + (cluster["apiServer"]?.texts("certSANs") ?? [])
            + localNames
        let service = IPv4Block(serviceSubnet)?[1] ?? .any
        let names = [
            "kubernetes", "kubernetes.default", "kubernetes.default.svc",
            "kubernetes.default.svc.\(dnsDomain)", name,
        ]
        var addresses = ["\(service)", "\(address)"]
        for text in further where IPv4Address(text) != nil && !addresses.contains(text) {
            addresses.append(text)
        }
        return (Set(names + further.filter { IPv4Address($0) == nil }).sorted(), addresses)
    }

    /// - Throws: kubeadm's message about the first field that is not valid.
    func validate() throws(KubeadmError) {
        func invalid(_ field: String, _ text: String, _ why: String) -> KubeadmError {
            KubeadmError("\(field): Invalid value: \(GoText.quoted(text)): \(why)")
        }
        for (field, text) in [
            ("networking.serviceSubnet", serviceSubnet), ("networking.podSubnet", podSubnet),
        ] {
            guard let text else { continue }
            if text.contains(":") {
                throw KubeadmError("\(field): IPv6 is not supported by Kubarium")
            }
            guard let block = IPv4Block(text) else {
                throw invalid(field, text, "couldn't parse subnet")
            }
            if field.hasSuffix("podSubnet") {
                guard block.prefixLength > 24 else { continue }
                throw invalid(
                    field, text,
                    "the size of pod subnet with mask \(block.prefixLength) is smaller than the size of node subnet with mask 24"
                )
            }
            if block.prefixLength > 28 {
                throw invalid(
                    field, text,
                    "subnet with \(block.count) address(es) is too small, the minimum is 10")
            }
        }
        if let endpoint {
            let address = ServerAddress("https://" + endpoint)
            guard let host = address?.host, address?.port != 0, Names.dns1123Subdomain(host).isEmpty
            else {
                let text = cluster.text("controlPlaneEndpoint")
                throw KubeadmError(
                    "hostport \(text): host '\(address?.host ?? text)' must be a valid IP address or a valid RFC-1123 DNS subdomain"
                )
            }
        }
        if !Names.dns1123Subdomain(dnsDomain).isEmpty {
            throw invalid(
                "networking.dnsDomain", dnsDomain, "a lowercase RFC 1123 subdomain is required")
        }
        for text in cluster["apiServer"]?.texts("certSANs") ?? []
        where !Names.dns1123Subdomain(String(text.trimmingPrefix("*."))).isEmpty {
            throw invalid(
                "apiServer.certSANs", text,
                "altname is not a valid IP address, DNS label or a DNS label with subdomain wildcards"
            )
        }
        if cluster["etcd"]["external"] != nil {
            throw KubeadmError(
                "etcd.external is not supported by Kubarium; for such an etcd, start with --etcd-members 3"
            )
        }
    }
}
