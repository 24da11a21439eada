import Phrases
package import Labs
import Session

/// The messages about saved work: attempts, handing in, and the trash.
extension Texts {
    // MARK: - Handing in

    package func withoutClassWord(_ enrolment: Enrolment, at lab: Lab, _ library: LabLibrary?)
        -> String
    {
        let start = isBesideLesson ? "web" : "run \(library?.argument(for: lab) ?? lab.name)"
        let command = "kubarium \(start) \(enrolment.options)"
        return Phrase(
            "you have used a class word before, but not for this attempt, which earns nothing if your teacher grades with that word. "
                + "If this homework has no class word, all is well. To do the lab with the word, type in your own shell: \(command)",
            "你之前使用过班级口令，但这次尝试没有使用；如果老师按该口令评分，这次尝试不得分。"
                + "如果本次作业没有口令，则无需理会。如需使用口令完成本实验，请在你自己的 shell 中输入：\(command)")[language]
    }
    package func otherEnrolment(_ earlier: Enrolment) -> String {
        Phrase(
            "last time you gave the name \"\(earlier.learner)\" and the class word \"\(earlier.word)\". If today's differ by mistake, exit and start again, or this work earns nothing",
            "上次你使用的名字是“\(earlier.learner)”，班级口令是“\(earlier.word)”。如果这次是输错了，请退出后重新开始，否则这次的作业不得分"
        )[language].withoutControlCharacters
    }
    package func takenForOther(_ other: String, _ enrolment: Enrolment, command: String) -> String {
        let name = enrolment.learner
        let command = "\(command) --name \(LabLibrary.quoted(name))"
        return Phrase(
            "warning: by the name in it, this file is the work of \"\(other)\", and then earns nothing, because you did the lab as \"\(name)\". To write a file that fits, type: \(command)",
            "注意：按文件中的名字，这份作业属于“\(other)”，那样将不得分，因为你是以“\(name)”的名字完成实验的。如需生成相符的文件，请输入：\(command)"
        )[language].withoutControlCharacters
    }
    package func otherSpelling(_ other: String, _ enrolment: Enrolment, command: String) -> String {
        let name = enrolment.learner
        let command = "\(command) --name \(LabLibrary.quoted(name))"
        return Phrase(
            "warning: this file has the name \"\(other)\", but you did the lab as \"\(name)\". Its points then depend on the spelling in your teacher's list. To be safe, type: \(command)",
            "注意：文件中的名字是“\(other)”，但你是以“\(name)”的名字完成实验的，能否得分取决于老师名单中的写法。为保险起见，请输入：\(command)"
        )[language].withoutControlCharacters
    }
    package var judging: String { Phrase("checking your proof", "正在检查你的证明")[language] }
    package func noProofYet(_ lab: String, doneSteps: Int) -> String {
        guard doneSteps > 0 else {
            return Phrase(
                "no step of lab \(lab) was done here yet; start with: kubarium run \(lab)",
                "这里还没有完成实验 \(lab) 的任何步骤；请先运行：kubarium run \(lab)")[language]
        }
        return Phrase(
            "your progress has \(counted(doneSteps, "step")) of lab \(lab), but there is no proof of them here. "
                + "An export may hold no proofs, and work with --cluster, --data-dir or --store gives none. "
                + "Export again where you did the lab, or do it again: kubarium run \(lab)",
            "你的进度中有实验 \(lab) 的 \(doneSteps) 步，但这里没有它们的证明。导出的文件可能不含证明，"
                + "使用 --cluster、--data-dir 或 --store 时也不生成证明。请在完成实验的电脑上重新导出，或重做一次：kubarium run \(lab)"
        )[language]
    }
    package func holdsOpenWork(_ path: String) -> String {
        Phrase(
            "\(path) has your work so far. It earns points only if your teacher corrects the step's goal",
            "\(path) 中是你目前的操作。只有老师更正了该步骤的目标，它才会得分")[language]
    }
    package func onlyOthersWorked(on lab: String, _ others: [String], than learner: String)
        -> String
    {
        Phrase(
            "\(learner) has no attempt at lab \(lab) here, but \(others.joined(separator: ", ")) has; --name says who you are",
            "这里没有 \(learner) 对实验 \(lab) 的尝试，只有 \(others.joined(separator: "、")) 的；请用 --name 说明你是谁"
        )[language].withoutControlCharacters
    }
    package func otherExamIsInTrash(_ folder: String, _ entries: String) -> String {
        Phrase(
            "\(folder) held proofs of another exam, which are now in the trash; to get them back: kubarium restore \(entries)",
            "\(folder) 中原有另一场考试的证明，现已放入回收站；如需恢复：kubarium restore \(entries)")[language]
    }
    package func leftOut(attemptsOf others: [String]) -> String {
        Phrase(
            "the attempts that \(others.joined(separator: ", ")) handed in are left out; --name says who you are, and --attempt chooses any attempt",
            "已排除 \(others.joined(separator: "、")) 提交过的尝试；请用 --name 说明你是谁，或用 --attempt 选择任意一次尝试"
        )[language].withoutControlCharacters
    }
    package func handedInBefore(by other: String, lab: String) -> String {
        Phrase(
            "this work was handed in before under the name \(other). If it is not yours, do the lab yourself, or choose your attempt with --attempt; to list them: kubarium attempts \(lab)",
            "这份作业曾以 \(other) 的名字提交。如果它不是你的，请自己完成实验，或用 --attempt 选择你的尝试；列出所有尝试：kubarium attempts \(lab)"
        )[language].withoutControlCharacters
    }
    /// Tells the learner that `submit` has chosen attempt `taken`, and not attempt
    /// `latest`. The message shows how to repeat `command` for the latest attempt.
    package func tookEarlierAttempt(_ taken: Int, not latest: Int, command: String) -> String {
        Phrase(
            "this is attempt \(taken), the best on this computer, but not the latest. If it is somebody else's, hand in the latest instead: \(command) --attempt \(latest)",
            "这是第 \(taken) 次尝试：它是这台电脑上最好的一次，但不是最近的一次。如果它是别人的，请改为提交最近的一次：\(command) --attempt \(latest)"
        )[language].withoutControlCharacters
    }
    package func noWork(inAttempt number: Int, lab: String) -> String {
        Phrase(
            "lab \(lab) has no attempt \(number) with work to hand in; see: kubarium attempts \(lab)",
            "实验 \(lab) 的第 \(number) 次尝试不存在，或没有可提交的内容；请查看：kubarium attempts \(lab)")[language]
    }
    package func replacedOtherProof(
        _ path: String, of lab: String, seed: UInt64, entry: String, mayHaveWord: Bool
    )
        -> String
    {
        let advice = Phrase(
            ". If you made that one with a class word, bring it back: your teacher may take no other",
            "。如果那份是使用班级口令完成的，请恢复它：老师可能只接受那一份")[language]
        return Phrase(
            "\(path) held a proof of lab \(lab) with seed \(seed), which is now in the trash (kubarium restore \(entry))",
            "\(path) 中原有实验 \(lab)（种子 \(seed)）的证明，现已放入回收站（kubarium restore \(entry)）"
        )[language] + (mayHaveWord ? advice : "")
    }
    /// The answer to `--continue` if no attempt at `lab` is unfinished.
    package func nothingToContinue(_ lab: String, hasWork: Bool) -> String {
        let problem = Phrase(
            "there is no unfinished session of lab \(lab). ", "实验 \(lab) 没有未完成的会话。")
        let advice =
            hasWork
            ? Phrase(
                "Your work is saved; to hand it in, type: kubarium submit \(lab)",
                "你的成果已保存；如需提交，请输入：kubarium submit \(lab)")
            : Phrase("To begin it, type: kubarium run \(lab)", "如需开始，请输入：kubarium run \(lab)")
        return problem[language] + advice[language]
    }

    /// Asks the learner to add a name, because `kubarium grade` cannot identify the learner from a
    /// proof's default file name.
    package func nameTheProof(_ command: String) -> String {
        Phrase(
            "the proof does not say whose it is; add your name: \(command) --name \"Ann Lee\"",
            "证明里没有你的名字；请加上：\(command) --name 张三")[language]
    }

    package func proofIsOf(_ name: String) -> String {
        Phrase(
            "the proof has your name, \(name); --name changes it", "证明里写有你的名字：\(name)；可用 --name 修改"
        )[language].withoutControlCharacters
    }

    /// Reminds the learner that `step` is unfinished. `command` is what the learner can type to
    /// return to the attempt.
    package func leftOpen(_ step: String, of lab: Lab, command: String) -> String {
        Phrase(
            "Step \(step) of lab \(lab.label) is not done yet. To go on with it, type `\(command)`.",
            "实验 \(lab.label) 的步骤 \(step) 尚未完成。要继续，请输入 `\(command)`。")[language]
    }
    /// Reminds a learner who quits Kubarium that `step` is unfinished.
    /// The advised command ends with `options`.
    package func leftOpen(
        _ step: String, of lab: Lab, _ library: LabLibrary?, options: [String] = []
    ) -> String {
        let words = ["kubarium", "run", library?.argument(for: lab) ?? lab.name, "--continue"]
        let quoted = options.map { $0.contains(" ") ? "\"\($0)\"" : $0 }
        return leftOpen(step, of: lab, command: (words + quoted).joined(separator: " "))
    }
    package func teacherSees(_ earned: Int, in lab: Lab) -> String {
        let points = points(earned, of: lab.points)
        return Phrase("your teacher will see: \(points)", "老师将看到：\(points)")[language]
    }
    package func holdsFiles(_ names: [String]) -> String {
        let list = names.map(\.withoutControlCharacters).joined(separator: ", ")
        return Phrase(
            "it holds these files from your workspace or the page's editor: \(list)",
            "其中包含这些来自工作目录或页面编辑器的文件：\(list)")[language]
    }
    package func lost(_ loss: HandIn.Loss) -> String {
        if let remedy = loss.remedy {
            return Phrase(
                "an older attempt had \(counted(loss.claimed, "point")), and its proof earns fewer today. To keep them, open it once, and then submit again: \(remedy)",
                "一次较早的尝试曾得 \(loss.claimed) 分，但它的证明现在得分较少。如需保留这些分数，请先打开它一次，再重新提交：\(remedy)"
            )[language]
        }
        return Phrase(
            "an attempt with \(counted(loss.claimed, "point")) does not count: \(loss.reason)",
            "一次得 \(loss.claimed) 分的尝试不计入成绩：\(loss.reason)")[language]
    }
    package func gradedWithWord(_ word: String, learner: String) -> String {
        Phrase(
            "it counts only if your teacher's class word is \"\(word)\", and your name there is \"\(learner)\"",
            "仅当老师的班级口令是“\(word)”、且你在名单上的名字是“\(learner)”时才有效")[language]
    }
    package func gradedWithSeed(_ seed: UInt64) -> String {
        Phrase(
            "it counts only if your teacher grades it with seed \(seed), not with the lab's own",
            "仅当老师使用种子 \(seed)（而非实验默认的种子）评分时才有效")[language]
    }
    package func otherSeeds(_ seeds: [(seed: UInt64, points: Int?, enrolment: Enrolment?)])
        -> String
    {
        let list = seeds.map { seed, points, enrolment -> String in
            let origin = enrolment?.options ?? Phrase("no class word", "无班级口令")[language]
            let earned = points.map { Phrase(counted($0, "point") + ", ", "\($0) 分，")[language] }
            return "--seed \(seed) (\(earned ?? "")\(origin))"
        }.joined(separator: ", ")
        return Phrase(
            "you also have attempts with other seeds. To hand one in instead, submit with: \(list)",
            "你还有使用其他种子的尝试。如需改交其中之一，请在提交时使用：\(list)")[language]
    }
    package func fileIsBetter(_ file: String) -> String {
        Phrase(
            "\(file) was already there with more points than a new file would earn, so it stays",
            "\(file) 已存在，且得分高于新文件所能得到的分数，因此保持不变")[language]
    }

    // MARK: - Attempts

    package var attemptsHeading: [String] {
        [
            Phrase("ATTEMPT", "尝试"),
            Phrase("COMMANDS", "命令"),
            Phrase("STEPS", "步骤"),
            Phrase("BEST", "最高分"),
        ].map { $0[language] }
    }
    package func attemptIsOf(_ owner: String, _ number: Int, lab: String) -> String {
        Phrase(
            "attempt \(number) is the work of \(owner). If that is not you, do not go on with it; to find yours: kubarium attempts \(lab)",
            "第 \(number) 次尝试是 \(owner) 的作业。如果这不是你，请不要继续；查找你自己的尝试：kubarium attempts \(lab)"
        )[language].withoutControlCharacters
    }
    package var goesOnWithContinue: String {
        Phrase("--continue goes on here", "--continue 从这里继续")[language]
    }

    package func replacedExport(_ path: String) -> String {
        Phrase(
            "\(path) held another export, which is now in the trash (kubarium restore)",
            "\(path) 中原有另一份导出，现已放入回收站（kubarium restore）")[language]
    }
    package func importedUnseen(_ labs: [String]) -> String {
        let list = labs.map(\.withoutControlCharacters).joined(separator: ", ")
        return Phrase(
            "also imported, and shown once you add their courses: \(list)",
            "以下实验的进度也已导入，添加其课程后即可看到：\(list)")[language]
    }
    package func progressIsReset(restoredBy entries: String?) -> String {
        guard let entries else {
            return Phrase("there is no such progress to reset", "没有可重置的进度")[language]
        }
        return Phrase(
            "the progress is reset; your attempts and their proofs stay. To get it back: kubarium restore \(entries)",
            "进度已重置；你的尝试及其证明仍然保留。如需恢复：kubarium restore \(entries)")[language]
    }

    // MARK: - The trash

    package var trashHeading: [String] {
        [
            Phrase("NUMBER", "编号"),
            Phrase("BYTES", "字节"),
            Phrase("FILE", "文件"),
            Phrase("REMOVED OR REPLACED BY", "起因"),
        ].map { $0[language] }
    }
    package var trashIsEmpty: String { Phrase("the trash is empty", "回收站是空的")[language] }
    package var howToRestore: String {
        Phrase("to bring one back: kubarium restore NUMBER", "恢复某一项：kubarium restore 编号")[language]
    }
    package var restoreNeedsOne: String {
        Phrase("--to needs exactly one entry; name its number", "--to 只能用于一个条目；请给出它的编号")[language]
    }
    package func notInTrash(_ word: String) -> String {
        Phrase(
            "the trash has nothing to bring back for \(word); `kubarium restore` lists what it has",
            "回收站中没有可为 \(word) 恢复的内容；`kubarium restore` 可列出所有条目")[language]
    }
    package func restored(_ path: String, replacing: Bool) -> String {
        Phrase("restored: \(path)", "已恢复：\(path)")[language]
            + (replacing
                ? Phrase("; what it held is now in the trash", "；其原有内容已放入回收站")[language] : "")
    }
    package func goesToTrash(_ path: String) -> String {
        Phrase(
            "\(path) holds an earlier proof, which will go to the trash (kubarium restore)",
            "\(path) 中已有之前的证明，它将被放入回收站（kubarium restore）")[language]
    }

}
