import Drills
import Evidence

/// The state folder of one learner (a "seat") in a class, as the class's server reads and updates
/// that folder. The learner's session does not have to be running.
package struct SeatFolder {
    /// A saved proof, with the points and the number of finished steps that the learner saw at the
    /// prompt.
    package struct Work {
        package let points: Int
        package let steps: Int
        /// Returns the text of the proof, or nil if the proof's file cannot be read.
        package let text: () -> String?
    }

    private let store: ProgressStore

    /// - Parameter store: The store to which the learner's session saves.
    package init(_ store: ProgressStore) { self.store = store }

    private var exams: [PracticeRecord.Sitting] { (try? store.practice())?.exams ?? [] }

    /// The names of the labs and class exam tasks that may have a proof. Drills and the learner's
    /// own practice exams are left out.
    package var assignedLabs: [String] {
        let tasks = Set(exams.filter(\.isOfClass).flatMap(\.tasks))
        return store.attemptedLabs.filter { DrillName($0) == nil || tasks.contains($0) }
    }

    /// How many proofs of the lab called `lab` have been saved so far.
    package func proofCount(of lab: String) -> Int { Attempts(name: lab, in: store).proofs.count }

    /// Returns the best of the first `count` proofs of the lab called `lab`. On a tie, the newest wins.
    ///
    /// Proofs without stored points are ignored.
    package func bestWork(of lab: String, amongFirst count: Int) -> Work? {
        let attempts = Attempts(name: lab, in: store)
        let all = attempts.proofs.prefix(count).reversed().compactMap { proof -> Work? in
            guard let points = proof.points, let steps = proof.steps else { return nil }
            return Work(points: points, steps: steps) { attempts.text(of: proof) }
        }
        return all.max { ($0.points, $0.steps) < ($1.points, $1.steps) }
    }

    /// Returns the unfinished attempt with the most points at the lab called `lab`. On a tie, the
    /// newest attempt wins.
    ///
    /// Unlike a saved proof, the result includes the work on the unfinished step. That work can
    /// earn points if the teacher corrects the step's goal.
    package func openWork(of lab: String) -> Work? {
        Attempts(name: lab, in: store).openSessions.reversed().map { session in
            let receipts = session.seal.receipts
            return Work(points: receipts.earned, steps: receipts.count) { session.text }
        }.max { ($0.points, $0.steps) < ($1.points, $1.steps) }
    }

    /// Whether an exam has ended and still has tasks that `ExamCloser` has not judged. `now` is in
    /// seconds since 1970.
    package func awaitsJudge(at now: Int) -> Bool { exams.contains { $0.awaitsJudge(at: now) } }

    /// Changes the times of the class's exam that `word` identifies, if the learner has begun that
    /// exam. The times are in seconds since 1970.
    ///
    /// The times are written to `practice.json`, because the learner's session receives no messages
    /// while an editor is open. The session reads that file before saving any work.
    package func reschedule(examWith word: String, end: Int, reportTime: Int)
        throws(ProgressStore.Failure)
    {
        guard exams.contains(where: { $0.paper.word == word }) else { return }
        try store.changePractice { record in
            guard let index = record.exams.lastIndex(where: { $0.paper.word == word }) else {
                return
            }
            record.exams[index].reschedule(end: end, reportTime: reportTime)
        }
    }
}
