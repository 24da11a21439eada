import Labs
import Practice
import UserFiles

/// Judges an exam task in the background after the learner has moved on to the next task.
///
/// The work runs in a forked process, one task at a time. If this process cannot fork (because it has
/// threads), or exits before the forked process does, `ExamCloser` judges the task at the end of the exam.
final class BackgroundJudge {
    /// A task gets as much processor time as `grade` gives one file.
    private static let seconds = 60
    private var job: (any ProcessCopy)?

    /// Starts to judge the saved attempts at `task`. Call `finish` for the previous task first.
    func begin(_ task: Lab, with closer: ExamCloser) {
        job = ThisComputer.current.startCopy(seconds: Self.seconds) { _ in
            closer.judgeAhead(task)
            return []
        }
    }

    /// Waits for the task that is being judged. At a terminal, waits only briefly, because the exam's clock
    /// keeps running. If judging takes longer, the task is judged at the end of the exam.
    func finish(atTerminal: Bool) {
        _ = job.take()?.finish(within: atTerminal ? .seconds(3) : .seconds(240))
    }
}
