import Cluster
import FoundationEssentials
import Labs
import Phrases
import Session
import Simulation
import Tutor
import UserFiles

/// Checks goals on the cluster's state between commands, without adding an entry to the recording.
///
/// Some goals are checked by running a command. That command has side effects that a replay would
/// lack, such as a line in a server's log, so the check runs in a forked copy of the process. If
/// the process has threads and cannot fork, the check runs in the session itself and is recorded.
extension LabSession {
    /// The processor time that a forked process may use to check all goals of one step.
    private static let peekSeconds = 5
    private static let shortestPause = Duration.seconds(1)
    private static let longestReuse = Duration.seconds(4)

    /// The cached result of checking goals in a forked copy of the process.
    struct Peeked {
        let states: [StateCondition]
        let outcomes: [ConditionOutcome]
        /// The number of entries in the recording at the time of the check. A new entry invalidates
        /// the result.
        let entries: Int
        /// The period in which this result is reused.
        let period: ClosedRange<SimulatedInstant>
    }

    /// Whether the caller should call ``judgeState()`` now, because the cluster meets a step's remaining goals. If
    /// checking the goals would have side effects, the value instead becomes true at growing intervals.
    package var isStateCheckDue: Bool {
        guard mayPeek else { return false }
        let assumed = commandStates.map { _ in ConditionOutcome.holds }
        guard progress.active.isReached(in: console(with: assumed)) else { return false }
        return outcomesInCopy().map { progress.active.isReached(in: console(with: $0)) }
            ?? hasPausedLongEnough
    }

    /// Checks the lab's goals against the cluster although no command has finished, and saves the
    /// work. The check is added to the recording.
    package func judgeState() {
        judgeCommand(at: "")
        save()
    }

    /// Between two commands, updates the checkmarks of the goals that depend on the cluster's
    /// state. No step is finished, even if all goals are met.
    package func reviewGoals() {
        guard mayPeek, let outcomes = outcomesInCopy() else { return }
        progress.active.review(texts, in: console(with: outcomes))
    }

    /// A view for checking goals without side effects on the cluster.
    ///
    /// If the process cannot fork, conditions that require running a command are not evaluated. A
    /// goal of that kind counts as unmet, and a guard (a condition that must stay true) counts as
    /// met.
    var peekingView: any ClusterView {
        console(with: outcomesInCopy() ?? commandStates.map { $0.isGuard ? .holds : .differs("") })
    }

    /// Whether a step could be finished just by waiting, and the active terminal is idle.
    private var mayPeek: Bool { !progress.active.awaitedSteps.isEmpty && isAtRest }

    /// The conditions that are checked by running a command. Only steps that need no further input
    /// are included. Empty for a real cluster or a cluster on disk, because a forked process must
    /// not write to either.
    private var commandStates: [StateCondition] {
        guard !state.storage.isKept, let step = progress.active.step,
            progress.lab?.isOnRealCluster == false
        else { return [] }
        let later = progress.active.awaitedSteps.filter { $0.name != step.name }
        let steps = step.isJudgedOnRequest ? later : [step] + later
        return steps.flatMap(\.states).filter { !$0.command.isEmpty }
    }

    /// Returns a console that reports `outcomes` for the `commandStates`, without running their commands.
    private func console(with outcomes: [ConditionOutcome]) -> SessionConsole {
        let console = SessionConsole(session, isPeeking: true)
        console.knownOutcomes = Dictionary(zip(commandStates, outcomes)) { $1 }
        return console
    }

    /// Returns the outcomes of the `commandStates`, or nil if they could not be checked in a forked copy.
    private func outcomesInCopy() -> [ConditionOutcome]? {
        let states = commandStates
        if states.isEmpty { return [] }
        let log = session.inputLog
        let now = session.simulation.now
        if let peeked, peeked.states == states, peeked.entries == log.count,
            peeked.period.contains(now)
        {
            return peeked.outcomes
        }
        guard let outcomes = checkInCopy(states) else { return nil }
        // Cache the result for half the time since the last input, up to `longestReuse`. Forking is
        // expensive, and the cluster changes most often soon after an input.
        let reuse = min(
            max((log.last?.instant ?? now).duration(to: now) / 2, .zero), Self.longestReuse)
        peeked = Peeked(
            states: states, outcomes: outcomes, entries: log.count,
            period: now...now.advanced(by: reuse))
        return outcomes
    }

    private func checkInCopy(_ states: [StateCondition]) -> [ConditionOutcome]? {
        let result = ThisComputer.current.startCopy(seconds: Self.peekSeconds) { _ in
            // Disconnect the terminals in the forked process, so that output of background jobs
            // does not reach the web page.
            for terminal in session.openTerminals { terminal.onShown(nil) }
            // Let periodic work such as heartbeats catch up, as it does before a recorded check.
            session.simulation.noteInput()
            let console = console(with: [])
            let reasons = states.map { state -> String? in
                guard case .differs(let reason) = console.holds(state) else { return nil }
                return reason.text(in: texts.language)
            }
            return (try? Array(JSONEncoder().encode(reasons))) ?? []
        }?.finish()
        return (try? JSONDecoder().decode([String?].self, from: Data(result ?? [])))?.map {
            $0.map { .differs(Phrase($0)) } ?? .holds
        }
    }

    /// Whether enough time has passed for another recorded check of the goals. Each recorded check
    /// makes the proof longer, so the interval grows while the learner is idle.
    private var hasPausedLongEnough: Bool {
        guard let look = session.inputLog.last,
            let input = session.inputLog.last(where: { $0.input != .commandFinished })
        else { return false }
        let pause = max(Self.shortestPause, input.instant.duration(to: look.instant) / 4)
        return look.instant.duration(to: session.simulation.now) >= pause
    }
}
