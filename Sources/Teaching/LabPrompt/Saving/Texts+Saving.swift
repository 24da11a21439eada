import Labs
import Phrases
import Session
import Tutor

/// The messages about saving, continuing and handing in at the prompt.
extension Texts {
    var howToHandIn: String { Phrase("To hand in, type: submit", "如需提交，请输入：submit")[language] }

    func howToNameHandIn(_ command: String) -> String {
        Phrase(
            "Outside a workspace, Kubarium chooses the file's name. For another name, leave Kubarium and type: \(command)",
            "没有工作目录时，文件名由 Kubarium 决定。如需其他文件名，请退出 Kubarium 后输入：\(command)")[language]
    }

    var submitNeedsWorkspace: String {
        Phrase(
            "submit writes a file only at your own terminal, or with --workspace. Leave Kubarium and type:",
            "submit 只有在你自己的终端中或使用 --workspace 时才会写入文件。请退出 Kubarium 后输入：")[language]
    }

    func howToSubmit(_ lab: Lab, _ library: LabLibrary?, seed: UInt64?) -> String {
        if isBesideLesson, seed == nil { return howToDownloadProof }
        let command =
            "kubarium submit \(library?.argument(for: lab) ?? lab.name)"
            + (seed.map { " --seed \($0)" } ?? "")
        return Phrase(
            "to hand in, leave Kubarium and type: \(command)", "如需提交，请退出 Kubarium 后输入：\(command)"
        )[language]
    }

    var keptClusterHasNoProof: String {
        Phrase(
            "a lab on a kept cluster cannot be handed in; do it without --data-dir and --store",
            "在持久化集群上完成的实验无法提交；请不带 --data-dir 和 --store 重新完成")[language]
    }

    func otherClusterHasNoProof(_ reason: String) -> String {
        Phrase(
            "work on this cluster cannot be handed in; for that, start without --nodes and --etcd-members: \(reason)",
            "在这个集群上的操作无法提交；如需提交，请不带 --nodes 和 --etcd-members 启动：\(reason)")[language]
    }

    func outgrown(_ excess: Excess) -> String {
        guard excess.stopsProofs else {
            return Phrase(
                "judging this attempt may now take too long, because \(limit(excess)). Type undo to take that back; "
                    + "otherwise, ask your teacher to grade with --seconds 600",
                "评判这次尝试可能会超时，因为\(limit(excess))。请输入 undo 撤销；否则请让老师评分时加上 --seconds 600")[language]
        }
        return Phrase(
            "the proof has grown too large, so further steps cannot be handed in: \(limit(excess)). "
                + "Type undo until the command that caused this is taken back",
            "证明过大，之后的步骤无法提交：\(limit(excess))。请输入 undo，直到撤销导致此问题的命令")[language]
    }

    func proofIsSpare(_ path: String) -> String {
        Phrase(
            "the proof is in \(path) instead, where `kubarium submit` finds it; hand it in before this computer restarts",
            "证明已改存到 \(path)，`kubarium submit` 能在那里找到它；请在这台电脑重启之前提交")[language]
    }

    func proofIsNowhere(hasWorkspace: Bool) -> String {
        Phrase(
            "the proof of your last steps is not on disk, and is lost when Kubarium ends. Free some space or mend the folder, and type submit; "
                + "or type `save -` to print the proof for copying"
                + (hasWorkspace ? ", or `save FILE` to write it into the workspace" : ""),
            "最近几步的证明没有写入磁盘，Kubarium 结束时就会丢失。请腾出空间或修复该目录后输入 submit；或输入 `save -` 显示证明以便复制"
                + (hasWorkspace ? "，或输入 `save 文件` 把它写入工作目录" : ""))[language]
    }

    var judgingInterrupted: String {
        Phrase(
            "Ctrl-C has ended the check of your proof; type submit to see what your teacher will see",
            "对证明的检查已被 Ctrl-C 终止；输入 submit 可查看老师将看到的得分")[language]
    }

    var skipInterrupted: String {
        Phrase(
            "Ctrl-C has ended skip; the step is still open", "skip 已被 Ctrl-C 终止；这一步仍未完成")[language]
    }

    var nothingIsKept: String {
        Phrase(
            "this session is not saved; to hand in, start with --proof FILE",
            "本次会话不会保存；如需提交，请用 --proof 文件 启动")[language]
    }

    func proofFileKeeps(_ file: String, _ lab: String) -> String {
        Phrase(
            "\(file) keeps the proof of lab \(lab); for another lab, use kubarium submit",
            "\(file) 保留实验 \(lab) 的证明；其他实验请使用 kubarium submit")[language]
    }

    func solutionStaysSeen(_ step: String) -> String {
        Phrase(
            "you have seen the solution of step \(step) in another attempt, so it brings no points",
            "你在另一次尝试中看过步骤 \(step) 的参考解答，因此它不再计分")[language]
    }

    var filesStayInHome: String {
        Phrase(
            "a course puts no files into your workspace; a file goes there when you change or copy it",
            "课程不会往你的工作目录里放文件；你修改或复制某个文件后，它才会出现在那里")[language]
    }

    func furtherAttempt(_ number: Int, steps: Int, of lab: Lab, _ library: LabLibrary?) -> String {
        let command = "kubarium run \(library?.argument(for: lab) ?? lab.name) --attempt \(number)"
        let done = self.steps(steps, of: lab.steps.count)
        return Phrase(
            "attempt \(number) got further (\(done)): \(command)",
            "第 \(number) 次尝试进度更多（\(done)）：\(command)")[language]
    }

    var replayedAfterUpdate: String {
        Phrase(
            "Kubarium or this lab has changed since you saved. Your commands were typed again, and your points stay; names in the cluster may differ",
            "保存之后，Kubarium 或本实验有过更新。你的命令已重新执行，得分不变；集群中的名称可能有所不同")[language]
    }

    func rebuilt(keeping points: Int, history: String) -> String {
        Phrase(
            "Kubarium or this lab has changed since you saved, and your commands no longer give the same result. "
                + "You keep your \(counted(points, "point")) and the files in your home directory. This is a new cluster, on which Kubarium has done your finished steps; "
                + "the open step begins again. It lacks your links, and the files that you made outside your home directory or on other machines. "
                + "To make them again, use your commands in ~/\(history)",
            "保存之后，Kubarium 或本实验有过更新，你的命令不再得到相同的结果。你的 \(points) 分和主目录中的文件都已保留。"
                + "这是一个新集群，Kubarium 已在其中代做了你完成的步骤；当前步骤从头开始。"
                + "新集群中没有你创建的链接，也没有你在主目录之外或其他机器上创建的文件。如需重新创建，你的命令保存在 ~/\(history)")[language]
    }

    func addedSteps(_ names: [String]) -> String {
        Phrase(
            "the lab has new steps before yours, which Kubarium has done without points: \(names.joined(separator: ", ")). "
                + "To earn them, type `reset lab`; your best attempt counts",
            "实验在你当前的步骤之前新增了步骤，Kubarium 已代做且不计分：\(names.joined(separator: "、"))。"
                + "如需获得这些分数，请输入 `reset lab`；以最好的一次尝试为准")[language]
    }

    func movedAside(_ names: String, to folder: String) -> String {
        Phrase(
            "the cluster or the workspace has another version of \(names); the one from your earlier attempt is in ~/\(folder)",
            "集群或工作目录中有 \(names) 的另一个版本；你之前那次尝试中的版本已放入 ~/\(folder)")[language]
    }

    var notRestored: String {
        Phrase(
            "your last session was too large to bring back; this is a fresh cluster, and your points stay",
            "上次的会话过大，无法恢复；这是一个新集群，你的得分不受影响")[language]
    }

    func stepIsOpenAgain(_ step: String) -> String {
        Phrase(
            "you are back at step \(step); `task` shows what to do",
            "已回到步骤 \(step)；输入 `task` 可查看任务")[language]
    }

    func labFileReplaced(_ name: String, of other: Lab) -> String {
        Phrase(
            "\(name) was the unchanged file of lab \(other.number); it is now this lab's",
            "\(name) 原为实验 \(other.number) 未经修改的文件，现已换成本实验的")[language]
    }

    func labFileRenewed(_ name: String) -> String {
        Phrase(
            "the lab has a new \(name); it is in your home now", "实验的 \(name) 有了新版本，已放入你的主目录"
        )[language]
    }

    func labFileChanged(_ name: String, new copy: String) -> String {
        Phrase(
            "the lab has a new \(name); yours stays, and the new one is ~/\(copy)",
            "实验的 \(name) 有了新版本；你的文件保持不变，新版本在 ~/\(copy)")[language]
    }

    func ownFileStays(_ name: String, labs copy: String) -> String {
        Phrase(
            "\(name) is the workspace's, not the lab's; for the lab's, type: cp ~/\(copy) ~/\(name)",
            "\(name) 来自工作目录，并非实验自带的文件；如需实验的版本，请输入：cp ~/\(copy) ~/\(name)")[language]
    }

    func withoutEarlierWorkspace(_ path: String) -> String {
        let folder = path.withoutControlCharacters
        return Phrase(
            "this attempt had the workspace \(folder), and now has none, so the files that no command had read are missing; to get them, exit and add --workspace",
            "这次尝试原先使用工作目录 \(folder)，现在没有工作目录，因此缺少未被任何命令读取过的文件；如需这些文件，请退出并加上 --workspace")[language]
    }

    func workspaceKeeps(_ names: String) -> String {
        Phrase(
            "the workspace keeps its files as they are: \(names)", "工作目录中的文件保持不变：\(names)"
        )[language]
    }

    func editNotInTrash(_ path: String) -> String {
        Phrase(
            "the trash cannot take what you saved as \(path), so copy it from here:",
            "回收站无法保存你存为 \(path) 的内容，请从这里复制：")[language]
    }

    func editsInTrash(_ entries: String) -> String {
        Phrase(
            "what you saved in the editor is in the trash: kubarium restore \(entries)",
            "你在编辑器中保存的内容已放入回收站：kubarium restore \(entries)")[language]
    }

    func onlyInTrash(_ names: String) -> String {
        Phrase(
            "the saved session has no copy of \(names); `kubarium restore` lists the earlier contents",
            "保存的会话中没有 \(names) 的副本；`kubarium restore` 可列出之前的内容")[language]
    }
}
