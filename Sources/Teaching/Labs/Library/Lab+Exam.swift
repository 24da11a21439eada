import Drills
package import Phrases

/// Defines the help that is withheld from the learner during an exam task.
extension Lab {
    /// The prompt words that this lab refuses, each with the reason.
    package var refusals: [PromptWord: Phrase] {
        guard isExam else { return [:] }
        let noHelp = Phrase(
            "in an exam there are no hints and no solutions; next goes to another task",
            "考试中没有提示和参考解答；next 可切换到另一道题")
        guard isMock else { return [.hint: noHelp, .solution: noHelp] }
        let noVerdict = Phrase(
            "a mock exam gives no verdict until its end; test your work yourself, and then type: next",
            "模拟考试在结束前不给出评判；请自行检验你的成果，然后输入：next")
        let noUndo = Phrase(
            "a mock exam has no `undo` and no `reset`; take your change back with commands, as in a real cluster",
            "模拟考试中没有 `undo` 和 `reset`；请像在真实集群中一样，用命令撤回你的修改")
        return [.hint: noHelp, .solution: noHelp, .check: noVerdict, .undo: noUndo, .reset: noUndo]
    }

    /// The reason why this lab refuses the `why` command and diagrams; nil if they are allowed.
    package var refusalOfInsight: Phrase? {
        guard isExam else { return nil }
        return Phrase(
            "In an exam there are no hints, no `why` and no scenes.", "考试中没有提示、`why` 和示意图。")
    }
}

/// The texts of the review after an exam.
extension Texts {
    package func mustStay(_ name: String) -> String {
        Phrase("This had to stay: ", "这一条必须保持：")[language] + name
    }

    package var explanationHeading: String { Phrase("Explanation:", "讲解：")[language] }

    package var solutionHeading: String {
        Phrase("One solution, from the task's start:", "一种解法（从题目的初始状态开始）：")[language]
    }

    /// Returns a line for each goal and each broken guard (a condition that must stay true). Each
    /// unmet item is followed by lines with the expected and the actual value.
    package func lines(of findings: TaskFindings) -> [String] {
        findings.items.flatMap { item -> [String] in
            if item.isMet { return [reached(item.name)] }
            let values =
                item.gap.map { ["\(expected) \($0.expected)", "\(found) \($0.found)"] } ?? []
            return ["✗ " + (item.isGuard ? mustStay(item.name) : item.name)]
                + (values + item.advice).map { "  " + $0 }
        } + findings.notes
    }

    package var waysOnFromReview: String {
        Phrase(
            "The next task that you missed: `next`. The report: `exam`.",
            "下一道失分的题：`next`。查看报告：`exam`。")[language]
    }

    package var solvedInReview: String {
        Phrase(
            "✓ The task is solved now. Your exam's score stays as it was.", "✓ 这道题现在已解出。考试成绩不变。"
        )[language]
    }
}
