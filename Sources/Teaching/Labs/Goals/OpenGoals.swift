import Phrases
package import Session
import Transcript

/// Describes the unmet goals of a step without revealing the commands that meet them.
package struct OpenGoals {
    /// How many goals the step has in all. Guards are not counted.
    package let count: Int
    /// How many of them are reached.
    package let reached: Int
    /// A sentence for each goal that is not reached. Later goals are left out while they cannot be
    /// checked, because their object does not exist or their pod is not running.
    package private(set) var sentences: [String]
    /// Whether a state is among the goals that are not reached.
    package let hasUnmetState: Bool
    package private(set) var checklist = Checklist(nil)

    /// Whether all goals are reached, and no guard is broken.
    package var isComplete: Bool { reached == count && checklist.brokenGuards.isEmpty }

    /// The one goal of a step whose states are not looked at now.
    init(waitingWith reasons: [String]) {
        (count, reached, sentences, hasUnmetState) = (1, 0, reasons, false)
    }

    /// `facts` are those that have not been seen yet. `gaps` gives the open facts and broken guards of a step with names.
    package init(
        _ step: Lab.Step, facts: [Fact], allFacts: Int = 0,
        gaps: (_ held: [StateCondition]) -> [String: Checklist.Gap] = { _ in [:] },
        in view: any ClusterView, _ texts: Texts
    ) {
        var sentences = facts.map { step.missing[$0.text] ?? texts.notSeen($0) }
        let states = step.states
        var unmet: [(state: StateCondition, reason: Phrase)] = []
        var held: [StateCondition] = []
        // A command in a pod that does not run would fail, so it is not tried.
        for state in states where !unmet.contains(where: { state.needs($0.state) }) {
            switch view.holds(state) {
            case .holds: held.append(state)
            case .differs(let reason): unmet.append((state, reason))
            }
        }
        var untold: Set<StateCondition> = []
        for (first, firstReason) in unmet {
            let later = step.checks.drop { $0 != first }.dropFirst()
            // Goals of an object that does not exist all give that as their reason.
            for (state, reason) in unmet
            where later.contains(state) && reason == firstReason
                && (first.isRunningPod || state.command.isEmpty)
            {
                untold.insert(state)
            }
        }
        for (state, reason) in unmet where !untold.contains(state) {
            sentences.append(step.missing[state.description] ?? texts.notSo(reason))
        }
        (self.sentences, hasUnmetState) = (sentences, !unmet.isEmpty)
        let seen = max(0, allFacts - facts.count)
        count = seen + facts.count + states.count { !$0.isGuard }
        reached = seen + held.count { !$0.isGuard }
        guard step.hasNamedGoals else { return }
        var gaps = gaps(held)
        for (state, reason) in unmet where !untold.contains(state) {
            gaps[state.description] = Checklist.Gap(state, of: step, reason: reason, texts)
        }
        let open = facts.map(\.text) + states.filter { !held.contains($0) }.map(\.description)
        checklist = Checklist(
            step, unmet: Set(open).union(gaps.keys), gaps: gaps.mapValues { $0.filled(in: view) })
        self.sentences = checklist.items.compactMap { item in
            item.gap.map { texts.unmet(item.name, $0) }
        }
        if self.sentences.isEmpty { self.sentences = sentences }
    }
}

extension StateCondition {
    fileprivate var isRunningPod: Bool { test == .isInState("Running") }

    /// Whether this is a command in the pod that `other` wants to be running.
    fileprivate func needs(_ other: StateCondition) -> Bool {
        other.isRunningPod && command.hasPrefix("kubectl exec \(other.name) ")
    }
}
