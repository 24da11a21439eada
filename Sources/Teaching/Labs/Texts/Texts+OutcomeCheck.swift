import Encoding
import Phrases
import Session

/// The messages about a step's hidden scripts, and about the outputs that reveal a drill's fault.
extension Texts {
    var typeCheck: String {
        Phrase("when you think that it works, type: check", "认为完成之后，请输入：check")[language]
    }

    /// Says what the step's hidden test script has done, as in `after Kubarium rebooted cp3`.
    private func afterTrial(of step: Lab.Step) -> String {
        guard let last = step.trialActions.last else {
            return Phrase(
                "after Kubarium changed the cluster to test it", "Kubarium 改动集群来检验它之后")[language]
        }
        let others = step.trialActions.dropLast().joined(separator: Phrase(", ", "、")[language])
        let actions = others.isEmpty ? last : others + Phrase(" and ", "，并")[language] + last
        let gap = last.last?.isASCII == true ? " " : ""
        return Phrase("after Kubarium \(actions)", "Kubarium \(actions)\(gap)之后")[language]
    }

    func failedCheck(of step: Lab.Step, _ reason: String) -> String {
        let after = afterTrial(of: step)
        return Phrase("it worked at first, but not \(after): ", "起初是正常的，但 \(after)就不正常了：")[language]
            + reason
    }

    func failedInTrial(of step: Lab.Step) -> String {
        let after = afterTrial(of: step)
        return Phrase(
            "Your solution worked at first, but not \(after).", "你的做法起初是有效的，但 \(after)就失效了。"
        )[language]
    }

    /// Says that a goal held before Kubarium tested the learner's solution, but not afterwards.
    func lostInTrial(of step: Lab.Step) -> String {
        let after = afterTrial(of: step)
        return Phrase(
            "This held at first, but not \(after).", "这一项起初是满足的，但 \(after)就不满足了。")[language]
    }

    var brokenGuardCosts: String {
        Phrase(
            "While something that must stay is broken, the task earns no points.",
            "只要有必须保持的内容被破坏，本题就不得分。")[language]
    }

    package func earnedSoFar(_ points: Int, of most: Int) -> String {
        Phrase(
            "This attempt has earned \(points) of \(most) points. Of all your checks, the best one counts.",
            "本次尝试得了 \(points) 分（满分 \(most) 分）。你的所有 check 中，以最好的一次为准。")[language]
    }

    package func failedSetUp(_ reason: String) -> String {
        Phrase(
            "the hidden set-up has failed, so this step cannot be done; try undo, or open the lab again: ",
            "隐藏的准备脚本失败了，这一步无法完成；请试试 undo，或重新打开本实验：")[language] + reason
    }

    package func countsAsHint(_ insight: UsedHelp.Insight) -> String {
        switch insight {
        case .why: Phrase("here, why counts as a hint", "在这里，why 算作一次提示")[language]
        case .draw: Phrase("here, the scenes count as a hint", "在这里，示意图算作一次提示")[language]
        }
    }

    /// Returns the lines that tell the learner which command first showed each clue. A clue is an
    /// output that reveals a fault's cause.
    package func finds(in log: ClueLog) -> [String] {
        log.finds.enumerated().flatMap { index, find -> [String] in
            let clue =
                log.finds.count == 1
                ? Phrase("the clue", "线索")[language]
                : Phrase("clue \(index + 1)", "第 \(index + 1) 条线索")[language]
            guard let find else {
                let text = log.clues[index][0]
                return [
                    Phrase(
                        "Kubarium looked for \(clue) `\(text)`, and no output had that text. You may have seen the cause in another form.",
                        "Kubarium 查找了\(clue) `\(text)`，但没有哪条输出含有这段文字。你可能以别的形式看到了原因。")[language]
                ]
            }
            return [
                Phrase(
                    "Your command \(find.number) of \(log.commands) was the first to show \(clue):",
                    "你的 \(log.commands) 条命令中，第 \(find.number) 条最先显示出\(clue)：")[language],
                "  $ " + find.command, "  " + find.line.trimmed.prefix(Self.longestClue),
            ].map(\.withoutControlCharacters)
        }
    }

    package var foundNoCause: String {
        Phrase(
            "`why` has found no cause there, so this cost no hint.", "`why` 在这里没有找到原因，所以这次不算提示。"
        )[language]
    }

    /// The maximum number of characters that are quoted from a line with a clue.
    private static let longestClue = 300

    package var needsProof: String {
        Phrase(
            "this lab has a set-up, a trial or a checker, so only a proof can be judged",
            "此实验带有隐藏的准备脚本或考验，因此只能评判证明文件")[language]
    }
}
