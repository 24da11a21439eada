import API
import Drills
import Foundation
import Grading
import Labs
import Phrases
import REPL

/// An exam that a teacher has set. It ends for all at once, so a learner who comes late has less time.
struct ClassExam: Codable, Equatable, Sendable {
    let paper: ExamPaper
    /// **Unit**: seconds since 1970.
    var end: Int
}

extension Room {
    /// Begins the exam that a teacher's message describes, at every seat.
    func setExam(_ value: Value?, by teacher: Visitor) {
        do throws(LabError) {
            let catalog = try settings.library.faultCatalog()
            let paper = try settings.library.explaining { () throws(DrillError) in
                let paper = try ExamPaper(
                    word: Door.newKey(), tasks: value["tasks"].int, minutes: value["minutes"].int,
                    level: value["level"].int, curriculum: value["curriculum"].string)
                _ = try paper.items(in: catalog, seed: 0)
                return paper
            }
            change(exam: ClassExam(paper: paper, end: time(nil) + paper.minutes * 60))
        } catch { teacher.tell(Phrase(error.description)) }
    }

    func endExam() {
        guard let exam = record.exam else { return }
        change(exam: ClassExam(paper: exam.paper, end: min(exam.end, time(nil))))
    }

    private func change(exam: ClassExam) {
        record.exam = exam
        for seat in seats.values { offerExam(at: seat) }
        for teacher in teachers { showExam(to: teacher) }
    }

    /// Tells a seat's session of the exam; the session knows whether it has begun or finished it.
    func offerExam(at seat: Seat) {
        guard let exam = record.exam, seat.isRunning else { return }
        let paper = exam.paper
        seat.write(
            FromPage.exam.message([
                "word": .string(paper.word), "tasks": Value(count: paper.tasks),
                "minutes": Value(count: paper.minutes), "level": Value(count: paper.level),
                "seed": .string(String(LearnerSeed(secret: paper.word).seed(of: seat.name))),
                "curriculum": paper.curriculum.map(Value.string) ?? .null,
                "end": Value(count: exam.end),
            ]))
    }

    func showExam(to teacher: Visitor) {
        guard let exam = record.exam else { return }
        teacher.send(
            .exam,
            [
                "tasks": Value(count: exam.paper.tasks),
                "seconds": Value(count: exam.end - time(nil)),
            ])
    }
}
