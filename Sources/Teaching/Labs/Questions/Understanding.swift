/// A learner's quiz score in a lab, separate from the points: how many questions were answered
/// correctly at the first try, and how many hints were used.
package struct Understanding: Hashable, Sendable, Codable {
    package let understood: Int
    package let questions: Int
    /// The number of different hints that the learner has seen.
    package let hints: Int

    package init(understood: Int, questions: Int, hints: Int) {
        self.understood = understood
        self.questions = questions
        self.hints = hints
    }
}

/// Records either the help that a learner has used, or the result of the learner's first answer to
/// a question. `undo` does not remove these records.
package enum UsedHelp: Hashable, Sendable {
    /// The solution of the step with this name was shown.
    case solution(String)
    /// The question with this name was answered wrongly, or not in time.
    case question(String)
    /// The question with this name was answered right at the first try.
    case understood(String)
    /// The hint with this index was shown for the step.
    case hint(step: String, Int)
    /// The learner ran `why` or `draw` in a step whose task is to find a fault. Those commands may
    /// reveal the cause, so they count as hints.
    case insight(step: String, Insight)

    /// Kubarium's commands that explain the cluster's state.
    package enum Insight: String, CaseIterable, Sendable { case why, draw }

    /// Whether using this help counts as taking a hint.
    package var isHint: Bool {
        switch self {
        case .hint, .insight: true
        case .solution, .question, .understood: false
        }
    }

    /// Returns the text under which a saved session stores this record, such as
    /// `02-watch/list/hint-1`.
    package func key(in lab: Lab) -> String {
        switch self {
        case .solution(let step): "\(lab.name)/\(step)"
        case .question(let name): "\(lab.name)/?\(name)"
        case .understood(let name): "\(lab.name)/!\(name)"
        case .hint(let step, let place): "\(lab.name)/\(step)/hint-\(place + 1)"
        case .insight(let step, let insight): "\(lab.name)/\(step)/\(insight.rawValue)"
        }
    }
}

extension Lab {
    /// Every `UsedHelp` value that is possible in this lab.
    package var availableHelp: [UsedHelp] {
        steps.map { .solution($0.name) }
            + questions.flatMap { [UsedHelp.question($0.name), .understood($0.name)] }
            + steps.flatMap { step in step.hints.indices.map { .hint(step: step.name, $0) } }
            + insights
    }

    private var insights: [UsedHelp] {
        steps.filter { !$0.clues.isEmpty }.flatMap { step in
            UsedHelp.Insight.allCases.map { .insight(step: step.name, $0) }
        }
    }
}
