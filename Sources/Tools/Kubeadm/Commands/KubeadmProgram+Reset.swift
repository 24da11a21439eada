import ContainerRuntime
import Kubelet
import Machine
import Userland

/// `kubeadm reset`: undoes what `init` or `join` has done to a machine. Its packages stay.
///
/// Upstream: kubernetes cmd/kubeadm/app/cmd/phases/reset.
extension KubeadmProgram {
    func reset(_ arguments: [String], _ call: Call) async throws {
        let options = try Options(arguments, table: "f,force cleanup-tmp-dir")
        if options.operands.first == "phase" {
            throw AppletFailure.unsupported("the command reset phase")
        }
        guard cluster.layout.isStacked || !node.isPlannedForControlPlane else {
            throw KubeadmError(
                "a reset of this cluster's control plane is not supported by Kubarium; start with --profile bare"
            )
        }
        let configuration =
            node.files.exists(Self.adminKubeconfig)
            ? try? await configuration("reset", with: Self.adminKubeconfig, call) : nil
        if !options.has("f"),
            try await !call.confirm(
                "[reset] Are you sure you want to proceed? [y/N]: ", isNamed: false)
        {
            throw KubeadmError("error execution phase preflight: aborted reset operation")
        }
        try await call.print("[preflight] Running pre-flight checks")
        let manifest = node.files.text(ControlPlanePods.directory + "/etcd.yaml")
        if manifest != nil, configuration != nil {
            do { try await leaveEtcd(client(Self.adminKubeconfig, call), call) } catch {
                guard let text = Self.text(of: error) else { throw error }
                _ = try await call.fail(
                    "[reset] Failed to remove etcd member: \(text), please manually remove this etcd member using etcdctl"
                )
            }
        }
        await stopPods()
        if let manifest {
            let directory =
                manifest.firstMatch(of: /--data-dir=(\S+)/).map { String($0.1) } ?? "/var/lib/etcd"
            empty(directory)
            cluster.forgetEtcdMember(on: node.name)
            try await call.print(
                "[reset] Deleted contents of the etcd data directory: " + directory)
        }
        let directories =
            [ControlPlanePods.directory, "/var/lib/kubelet", NodeSetup.pki]
            + (options.has("cleanup-tmp-dir") ? ["/etc/kubernetes/tmp"] : [])
        let files = [
            "admin", "super-admin", "kubelet", "bootstrap-kubelet", "controller-manager",
            "scheduler",
        ].map {
            "/etc/kubernetes/\($0).conf"
        }
        directories.forEach(empty)
        for path in files { try? node.files.removeAll(path) }
        try await call.print([
            "[reset] Stopping the kubelet service",
            "[reset] Unmounting mounted directories in \"/var/lib/kubelet\"",
            "[reset] Deleting contents of directories: [\(directories.joined(separator: " "))]",
            "[reset] Deleting files: [\(files.joined(separator: " "))]", "",
            "The reset process does not perform cleanup of CNI plugin configuration,",
            "network filtering rules and kubeconfig files.", "",
            "For information on how to perform this cleanup manually, please see:",
            "    https://k8s.io/docs/reference/setup-tools/kubeadm/kubeadm-reset/", "",
        ])
    }

    private func stopPods() async {
        await node.services.stop("kubelet")
        for sandbox in node.runtime.podSandboxes(ofPod: nil) {
            await node.runtime.stopPodSandbox(sandbox.id)
            node.runtime.removePodSandbox(sandbox.id)
            node.podDirectories.remove(sandbox.config.uid)
        }
    }

    private func empty(_ directory: String) {
        for name in (try? node.files.list(directory)) ?? [] {
            try? node.files.removeAll("\(directory)/\(name)")
        }
    }
}
