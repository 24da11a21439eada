import API
package import Encoding
import Kubeadm
import Machine
import PodNetwork

/// The layout of a cluster: nodes, addresses, networks, versions.
///
/// `docs/internals/architecture.md` describes the default cluster.
package struct Topology: Sendable {
    package struct Node: Sendable {
        package var name: String
        package var address: IPv4Address
        package var isControlPlane: Bool
        /// The node's block of pod addresses.
        package var podBlock: IPv4Block
        /// How many addresses of the block are skipped before the first pod gets one. The default
        /// cluster is modelled on a cluster that had already run pods.
        package var podOffset: Int
    }

    /// A machine with a member of etcd and nothing else.
    package struct EtcdHost: Sendable {
        package var name: String
        package var address: IPv4Address
    }

    package var nodes: [Node]
    /// The machine for `kubeadm join`. If nil, the next machine of the default cluster is used.
    var spare: Node?
    /// The machine for a load balancer in front of the API servers.
    package internal(set) var balancer: Node?
    /// Whether the machines start without a cluster, and without its software.
    package internal(set) var isBare = false
    /// False for a control plane without nodes: its machine is not a node, no scheduler runs, and
    /// pods stay as they were written. Kubernetes' integration tests run this way.
    package var hasNodes = true
    var hardware = SimulatedMachine.Hardware()
    /// The number of etcd members. A single member runs in a pod on the master; several run on separate machines.
    package var etcdMembers = 1
    /// etcd's storage quota in bytes; nil for etcd's default.
    package var etcdQuotaBytes: Int64?
    package var podNetwork = IPv4Block(IPv4Address(10, 244, 0, 0), prefixLength: 16)
    package var serviceNetwork = IPv4Block(IPv4Address(10, 96, 0, 0), prefixLength: 12)
    package var kubernetesService = IPv4Address(10, 96, 0, 1)
    package var dnsService = IPv4Address(10, 96, 0, 10)
    /// The hosts' DNS server: the router of their local network.
    package var nameServer = IPv4Address(192, 168, 2, 1)
    package var clusterDomain = "cluster.local"
    package var apiPort = 6443
    package var kubernetesVersion = Schema.kubernetesVersion
    /// Whether hosts install Kubernetes' packages from a repository for each minor version.
    var hasRepositories = false
    /// Admission plugins to enable in addition to the default ones.
    package var enableAdmissionPlugins = ["NodeRestriction"]
    /// Default admission plugins to disable.
    package var disableAdmissionPlugins: [String] = []
    /// The names of the add-ons that are installed at the start.
    package var addOns: [String] = []
    /// The profile whose add-ons and objects the cluster starts with.
    package var profile: Profile?
    /// The value of the API server's `--authorization-mode`.
    package var authorizationModes = ["Node", "RBAC"]
    /// The content of the API server's `--token-auth-file`; nil if there is no such file.
    package var tokenFile: String?
    /// The hosts' time zone (Asia/Shanghai), in seconds east of UTC.
    package var hostSecondsFromUTC = 8 * 3600

    /// The default cluster: one master, two workers.
    package static let document = Topology(nodes: [
        Node(
            name: "server4-master", address: IPv4Address(192, 168, 2, 204), isControlPlane: true,
            podBlock: IPv4Block(IPv4Address(10, 244, 74, 128), prefixLength: 26), podOffset: 1),
        Node(
            name: "server5-node1", address: IPv4Address(192, 168, 2, 205), isControlPlane: false,
            podBlock: IPv4Block(IPv4Address(10, 244, 191, 192), prefixLength: 26), podOffset: 1),
        Node(
            name: "server6-node2", address: IPv4Address(192, 168, 2, 206), isControlPlane: false,
            podBlock: IPv4Block(IPv4Address(10, 244, 244, 192), prefixLength: 26), podOffset: 19),
    ])

    package init(nodes: [Node]) {
        precondition(nodes.contains(where: \.isControlPlane), "a cluster has a control plane")
        self.nodes = nodes
    }

    /// The default cluster with `count` nodes in total; nodes after the third are `serverN-nodeM`.
    ///
    /// With 0 nodes, the master only runs the control plane and is not a node.
    package init(nodeCount count: Int, etcdMembers: Int = 1) {
        var nodes = Array(Self.document.nodes.prefix(max(1, count)))
        nodes += (nodes.count..<max(nodes.count, count)).map(Self.worker)
        self.init(nodes: nodes)
        self.etcdMembers = etcdMembers
        hasNodes = count > 0
        if isLarge { podNetwork = IPv4Block(podNetwork.base, prefixLength: 14) }
    }

    private static func worker(_ index: Int) -> Node {
        guard index >= document.nodes.count else { return document.nodes[index] }
        // Machines after the 50th are in additional networks behind the router, 200 in each.
        let address =
            index < 50
            ? IPv4Address(192, 168, 2, UInt8(204 + index))
            : IPv4Address(192, 168, UInt8(clamping: 3 + index / 200), UInt8(10 + index % 200))
        // Each of the first 50 pod blocks is at the start of a separate /24. The other blocks fill a second /16.
        let block =
            index < 50
            ? IPv4Address(10, 244, UInt8(index), 0)
            : IPv4Address(10, 245, UInt8(clamping: index / 4), UInt8(index % 4 * 64))
        return Node(
            name: "server\(index + 4)-node\(index)", address: address, isControlPlane: false,
            podBlock: IPv4Block(block, prefixLength: 26), podOffset: 1)
    }

    /// The nodes, followed by the spare machine and the load balancer's machine.
    package var machines: [Node] { nodes + [spareMachine, balancer].compactMap(\.self) }

    /// One more machine for `kubeadm join`, if the cluster has room for it.
    var spareMachine: Node? {
        if let spare { return spare }
        let hasRoom =
            hasNodes && !isBare && nodes.count != 50
            && Self.refusal(nodeCount: nodes.count + 1, etcdMembers: etcdMembers) == nil
        return hasRoom ? Self.worker(nodes.count) : nil
    }

    /// Whether the cluster needs wider address ranges and higher limits than kubeadm's defaults.
    package var isLarge: Bool { nodes.count > 50 }

    /// Returns a system pod's CPU request, given the `millicores` that kubeadm or Calico requests. On machines with
    /// fewer than four CPUs, the request is divided by five to leave room for other pods.
    package func systemRequest(_ millicores: Int) -> String {
        "\(hardware.cpus < 4 ? millicores / 5 : millicores)m"
    }

    /// Whether the workers can hold a thousand pods. The process then uses huge pages for its heap.
    package var holdsManyPods: Bool { nodes.count > 10 }

    /// How many nodes `kubectl get nodes` shows.
    package var nodeCount: Int { hasNodes ? nodes.count : 0 }

    /// The machines of a multi-member etcd: `etcd1` at 192.168.2.211, and so on.
    package var etcdHosts: [EtcdHost] {
        guard etcdMembers > 1 else { return [] }
        return (1...etcdMembers).map { number in
            EtcdHost(name: "etcd\(number)", address: IPv4Address(192, 168, 2, UInt8(210 + number)))
        }
    }

    /// Where the API server finds etcd, as its flag `--etcd-servers` says.
    package var etcdURLs: [String] {
        etcdMembers > 1
            ? etcdHosts.map { "https://\($0.address):\(ComponentPorts.etcd)" }
            : ["https://127.0.0.1:\(ComponentPorts.etcd)"]
    }

    /// Where etcdctl finds etcd from the terminal's machine.
    var etcdClientURLs: [String] {
        controlPlanes.count > 1
            ? controlPlanes.map { "https://\($0.address):\(ComponentPorts.etcd)" } : etcdURLs
    }

    /// An error message if these numbers are not supported; otherwise nil.
    ///
    /// The eighth and later nodes use the same addresses as the external etcd machines.
    package static func refusal(nodeCount: Int, etcdMembers: Int) -> String? {
        guard (0...1000).contains(nodeCount) else { return "nodes is a number from 0 to 1000" }
        guard (1...7).contains(etcdMembers) else { return "etcd-members is a number from 1 to 7" }
        guard etcdMembers == 1 || nodeCount <= 7 else {
            return "nodes is at most 7 with several etcd members"
        }
        return nil
    }

    /// `HOST:PORT` of the load balancer in front of the API servers; nil if there is none, or the machines are bare.
    var controlPlaneEndpoint: String? { isBare ? nil : balancer.map { "\($0.name):\(apiPort)" } }

    /// Where clients find the API, as kubeconfigs name it: `https://192.168.2.204:6443`.
    package var apiURL: String {
        "https://" + (controlPlaneEndpoint ?? "\(controlPlane.address):\(apiPort)")
    }

    /// The first node of the control plane.
    package var controlPlane: Node {
        nodes.first(where: \.isControlPlane) ?? nodes[0]
    }

    var controlPlanes: [Node] { nodes.filter(\.isControlPlane) }

    /// The machine of the learner's terminal. This is the load balancer if there is one, so that
    /// every node can be powered off.
    package var terminalMachine: Node { (isBare ? nil : balancer) ?? controlPlane }

    /// Whether control-plane nodes, each with an etcd member, can join and leave. Otherwise the
    /// cluster has one fixed control plane, which is much cheaper to simulate.
    package var isStacked: Bool { isBare || balancer != nil }
}
