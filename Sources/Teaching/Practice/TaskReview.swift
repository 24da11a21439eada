import Drills
package import Labs
import Session
package import Tutor

/// One task of an exam that is over: what was asked, what the learner did, what was wrong, and how to solve it.
package struct TaskReview {
    package let task: ExamReport.Task
    package let lab: Lab
    /// The commands that the learner typed in the task. One command may have several lines.
    package let commands: [String]
    /// What was wrong in the learner's cluster. Nil if the task earned all its points, or if the
    /// learner did not work on the task.
    package let findings: TaskFindings?

    /// The maximum number of the learner's commands that a review lists in a terminal.
    private static let mostCommands = 25

    package init(task: ExamReport.Task, lab: Lab, commands: [String], findings: TaskFindings?) {
        self.task = task
        self.lab = lab
        self.commands = commands
        self.findings = findings
    }

    package func events(_ texts: Texts) -> [TutorEvent] {
        if texts.isBesideLesson { return .note(texts.heading(ofReview: task)) }
        let hidden = max(0, commands.count - Self.mostCommands)
        let typed = commands.dropFirst(hidden).flatMap { command in
            command.split(separator: "\n", omittingEmptySubsequences: false).enumerated().map {
                PlainMarkdown.indent + ($0 == 0 ? "$ " : "  ") + String($1).withoutControlCharacters
            }
        }
        let own =
            commands.isEmpty
            ? [texts.noCommandsInTask]
            : [texts.ownCommands] + (hidden > 0 ? [texts.earlierCommands(hidden)] : []) + typed
        let found = findings.map { ["", texts.asLeft] + texts.lines(of: $0) } ?? []
        let asked = PlainMarkdown.lines(
            lab.prose(before: 0) + "\n\n" + texts.task(lab.steps[0].task))
        let parts: [[String]] = [
            [texts.heading(ofReview: task), ""], asked, [""], own, found, [""],
        ]
        return [.notes(Array(parts.joined()))]
            + (lab.drill?.solutionEvents(texts) ?? [])
            + [.notes(texts.ways(inReviewOf: task))]
    }
}
