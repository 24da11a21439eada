import Evidence
import Labs
import Session
import Tutor

/// Compares the receipts of another release, or of another version of the lab, with a replay on today's cluster.
///
/// The receipts lead the replay. If today's goals of a step are not reached where its receipt was given, the replay
/// goes on to the next step, so that one changed goal leaves the later steps confirmed. The step is still confirmed
/// if its goals come true later, as on a cluster that is a little slower.
final class ReceiptCheck {
    private let seal: Seal
    private let lab: Lab
    private let core: TutorCore
    private let places: [Int?]
    /// The steps that the replay had to pass, and whose goals may still come true.
    private var late: [Scorecard] = []
    /// The places of those whose goals have.
    private var reachedLate: Set<Int> = []
    private var texts: Texts { core.workbench.texts }

    init(_ seal: Seal, of lab: Lab, on core: TutorCore) {
        (self.seal, self.lab, self.core, places) = (seal, lab, core, seal.places(in: lab))
    }

    /// Takes an entry that the replay has just given, with its events.
    func take(_ entry: InputLogEntry, _ events: [TutorEvent]) {
        guard core.progress.lab?.name == lab.name, let ended = events.endedCommand else { return }
        let peek = SessionConsole(core.session, isPeeking: true)
        for index in late.indices {
            late[index].take(ended.command, ended.result, written: ended.written, in: peek)
        }
        noteReached(in: peek)
        let due = zip(seal.receipts, places).filter { $0.0.instant <= entry.instant }
        guard let last = due.compactMap(\.1).max() else { return }
        while core.progress.stepIndex <= last,
            let passed = core.progress.passStep(texts, in: SessionConsole(core.session))
        {
            late.append(passed)
        }
    }

    /// The names of the receipts with points that the replay has not earned. **Order**: after the last entry.
    func unconfirmed() -> Set<String> {
        let console = SessionConsole(core.session)
        // A proof ends with its last step, so that step's states get time to come true.
        if let last = late.last, last.onlyStatesAreLeft, let step = last.step,
            !step.isJudgedOnRequest
        {
            _ = console.unmetState(of: step, patience: .full)
        }
        noteReached(in: console)
        let (replayed, points) = (core.progress.receipts(of: lab), lab.pointsOfSteps)
        let doubted = zip(seal.receipts, places).filter { receipt, place in
            guard let place, receipt.carriedFrom == nil else { return receipt.earned > 0 }
            let today = replayed.first { $0.step == lab.steps[place].name && $0.carriedFrom == nil }
            return receipt.earned
                > (today?.earned ?? (reachedLate.contains(place) ? points[place] : 0))
        }
        return Set(doubted.map(\.0.step))
    }

    private func noteReached(in view: any ClusterView) {
        late.removeAll { scorecard in
            guard scorecard.onlyStatesAreLeft, let goals = scorecard.openGoals(texts, in: view),
                goals.isComplete
            else { return false }
            let isShown = scorecard.step.map { core.progress.knowsSolution(of: $0, in: lab) }
            if isShown != true { reachedLate.insert(scorecard.stepIndex) }
            return true
        }
    }
}
