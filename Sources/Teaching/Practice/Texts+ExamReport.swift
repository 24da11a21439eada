import Drills
package import Labs
import Phrases
import Tutor

/// An exam's report, and the review of its tasks.
extension Texts {
    /// The width of a bar in the report's chart, in characters.
    private static let barWidth = 20

    /// Formats `rows` as columns, and shortens each line so that it fits `width` after the prefix
    /// `## `. An empty column takes no room.
    package func table(_ rows: [[String]], width: Int) -> [String] {
        let widths = TextWidth.widths(of: rows)
        return rows.map { row in
            let front = zip(row.dropLast(), widths).map { $1 == 0 ? "" : $0.padding(to: $1 + 2) }
            return TextWidth.shortened(
                front.joined() + (row.last ?? ""), to: width - Self.mark.count)
        }
    }

    // MARK: - The report

    /// Returns the report as text: a row for each task, a bar for each subject area or topic, and
    /// the total. In an exam with a curriculum, the total comes last so that it stays on the
    /// screen.
    package func lines(of report: ExamReport, width: Int) -> [String] {
        let tasks = report.tasks.map {
            [
                "\($0.isSolved ? "✓" : $0.points > 0 ? "◐" : $0.wasOpened ? "✗" : " ") \($0.number)",
                "\($0.points)/\(Drill.points)", time(of: $0), $0.title,
            ]
        }
        let bars = report.bars(self).map { bar in
            let filled = Self.barWidth * bar.earned / bar.most
            return [
                bar.title, "\(bar.earned)/\(bar.most)",
                String(repeating: "█", count: filled)
                    + String(repeating: "░", count: Self.barWidth - filled),
            ]
        }
        let tables = table(tasks, width: width) + [""] + table(bars, width: width) + [""]
        guard report.curriculum != nil else { return [total(of: report)] + tables }
        return [Phrase("The exam is over.", "考试结束。")[language]] + tables + [total(of: report)]
    }

    package func total(of report: ExamReport) -> String {
        guard report.curriculum != nil else {
            let solved = report.tasks.count(where: \.isSolved)
            return Phrase(
                "The exam is over: \(solved) of \(counted(report.tasks.count, "task")) solved.",
                "考试结束：共 \(report.tasks.count) 题，解出 \(solved) 题。")[language]
        }
        let percent = 100 * report.points / max(1, report.most)
        let total = Phrase(
            "In all: \(report.points) of \(report.most) points (\(percent) %).",
            "总计：满分 \(report.most) 分，得 \(report.points) 分（\(percent) %）。")[language]
        return total + (passMark(of: report).map { Phrase(" ", "")[language] + $0 } ?? "")
    }

    /// Returns a sentence that compares the learner's score with the passing score, or nil if the
    /// exam has no passing score.
    package func passMark(of report: ExamReport) -> String? {
        guard let mark = report.curriculum?.passMark, let needed = report.pointsToPass else {
            return nil
        }
        let lack = needed - report.points
        return lack > 0
            ? Phrase(
                "That is \(counted(lack, "point")) below the pass mark of \(mark) %.",
                "距离 \(mark) % 的及格线还差 \(lack) 分。")[language]
            : Phrase(
                "You have reached the pass mark of \(mark) %.", "你已达到 \(mark) % 的及格线。")[language]
    }

    /// Formats the time that the learner spent on `task`, as in `4:05 min`. Returns an empty string
    /// if the time is unknown.
    package func time(of task: ExamReport.Task) -> String {
        guard task.wasOpened else { return Phrase("not opened", "未打开")[language] }
        guard let time = task.time else { return "" }
        let clock = "\(time / 60):\(time % 60 < 10 ? "0" : "")\(time % 60)"
        return Phrase("\(clock) min", "\(clock) 分钟")[language]
    }

    func ways(after report: ExamReport, of paper: ExamPaper) -> [String] {
        let first = report.taskToReview(after: 0)?.number ?? 1
        let again =
            "exam new"
            + (paper.curriculum.map { (paper.isMock ? " --mock " : " --for ") + $0 } ?? "")
        return [
            Phrase(
                "To review a task in its cluster, type its number: exam \(first)",
                "如需在题目的集群中回顾某道题，请输入题号：exam \(first)")[language],
            Phrase(
                "What to practise: `progress`. Another paper, which ends these reviews: `\(again)`.",
                "该练什么：`progress`。再考一场（之后不能再回顾本场）：`\(again)`。")[language],
        ]
    }

    // MARK: - The review

    package func heading(ofReview task: ExamReport.Task) -> String {
        let time =
            task.wasOpened && task.time != nil
            ? Phrase(", in ", "，用时 ")[language] + time(of: task) : ""
        return Phrase(
            "Review of task \(task.number): \(task.points) of \(Drill.points) points",
            "第 \(task.number) 题回顾：得 \(task.points) 分，满分 \(Drill.points) 分")[language] + time
    }

    var ownCommands: String { Phrase("Your commands:", "你的命令：")[language] }
    func earlierCommands(_ count: Int) -> String {
        Phrase(
            "(\(counted(count, "earlier command")); `history` shows them)",
            "（之前还有 \(count) 条命令；`history` 可以显示）")[language]
    }
    var noCommandsInTask: String {
        Phrase("You typed no command in this task.", "你在这道题中没有输入命令。")[language]
    }
    var asLeft: String { Phrase("As you left it:", "你离开时的状态：")[language] }
    package var openingReview: String {
        Phrase("opening the task as you left it", "正在按你离开时的状态打开这道题")[language]
    }

    func ways(inReviewOf task: ExamReport.Task) -> [String] {
        let fresh = "lab \(task.name.asPractice)"
        let work =
            task.isSolved
            ? Phrase("This is the cluster as you left it.", "这是你离开时的集群。")[language]
            : Phrase(
                "You can finish the task here, with `check`, `why` and `undo`; your score stays. From the start: `\(fresh)`.",
                "你可以在这里用 `check`、`why` 和 `undo` 完成这道题；成绩不变。从头再做：`\(fresh)`。")[language]
        return [work, waysOnFromReview]
    }

}
