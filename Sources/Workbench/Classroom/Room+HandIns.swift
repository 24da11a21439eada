import API
import Dispatch
import NIOCore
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
                "The hand-in of \(name) for lab \(lab) could not be judged, so no later one replaces it. "
                    + "Check that the class has this lab and can write to its folder, then start it again."
            )
        }
    }

    private func showPoints(of name: String) {
        for visitor in seats[name]?.visitors ?? [] { visitor.send(.points, desk.points(of: name)) }
    }
}
