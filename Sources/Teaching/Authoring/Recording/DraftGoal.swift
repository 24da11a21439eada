import API
import Cluster
import Encoding
import Labs
import Session
import Simulation

/// A goal that `kubarium record` proposes for a step. The goal is kept only if the teacher's own
/// solution reaches it.
struct DraftGoal: Equatable {
    enum Rule: Equatable {
        /// A condition on the cluster, or a test on a copy of the cluster.
        case state(StateCondition)
        /// A condition that a replay waits for. The goal is kept even if it held before the step.
        case wait(StateCondition)
        /// A condition that holds before the step, and that the learner must not break.
        case keep(StateCondition)
        /// Something that the learner's command must show or do, written as `find VALUE` or
        /// `did EFFECT`. `sources` lists the actions by which the value may be found.
        case fact(String, sources: [String] = [])
    }

    var rule: Rule
    var name: String
    /// The goals that are tried in order if the solution does not reach this goal.
    var fallbacks: [DraftGoal] = []
    /// The object that the goal's expected name or count comes from, such as a mounted ConfigMap.
    var reference: History.Subject?
    /// If not nil, the goal must still hold at the lab's end. The goal is waived if any of these steps has failed.
    var excusingSteps: [Int]?

    /// How many seconds a recorded lab waits for a `wait until` goal.
    static let waitLimit = 120

    var state: StateCondition? {
        get {
            switch rule {
            case .state(let state), .wait(let state), .keep(let state): state
            case .fact: nil
            }
        }
        set {
            guard let newValue else { return }
            switch rule {
            case .state, .fact: rule = .state(newValue)
            case .wait: rule = .wait(newValue)
            case .keep: rule = .keep(newValue)
            }
        }
    }

    var isTest: Bool { state?.isTest == true }

    var demonstration: Demonstration? {
        if case .gives(let demonstration)? = state?.test { demonstration } else { nil }
    }

    /// The lines that define this goal in the lesson's `goals` code block, without `lasts:`.
    var lines: [String] {
        let rules =
            switch rule {
            case .state(let state): [(state.isTest ? "test: " : "goal: ") + state.description]
            case .wait(let state): ["wait until \(state) within \(Self.waitLimit)s"]
            case .keep(let state): ["keep: \(state)"]
            case .fact(let text, let sources): ["goal: " + text] + sources.map { "from: did " + $0 }
            }
        let preparation = (state?.preparation ?? []).map {
            "first: " + $0.joined(separator: "\n  ")
        }
        let result =
            (demonstration?.shown ?? []).map { "shows: " + $0 }
            + (demonstration?.fails == true ? ["fails: yes"] : [])
        return rules + preparation + result + ["name: " + name]
    }

    /// If the goal checks a count in `status`, copies that count from `cluster` into the rule and the name (as `%`).
    func withCount(from cluster: Cluster) -> DraftGoal {
        guard case .sets(let setting)? = state?.test, setting.keys.first == "status" else {
            return self
        }
        let count = reference.flatMap(cluster.cachedObject)["status"][setting.keys[1]] ?? 0
        var goal = self
        goal.state?.test = .sets(setting.replacing(0, with: count))
        goal.name = name.replacing("%", with: JSONPath.text(count))
        return goal
    }

    /// Returns the goal in a form that accepts any name for `subject`.
    func acceptingAnyName(for subject: History.Subject, _ texts: Texts) -> DraftGoal {
        var goal = self
        if var state, state.asTest() == subject.state(state.test).asTest() {
            state.name = "*"
            goal.state = state
        } else if reference == subject, case .sets(let setting)? = state?.test {
            goal.state?.test = .sets(setting.replacing(.string(subject.name), with: "*"))
        } else if case .fact(let text, _) = rule,
            text.hasSuffix(" kind=\(subject.kind) name=\(subject.name)")
        {
            goal.rule = .fact(text.droppingSuffix(" name=" + subject.name))
        } else {
            return self
        }
        goal.name = name.replacing(
            texts.reference(to: subject), with: texts.any(subject.kind), maxReplacements: 1)
        return goal
    }
}

extension StateCondition {
    /// Makes a condition that holds if the shell command `test` succeeds. The condition prints only
    /// "yes" or "no", so that `check` does not reveal the command's output.
    init(succeeding test: String) {
        self.init(command: "{ \(test); } 2>/dev/null && echo yes || echo no", test: .prints("yes"))
    }

    /// Returns the condition as a test, which runs on a copy of the cluster after `commands`.
    func asTest(after commands: [[String]] = []) -> StateCondition {
        var test = self
        test.preparation = commands
        return test
    }
}

extension String {
    /// The string, quoted as one shell word.
    var shellQuoted: String { "'" + replacing("'", with: #"'\''"#) + "'" }
}

extension Sequence where Element: Equatable {
    /// The first occurrence of each element, in order.
    var distinct: [Element] {
        reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
    }
}

extension [DraftGoal] {
    /// The goals, omitting duplicates and any goal that is implied by another. Tests come last.
    var withoutRedundant: [DraftGoal] {
        var kept: [DraftGoal] = []
        for goal in self where !kept.contains(where: { $0.rule == goal.rule }) {
            if !contains(where: { $0.rule != goal.rule && $0.implies(goal) }) { kept.append(goal) }
        }
        return kept.filter { !$0.isTest } + kept.filter(\.isTest)
    }
}

extension DraftGoal {
    /// Whether reaching this goal also reaches `other`. For example, "has a probe on port 80" implies "has a probe".
    fileprivate func implies(_ other: DraftGoal) -> Bool {
        guard let own = state, var weaker = other.state, !own.isTest, !weaker.isTest else {
            return false
        }
        let test = exchange(&weaker.test, with: own.test)
        guard weaker == own, case .sets(let setting) = own.test else { return false }
        guard case .sets(let part) = test else { return test == .exists }
        return setting.implies(part) && !part.implies(setting)
    }
}
