import API
import Dispatch
import NIOCore
import Phrases
import REPL

/// Connects the `HandInDesk` with sessions, pages and `kubarium grade`.
extension Room {
    func handIn(_ message: Value, of name: String) {
        folder?.prepareHandIns(for: record)
        let notice = desk.receive(message, from: name)
        showPoints(of: name)
        if let notice { seats[name]?.tell(notice) }
    }

    /// Judges one file whose points are not known, off the event loop.
    func judgeNext() {
        guard !isJudging, let next = desk.nextCase() else { return }
        isJudging = true
        let (program, name, lab) = (
            GradeProgram(settings: settings, seedWord: record.seedWord), next.handIns.learner,
            next.handIns.lab
        )
        DispatchQueue.global().asyncWithFuture(eventLoop: loop) {
            program.score(next.proof, lab: lab, of: name)
        }.assumeIsolated().whenSuccess { [self] score in
            isJudging = false
            if let score, (try? desk.close(next, score: score)) != nil {
                return showPoints(of: name)
            }
            tellTeachers(
                Phrase(
                    "The hand-in of \(name) for lab \(lab) could not be judged, so no later one replaces it. "
                        + "Check that the class has this lab and can write to its folder, then start it again.",
                    "\(name) 提交的实验 \(lab) 无法评分，所以之后的提交不会替换它。请确认课堂有这个实验，并且能写入课堂文件夹，然后重新启动课堂。")
            )
        }
    }

    private func showPoints(of name: String) {
        for visitor in seats[name]?.visitors ?? [] { visitor.send(.points, desk.points(of: name)) }
    }
}
