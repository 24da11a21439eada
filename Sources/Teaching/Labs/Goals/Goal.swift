package import Session
import Transcript

/// One requirement of a step: a rule, and the name and advice that the learner sees.
///
/// ```
/// goal: configmap/shop has {.data.price} = 12      the rule
/// name: The price is 12                            the name
/// missing: The price is a text: write "12".        the advice
/// ```
package struct Goal: Hashable, Sendable {
    /// What decides whether a goal is met.
    package enum Rule: Hashable, Sendable {
        /// A condition on the cluster that the learner must make true, or must keep true.
        case state(StateCondition)
        /// A value that the learner must see, or an effect that a command must have.
        case fact(Fact)
        /// A field that the learner must not change, or an effect that no command may have.
        case watch(Guard)

        /// The rule as written in the lab.
        package var text: String {
            switch self {
            case .state(let state): state.description
            case .fact(let fact): fact.text
            case .watch(let watched): watched.text
            }
        }
    }

    /// What replaces a goal's rule when the lab runs on a real cluster: another rule, or nothing.
    package enum Fallback: Hashable, Sendable {
        case nothing
        case rule(Rule)
    }

    package var rule: Rule
    package var name: String?
    /// The advice that `check` prints while the goal is not met. `{found}` is replaced by the
    /// actual value.
    package var advice: String?
    /// How long a replay waits for the goal's condition to hold; nil if the replay does not wait.
    package var waitLimit: Duration?
    package var fallback: Fallback?
    /// If not nil, the goal must still hold at the lab's end. It is waived if one of the listed steps has failed.
    package var excusingSteps: [String]?
    /// Whether the goal is on the step's checklist. `check` mentions an unlisted goal only while
    /// the goal is not met.
    package var isListed = true
    /// Whether the lab's file marks the goal as a generated guess that the author has not confirmed
    /// yet.
    package var isGuessed = false

    package init(_ rule: Rule) { self.rule = rule }

    package var state: StateCondition? { if case .state(let state) = rule { state } else { nil } }

    /// If the goal requires the learner's program to survive a puzzle, the text of that puzzle.
    var hunt: String? { if case .puzzle(.survives, let text)? = state?.test { text } else { nil } }

    package var fact: Fact? { if case .fact(let fact) = rule { fact } else { nil } }

    /// Whether the goal is a guard: a condition that holds when the step opens, and that the
    /// learner must not break.
    package var isGuard: Bool {
        switch rule {
        case .state(let state): state.isGuard
        case .fact: false
        case .watch: true
        }
    }

    /// The goal's name, or the text of its rule if the goal has no name.
    package var label: String { name ?? rule.text }

    func advice(found: String) -> String? { advice?.replacing("{found}", with: found) }
}

/// Lists a step's goals, grouped by the kind of rule.
extension Lab.Step {
    /// The goals that require the learner to see a value or to cause an effect.
    package var facts: [Fact] { goals.compactMap(\.fact) }

    /// The cluster conditions for which a replay waits, each with a time limit.
    package var waits: [Lab.Wait] {
        goals.compactMap { goal in
            guard let state = goal.state, let limit = goal.waitLimit else { return nil }
            return Lab.Wait(condition: state, limit: limit)
        }
    }

    /// The cluster conditions that a replay checks without waiting. The tests come last, because they are the slowest.
    package var checks: [StateCondition] {
        let all = goals.filter { $0.waitLimit == nil && $0.hunt == nil }.compactMap(\.state)
        return all.filter { !$0.isTest } + all.filter(\.isTest)
    }

    /// The texts of the puzzles with which `check` tests the learner's program.
    package var hunts: [String] { goals.compactMap(\.hunt) }

    /// All cluster conditions that must hold when the step is done: first `waits`, then `checks`.
    package var states: [StateCondition] { waits.map(\.condition) + checks }

    package var guards: [Guard] {
        goals.compactMap { if case .watch(let watched) = $0.rule { watched } else { nil } }
    }

    package var hasStatesToReach: Bool { goals.contains { $0.state?.isGuard == false } }

    /// The goal that has `rule`.
    package func goal(with rule: Goal.Rule) -> Goal {
        goals.first { $0.rule == rule } ?? Goal(rule)
    }
}
