package import Cluster
import Phrases

/// The messages for a learner who starts the prompt without a lab.
extension Texts {
    /// Returns the greeting for a session without a lab. If the cluster has a custom `profile`, the
    /// greeting names the machines and suggests a first command.
    package func welcome(to profile: Profile?) -> String {
        guard let profile else { return welcome }
        let topology = profile.topology
        func names(_ nodes: [Topology.Node]) -> String {
            let shown = nodes.prefix(6).map(\.name) + (nodes.count > 6 ? ["..."] : [])
            return shown.joined(separator: Phrase(", ", "、")[language])
        }
        let planes = topology.nodes.filter(\.isControlPlane)
        let roles: [(String, [Topology.Node])] = [
            (Phrase("Machines: ", "机器：")[language], topology.isBare ? topology.nodes : []),
            (Phrase("Control plane: ", "控制平面：")[language], topology.isBare ? [] : planes),
            (
                Phrase("Workers: ", "工作节点：")[language],
                topology.isBare ? [] : topology.nodes.filter { !$0.isControlPlane }
            ),
            (Phrase("Load balancer: ", "负载均衡器：")[language], topology.balancer.map { [$0] } ?? []),
        ]
        let version = topology.kubernetesVersion
        let lines = [
            topology.isBare
                ? Phrase(
                    "These simulated machines have no Kubernetes yet; you install it yourself.",
                    "这些模拟的机器上还没有 Kubernetes，由你自己来安装。")[language]
                : Phrase(
                    "This is a simulated cluster of your own, with Kubernetes \(version).",
                    "这是你自己的模拟集群，Kubernetes 版本为 \(version)。")[language],
            roles.filter { !$1.isEmpty }.map { $0 + names($1) + Phrase(".", "。")[language] }
                .joined(separator: Phrase(" ", "")[language]),
            Phrase("help lists what you can type. Try: ", "help 列出可用的命令。试一试：")[language]
                + profile.firstCommand,
        ]
        return lines.map { Self.mark + $0 }.joined(separator: "\n")
    }

    /// The message shown if a simulated command cannot find a file, but the file exists in the
    /// working directory on the learner's real computer.
    package func fileIsOutside(_ name: String) -> String {
        Phrase(
            "\(name) is on your real computer. To use the files of that folder here, start with: `kubarium --workspace .`",
            "\(name) 在你真实的电脑上。要在这里使用那个目录中的文件，请这样启动：`kubarium --workspace .`")[language]
    }
}
