import Labs
import Phrases
import Session
import Transcript

/// Completes the goals of a step written in lab format 1, 2 or 3. These formats took some goals from the
/// transcript. Duplicate goals are removed, and each goal gets a name for the learner's checklist.
///
/// In format 1, the goals come from the step's commands (`CommandGoals`).
///
/// In formats 2 and 3, if a step has no `goal: seen`, the learner must see each object field that
/// the step's output refers to. If the output refers to no field and the step has no condition on
/// the cluster, the learner must see the output's lines.
struct GoalUpgrade {
    private let format: Int
    private let transcript: Transcript
    private let texts: Texts

    init(format: Int, _ transcript: Transcript, _ texts: Texts) {
        self.format = format
        self.transcript = transcript
        self.texts = texts
    }

    func upgraded(_ original: Lab.Step) -> Lab.Step {
        var step = original
        step.goals = []
        for goal in derivedGoals(of: original) + original.goals {
            if let same = step.goals.firstIndex(where: { $0.rule == goal.rule }) {
                step.goals[same].advice = goal.advice ?? step.goals[same].advice
            } else {
                step.goals.append(goal)
            }
        }
        if step.isJudgedOnRequest {
            // List only the named goals in the checklist. This step is judged only on `check`,
            // which prints the `missing:` advice of the first unmet goal.
            for index in step.goals.indices {
                step.goals[index].isListed = step.goals[index].name != nil
            }
        } else {
            name(&step.goals)
        }
        return format < 3 ? Self.withLearnersCredentials(step) : step
    }

    private func derivedGoals(of step: Lab.Step) -> [Goal] {
        guard step.facts.isEmpty, !step.isJudgedOnRequest,
            let section = transcript.section(step.name)
        else { return [] }
        if format == 1 {
            let routes = transcript.sections.filter { $0.name.hasPrefix(step.name + "/") }
            return CommandGoals.goals(of: section, routes: routes, texts)
        }
        let shown = section.commands.filter { !$0.isEditor && !$0.isOwn }
        let lines = shown.flatMap(\.output).filter { $0 != "..." }
        let references = FieldReference.references(in: lines)
        if !references.isEmpty { return references.map { Goal(.fact(Fact(Hole($0).source))) } }
        // If the step has a condition on the cluster, the learner may satisfy the condition with
        // any commands, so no particular output is required.
        guard step.states.isEmpty else { return [] }
        return lines.filter { $0.contains(where: \.isLetter) }.map { Goal(.fact(Fact($0))) }
    }

    /// Gives a name to each goal that has none.
    ///
    /// The learner sees the names before the step is done. A goal therefore gets the neutral name
    /// `Goal N` if its rule would reveal the expected value, or if the goal has `missing:` advice.
    private func name(_ goals: inout [Goal]) {
        var number = 0
        for index in goals.indices {
            let goal = goals[index]
            if goal.isListed { number += 1 }
            guard goal.name == nil else { continue }
            goals[index].name = Phrase("Goal \(number)", "目标 \(number)").text(in: texts.language)
            guard goal.advice == nil else { continue }
            if let state = goal.state {
                goals[index].name = state.comparison("", in: texts.language).expected
            }
            goals[index].advice = goal.fact.map(texts.notSeen)
        }
    }

    /// Makes the check commands in the step's goals and hints run with the learner's files and
    /// credentials, as they did in the lab formats 1 and 2.
    static func withLearnersCredentials(_ original: Lab.Step) -> Lab.Step {
        func dependent(_ state: StateCondition) -> StateCondition {
            var state = state
            state.isIndependent = false
            return state
        }
        var step = original
        for (index, goal) in original.goals.enumerated() {
            if let state = goal.state { step.goals[index].rule = .state(dependent(state)) }
        }
        for (index, hint) in original.hints.enumerated() {
            switch hint.condition {
            case .holds(let state): step.hints[index].condition = .holds(dependent(state))
            case .fails(let state): step.hints[index].condition = .fails(dependent(state))
            case nil: break
            }
        }
        return step
    }
}
