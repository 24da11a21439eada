import Evidence
import Labs
import Session
import Simulation
import Tutor

/// Follows the replay of a proof that may not fit the current lab, and finds the steps that the
/// replay finishes.
///
/// The proof has a receipt for each finished step, with the time at which the step was finished. If
/// the replay has not met a step's goals by that time, it skips the step, so that one changed goal
/// does not block all later steps. A skipped step still counts if its goals are met later.
final class ReceiptCheck {
    private let seal: Seal
    private let lab: Lab
    private let core: TutorCore
    private let places: [Int?]
    /// The simulated times at which the learner typed `check`.
    private let checkInstants: Set<SimulatedInstant>
    /// The steps that the replay has skipped, and whose goals may still come true.
    private var late: [Scorecard] = []
    /// The indices of the steps whose goals were met after the step was skipped.
    private var reachedLate: Set<Int> = []
    /// The index of the step that was open at the learner's last command.
    private var lastWorkedStep: Int?
    private var texts: Texts { core.workbench.texts }

    /// How much longer a command may run in the replay than it ran in the proof.
    private static let longestDelay = Duration.seconds(30)

    init(_ seal: Seal, of lab: Lab, entries: [InputLogEntry], on core: TutorCore) {
        self.seal = seal
        self.lab = lab
        self.core = core
        places = seal.places(in: lab)
        let checks = entries.filter {
            if case .word(let line) = $0.input {
                PromptWord(beginning: line) == .check
            } else {
                false
            }
        }
        checkInstants = Set(checks.map(\.instant))
    }

    /// Call this after each replayed `entry`, with the `events` that it caused. The method checks the skipped
    /// steps again. It then skips each open step that the proof lists as finished by this time.
    func take(_ entry: InputLogEntry, _ events: [TutorEvent]) {
        awaitCommand(begunBy: entry)
        guard core.progress.lab?.name == lab.name, let ended = events.endedCommand else { return }
        if ended.command?.isOwn == false { lastWorkedStep = ended.step }
        let peek = SessionConsole(core.session, isPeeking: true)
        for index in late.indices {
            late[index].observe(ended.command, ended.result, written: ended.written, in: peek)
        }
        noteReached(in: peek)
        // A `check` can have the same timestamp as the command before it. Do not skip the step
        // until that `check` has been replayed.
        let awaitsCheck = checkInstants.contains(entry.instant)
        let due = zip(seal.receipts, places).filter { receipt, _ in
            awaitsCheck ? receipt.instant < entry.instant : receipt.instant <= entry.instant
        }
        let duePlaces = due.compactMap(\.1)
        // Find the last step without an `after:` line that the proof lists as finished by now. Skip
        // all steps up to and including that step. A step with `after:` can be finished out of
        // order, so its receipt does not imply that the earlier steps were done.
        let last = duePlaces.filter { lab.steps[$0].prerequisites == nil }.max() ?? -1
        while core.progress.stepIndex <= last || duePlaces.contains(core.progress.stepIndex),
            let passed = core.progress.passStep(texts, in: SessionConsole(core.session))
        {
            late.append(passed)
        }
    }

    /// Waits until the command in `entry` ends, unless the learner interrupted it. The command may
    /// take a few seconds longer in the replay, and the next command must not be typed too early.
    private func awaitCommand(begunBy entry: InputLogEntry) {
        let session = core.session
        guard entry.input.isLine, let next = session.nextInput, next.input == .commandFinished,
            next.terminal == entry.terminal, let terminal = session.existingTerminal(entry.terminal)
        else { return }
        let limit =
            max(.zero, session.simulation.now.duration(to: next.instant)) + Self.longestDelay
        session.advance(until: { terminal.isWaiting || terminal.hasEnded }, limit: limit)
    }

    /// Returns a receipt for each step that the replay has finished, with the step's current
    /// points. This includes steps that the proof does not list. Call this after the last entry.
    func finish() -> [Receipt] {
        guard core.progress.lab?.name == lab.name else { return [] }
        let console = SessionConsole(core.session)
        // The hand-in ends with the learner's last command. Give the cluster time to react to it.
        if let last = late.last, last.onlyStatesAreLeft, let step = last.step,
            !step.isJudgedOnRequest
        {
            _ = console.unmetState(of: step, patience: .full)
        }
        noteReached(in: console)
        if lastWorkedStep == core.progress.stepIndex { core.settleAwaitedSteps() }
        let replayed = core.progress.receipts(of: lab).filter { $0.carriedFrom == nil }
        // Leave out the steps that the learner did not solve in this recording: those whose
        // solution was revealed, and those taken over from an earlier attempt.
        let typed = zip(seal.receipts, places).filter { $0.0.isShown || $0.0.carriedFrom != nil }
            .map(\.1)
        let points = lab.pointsOfSteps
        let now = core.session.simulation.now
        let steps = lab.steps.enumerated().compactMap { place, step -> Receipt? in
            if typed.contains(place) { return nil }
            return replayed.first { $0.step == step.name }
                ?? (reachedLate.contains(place)
                    ? Receipt(step: step.name, points: points[place], isShown: false, instant: now)
                    : nil)
        }
        return steps + replayed.filter { $0.step == Receipt.part }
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
