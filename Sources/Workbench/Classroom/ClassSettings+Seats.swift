import Grading
import Labs
import Phrases
import SavedWork
import Tutor
import UserFiles

/// Operations on a learner's state folder that do not need the learner's session.
extension ClassSettings {
    func seatFolder(of learner: String) -> SeatFolder {
        SeatFolder(
            ProgressStore(
                folder: path("learners/" + learner), spareRoot: StateFolder.temporary("proofs"),
                formats: library.formats))
    }

    /// Runs `ExamCloser` in a separate process, and waits for it. On failure, returns a message for the teacher.
    func judgeExams(of learner: String, endedBy now: Int) -> Phrase? {
        let seat = seatFolder(of: learner)
        // The learner's session may have judged the exams in the meantime.
        guard seat.awaitsJudge(at: now) else { return nil }
        let reply = try? askJudge(.endedExams, inFolderOf: learner)
        guard seat.awaitsJudge(at: now) else { return nil }
        let reason =
            if case .problems(let lines) = reply { Phrase(lines.joined(separator: "\n")) } else {
                Phrase(
                    "`kubarium judge` has ended without a reply.", "`kubarium judge` 已结束，但没有给出答复。")
            }
        return Phrase(
            "Not all tasks of \(learner)'s exam could be judged; the class tries again before it grades. ",
            "\(learner) 的考试有题目无法评分；课堂会在评分之前重试。") + reason
    }
}
