package import Cluster

/// What a learner reads who has come without a lab.
extension Texts {
    /// The greeting at the first prompt. With a profile, it names the machines and a first command.
    package func welcome(to profile: Profile?) -> String {
        guard let profile else { return welcome }
        let topology = profile.topology
        func names(_ nodes: [Topology.Node]) -> String {
            let shown = nodes.prefix(6).map(\.name) + (nodes.count > 6 ? ["..."] : [])
            return shown.joined(separator: pick(", ", "、"))
        }
        let planes = topology.nodes.filter(\.isControlPlane)
        let roles: [(String, [Topology.Node])] = [
            (pick("Machines: ", "机器："), topology.isBare ? topology.nodes : []),
            (pick("Control plane: ", "控制平面："), topology.isBare ? [] : planes),
            (
                pick("Workers: ", "工作节点："),
                topology.isBare ? [] : topology.nodes.filter { !$0.isControlPlane }
            ),
            (pick("Load balancer: ", "负载均衡器："), topology.balancer.map { [$0] } ?? []),
        ]
        let version = topology.kubernetesVersion
        let lines = [
            topology.isBare
                ? pick(
                    "These simulated machines have no Kubernetes yet; you install it yourself.",
                    "这些模拟的机器上还没有 Kubernetes，由你自己来安装。")
                : pick(
                    "This is a simulated cluster of your own, with Kubernetes \(version).",
                    "这是你自己的模拟集群，Kubernetes 版本为 \(version)。"),
            roles.filter { !$1.isEmpty }.map { $0 + names($1) + pick(".", "。") }
                .joined(separator: pick(" ", "")),
            pick("help lists what you can type. Try: ", "help 列出可用的命令。试一试：") + profile.firstCommand,
        ]
        return lines.map { Self.mark + $0 }.joined(separator: "\n")
    }

    /// For a file that a command has missed, and that the real working directory has.
    package func fileIsOutside(_ name: String) -> String {
        pick(
            "\(name) is on your real computer. To use the files of that folder here, start with: `kubarium --workspace .`",
            "\(name) 在你真实的电脑上。要在这里使用那个目录中的文件，请这样启动：`kubarium --workspace .`")
    }
}
