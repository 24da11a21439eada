import API
import Cluster
import ContainerRuntime
import Encoding
import Machine
import Phrases

/// Security settings that keep a container's server from starting.
extension Examiner {
    /// Explains a denied operation in the container `name`. Examines the latest run whose state is `state`.
    func denialFault(of name: String, in pod: Item, _ state: CRI.ContainerState) -> Conclusion? {
        let runs = reader.containers(of: pod).filter { $0.name == name && $0.state == state }
        guard let run = runs.max(by: { $0.createdAt < $1.createdAt }),
            let denial = cluster.node(pod.spec.text("nodeName"))?.runtime.denial(of: run.id)
        else { return nil }
        // In a running container, other denials may come from a `kubectl exec` command. Ignore them.
        if state == .running { guard case .capabilities = denial else { return nil } }
        let spec = pod.containers.first { $0.text("name") == name } ?? [:]
        return Conclusion(
            Phrase("The container \(name) ", "容器 \(name) ") + Self.explain(denial, spec),
            see: "kubectl logs \(pod.argument)" + (pod.containers.count > 1 ? " -c \(name)" : ""))
    }

    private static func explain(_ denial: Denial, _ container: Value) -> Phrase {
        func isOnVolume(_ directory: String) -> Bool {
            container.list("volumeMounts").contains {
                (directory + "/").hasPrefix($0.text("mountPath") + "/")
            }
        }
        switch denial {
        case .readOnly(let directory) where isOnVolume(directory):
            return Phrase(
                "must write in \(directory), but the volume there is read-only.",
                "需要写入 \(directory)，但那里的卷是只读的。")
        case .readOnly(let directory):
            return Phrase(
                "must write in \(directory), but has readOnlyRootFilesystem. Mount an emptyDir there.",
                "需要写入 \(directory)，但设置了 readOnlyRootFilesystem。请在那里挂载一个 emptyDir。")
        case .permission(let directory, let user) where isOnVolume(directory):
            return Phrase(
                "runs as user \(user), who may not write in the volume at \(directory). Change the directory's owner, for example in an init container.",
                "以用户 \(user) 运行，该用户无权写入 \(directory) 处的卷。请更改目录的属主，例如在 init 容器里更改。")
        case .permission(let directory, let user):
            return Phrase(
                "runs as user \(user), who may not write in \(directory). Mount an emptyDir there, or use an image that is made for that user.",
                "以用户 \(user) 运行，该用户无权写入 \(directory)。请在那里挂载一个 emptyDir，或改用为该用户制作的镜像。")
        case .ownership(let directory, let user):
            return Phrase(
                "runs as user \(user), and must own \(directory). Let it keep its data in a new subdirectory.",
                "以用户 \(user) 运行，且必须是 \(directory) 的属主。请让它把数据放在一个新的子目录里。")
        case .capabilities(let names):
            let list = names.joined(separator: ", ")
            return Phrase(
                "needs capabilities that its securityContext drops. Add \(list) to capabilities.add.",
                "需要被 securityContext 去掉的权能。请把 \(list) 加入 capabilities.add。")
        case .port(let port):
            return Phrase(
                "may not listen on port \(port): here, only root with NET_BIND_SERVICE may. Use a port from 1024 on.",
                "无权监听端口 \(port)：在这里只有带 NET_BIND_SERVICE 的 root 才可以。请使用 1024 及以上的端口。")
        }
    }
}
