package import Labs
import Phrases
import Session

extension Texts {
    /// Says that the replay interrupted a command, and which limit the command exceeded.
    func stopped(by limit: CommandLimit) -> String {
        switch limit {
        case .time: hangs
        case .work:
            Phrase(
                "the command computed for too long and was interrupted with Ctrl-C",
                "命令不停地运算，已用 Ctrl-C 中断")[language]
        case .output:
            Phrase(
                "the command printed too much and was interrupted with Ctrl-C",
                "命令的输出过多，已用 Ctrl-C 中断")[language]
        }
    }

    package var tooMuch: String {
        Phrase(
            "judging it takes too long and was stopped; --seconds gives it more time",
            "评判该文件耗时过长，已中止；可用 --seconds 增加时间")[language]
    }
    package func crashed(_ signal: Int32) -> String {
        Phrase(
            "the judge itself failed on this file, perhaps out of memory (signal \(signal))",
            "评判程序在此文件上出错，可能是内存不足（信号 \(signal)）")[language]
    }

    package func usesSeedOfProof(_ seed: UInt64) -> String {
        Phrase(
            "This proof has its own seed, \(seed), for example from a class word. Only `kubarium grade` checks whose seed that is.",
            "该证明有自己的种子 \(seed)（例如来自班级口令）。只有 `kubarium grade` 会检查它属于谁。")[language]
    }

    // MARK: - Console texts

    func editNotCopied(_ lab: Lab) -> String {
        Phrase(
            "a copied text does not show what was saved in an editor; ", "复制的文本中没有编辑器保存的内容；")[
                language] + howToGetExactText(lab)
    }
    func takesOnlyProofs(_ lab: Lab) -> String {
        Phrase(
            "a copied text cannot be judged for a drill, a moment or a scenario; ",
            "演练、时刻和场景无法按复制的文本评判；")[language] + howToGetExactText(lab)
    }
    func proofIsExact(_ lab: Lab) -> String {
        Phrase("If your screen really showed this, ", "如果屏幕上确实是这样，")[language]
            + howToGetExactText(lab) + Phrase(".", "。")[language]
    }
    private func howToGetExactText(_ lab: Lab) -> String {
        Phrase(
            "hand in the file that `kubarium submit \(lab.label)` writes",
            "请提交 `kubarium submit \(lab.label)` 生成的文件")[language]
    }
    var commandIsNotInProof: String {
        Phrase(
            "from here on, the commands of the text are not those of the proof below it",
            "从此处起，文本中的命令与其后的证明不一致")[language]
    }
    var labelOfCommand: String { Phrase("command:  ", "命令：  ")[language] }
    var labelOfReplay: String { Phrase("expected: ", "应为：  ")[language] }
    var labelOfFile: String { Phrase("your file:", "文件中：")[language] }
    var noLine: String { Phrase("(no line)", "（没有这一行）")[language] }
    func stepOfDifference(_ number: Int, title: String) -> String {
        Phrase("Step \(number): \(title)", "第 \(number) 步：\(title)")[language]
    }
    func summaryOfDifference(_ command: String, expected: String, found: String) -> String {
        Phrase(
            "`\(command)` shows another line when it is typed again; expected: \(expected); found: \(found)",
            "重新执行 `\(command)` 得到的输出不同；应为：\(expected)；实际：\(found)")[language]
    }

    // MARK: - Steps and points

    package func stepName(_ number: Int, _ title: String) -> String {
        let name = Phrase("step \(number)", "第 \(number) 步")[language]
        // Omit a title that ends with an ellipsis, because it is only the truncated text of the task.
        return title.isEmpty || title.hasSuffix("…")
            ? name : Phrase("\(name) \"\(title)\"", "\(name)“\(title)”")[language]
    }
    var usedSolution: String { Phrase("The solution was used.", "使用了解答。")[language] }
    package var notDone: String { Phrase("The step is not finished.", "这一步没有完成。")[language] }
    var outputDiffers: String { Phrase("An output differs.", "输出不一致。")[language] }
    func lostStep(_ step: String, reason: String) -> String {
        Phrase("No points for \(step): \(reason)", "\(step)未得分：\(reason)")[language]
    }
    func labHasChanged(since release: Int, steps: Int) -> String {
        Phrase(
            "the points are those of release \(release); today's version of the lab does not confirm \(counted(steps, "step"))",
            "得分沿用第 \(release) 版的结果；实验的当前版本无法确认其中 \(steps) 个步骤")[language]
    }
    func earns(_ points: Int, of total: Int) -> String {
        Phrase(
            "This file earns \(points) of \(counted(total, "point")).",
            "该文件得 \(points) 分（满分 \(total) 分）。")[language]
    }

    // MARK: - Other releases and versions

    /// Returns a phrase such as "made with another version of the lab (...)". Pass
    /// nil for `release` or `version` to leave that part out.
    package func madeWith(release: Int?, version: (LabVersion, total: Int)?) -> String {
        let parts = [
            release.map { Phrase("release \($0)", "第 \($0) 版")[language] },
            version.map {
                Phrase(
                    "another version of the lab (\($0), worth \(counted($1, "point")))",
                    "该实验的另一个版本（\($0)，满分 \($1) 分）")[language]
            },
        ].compactMap(\.self)
        return Phrase(
            "made with " + parts.joined(separator: " and "),
            "完成时使用的是" + parts.joined(separator: "和"))[language]
    }
    func madeWithLater(_ release: Int) -> String {
        Phrase(
            "made with a newer Kubarium (release \(release)); update Kubarium, and grade it again",
            "完成时使用的是更新的 Kubarium（第 \(release) 版）；请更新 Kubarium 后重新评分")[language]
    }
    /// Says that some steps were done in a version of the lab that this computer does not know.
    ///
    /// - Parameter counts: Whether those steps earn points anyway.
    func hasUnknownVersion(counts: Bool) -> String {
        Phrase(
            "it has receipts from a version of the lab that this computer has never had",
            "其中的凭据来自这台电脑上从未有过的实验版本")[language]
            + (counts
                ? ""
                : Phrase(
                    ", so only its replay counts; if that version was yours, grade with --any-version",
                    "，因此只按重放计分；如果那是你自己的版本，请用 --any-version 评分")[language])
    }
    var onlyByReceipt: String {
        Phrase("Only a receipt says that the step was done.", "只有凭据表明它已完成。")[language]
    }
    var outputsNotCompared: String {
        Phrase(", so its outputs were not compared", "，因此未比对其输出")[language]
    }
    func outputsDiffer(from line: Int) -> String {
        Phrase(
            "; its outputs differ from line \(line) on, so it is judged by what was typed, and an edit would not be noticed",
            "；从第 \(line) 行起输出不同，因此按输入的命令评判，无法发现文件是否被改动")[language]
    }
    var wasRebuilt: String {
        Phrase(
            "begun before an update; some of its steps count by the receipts of that attempt",
            "始于更新之前；部分步骤按那次尝试的凭据计分")[language]
    }
    package func notConfirmed(_ steps: [String]) -> String {
        Phrase(
            "not confirmed: " + steps.joined(separator: ", "),
            "未经确认：" + steps.joined(separator: "、"))[language]
    }

    var askForFile: String {
        Phrase(
            "; a mail or an editor may have changed its lines, so ask for the file that submit wrote",
            "；邮件或编辑器可能改动了其中的行，请让学员提交 submit 生成的文件")[language]
    }
    package var semicolon: String { Phrase("; ", "；")[language] }
}
