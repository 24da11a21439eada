package import API
import ContainerRuntime
package import Encoding
package import Machine
package import PodNetwork
import Simulation
package import Userland

/// A kubelet's settings for its node and its cluster.
package struct KubeletConfiguration: Sendable {
    package var nodeName: String
    package var address: IPv4Address
    /// The node's labels, in addition to the labels that every node has.
    package var labels: [String: String] = [:]
    /// The taints that the node registers with, such as the control plane's `NoSchedule` taint.
    package var taints: [Taint] = []
    package var clusterDNS = ["10.96.0.10"]
    package var clusterDomain = "cluster.local"
    package var hardware = SimulatedMachine.Hardware()
    package var ephemeralStorage = "\(HostDisk.capacity >> 30)Gi"
    package var podsMax = 110
    /// The sum of `kubeReserved` and `systemReserved`, by resource. Pods cannot request these amounts.
    var reserved: [String: Quantity] = [:]
    /// The unsafe sysctls that pods may set: names, or prefixes that end in `*`.
    var allowedUnsafeSysctls: [String] = []
    /// Whether a container without a seccomp profile gets `RuntimeDefault`.
    var hasSeccompDefault = false
    package var kubeletVersion = Schema.kubernetesVersion
    package var containerRuntimeVersion = "containerd://" + NodeRuntime.usualVersion
    package var osImage = "Debian GNU/Linux 12 (bookworm)"
    package var kernelVersion = "5.15.0-67-generic"
    /// The host's time zone in seconds east of UTC, used in the annotation `config.seen`.
    package var secondsFromUTC = 28_800
    /// The node's own files: hostPath volumes, manifests, `/etc/resolv.conf`.
    package var hostFiles: FileSystem
    /// The node's network namespace, from which probes are sent.
    package var hostNetwork: NetworkNamespace
    /// How many times the machine has booted before.
    package var bootCount = 0
    /// Whether the kubelet runs only static pods, without reporting its pods or its node to an API server.
    ///
    /// Upstream: a kubelet without `--kubeconfig`, kubernetes cmd/kubelet/app/server.go
    /// standaloneMode.
    package var isStandalone = false
    /// The path of the static pod manifests: a directory or a single file. Empty if not set.
    package var staticPodPath = "/etc/kubernetes/manifests"
    /// A URL that serves a Pod or a PodList; empty if not set.
    var staticPodURL = ""
    var fileCheckFrequency = Defaults.fileCheckFrequency
    var httpCheckFrequency = Defaults.fileCheckFrequency
    var evictionHard = EvictionThreshold.defaults
    var pressureTransitionPeriod = Defaults.pressureTransitionPeriod
    package var runtimeEndpoint = "unix://" + NodeRuntime.socket
    /// The kubelet's server accepts client certificates that are signed by the CA in this file.
    package var clientCAFile = "/etc/kubernetes/pki/ca.crt"
    /// Whether the kubelet's server accepts requests without credentials.
    var acceptsAnonymous = false
    /// Whether the kubelet's server accepts requests with a token.
    var acceptsTokens = true
    var authorization = Authorization.webhook
    /// Whether the kubelet requests a new client certificate before the current one expires.
    package var rotatesCertificate = true
    package var log = KubeletLog.discarding
    /// The client that fetches `staticPodURL`, using the host's resolver.
    package var web: WebClient?
    /// The pods' volumes, which survive a restart of the kubelet.
    package var podDirectories: PodDirectories

    /// How requests to the kubelet's port are authorized.
    enum Authorization: String, Sendable {
        case webhook = "Webhook"
        case alwaysAllow = "AlwaysAllow"
    }

    package init(
        nodeName: String, address: IPv4Address, hostFiles: FileSystem,
        hostNetwork: NetworkNamespace
    ) {
        self.nodeName = nodeName
        self.address = address
        self.hostFiles = hostFiles
        self.hostNetwork = hostNetwork
        podDirectories = PodDirectories(hostNetwork.network.simulation, host: hostFiles, disk: nil)
    }

    /// The machine's memory as a quantity: `8Gi`.
    var memory: String {
        let mebibytes = hardware.memoryBytes >> 20
        return mebibytes.isMultiple(of: 1024) ? "\(mebibytes >> 10)Gi" : "\(mebibytes)Mi"
    }

    /// The resources of the node that are available to pods.
    var allocatable: [String: Quantity] { capacity.merging(reserved, uniquingKeysWith: -) }

    var capacity: [String: Quantity] {
        var amounts: [String: Quantity] = [
            "cpu": Quantity(hardware.cpus), "pods": Quantity(podsMax),
        ]
        amounts["memory"] = Quantity(memory)
        amounts["ephemeral-storage"] = Quantity(ephemeralStorage)
        return amounts
    }

    /// The content of `/configz`: the settings that kubeadm writes, and this kubelet's intervals.
    var described: Value {
        [
            "enableServer": true, "staticPodPath": .string(staticPodPath),
            "syncFrequency": Self.text(Defaults.syncFrequency),
            "fileCheckFrequency": Self.text(fileCheckFrequency),
            "staticPodURL": .string(staticPodURL),
            "evictionHard": Value(
                stringMap: Dictionary(
                    uniqueKeysWithValues: evictionHard.map { ($0.signal, $0.text) })),
            "address": "0.0.0.0", "port": .int(Int64(Node.kubeletPort)),
            "rotateCertificates": .bool(rotatesCertificate),
            "authentication": [
                "x509": ["clientCAFile": .string(clientCAFile)],
                "webhook": ["enabled": .bool(acceptsTokens), "cacheTTL": "2m0s"],
                "anonymous": ["enabled": .bool(acceptsAnonymous)],
            ],
            "authorization": [
                "mode": .string(authorization.rawValue),
                "webhook": ["cacheAuthorizedTTL": "5m0s", "cacheUnauthorizedTTL": "30s"],
            ],
            "clusterDomain": .string(clusterDomain), "clusterDNS": Value(texts: clusterDNS),
            "nodeStatusUpdateFrequency": Self.text(Defaults.nodeStatusUpdateFrequency),
            "nodeStatusReportFrequency": Self.text(Defaults.nodeStatusReportFrequency),
            "nodeLeaseDurationSeconds": .int(Int64(Defaults.leaseDurationSeconds)),
            "cgroupDriver": "systemd", "maxPods": .int(Int64(podsMax)),
            "resolvConf": "/etc/resolv.conf", "kind": "KubeletConfiguration",
            "apiVersion": "kubelet.config.k8s.io/v1beta1",
        ]
    }

    private static func text(_ duration: Duration) -> Value { .string(GoDuration.text(duration)) }
}
