package import Labs
import Phrases

/// The texts of `grade --fill`.
extension Texts {
    // MARK: - Columns

    func whichFeedbackColumn(_ headings: [String], for column: String) -> String {
        let quoted = headings.map { "\"\($0)\"" }
        return Phrase(
            "it is not clear whether the reasons for \"\(column)\" go into \(quoted.joined(separator: " or ")); call the right column \"\(column) feedback\", or rename the others",
            "无法确定“\(column)”的失分原因是否应写入 \(quoted.joined(separator: " 或 "))；请把正确的列命名为“\(column) 反馈”，或给其他列改名"
        )[language]
    }
    func addFeedbackColumn(for column: String) -> String {
        Phrase(
            "the feedback columns belong to other assignments; to get the reasons, add a column \"\(column) feedback\"",
            "现有的反馈列属于其他作业；如需失分原因，请添加一列“\(column) 反馈”")[language]
    }
    func otherColumnFits(_ other: String, lab: String, filled column: String) -> String {
        Phrase(
            "warning: the marks of \(lab) are in \"\(column)\", but \"\(other)\" has that lab's number; check --column before you upload",
            "警告：\(lab) 的成绩已写入“\(column)”，但与该实验编号相符的是“\(other)”；上传前请检查 --column")[language]
    }
    func maximumIsUnused(_ heading: String, for column: String) -> String {
        Phrase(
            "the points are not scaled to \"\(heading)\"; if that is the maximum of \"\(column)\", move it directly to the right of that column",
            "得分没有按“\(heading)”换算；如果它是“\(column)”的满分，请把它移到紧挨该列的右侧")[language]
    }

    // MARK: - Late work

    /// Says that `--fill` has replaced its earlier copy at `path`, and that the trash has the earlier copy as `entry`.
    package func replacedMarks(_ path: String, _ entry: String) -> String {
        Phrase(
            "\(path) had the marks of an earlier run; `kubarium restore \(entry)` brings them back. To add late hand-ins to those marks, give --fill that file, or a new download from Moodle or Canvas",
            "\(path) 中原有上一次评分的结果；可用 `kubarium restore \(entry)` 恢复。如需在那些成绩上补录迟交的作业，请把该文件或从 Moodle、Canvas 重新下载的表格交给 --fill"
        )[language]
    }
    package var downloadTableAgain: String {
        Phrase(
            "if you have uploaded this table before, download it again and fill that: Moodle skips rows that have changed since the download, and Canvas sets them back",
            "如果你已经上传过这份表格，请重新下载后再填写：下载之后有变动的行会被 Moodle 跳过，或被 Canvas 改回旧值")[language]
    }
    func keptCell(of learner: String, _ column: String, _ old: String, despite points: String)
        -> String
    {
        Phrase(
            "\(learner): \(column) stays \(old), although these files earn \(points); to replace it, empty that cell and grade again",
            "\(learner)：\(column) 仍为 \(old)，这些文件的得分是 \(points)；如需替换，请清空该单元格后重新评分")[language]
    }
    func keptReasons(of learner: String, _ column: String) -> String {
        Phrase(
            "\(learner): the feedback keeps earlier reasons that may belong to another assignment; remove those that were for \(column)",
            "\(learner)：反馈中保留了以前的失分原因，它们可能属于其他作业；请删除其中属于 \(column) 的部分")[language]
    }

    // MARK: - What was written

    func went(_ file: String, toLine line: Int, of learner: String, _ result: String) -> String {
        Phrase(
            "\(file) -> line \(line), \(learner): \(result)",
            "\(file) -> 第 \(line) 行，\(learner)：\(result)")[language]
    }
    func replacedCell(of learner: String, _ column: String, _ old: String, with points: String)
        -> String
    {
        Phrase(
            "\(learner): \(column) was \(old), and is \(points) in the copy",
            "\(learner)：\(column) 原为 \(old)，副本中为 \(points)")[language]
    }
    func scaled(_ most: Int, of labs: [String], to maximum: String) -> String {
        Phrase(
            "the \(most) points of \(labs.joined(separator: ", ")) are scaled to \(maximum)",
            "\(labs.joined(separator: "、")) 的 \(most) 分已换算为 \(maximum) 分")[language]
    }
    var moodleSkipsHighGrades: String {
        Phrase(
            "Moodle skips each row whose grade is above the maximum, without a message",
            "得分超过满分的行会被 Moodle 跳过，而且没有任何提示")[language]
    }
    var noFeedbackColumn: String {
        Phrase(
            "the worksheet has no column for feedback; turn on \"Feedback comments\" in Moodle to tell learners why they lost points",
            "评分表中没有反馈列；在 Moodle 中启用反馈评语后，学员即可看到失分原因")[language]
    }
    func filled(_ count: Int, of all: Int, most: String) -> String {
        Phrase(
            "\(count) of \(all) learners have points in the copy, out of \(most)",
            "副本中 \(all) 名学员里有 \(count) 名填入了得分，满分 \(most)")[language]
    }
}
