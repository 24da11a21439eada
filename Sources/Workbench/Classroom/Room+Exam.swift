import API
import Drills
import Foundation
import Grading
import Labs
import PageData
import Phrases
import SavedWork
import Tutor

/// Starts the class's exam, and handles its deadlines.
extension Room {
    /// Starts an exam at every seat, as described in the teacher's message.
    func setExam(_ value: Value?, by teacher: Visitor) {
        do throws(LabError) {
            let catalog = try settings.library.faultCatalog()
            let paper = try settings.library.explaining { () throws(DrillError) in
                let paper = try ExamPaper(
                    word: ClassLogin.newKey(), tasks: value["tasks"].int,
                    minutes: value["minutes"].int,
                    level: value["level"].int, curriculum: value["curriculum"].string,
                    isMock: value["isMock"].bool == true)
                _ = try paper.items(in: catalog, seed: 0)
                return paper
            }
            endExam()
            change(exam: ClassExam(paper: paper, now: time(nil)))
            for seat in seats.values { offerExam(at: seat) }
        } catch { teacher.tell(Phrase(error.description)) }
    }

    func endExam() {
        guard var exam = record.exam, time(nil) < exam.reportTime else { return }
        exam.finish(now: time(nil))
        change(exam: exam)
        examFollowedUntil = exam.reportTime
        for seat in seats.values { offerExam(at: seat) }
        collect()
    }

    /// Extends one learner's time. `request` has the learner's `name` and the number of `minutes`.
    func giveMoreTime(_ request: Value?, by teacher: Visitor) {
        guard let name = record[request["name"].string ?? ""]?.name, var exam = record.exam else {
            return
        }
        let minutes = request["minutes"].int ?? 0
        do { try exam.give(minutes, to: name, now: time(nil)) } catch {
            return teacher.tell(error.phrase)
        }
        change(exam: exam)
        guard let seat = seats[name] else { return }
        offerExam(at: seat)
        seat.tell(
            Phrase(
                "Your teacher has given you more time: \(minutes) min.", "老师给你延长了 \(minutes) 分钟。"))
    }

    /// Collects a learner's work when that learner's time runs out. Lets the seats show the reports when they are due.
    func followExam() {
        let now = time(nil)
        let before = exchange(&examFollowedUntil, with: now)
        func hasJustPassed(_ time: Int) -> Bool { before < time && time <= now }
        guard let exam = record.exam else { return }
        // The reports have revealed the answers, so the exam must not reopen when the clock goes back.
        if now < exam.reportTime, exam.reportTime <= before { return endExam() }
        if exam.ends.contains(where: hasJustPassed) { collect() }
        if hasJustPassed(exam.reportTime) { seats.values.forEach(offerExam) }
    }

    private func change(exam: ClassExam) {
        record.exam = exam
        rescheduleSeats()
        for teacher in teachers { showExam(to: teacher) }
    }

    /// Writes the exam's times into each seat's folder, even if that seat's session is not running.
    func rescheduleSeats() {
        guard let exam = record.exam else { return }
        for name in record.seats.map(\.name) {
            do {
                try settings.seatFolder(of: name).reschedule(
                    examWith: exam.paper.word, end: exam.end(of: name), reportTime: exam.reportTime)
                if unscheduled.remove(name) != nil, let seat = seats[name] { offerExam(at: seat) }
            } catch {
                guard unscheduled.insert(name).inserted else { continue }
                tellTeachers(
                    Phrase(
                        "The seat of \(name) did not get the exam's new end: \(error). The class keeps trying.",
                        "\(name) 的座位没有收到考试新的结束时间：\(error)。课堂会继续重试。"))
            }
        }
    }

    /// Sends the exam to a seat's session. Only the session knows whether the learner has begun or finished the exam.
    func offerExam(at seat: Seat) {
        guard let exam = record.exam, seat.isRunning else { return }
        let paper = exam.paper
        seat.write(
            FromPage.exam.message([
                "word": .string(paper.word), "tasks": Value(count: paper.tasks),
                "minutes": Value(count: paper.minutes), "level": Value(count: paper.level),
                "seed": .string(String(LearnerSeed(secret: paper.word).seed(of: seat.name))),
                "curriculum": paper.curriculum.map(Value.string) ?? .null,
                "isMock": .bool(paper.isMock),
                "end": Value(count: exam.end(of: seat.name)),
                "reportTime": Value(count: exam.reportTime),
            ]))
    }

    func showExam(to teacher: Visitor) {
        guard let exam = record.exam else { return }
        teacher.send(
            .exam,
            [
                "tasks": Value(count: exam.paper.tasks),
                "seconds": Value(count: exam.end - time(nil)),
                "reportSeconds": Value(count: exam.reportTime - time(nil)),
            ])
    }
}
