import Phrases
import Session
import Simulation

/// Caches the outcomes of a lab's tests in one session, because each test needs a copy of the cluster. An
/// outcome is valid until the learner may have changed something, or until the learner types `check`.
///
/// - Invariant: A recorded check never reuses the outcome of an unrecorded check (a "peek").
struct TestResults {
    private struct Key: Hashable {
        let period: Int
        let test: StateCondition
    }

    private var period = 0
    private var recorded: [Key: ConditionOutcome] = [:]
    private var peeked: [StateCondition: ConditionOutcome] = [:]

    /// Makes each test run again when it is next needed.
    mutating func outdate() {
        period += 1
        peeked = [:]
    }

    func outcome(of test: StateCondition, isPeeking: Bool) -> ConditionOutcome? {
        recorded[Key(period: period, test: test)] ?? (isPeeking ? peeked[test] : nil)
    }

    mutating func keep(_ outcome: ConditionOutcome, of test: StateCondition, isPeeking: Bool) {
        if isPeeking {
            peeked[test] = outcome
        } else {
            recorded[Key(period: period, test: test)] = outcome
        }
    }

    /// A copy with only the recorded outcomes, for replaying the same session from its start.
    var rewound: TestResults { TestResults(recorded: recorded) }
}

extension TutorCore {
    /// Returns the outcome of `test` on a copy of the cluster.
    func outcome(of test: StateCondition, isPeeking: Bool) -> ConditionOutcome {
        if let known = testResults.outcome(of: test, isPeeking: isPeeking) { return known }
        let outcome = session.runInFork(test: test) ?? runInReplay(test: test)
        testResults.keep(outcome, of: test, isPeeking: isPeeking)
        return outcome
    }

    /// Runs `test` on a replay of this session, for a process that cannot fork.
    private func runInReplay(test: StateCondition) -> ConditionOutcome {
        guard let copy = try? TutorCore(workbench, for: plan, known: progress.lab) else {
            return .differs("The cluster cannot be copied.")
        }
        defer { copy.session.shutDown() }
        copy.asksForAnswers = asksForAnswers
        copy.testResults = testResults.rewound
        copy.session.runTest = { [unowned copy] test, _ in
            copy.testResults.outcome(of: test, isPeeking: false) ?? .differs("")
        }
        copy.replay(session.inputLog, until: session.simulation.now)
        return copy.session.runHere(test: test)
    }
}
