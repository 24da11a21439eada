import Drills
import Labs
package import Practice
import Session
import Tutor

/// Lets the learner review a task after an exam, in the cluster as the learner left it. Commands
/// that are typed during a review are not saved.
extension LabSession {
    /// How long the cluster runs before a review begins. A rollout that was still in progress can
    /// then finish, as it did during grading.
    private static let settlingTime = Duration.seconds(60)

    /// Opens the review of task `number` of the last exam, and discards the session's other
    /// cluster. `exit` then ends Kubarium instead of returning to that cluster.
    package func begin(withReviewOf number: Int) {
        exam(.task(number))
        if let own = aside.take() { dropped.append(own.core.session) }
    }

    /// Shows the review of `task`. The task's cluster is rebuilt first, unless that cluster is
    /// already open.
    func review(_ task: ExamReport.Task, closer: ExamCloser) throws(LabError) {
        guard let library = workbench.library else { return }
        if openReview?.task.name != task.name {
            let lab = try library.lab(task.name.description)
            shownResults.review = host.showing(texts.openingReview) {
                guard openCluster(of: lab, attempt: closer.countedAttempt(at: lab)) else {
                    return nil
                }
                let commands = core.typedCommands
                silently {
                    endCommands()
                    session.advance(until: { false }, limit: Self.settlingTime)
                    leaveNestedShells(at: "")
                    feed(.word(ClosingEntry.review.rawValue), to: "")
                }
                return TaskReview(
                    task: task, lab: lab, commands: commands,
                    findings: task.isSolved ? nil : closer.findings(in: lab))
            }
        }
        shownResults.hideReport()
        if let openReview { show(openReview.events(texts)) }
    }

    /// The review of the task whose cluster is open. Nil if the learner is not reviewing a task.
    package var openReview: TaskReview? {
        core.isInReview && shownResults.review?.lab.name == progress.lab?.name
            ? shownResults.review : nil
    }

    /// Replays `attempt`, or opens `lab` on a fresh cluster if `attempt` is nil. Returns false, and says why, if that
    /// fails.
    private func openCluster(of lab: Lab, attempt: Int?) -> Bool {
        if let attempt { return goOn(with: attempt, at: lab) }
        var start = lab.start
        start.pace = session.control.pace
        guard switchSession(to: start) else { return false }
        sync.attach(remembering: nil)
        _ = open(lab)
        return true
    }
}
