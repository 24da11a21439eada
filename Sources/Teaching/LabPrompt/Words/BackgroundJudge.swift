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
    private var job: ForkPool.BackgroundJob?

    /// Starts to judge the saved attempts at `task`. Call `finish` for the previous task first.
    func begin(_ task: Lab, with closer: ExamCloser) {
        if ForkPool.canFork { job = pool.begin { closer.judgeAhead(task) } }
    }

    /// Waits for the task that is being judged. A person at a terminal waits only a moment, because the exam's
    /// clock runs meanwhile; the task is then judged at the end.
    func finish(atTerminal: Bool) {
        if let job { pool.finish(job, within: atTerminal ? .seconds(3) : .seconds(240)) }
        job = nil
    }
}
