package import Labs
import Linux
import Phrases
import UserFiles

/// The texts of `grade`.
extension Texts {
    // MARK: - Files that cannot be judged

    package func refused(_ refusal: HandInText.Refusal) -> String {
        let phrase =
            switch refusal {
            case .unreadable: Phrase("the file cannot be read", "无法读取该文件")
            case .notRegular: Phrase("this is not a regular file", "不是普通文件")
            case .empty: Phrase("the file is empty", "文件为空")
            case .binary: Phrase("this is not a text file", "不是文本文件")
            case .notUTF8:
                Phrase(
                    "the text is not UTF-8; open it in an editor, and save it as UTF-8",
                    "文本不是 UTF-8 编码；请用编辑器打开，并另存为 UTF-8")
            case .nameNotUTF8:
                Phrase(
                    "the file's name is not UTF-8, so the learner's name cannot be read. A zip archive from Windows may have names in GBK; "
                        + "unpack it on the computer that made it, and grade the folder",
                    "文件名不是 UTF-8 编码，因此无法读出学员的名字。Windows 生成的 zip 压缩包可能使用 GBK 文件名；"
                        + "请在生成它的电脑上解压，然后对该文件夹评分")
            case .tooDeep:
                Phrase("this folder lies too deep; move its files up", "该文件夹层级太深；请把其中的文件移到上层")
            case .pageOrMail:
                Phrase(
                    "this is a web page or a mail; save the proof in it as a text file, or ask for the file that submit wrote",
                    "这是网页或邮件；请把其中的证明另存为文本文件，或让学员提交 submit 生成的文件")
            case .changedProof:
                Phrase(
                    "a mail or an editor has changed the lines of this proof; ask for the file that submit wrote",
                    "邮件或编辑器改动了这份证明的行；请让学员提交 submit 生成的文件")
            case .archive(let failure): Phrase(failure.description)
            case .large(let bytes):
                Phrase(
                    "the file has \(bytes) bytes; at most \(HandInText.mostBytes) are judged",
                    "文件有 \(bytes) 字节，最多只评判 \(HandInText.mostBytes) 字节")
            }
        return phrase[language]
    }
    var whichLab: String {
        Phrase("cannot determine which lab this is; give it with --lab", "无法判断属于哪个实验；请用 --lab 指定")[
            language]
    }
    func noSuchLab(_ number: Int) -> String {
        Phrase(
            "there is no lab \(number), or it has a fault; --lab says which lab this is",
            "没有实验 \(number)，或该实验有错误；可用 --lab 指定实验")[language]
    }
    func isNoProof(_ lab: Lab) -> String {
        Phrase(
            "this is no proof; hand in the file that `kubarium submit \(lab.label)` writes",
            "这不是证明文件；请提交 `kubarium submit \(lab.label)` 生成的文件")[language]
    }

    // MARK: - Why `grade` stops

    func chooseLab(among labs: [(option: String, learners: Int)]) -> String {
        let english = labs.map { "\($0.option) (\(counted($0.learners, "learner")))" }
        let chinese = labs.map { "\($0.option)（\($0.learners) 人）" }
        let usual = LabLibrary.quoted(labs.max { $0.learners < $1.learners }?.option ?? "")
        let all = labs.map { "--lab " + LabLibrary.quoted($0.option) }.joined(separator: " ")
        return Phrase(
            "the files are of several labs: \(english.joined(separator: ", ")). Say which one counts, as in --lab \(usual), or add them up with \(all)",
            "这些文件属于多个实验：\(chinese.joined(separator: "、"))。请指定计分的实验，例如 --lab \(usual)；或用 \(all) 把它们加总"
        )[language]
    }
    package func noFile(of exam: String, among exams: [String]) -> String {
        let others = Phrase(
            "; there are files of " + exams.joined(separator: ", "),
            "；现有文件属于 " + exams.joined(separator: "、"))
        return Phrase("no file is a task of \(exam)", "没有文件是 \(exam) 的题目")[language]
            + (exams.isEmpty ? "" : others[language])
    }
    func classWordIsMissing(_ count: Int, of all: Int) -> String {
        Phrase(
            "\(count) of \(counted(all, "proof")) \(count == 1 ? "has" : "have") a learner's own seed. Give the class word with --seed-per-learner WORD, or a roster with the seeds, or count a single file with --accept FILE",
            "\(all) 份证明中有 \(count) 份使用了学员自己的种子。请用 --seed-per-learner 口令 提供班级口令，或提供带种子的名单，或用 --accept 文件 单独认可某个文件"
        )[language]
    }
    var classWordFitsNobody: String {
        Phrase(
            "the class word fits no proof. Check its spelling and case, and that the files or the roster have the names that the learners gave to --learner",
            "班级口令与所有证明都不符。请检查口令的拼写和大小写，并确认文件名或名单中的名字与学员在 --learner 后输入的一致")[language]
    }
    func noFileToAccept(_ path: String) -> String {
        Phrase(
            "--accept: there is no hand-in \(path); write its path as grade lists it",
            "--accept：没有提交文件 \(path)；请按 grade 列出的路径填写")[language]
    }
    func noLearnerToAccept(_ name: String, fitting: [String]) -> String {
        if fitting.isEmpty {
            return Phrase(
                "--accept: \(name) is not on the list; write the name or the number as the list has it",
                "--accept：名单上没有 \(name)；请按名单填写姓名或学号")[language]
        }
        return Phrase(
            "--accept: \(name) fits several learners; write one of: "
                + fitting.joined(separator: "; "),
            "--accept：\(name) 对应多名学员；请填写其中之一：" + fitting.joined(separator: "；"))[language]
    }
    func acceptNeedsLearner(_ path: String) -> String {
        Phrase(
            "--accept: say whose file this is, with --accept "
                + LabLibrary.quoted(path + "=LEARNER"),
            "--accept：请说明这是谁的文件：--accept " + LabLibrary.quoted(path + "=学员"))[language]
    }

    // MARK: - Decisions

    var needsDecision: String {
        Phrase("Needs your decision (these files have no points yet):", "需要你决定（以下文件尚未计分）：")[
            language]
    }
    var seeDecisions: String { Phrase("needs your decision", "需要你决定")[language] }
    func howToAccept(namingLearner: Bool) -> String {
        let naming = Phrase(
            " To say whose it is, write --accept 'FILE=LEARNER'.", "如需指定学员，请写 --accept '文件=学员'。")
        return Phrase(
            "To count a file as it is, grade again with --accept FILE.",
            "如要按现状给某个文件计分，请加上 --accept 文件 重新评分。")[language]
            + (namingLearner ? naming[language] : "")
    }
    var notJudged: String { Phrase("not judged", "未评判")[language] }
    var howToRepair: String {
        Phrase(
            "A file marked \"not judged\" cannot be accepted: repair, replace or remove it, or enter the mark by hand.",
            "标为“未评判”的文件无法认可：请修复、替换或移除该文件，或手动填写成绩。")[language]
    }
    func wouldEarn(_ points: Int, of most: Int) -> String {
        Phrase("it would earn \(points)/\(most)", "认可后可得 \(points)/\(most) 分")[language]
    }
    func ifRefused(_ other: String, earns points: Int, of most: Int) -> String {
        Phrase(
            "if you refuse it, \(other) earns \(points)/\(most)",
            "如果不认可，\(other) 可得 \(points)/\(most) 分")[language]
    }
    func hasAddedLines(_ path: String) -> String {
        Phrase("\(path) has added lines below its proof", "\(path) 的证明之后有添加的内容")[language]
    }
    func accepted(_ doubt: String) -> String {
        Phrase("accepted: \(doubt)", "已认可：\(doubt)")[language]
    }

    func doubt(_ doubt: Doubt) -> String {
        let phrase =
            switch doubt {
            case .unsealed:
                Phrase(
                    "it has no seal, so an edit would not be noticed", "该文件没有凭据，无法发现它是否被改动")
            case .replayDiffers:
                Phrase(
                    "the proof differs from its replay, so it may have been edited",
                    "证明与重放结果不一致，可能被改动过")
            case .consoleText:
                Phrase(
                    "a console text does not show that it was made with the class word",
                    "控制台文本无法表明它是用班级口令完成的")
            case .incompleteText(let gap): Phrase(gap)
            case .labSeed:
                Phrase(
                    "made without the learner's own seed or the class word", "完成时没有使用学员自己的种子或班级口令")
            case .otherSeed:
                Phrase(
                    "made with another learner's name or seed, or with another class word",
                    "完成时用的是别人的名字或种子，或别的班级口令")
            case .unknownSeed:
                Phrase(
                    "not made with the lab's seed; if the class has a word, give it with --seed-per-learner",
                    "不是用实验的种子完成的；如果班级有口令，请用 --seed-per-learner 提供")
            case .sharedSeed(let others):
                Phrase(
                    "it has the same seed as the work of " + others.joined(separator: " and "),
                    "种子与 \(others.joined(separator: "、")) 的提交相同")
            case .otherName(let name):
                Phrase("the proof has the name of \(name)", "证明里写的是 \(name) 的名字")
            case .otherUploader(let name):
                Phrase(
                    "the file has this learner's number, but the name \(name); if that is a group, the table needs its column Group",
                    "文件上是该学员的编号，但名字是 \(name)；如果这是小组名，表格中需要有“小组”一列")
            case .fitsNobody: Phrase("it fits nobody on the list", "与名单上的任何人都不符")
            case .anonymous:
                Phrase(
                    "anonymous, and not on the list; use the platform's own worksheet, or download again when the names are shown",
                    "匿名提交，且不在名单上；请使用平台导出的评分表，或在显示姓名后重新下载")
            case .fitsSeveral(let learners):
                Phrase(
                    "it fits " + learners.joined(separator: " and "),
                    "同时符合 " + learners.joined(separator: "、"))
            case .namesakes(let name):
                Phrase(
                    "several people called \(name) have handed in, and the list has no numbers of the platform",
                    "有多位名为 \(name) 的人提交，而名单中没有平台的编号")
            case .otherLab(let lab):
                Phrase(
                    "it belongs to lab \(lab), which --lab leaves out",
                    "它属于实验 \(lab)，不在 --lab 指定的范围内")
            case .noWork(let lab):
                Phrase(
                    "the text finishes no step of lab \(lab), and would earn 0 points; if it is of another lab, give that with --lab",
                    "该文本没有完成实验 \(lab) 的任何步骤，认可后得 0 分；如果它属于别的实验，请用 --lab 指定")
            }
        return phrase[language]
    }

    /// The start of the feedback that a learner gets while the teacher has yet to decide about a
    /// file.
    var notMarkedYet: String { Phrase("Not marked yet: ", "尚未评分：")[language] }

    /// Tells a learner why a file has not been given points yet. The text names neither other
    /// learners nor the teacher's options.
    ///
    /// - Parameter doubt: Nil for a file that cannot be judged.
    func feedback(on doubt: Doubt?) -> String {
        let phrase =
            switch doubt {
            case nil: Phrase("your file could not be judged", "你的文件无法评判")
            case .unsealed?, .replayDiffers?:
                Phrase("your file could not be verified", "你的文件无法通过核验")
            case .consoleText?, .incompleteText?:
                Phrase(
                    "your file is a copy of the screen, not the proof that submit writes",
                    "你的文件是屏幕副本，不是 submit 生成的证明")
            case .labSeed?, .otherSeed?, .unknownSeed?:
                Phrase(
                    "your work was not made with the name and class word that were set",
                    "你的作业不是用规定的名字和班级口令完成的")
            case .otherLab(let lab)?:
                Phrase(
                    "your file is of lab \(lab), but this assignment is for another lab",
                    "你的文件属于实验 \(lab)，而本次作业是另一个实验")
            case .noWork(let lab)?:
                Phrase("your file finishes no step of lab \(lab)", "你的文件没有完成实验 \(lab) 的任何步骤")
            case .otherName?:
                Phrase("your file has another learner's name inside", "你的文件里写的是其他学员的名字")
            case .sharedSeed?:
                Phrase(
                    "another learner's work was made with the same name as yours",
                    "另一名学员完成作业时用了与你相同的名字")
            case .otherUploader?, .fitsNobody?, .anonymous?, .fitsSeveral?, .namesakes?:
                Phrase("it is not certain which file is your work", "无法确定哪个文件是你的作业")
            }
        return notMarkedYet + phrase[language]
    }

    // MARK: - The report

    var gradeColumns: [String] {
        [
            Phrase("LEARNER", "学员"), Phrase("LAB", "实验"), Phrase("POINTS", "得分"),
            Phrase("NOTE", "说明"),
        ]
        .map { $0[language] }
    }
    func stepRange(_ first: Int, _ last: Int) -> String {
        Phrase("steps \(first) to \(last)", "第 \(first) 至 \(last) 步")[language]
    }
    func examTask(_ number: Int) -> String { Phrase("task \(number)", "第 \(number) 题")[language] }
    func lost(_ steps: String, points: Int, _ reason: String) -> String {
        let steps = steps.prefix(1).uppercased() + steps.dropFirst()
        return Phrase("\(steps) (-\(points)): \(reason)", "\(steps)（-\(points) 分）：\(reason)")[
            language]
    }
    func copy(_ learner: String, _ percent: Int) -> String {
        Phrase("the same as \(learner) (\(percent)%)", "与 \(learner) 相同（\(percent)%）")[language]
    }
    var isNamedInCopy: String {
        Phrase("the other file has this learner's name inside, too", "另一个文件里写的也是该学员的名字")[language]
    }
    /// Explains the columns of the gradebook's table.
    func gradebookLegend(_ labs: [Lab]) -> String {
        let names = labs.filter { $0.course != nil }.map {
            Phrase("\($0.name) is lab \($0.label). ", "\($0.name) 即实验 \($0.label)。")[language]
        }
        return names.joined()
            + Phrase(
                "understood: right answers to the lab's questions, if it has any. Answers and hints do not change the points.",
                "understood 是实验提问中答对的数目（如果实验有提问）。回答和提示都不影响得分。")[language]
    }
    var nothingHandedIn: String { Phrase("nothing handed in", "未提交")[language] }
    var nothingWasHandedIn: String { Phrase("Nothing was handed in.", "未提交。")[language] }
    var isModelSolution: String {
        Phrase("exactly the commands of the model solution", "命令与参考解答完全相同")[language]
    }
    func ofGroup(_ name: String) -> String {
        Phrase("handed in for \(name)", "由 \(name) 共同提交")[language]
    }
    func proofHasName(_ name: String) -> String { doubt(.otherName(name)) }
    func fileHasName(_ name: String) -> String {
        Phrase("the file's name says \(name)", "文件名写的是 \(name)")[language]
    }
}
