import HAProxy
import Kubeadm
import Machine
import Simulation
import Userland

/// A package that installs more than one program file, such as a service and its configuration.
enum HostPackage: String {
    case containerd, kubelet, kubeadm, haproxy
    /// Docker's package of containerd.
    case dockerContainerd = "containerd.io"

    /// Installs the package's files. Returns the service to start, if there is one.
    @discardableResult
    func install(in files: FileSystem) throws(FileError) -> String? {
        func keep(_ path: String, _ text: String) throws(FileError) {
            if !files.exists(path) { try files.put(path, text) }
        }
        func add(_ program: String) throws(FileError) {
            if !files.exists("/usr/bin/" + program) { try files.install([program], in: "/usr/bin") }
        }
        switch self {
        case .containerd, .dockerContainerd:
            if self == .dockerContainerd {
                try keep("/etc/containerd/config.toml", "disabled_plugins = [\"cri\"]\n")
            }
            try add("ctr")
            try KubeletFiles.installUnit(
                "containerd", "containerd container runtime", "containerd", pause: 5, in: files)
            try KubeletFiles.enable("containerd", in: files)
            return "containerd"
        case .haproxy:
            try add("haproxy")
            try keep(HAProxyProgram.file, HAProxyProgram.packagedConfiguration)
            try KubeletFiles.installUnit(
                "haproxy", "HAProxy Load Balancer", "haproxy -f " + HAProxyProgram.file, pause: 5,
                in: files)
            try KubeletFiles.enable("haproxy", in: files)
            return "haproxy"
        case .kubelet where HostKernel(files).isBare:
            try KubeletFiles.installKubelet(in: files, extras: "/etc/default/kubelet")
            try KubeletFiles.enable("kubelet", in: files)
            try files.makeDirectory(ControlPlanePods.directory, withParents: true)
        case .kubelet: break
        case .kubeadm: try add("crictl")
        }
        return nil
    }
}

/// The program that a package manager runs after it has installed a package's executable.
struct PackageSetUpProgram: Applet {
    static let usage = "PACKAGE"

    let node: ClusterNode

    func main(_ call: Call) async throws -> Int32 {
        guard let package = call.arguments.first.flatMap(HostPackage.init) else { return 0 }
        let service = try call.attempt(package.rawValue) { () throws(FileError) in
            try package.install(in: node.files)
        }
        node.services.reload()
        if let service { node.services.start(service) }
        return 0
    }
}
