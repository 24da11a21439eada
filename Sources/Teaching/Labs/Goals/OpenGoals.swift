import Phrases
package import Session
import Transcript

/// Describes the unmet goals of a step without revealing the commands that meet them.
package struct OpenGoals {
    /// The number of the step's goals, excluding guards (conditions that must stay true).
    package let count: Int
    /// The number of goals that are reached.
    package let reached: Int
    /// One sentence for each goal that is not reached. A goal is left out if an earlier goal
    /// already reports the cause, such as a missing object or a pod that is not running.
    package private(set) var sentences: [String]
    /// Whether one of the step's cluster conditions does not hold.
    package let hasUnmetState: Bool
    package private(set) var checklist = Checklist(nil)
    private var rulesOfTrial: [String]?

    /// Whether all goals are reached, and the learner has broken no condition that must keep
    /// holding.
    package var isComplete: Bool { reached == count && checklist.brokenGuards.isEmpty }

    /// Creates a result with a single unmet goal, for a step whose goals cannot be checked now. An
    /// example is a step that is judged only when the learner types `check`.
    init(waitingWith reasons: [String], rules: [String]? = nil) {
        count = 1
        reached = 0
        sentences = reasons
        hasUnmetState = false
        rulesOfTrial = rules
    }

    /// Returns the lines of `check --all`: each goal with a checkbox, and the rule of each unmet
    /// goal.
    package func rules(_ texts: Texts) -> [String] {
        rulesOfTrial
            ?? (checklist.items.isEmpty ? sentences : checklist.rules(texts))
    }

    /// Checks the cluster conditions of `step` in `view`.
    ///
    /// - Parameter facts: The unreached goals that require seeing a value or causing an effect.
    /// - Parameter allFacts: The number of such goals in the step, reached or not.
    /// - Parameter prefersAdvice: Whether `sentences` has the goals' advice instead of their names.
    /// - Parameter gap: Returns why one of `facts` is not reached, or why a `Guard` is broken.
    package init(
        _ step: Lab.Step, facts: [Fact], allFacts: Int = 0, prefersAdvice: Bool = false,
        gap: (Goal, _ held: [StateCondition]) -> Checklist.Gap? = { _, _ in nil },
        in view: any ClusterView, _ texts: Texts
    ) {
        var sentences = facts.map { step.goal(with: .fact($0)).advice ?? texts.notSeen($0) }
        let states = step.states
        var unmet: [(state: StateCondition, reason: Phrase)] = []
        var held: [StateCondition] = []
        // If a pod is not running, skip the conditions that would run a command in that pod.
        // A test runs only when all other goals are reached.
        for state in states
        where !unmet.contains(where: { state.needs($0.state) })
            && (!state.isTest || unmet.isEmpty && facts.isEmpty)
        {
            switch view.holds(state) {
            case .holds: held.append(state)
            case .differs(let reason): unmet.append((state, reason))
            }
        }
        var withSameReason: Set<StateCondition> = []
        for (first, firstReason) in unmet {
            let later = step.checks.drop { $0 != first }.dropFirst()
            // If an object does not exist, all goals about the object fail for the same reason.
            // Report only the first of those goals.
            for (state, reason) in unmet
            where later.contains(state) && reason == firstReason
                && (first.isRunningPod || state.command.isEmpty)
            {
                withSameReason.insert(state)
            }
        }
        for (state, reason) in unmet where !withSameReason.contains(state) {
            sentences.append(step.goal(with: .state(state)).advice ?? texts.notSo(reason))
        }
        self.sentences = sentences
        hasUnmetState = !unmet.isEmpty
        let seen = max(0, allFacts - facts.count)
        count = seen + facts.count + states.count { !$0.isGuard }
        reached = seen + held.count { !$0.isGuard }
        checklist = Checklist(step) { goal in
            switch goal.rule {
            case .state(let state):
                if held.contains(state) { return .met }
                guard !withSameReason.contains(state),
                    let reason = unmet.first(where: { $0.state == state })?.reason
                else { return .open(nil) }
                return .open(Checklist.Gap(state, of: step, reason: reason, in: view, texts))
            case .fact(let fact):
                return facts.contains(fact) ? .open(gap(goal, held)?.filled(in: view, texts)) : .met
            case .watch: return gap(goal, held).map { .open($0.filled(in: view, texts)) } ?? .met
            }
        }
        self.sentences = checklist.items.compactMap { $0.summary(texts) }
        if prefersAdvice || self.sentences.isEmpty { self.sentences = sentences }
    }
}

extension StateCondition {
    fileprivate var isRunningPod: Bool { test == .isInState("Running") }

    /// Whether this condition runs `kubectl exec` in a pod that `other` requires to be running.
    fileprivate func needs(_ other: StateCondition) -> Bool {
        other.isRunningPod && command.hasPrefix("kubectl exec \(other.name) ")
    }
}
