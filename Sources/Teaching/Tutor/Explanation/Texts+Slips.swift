package import Labs
import Phrases

/// The English and Chinese sentences that describe common mistakes.
extension Texts {
    /// Returns the lines that `check` prints if a goal is unmet because of `slip`. The lines say
    /// what is wrong and what to do.
    package func lines(_ slip: Slip) -> [String] {
        switch slip {
        case .otherNamespace(let object, let found):
            let how =
                object.namespace == "default"
                ? Phrase("Create it without `-n \(found)`.", "创建时请不要加 `-n \(found)`。")[language]
                : Phrase(
                    "Create it with `-n \(object.namespace)`.", "创建时请加上 `-n \(object.namespace)`。"
                )[language]
            return [
                thereIsNo(object),
                Phrase("There is one in `\(found)`. ", "`\(found)` 中有一个。")[language] + how,
            ]
        case .similarName(let object, let found):
            return [
                thereIsNo(object),
                Phrase(
                    "There is one called `\(found)`. Create it again with the name `\(object.name)`.",
                    "有一个叫 `\(found)`。请用名称 `\(object.name)` 重新创建。")[language],
            ]
        default: return [note(slip)]
        }
    }

    /// The note after a command that has failed because of `slip`.
    package func note(_ slip: Slip) -> String {
        switch slip {
        case .otherNamespace(let object, let found):
            let name = "\(object.kind.lowercased()) \(object.name)"
            return Phrase(
                "the \(name) is not there, but in the namespace \(found); add -n \(found)",
                "\(name) 不在这里，而在命名空间 \(found) 中；请加上 -n \(found)")[language]
        case .similarName(let object, let found):
            let name = "\(object.kind.lowercased()) \(object.name)"
            return Phrase(
                "the \(name) is not there; did you mean \(found)?", "\(name) 不存在；是不是想用 \(found)？"
            )[language]
        case .beingDeleted(let object):
            return Phrase(
                "The \(named(object)) is still being deleted. Its name is free once it is gone.",
                "\(named(object)) 还在删除中。等它消失之后，这个名称才能再用。")[language]
        case .podStarting(let pod):
            return Phrase(
                "The \(named(pod)) is still starting. Wait a few seconds; if it takes longer, \(describe(pod)) says why.",
                "\(named(pod)) 还在启动。请等几秒钟；如果迟迟不启动，\(describe(pod)) 会说明原因。")[language]
        case .podCannotStart(let pod):
            return Phrase(
                "The \(named(pod)) cannot start. \(describe(pod)) says why.",
                "\(named(pod)) 无法启动。\(describe(pod)) 会说明原因。")[language]
        case .podEnded(let pod):
            let logs = "`kubectl logs \(pod.name)\(pod.namespaceFlag)`"
            return Phrase(
                "A container of the \(named(pod)) has ended. \(logs) shows what it printed.",
                "\(named(pod)) 的一个容器已经退出。\(logs) 可以查看它的输出。")[language]
        case .wrongPlace(let here, let needed):
            return Phrase(
                "You are \(at(here)), but this must be done \(at(needed)). ",
                "你现在\(at(here))，但这件事要\(at(needed))做。")[language] + way(from: here, to: needed)
        case .defaultContainer(let chosen, let others):
            let flags = others.map { "`-c \($0)`" }.joined(
                separator: Phrase(" or ", " 或 ")[language])
            return Phrase(
                "kubectl chose the container `\(chosen)`, and each container has its own files. For another one, add \(flags).",
                "kubectl 选择了容器 `\(chosen)`，而每个容器都有自己的文件。要用别的容器，请加上 \(flags)。")[language]
        case .emptyVariable(let name, isForPod: true):
            return Phrase(
                "Your own shell replaced `$\(name)` with nothing before kubectl ran. To use the pod's variable, put the command in single quotes, as in `sh -c 'echo $\(name)'`.",
                "kubectl 运行之前，你自己的 shell 就把 `$\(name)` 替换成了空值。要用 Pod 里的变量，请把命令放进单引号，例如 `sh -c 'echo $\(name)'`。"
            )[language]
        case .emptyVariable(let name, isForPod: false):
            return Phrase(
                "`$\(name)` is empty in this shell. Set it here, and run your command again.",
                "在当前 shell 里，`$\(name)` 是空的。请先在这里给它赋值，再运行你的命令。")[language]
        case .missingDirectory(let path):
            return Phrase(
                "The directory \(path) does not exist. Create it first: mkdir -p \(path)",
                "目录 \(path) 不存在。请先创建它：mkdir -p \(path)")[language]
        }
    }

    private func describe(_ pod: NamedObject) -> String {
        "`kubectl describe pod \(pod.name)\(pod.namespaceFlag)`"
    }

    private func at(_ place: CommandPlace?) -> String {
        switch place {
        case nil: Phrase("on the master", "在主节点上")[language]
        case .host(let name): Phrase("on `\(name)`", "在 `\(name)` 上")[language]
        case .pod(let pod, nil): Phrase("in the \(named(pod))", "在 \(named(pod)) 里")[language]
        case .pod(let pod, let container?):
            Phrase(
                "in the container `\(container)` of the \(named(pod))",
                "在 \(named(pod)) 的容器 `\(container)` 里")[language]
        }
    }

    private func way(from here: CommandPlace?, to needed: CommandPlace?) -> String {
        let command: String
        switch needed {
        case nil: return Phrase("To go back, type: exit", "要返回，请输入：exit")[language]
        case .host(let name): command = "ssh \(name)"
        case .pod(let pod, let container):
            let flags = pod.namespaceFlag + (container.map { " -c \($0)" } ?? "")
            command = "kubectl exec -it \(pod.name)\(flags) -- sh"
        }
        return here == nil
            ? Phrase(
                "Open a shell there with `\(command)`.", "请用 `\(command)` 在那里打开 shell。")[language]
            : Phrase(
                "Type `exit`, and then `\(command)`.", "请先输入 `exit`，再输入 `\(command)`。")[language]
    }
}
