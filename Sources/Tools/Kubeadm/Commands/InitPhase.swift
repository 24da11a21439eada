/// A phase of `kubeadm init`. The cases are in the order in which the phases run.
enum InitPhase: String, CaseIterable {
    case preflight, certs, kubeconfig, etcd
    case controlPlane = "control-plane", kubeletStart = "kubelet-start", waitControlPlane =
        "wait-control-plane"
    case uploadConfig = "upload-config", uploadCerts = "upload-certs", markControlPlane =
        "mark-control-plane"
    case bootstrapToken = "bootstrap-token", kubeletFinalize = "kubelet-finalize", addon
    case showJoinCommand = "show-join-command"

    /// The names of its parts, each of which can run alone.
    var parts: [String] {
        switch self {
        case .certs: NodeSetup.certificates.map { $0.replacing("/", with: "-") }
        case .kubeconfig: NodeSetup.kubeconfigs
        case .etcd: ["local"]
        case .controlPlane: ["apiserver", "controller-manager", "scheduler"]
        case .uploadConfig: ["kubeadm", "kubelet"]
        case .kubeletFinalize: ["enable-client-cert-rotation"]
        case .addon: ["coredns", "kube-proxy"]
        default: []
        }
    }

    /// The phase and its parts, as `--skip-phases` calls them.
    var names: [String] { [rawValue] + parts.map { "\(rawValue)/\($0)" } }

    static var help: [String] {
        ["The phases of init, in their order, with their parts:"]
            + allCases.map {
                "  \($0.rawValue)"
                    + ($0.parts.isEmpty ? "" : ": " + $0.parts.joined(separator: " "))
            }
    }
}
