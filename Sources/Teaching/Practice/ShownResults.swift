import Drills
import Labs

/// The report and the task review that the web page shows after an exam.
package struct ShownResults {
    package var review: TaskReview?
    /// The report that was shown last. `generation` identifies the cluster that was open at that
    /// time.
    private var report: (report: ExamReport, generation: Int)?
    /// The number of reports shown so far. A page uses it to notice that the learner has asked for
    /// the same report again.
    package private(set) var serial = 0

    package init() {}

    package mutating func show(_ report: ExamReport, in generation: Int) {
        self.report = (report, generation)
        serial += 1
    }

    package mutating func hideReport() { report = nil }

    /// Whether the learner can start reviewing tasks. True if the last report has an unsolved task,
    /// and was shown while the cluster `generation` was open.
    package func offersReview(in generation: Int) -> Bool {
        shownReport(in: generation)?.taskToReview(after: 0) != nil
    }

    package func shownReport(in generation: Int) -> ExamReport? {
        report?.generation == generation ? report?.report : nil
    }

}
