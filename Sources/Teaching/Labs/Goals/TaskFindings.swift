package import Session

/// The result of checking the cluster of a task that is under review.
package struct TaskFindings {
    /// For a task that asks the learner to build something: all goals, plus each guard (a condition
    /// that must stay true) that the learner has broken.
    package private(set) var items: [Checklist.Item] = []
    /// For a task that asks the learner to repair something: descriptions of what still does not
    /// work.
    package let notes: [String]
    package let isSolved: Bool

    /// Tests whether `step` is solved. The test may change the cluster, and awards no points.
    package init(of step: Lab.Step, in view: any ClusterView, _ texts: Texts) {
        let check = OutcomeCheck(step, texts)
        guard step.givesPartialCredit else {
            let reasons = check.reasons(in: view)
            notes = reasons ?? []
            isSolved = reasons == nil
            return
        }
        let marks = check.marks(in: view)
        notes = marks.notes
        isSolved = marks.isComplete
        for var item in marks.checklist.items where !item.isGuard || !item.isMet {
            // Omit the advice that suggests `undo`. While the learner reviews a finished exam,
            // `undo` cannot revert the commands that were typed during the exam.
            item.advice.removeAll { [remedy = item.gap?.remedy] in $0 == remedy }
            items.append(item)
        }
    }
}
