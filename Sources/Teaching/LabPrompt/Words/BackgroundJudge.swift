import Forking
import Labs
import Practice

/// Judges an exam's task that the learner has left, while the learner works on the next one.
///
/// The work runs in a forked process, one task at a time. If this process has threads and cannot
/// fork, or ends before the forked process, `ExamCloser` judges the task at the end of the exam.
final class BackgroundJudge {
    /// A task gets as much processor time as `grade` gives one file.
    private let pool = ForkPool(limits: ForkPool.Limits(seconds: 60), width: 1)
    /// How long the prompt waits for the task before. The exam's clock runs meanwhile.
    private static let patience = Duration.seconds(3)
    private var job: ForkPool.BackgroundJob?

    /// Starts to judge the saved attempts at `task`.
    func begin(_ task: Lab, with closer: ExamCloser) {
        finish()
        if ForkPool.canFork { job = pool.begin { closer.judgeAhead(task) } }
    }

    /// Waits a moment for the task that is being judged, and then gives it up.
    func finish() {
        if let job { pool.finish(job, within: Self.patience) }
        job = nil
    }
}
