import Phrases

/// The messages of prompt words such as `hint` and `undo`.
extension Texts {
    package var noHint: String {
        Phrase("there is no hint for the current step", "当前没有可用的提示")[language]
    }
    package var nothingOpen: String {
        Phrase("no step is open", "当前没有未完成的步骤")[language]
    }
    package var nothingToUndo: String {
        Phrase("there is no command to take back", "没有可以撤销的命令")[language]
    }
    package var keptOnDisk: String {
        Phrase(
            "this cluster is kept on disk (--data-dir), so what was done cannot be taken back",
            "此集群保存在磁盘上（--data-dir），已执行的操作无法撤销")[language]
    }
    package func tookBack(_ count: Int, _ what: String) -> String {
        Phrase("taken back (\(count)): \(what)", "已撤销（\(count)）：\(what)")[language]
    }
    package var backAtFreshCluster: String {
        Phrase("back at a fresh cluster", "回到全新的集群")[language]
    }
    package func backAtStep(_ step: String) -> String {
        Phrase("back at the start of step \(step)", "回到步骤 \(step) 的开始")[language]
    }
    package func backAtLab(_ lab: String) -> String {
        Phrase("back at the start of lab \(lab)", "回到实验 \(lab) 的开始")[language]
    }
    package func cannotRebuild(_ reason: String) -> String {
        Phrase("the session cannot be rebuilt: \(reason)", "无法重建会话：\(reason)")[language]
    }
    package var noSolution: String {
        Phrase("there is no solution for the open step", "当前步骤没有参考解答")[language]
    }
    package func solution(_ step: String, points: Int?) -> String {
        guard let points else {
            return Phrase("solution of step \(step)", "步骤 \(step) 的参考解答")[language]
        }
        return Phrase(
            "solution of step \(step); you will not get its \(counted(points, "point"))",
            "步骤 \(step) 的参考解答；你将得不到它的 \(points) 分")[language]
    }
    package func skipping(_ step: String, points: Int?) -> String {
        guard let points, points > 0 else {
            return Phrase("step \(step) is done for you", "代为完成步骤 \(step)")[language]
        }
        return Phrase(
            "step \(step) is done for you; you do not get its \(counted(points, "point"))",
            "代为完成步骤 \(step)；你得不到它的 \(points) 分")[language]
    }
    package func askToSkipFromStart(_ step: String) -> String {
        Phrase(
            "The solution does not work on the cluster as it is now. Go back to the start of step \(step), and type it there? [Y/n] ",
            "在集群的当前状态下，这个解法行不通。要回到步骤 \(step) 的开头再输入一遍吗？[Y/n] ")[language]
    }
    package func doneMeanwhile(_ word: PromptWord) -> String {
        Phrase(
            "The step was already done, so `\(word.rawValue)` has cost you nothing. To use it for the new step, type it again.",
            "上一个步骤已经完成，所以 `\(word.rawValue)` 没有让你损失什么。如果要把它用于新的步骤，请再输入一次。")[language]
    }
    package func leftAsItIs(_ step: String) -> String {
        Phrase(
            "Step \(step) ends as it is, without its points. If a later step misses its result, `reset lab` begins the lab again.",
            "步骤 \(step) 就此结束，不得分。如果后面的步骤需要它的结果，可以用 `reset lab` 重新开始本实验。")[language]
    }
    package func notSimulated(_ settings: [String], of owner: String) -> String {
        Phrase(
            "\(owner): accepted, not simulated: \(settings.joined(separator: ", "))",
            "\(owner)：已接受，但未模拟：\(settings.joined(separator: "、"))")[language]
    }
    package func noSuchImage(_ name: String) -> String {
        Phrase(
            "\(name) is not in Kubarium's registries, though the real ones may have it; `images` lists what pods can run",
            "Kubarium 的镜像仓库中没有 \(name)（真实的仓库里可能有）；`images` 列出可用的镜像")[language]
    }
    package func mistypedImage(_ name: String, near: String) -> String {
        Phrase(
            "There is no image `\(name)`. Did you mean `\(near)`? Type `images` for the list.",
            "没有镜像 `\(name)`。你是想输入 `\(near)` 吗？输入 `images` 可以查看列表。")[language]
    }
    package func unpushedImage(_ name: String) -> String {
        Phrase(
            "only docker has \(name), and nodes pull from a registry; type: docker push \(name)",
            "只有 docker 有 \(name)，而节点从镜像仓库拉取镜像；请输入：docker push \(name)")[language]
    }
    package func unpushedImage(_ name: String, as other: String) -> String {
        Phrase(
            "Only docker has \(name), and nodes pull from a registry. Type `docker tag \(name) \(other)` and `docker push \(other)`, and give the pod that image.",
            "只有 docker 有 \(name)，而节点从镜像仓库拉取镜像。请输入 `docker tag \(name) \(other)` 和 `docker push \(other)`，再让 Pod 使用这个镜像。"
        )[language]
    }
    package func addedStandIn(_ name: String) -> String {
        Phrase(
            "pods can now run \(name) as a stand-in; it answers on the ports that its pod declares",
            "现在 Pod 可以使用 \(name)；它是一个替身，在 Pod 声明的端口上应答")[language]
    }
    package func addedImage(_ name: String, like model: String) -> String {
        Phrase(
            "pods can now run \(name); it behaves like \(model)",
            "现在 Pod 可以使用 \(name)，其行为与 \(model) 相同")[language]
    }

    package var kubectlCallsItself: String {
        Phrase(
            "A function called kubectl calls itself. `k` is already an alias for kubectl, so `k() { ...; }` defines such a function. To remove it, type: unset -f kubectl",
            "名为 kubectl 的函数在调用它自己。`k` 已经是 kubectl 的别名，所以 `k() { ...; }` 定义的就是这样一个函数。要删除它，请输入：unset -f kubectl"
        )[language]
    }

    package var kubectlInContainer: String {
        Phrase(
            "this shell runs in a container, which has no kubectl; exit leads back",
            "当前 shell 运行在容器中，容器里没有 kubectl；输入 exit 返回")[language]
    }

    package var kubectlOnMachine: String {
        Phrase(
            "this machine has no kubectl; exit leads back",
            "这台机器上没有 kubectl；输入 exit 返回")[language]
    }

    package var goBackToFinished: String {
        Phrase(
            "You have finished this lab. Return to its cluster and files? No starts it again, and your points stay. [Y/n] ",
            "你已完成此实验。回到它的集群和文件吗？选“否”会重新开始，已得的分数会保留。[Y/n] ")[language]
    }
    /// The question that Kubarium asks when the learner opens a lab that has an unfinished attempt.
    package var goOn: String {
        Phrase(
            "You have an unfinished session of this lab. Go on where you were? [Y/n] ",
            "此实验有未完成的会话。从上次的位置继续吗？[Y/n] ")[language]
    }
    package func handIn(_ file: String) -> String {
        Phrase("\(file) is what you hand in", "请提交文件 \(file)")[language]
    }
    package var ownClusterAgain: String {
        Phrase(
            "this is your own cluster again, as you left it; here exit leaves Kubarium",
            "已回到你自己的集群，状态与离开时相同；在这里输入 exit 即可退出 Kubarium")[language]
    }
    package var exitBringsBack: String {
        Phrase("exit brings back your own cluster", "exit 可回到你自己的集群")[language]
    }
    package var noNextLab: String { Phrase("this was the last lab", "这是最后一个实验")[language] }
    package func usage(_ text: String) -> String {
        Phrase("usage: \(text)", "用法：\(text)")[language]
    }
    package func saved(_ file: String) -> String {
        Phrase("saved: \(file)", "已保存：\(file)")[language]
    }
    package var noWorkspace: String {
        Phrase(
            "there is no workspace folder; start with --workspace FOLDER, or with --proof FILE",
            "没有工作目录；请用 --workspace 目录 或 --proof 文件 启动")[language]
    }
    package func points(_ points: Int, of all: Int) -> String {
        Phrase("\(points)/\(all) points", "\(points)/\(all) 分")[language]
    }
    package func steps(_ done: Int, of all: Int) -> String {
        Phrase("\(done)/\(all) steps", "\(done)/\(all) 步")[language]
    }
    package var stepIsDone: String { Phrase("done", "完成")[language] }
    package var stepIsShown: String { Phrase("with solution", "看过解答")[language] }
    package var stepIsOpen: String { Phrase("open", "未完成")[language] }
    package var stepIsSpent: String { Phrase("open, solution seen", "未完成，看过解答")[language] }
    /// The greeting that a learner sees when starting Kubarium without a lab.
    var welcome: String {
        Phrase(
            """
            ## This is a Kubernetes cluster of your own; everything in it is simulated.
            ## New to Kubernetes? Type: lab 0
            ## labs lists what there is to learn, help what you can type.
            """,
            """
            ## 这是你自己的 Kubernetes 集群，其中的一切都是模拟的。
            ## 第一次接触 Kubernetes？请输入：lab 0
            ## labs 列出所有实验，help 列出可用的命令。
            """)[language]
    }
    package func wentOn(_ commands: Int) -> String {
        commands == 0
            ? Phrase("going on where you left off", "从你离开的地方继续")[language]
            : Phrase(
                "going on after \(counted(commands, "command"))", "已恢复 \(commands) 条命令")[language]
    }

    package func classInCourse(_ folder: String, _ course: String) -> String {
        Phrase(
            "\(folder) holds your key and the learners' work, and lies inside the course \(course); end any class that uses it, move the class's files to a folder outside the course, and name that folder with --folder",
            "\(folder) 保存着你的密钥和学员的作业，而它位于课程 \(course) 之内；请先结束正在使用它的班级，把班级的文件移到课程之外的文件夹，再用 --folder 指定该文件夹"
        )[language]
    }

    package func noClassInCourse(_ course: String, suggestion: String) -> String {
        Phrase(
            "a class's folder holds your key, so it must lie outside the course \(course); try --folder \(suggestion)",
            "班级文件夹保存着你的密钥，因此必须位于课程 \(course) 之外；可改用 --folder \(suggestion)")[language]
    }

    package func classMoved(_ folder: String, to target: String) -> String {
        Phrase(
            "moved \(folder) out of the course, to \(target), because it holds your key; if you have given the course out with that folder, start the class once with --new-keys",
            "\(folder) 保存着你的密钥，已将它从课程中移到 \(target)；如果你曾连同该文件夹一起分发课程，请用 --new-keys 启动一次班级")[language]
    }

    package func otherSeed(_ seed: UInt64) -> String {
        Phrase(
            "this session was not made with the expected seed, \(seed); if it was made with a class word, use `kubarium grade --seed-per-learner WORD`",
            "这个会话不是用预期的种子 \(seed) 完成的；如果它使用了班级口令，请运行 `kubarium grade --seed-per-learner WORD`"
        )[language]
    }
    package func otherCluster(_ nodes: Int) -> String {
        Phrase("the lab's cluster has \(nodes) nodes", "该实验的集群有 \(nodes) 个节点")[language]
    }
    package func otherEtcd(_ lab: Lab) -> String {
        let count = lab.etcdMembers
        return Phrase(
            "this lab needs a cluster with \(count) etcd \(count == 1 ? "member" : "members"): "
                + "kubarium run \(lab.label)",
            "此实验需要 etcd 成员数为 \(count) 的集群：kubarium run \(lab.label)")[language]
    }
    package func departs(_ command: String) -> String {
        Phrase(
            "the replay differs from the proof here: \(command)",
            "重放结果从此处起与证明不符：\(command)")[language]
    }
    package var headDeparts: String {
        Phrase("the proof was changed after it was written", "证明文件被改动过")[language]
    }
}
