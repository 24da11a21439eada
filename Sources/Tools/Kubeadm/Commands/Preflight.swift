import ContainerRuntime
import Machine
import PodNetwork
import Userland

/// kubeadm's preflight checks. Each method adds the checks for one kind of node, in kubeadm's order.
///
/// Upstream: kubernetes cmd/kubeadm/app/preflight/checks.go.
struct Preflight {
    private struct Finding {
        let check: String
        let text: String
        var isWarning = false
    }

    private let node: any KubeadmHost
    private var findings: [Finding] = []

    init(_ node: any KubeadmHost) { self.node = node }

    /// Adds the checks for a control-plane node. `isFirst` is true for `kubeadm init`.
    mutating func checkControlPlane(
        _ configuration: KubeadmConfiguration, kubeadm: KubernetesVersion, isFirst: Bool
    ) {
        let hardware = node.machine.hardware
        let version = KubernetesVersion(configuration.version)
        if hardware.cpus < 2 {
            add(
                "NumCPU",
                "the number of available CPUs \(hardware.cpus) is less than the required 2")
        }
        if case let megabytes = hardware.memoryBytes >> 20, megabytes < 1700 {
            add("Mem", "the system RAM (\(megabytes) MB) is less than the minimum 1700 MB")
        }
        if let version, version.minor > kubeadm.minor {
            add(
                "KubernetesVersion",
                "Kubernetes version is greater than kubeadm version. Please consider to upgrade kubeadm. "
                    + "Kubernetes version: \(version.description.dropFirst()). Kubeadm version: \(kubeadm.series).x",
                isWarning: true)
        }
        for port in [
            configuration.port, ComponentPorts.scheduler, ComponentPorts.controllerManager,
        ] {
            checkFree(port)
        }
        for name in ["kube-apiserver", "kube-controller-manager", "kube-scheduler", "etcd"] {
            checkMissing("\(ControlPlanePods.directory)/\(name).yaml")
        }
        if isFirst { checkHost(socket: configuration.criSocket, controlPlane: version) }
        for port in [ComponentPorts.etcd, ComponentPorts.etcdPeer] { checkFree(port) }
        if case let path = configuration.etcdDirectory,
            (try? node.files.list(path))?.isEmpty == false
        {
            add("DirAvailable-" + path.replacing("/", with: "-"), "\(path) is not empty")
        }
    }

    mutating func checkJoining(socket: String, asControlPlane: Bool) {
        checkMissing(KubeletFiles.kubeconfig)
        checkMissing(KubeletFiles.bootstrapKubeconfig)
        checkHost(socket: socket, controlPlane: nil)
        if !asControlPlane { checkMissing(KubeletFiles.authority) }
    }

    private mutating func checkHost(socket: String, controlPlane: KubernetesVersion?) {
        if let problem = node.runtimeProblem(at: socket) {
            add(
                "CRI",
                "could not connect to the container runtime: failed to create new CRI runtime service: "
                    + problem)
        }
        let kernel = HostKernel(node.files)
        if kernel.value(of: HostKernel.forwarding) != "1", kernel.isBare {
            let path = HostKernel.path(of: HostKernel.forwarding)
            add(
                "FileContent-" + path.replacing("/", with: "-"), "\(path) contents are not set to 1"
            )
        }
        if kernel.swap != nil {
            add(
                "Swap",
                "swap is supported for cgroup v2 only. The kubelet must be properly configured to use swap. Please refer to "
                    + "https://kubernetes.io/docs/concepts/architecture/nodes/#swap-memory, or disable swap on the node",
                isWarning: true)
        }
        checkKubelet(against: controlPlane)
        checkFree(10_250)
    }

    private mutating func checkKubelet(against controlPlane: KubernetesVersion?) {
        if let program = node.files.text("/usr/bin/kubelet") {
            let own =
                program.firstMatch(of: /v1[\d.]+/).flatMap { KubernetesVersion(String($0.0)) }
                ?? .usual
            if let controlPlane, own.minor > controlPlane.minor {
                add(
                    "KubeletVersion",
                    "the kubelet version is higher than the control plane version. This is not a supported version skew and may "
                        + "lead to a malfunctional cluster. Kubelet version: \"\(own.description.dropFirst())\" "
                        + "Control plane version: \"\(controlPlane.description.dropFirst())\"")
            }
        } else {
            add(
                "KubeletVersion",
                "couldn't get kubelet version: cannot execute 'kubelet --version': executable file not found in $PATH"
            )
        }
        if node.services.enabled.contains("kubelet") { return }
        add(
            "Service-Kubelet",
            "kubelet service is not enabled, please run 'systemctl enable kubelet.service'",
            isWarning: true)
    }

    private mutating func checkFree(_ port: Int) {
        if (try? node.network.listen(port))?.close() == nil {
            add("Port-\(port)", "Port \(port) is in use")
        }
    }

    private mutating func checkMissing(_ path: String) {
        if node.files.exists(path) {
            add("FileAvailable-" + path.replacing("/", with: "-"), "\(path) already exists")
        }
    }

    private mutating func add(_ check: String, _ text: String, isWarning: Bool = false) {
        findings.append(Finding(check: check, text: text, isWarning: isWarning))
    }

    /// Prints what was found.
    ///
    /// - Throws: If the checks found an error that is not in `ignored`.
    func report(ignoring ignored: [String], _ call: Call) async throws {
        let ignored = ignored.map { $0.lowercased() }
        var errors: [String] = []
        for finding in findings {
            if finding.isWarning || ignored.contains("all")
                || ignored.contains(finding.check.lowercased())
            {
                _ = try await call.fail("\t[WARNING \(finding.check)]: \(finding.text)")
            } else {
                errors.append("\t[ERROR \(finding.check)]: \(finding.text)")
            }
        }
        if errors.isEmpty { return }
        let advice =
            "[preflight] If you know what you are doing, you can make a check non-fatal with `--ignore-preflight-errors=...`"
        _ = try await call.fail(
            (["[preflight] Some fatal errors occurred:"] + errors + [advice]).joined(
                separator: "\n"))
        throw KubeadmError("preflight checks failed")
    }
}
