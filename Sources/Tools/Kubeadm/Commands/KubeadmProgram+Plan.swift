import API
import Client
import Userland

/// `kubeadm upgrade plan`: shows the current versions and the versions after an upgrade.
///
/// Upstream: kubernetes cmd/kubeadm/app/cmd/upgrade/plan.go.
extension KubeadmProgram {
    /// If `named` is nil, the target is the newest release that this kubeadm knows of.
    func plan(_ named: KubernetesVersion?, _ call: Call) async throws {
        try await call.print("[preflight] Running pre-flight checks.")
        let configuration = try await configuration(
            "upgrade/config", with: Self.adminKubeconfig, call)
        let admin = try client(Self.adminKubeconfig, call)
        let nodes = try await checkHealth(admin, call)
        let current = KubernetesVersion(configuration.version) ?? version
        let target = named ?? max(version, current).newest
        try await call.print([
            "[upgrade] Fetching available versions to upgrade to",
            "[upgrade/versions] Cluster version: \(current.description.dropFirst())",
            "[upgrade/versions] kubeadm version: \(version)",
            "[upgrade/versions] Target version: \(target)",
            "[upgrade/versions] Latest version in the v\(current.series) series: \(named ?? current.newest)",
            "",
        ])
        guard target > current else { return }
        func table(_ rows: [String]) async throws {
            try await call.printTable(
                ["COMPONENT\tNODE\tCURRENT\tTARGET"] + rows, minimumWidth: 10, padding: 3)
        }
        try await call.print(
            "Components that must be upgraded manually after you have upgraded the control plane with 'kubeadm upgrade apply':"
        )
        try await table(
            nodes.map {
                "kubelet\t\($0.metadata.name)\t\($0.status.value["nodeInfo"]["kubeletVersion"].string ?? "")\t\(target)"
            })
        let title =
            named == nil && target.minor > current.minor
            ? "stable version" : "version in the v\(current.series) series"
        try await call.print(["", "Upgrade to the latest \(title):", ""])
        try await table(rows(from: current, to: target, admin))
        try await call.print([
            "", "You can now apply the upgrade by executing the following command:", "",
            "\tkubeadm upgrade apply \(target)", "",
        ])
        if target > version {
            try await call.print([
                "Note: Before you can perform this upgrade, you have to update kubeadm to \(target).",
                "",
            ])
        }
        try await call.write(Embedded.componentConfigs.utf8)
    }

    private func rows(
        from current: KubernetesVersion, to target: KubernetesVersion, _ admin: KubeClient
    ) async throws -> [String] {
        func rows(of component: String, _ target: String) async throws -> [String] {
            try await tags(of: component, admin).map {
                "\(component)\t\($0.node)\t\($0.tag)\t\(target)"
            }
        }
        var all: [String] = []
        for part in InitPhase.controlPlane.parts {
            all += try await rows(of: "kube-" + part, "\(target)")
        }
        let dns = try await admin.list(
            Deployment.self, namespace: "kube-system", labelSelector: "k8s-app=kube-dns"
        ).items.first
        let image =
            dns?.value["spec"]["template"]["spec"]["containers"].array?.first?.text("image") ?? ""
        return try await all + [
            "kube-proxy\t\t\(current.description.dropFirst())\t\(target)",
            "CoreDNS\t\t\(Self.tag(image))\t\(Self.tag(KubeadmImages.dns))",
        ] + rows(of: "etcd", Self.tag(KubeadmImages.etcd))
    }
}
