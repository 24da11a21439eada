package import Session

/// The messages about scenarios and their scripts.
extension Texts {
    var checkWhenDone: String {
        pick("When you have done this, type `check`.", "完成之后，请输入 `check`。")
    }
    var goOnWhenRead: String {
        pick("This step has no checker. To go on, type `next`.", "这一步没有检查脚本。要继续，请输入 `next`。")
    }

    func credits(_ text: String) -> String { pick("Credits: ", "致谢：") + text }

    func backendWithoutCluster(_ image: String) -> String {
        pick(
            "This scenario asks for the backend `\(image)`, a host without a cluster. Here the host is a node, too.",
            "此场景要求的后端是 `\(image)`，即没有集群的主机。在这里，该主机同时也是一个节点。")
    }

    func unknownBackend(_ image: String) -> String {
        pick(
            "Kubarium does not know the backend `\(image)` of this scenario. It runs on a cluster of two nodes.",
            "Kubarium 不认识此场景的后端 `\(image)`。它将在两个节点的集群上运行。")
    }

    /// `FILE, line 3: ...`
    package func sentence(_ failure: HostScript.Failure) -> String {
        let place =
            failure.line == 0
            ? failure.file
            : pick("\(failure.file), line \(failure.line)", "\(failure.file) 第 \(failure.line) 行")
        let what =
            switch failure.kind {
            case .passedOver: pick("a command has failed, and the script went on", "一条命令失败了，脚本继续执行")
            case .ended(let status):
                pick("the script has ended with exit code \(status)", "脚本以退出码 \(status) 结束")
            case .unfinished: pick("the script was stopped after five minutes", "脚本在五分钟后被终止")
            }
        return ([place, what, failure.message].filter { !$0.isEmpty }).joined(
            separator: pick(": ", "："))
    }

    package func troubleInSetUp(_ failure: HostScript.Failure) -> String {
        pick("set-up: ", "准备脚本：") + sentence(failure)
    }
}
