import Phrases
package import Labs

/// The messages of an interactive session.
extension Texts {
    /// The text after the progress bar of a clock jump.
    func jump(percent: Int) -> String {
        Phrase("\(percent) %; Ctrl-C stops here", "\(percent) %；按 Ctrl-C 停止")[language]
    }

    var clockRests: String {
        let minutes = Defaults.restAfter.components.seconds / 60
        return Phrase(
            "the cluster's clock rests after \(minutes) minutes without input; Enter wakes it",
            "\(minutes) 分钟没有输入，集群时钟已暂停；按回车继续")[language]
    }

    var clockIsSlow: String {
        Phrase(
            "the cluster is too busy for this machine, so its clock runs slower than yours; to speed it up, delete the pods or jobs that never wait",
            "集群对这台机器来说太忙，它的时钟走得比你的慢；要恢复速度，请删除从不等待的 Pod 或后台任务")[language]
    }

    var yesIsProgram: String {
        Phrase(
            "To answer a question, type `answer yes`. `yes` alone is a program that prints without end; if you repeat the line, it runs.",
            "要回答问题，请输入 `answer yes`。单独的 `yes` 是一个不停输出的程序；再输入一次这一行，它就会运行。")[language]
    }
    var exitEndsCluster: String {
        Phrase(
            "this is the last shell, and this cluster is not kept; to end both, type exit again",
            "这是最后一个 shell，而这个集群不会被保存；如果确实要结束，请再输入一次 exit")[language]
    }

    /// The reply to a line that does not answer the open question.
    package var yesOrNo: String {
        Phrase("that line was not run; answer y or n first", "这一行没有执行；请先回答 y 或 n")[language]
    }

    func pasteIsTooLong(kilobytes: Int) -> String {
        Phrase(
            "Nothing was typed: a paste may have \(kilobytes) kB. Paste smaller parts.",
            "没有输入任何内容：一次最多粘贴 \(kilobytes) kB。请分段粘贴。")[language]
    }

    var promptIsHeld: String {
        Phrase(
            "your line waits: a command still runs. Ctrl-C ends it; with & it runs in the background",
            "你输入的这一行在等待：上一条命令仍在运行。Ctrl-C 可结束它；末尾加 & 可让它在后台运行")[language]
    }

    // MARK: - Waits

    var enterSkipsWait: String { Phrase("Enter: skip the wait", "回车：跳过等待")[language] }

    /// Describes `wait` in at most 54 columns, so that the text fits on one row with `enterSkipsWait`.
    func sentence(_ wait: Wait) -> String {
        switch wait {
        case .gracePeriod(let seconds):
            Phrase(
                "The container ignores SIGTERM, so it gets \(seconds) s to end.",
                "容器忽略了 SIGTERM，它有 \(seconds) 秒的时间退出。")[language]
        case .deletion:
            Phrase("kubectl waits until the objects are gone.", "kubectl 在等待对象消失。")[language]
        case .rollout:
            Phrase("The rollout waits for its new pods to be ready.", "发布在等待新的 Pod 就绪。")[language]
        case .condition:
            Phrase("kubectl waits until the condition is met.", "kubectl 在等待条件成立。")[language]
        case .quorum:
            Phrase(
                "etcd has no quorum, so the request gets no answer.", "etcd 没有法定人数，请求得不到响应。"
            )[language]
        case .kubeadm:
            Phrase("kubeadm waits for the cluster's components.", "kubeadm 在等待集群的组件。")[language]
        case .sleep(let length, let script?):
            Phrase(
                "\(script) is running `sleep \(length)`.", "\(script) 正在执行 `sleep \(length)`。"
            )[language]
        case .sleep(let length, nil):
            Phrase("`sleep \(length)` lets time pass.", "`sleep \(length)` 在等待时间过去。")[language]
        case .answer(let program):
            Phrase("\(program) is waiting for an answer.", "\(program) 在等待响应。")[language]
        case .unknown: Phrase("The command is still running.", "命令仍在运行。")[language]
        }
    }
}
