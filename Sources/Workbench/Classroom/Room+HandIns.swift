import API
import Dispatch
import Foundation
import Grading
import NIOCore
import PageData
import Phrases
import SavedWork
import Tutor

/// Connects the `HandInCollector` with sessions, pages, the seats' folders and `kubarium grade`.
extension Room {
    func handIn(_ message: Value, of name: String) {
        let notice = collector.receive(message, from: name, closed: record.closedLabs ?? [])
        showPoints(of: name)
        if let notice { seats[name]?.tell(notice) }
    }

    /// Tries again to save the hand-ins that could not be saved.
    func retryHandIns() {
        for (name, notice) in collector.retry() {
            showPoints(of: name)
            seats[name]?.tell(notice)
        }
    }

    /// Judges one file whose points are not known, off the event loop.
    func judgeNext() {
        guard !isJudging, let next = collector.nextCase() else { return }
        isJudging = true
        let name = next.handIns.learner
        let lab = next.handIns.lab
        let request = JudgeRequest.handIn(
            next.proof, lab: lab.description, learner: name, seedWord: record.seedWord)
        DispatchQueue.global().asyncWithFuture(eventLoop: loop) { [settings] in
            try settings.askJudge(request)
        }.assumeIsolated().whenComplete { [self] result in
            isJudging = false
            switch result {
            case .success(.score(let score, _)?):
                collector.close(next, score: score)
                showPoints(of: name)
            case .success:
                tellTeachers(
                    Phrase(
                        "The hand-in of \(name) for lab \(lab) could not be judged, so no later one replaces it. "
                            + "Check that the class has this lab, then start it again.",
                        "\(name) 提交的实验 \(lab) 无法评分，所以之后的提交不会替换它。请确认课堂有这个实验，然后重新启动课堂。"))
            case .failure(let error): collector.postpone(next.handIns, because: error)
            }
        }
    }

    // MARK: - From the seats' folders

    /// Judges the exams that have ended, takes each seat's best proofs, and then calls `done`.
    ///
    /// This method needs no running session, so it also collects the points of learners who are away.
    func collect(then done: @escaping () -> Void = {}) {
        let now = time(nil)
        let due = record.seats.map(\.name).filter {
            settings.seatFolder(of: $0).awaitsJudge(at: now)
        }
        background.asyncWithFuture(eventLoop: loop) { [settings] in
            due.compactMap { settings.judgeExams(of: $0, endedBy: now) }
        }.assumeIsolated().whenSuccess { [self] problems in
            problems.forEach(tellTeachers)
            takeProofs()
            done()
        }
    }

    private func takeProofs() {
        for seat in record.seats {
            collector.collect(
                from: settings.seatFolder(of: seat.name), of: seat.name, menu: menu,
                closed: record.closedLabs ?? [])
            showPoints(of: seat.name)
        }
    }

    // MARK: - What the teacher can do

    func closeHandIns(of lab: LabKey) {
        guard let name = menu[lab]?.name, record.closedLabs?[lab: lab] == nil else { return }
        takeProofs()
        let counts = record.seats.map {
            ($0.name, settings.seatFolder(of: $0.name).proofCount(of: name))
        }
        let closed = ClosedLab(lab: lab, proofCounts: Dictionary(counts) { first, _ in first })
        record.closedLabs = (record.closedLabs ?? []) + [closed]
        showClosedLabs(to: teachers + seats.values.flatMap(\.visitors))
    }

    /// Reopens the hand-ins of `lab`, and collects the work that was done while they were closed.
    func openHandIns(of lab: LabKey) {
        record.closedLabs?.removeAll { $0.lab == lab }
        showClosedLabs(to: teachers + seats.values.flatMap(\.visitors))
        collect()
    }

    func showClosedLabs(to visitors: [Visitor]) {
        let labs = Value.array((record.closedLabs ?? []).map(\.lab).sorted().map(\.value))
        for visitor in visitors { visitor.send(.closed, labs) }
    }

    /// Judges the file that the teacher has uploaded for the learner `name`, and keeps it if it earns points.
    func addProof(_ base64: [UInt8], of name: String, by teacher: Visitor) {
        let proof: HomeProof
        do { proof = try HomeProof(base64: base64, of: name, menu: menu) } catch {
            return teacher.tell(error.phrase)
        }
        let request = JudgeRequest.handIn(
            Array(proof.text.utf8), lab: proof.lab.description, learner: name,
            seedWord: record.seedWord)
        background.asyncWithFuture(eventLoop: loop) { [settings] in
            try settings.askJudge(request)
        }.assumeIsolated().whenComplete { [self] result in
            let notice: Phrase
            switch result {
            case .success(let reply): notice = collector.accept(proof, of: name, reply: reply)
            case .failure(let error):
                notice = Phrase(
                    "The proof for \(name) could not be judged: \(error). Add it again when that is repaired.",
                    "\(name) 的证明无法评分：\(error)。请在问题解决后重新添加。")
            }
            for teacher in teachers { teacher.tell(notice) }
            showPoints(of: name)
        }
    }

    private func showPoints(of name: String) {
        for visitor in seats[name]?.visitors ?? [] {
            visitor.send(.points, collector.points(of: name))
        }
    }
}
