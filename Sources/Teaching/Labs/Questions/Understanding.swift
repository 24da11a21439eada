/// The score beside a lab's points: questions answered right at the first try, and hints taken.
package struct Understanding: Hashable, Sendable {
    package let understood: Int
    package let questions: Int
    /// Each hint of each step counts once.
    package let hints: Int

    package init(understood: Int, questions: Int, hints: Int) {
        (self.understood, self.questions, self.hints) = (understood, questions, hints)
    }
}

/// What `undo` does not take back.
package enum Spent: Hashable, Sendable {
    /// The solution of the step with this name was shown.
    case solution(String)
    /// The question with this name was answered wrongly, or not in time.
    case question(String)
    /// The question with this name was answered right at the first try.
    case understood(String)
    /// The hint at this place of the step was shown.
    case hint(step: String, Int)

    /// As a recording writes it.
    package func key(in lab: Lab) -> String {
        switch self {
        case .solution(let step): "\(lab.name)/\(step)"
        case .question(let name): "\(lab.name)/?\(name)"
        case .understood(let name): "\(lab.name)/!\(name)"
        case .hint(let step, let place): "\(lab.name)/\(step)/hint-\(place + 1)"
        }
    }
}

extension Lab {
    /// All that can be spent in it. A stamp names each by its place here.
    package var spendable: [Spent] {
        steps.map { .solution($0.name) }
            + questions.flatMap { [Spent.question($0.name), .understood($0.name)] }
            + steps.flatMap { step in step.hints.indices.map { .hint(step: step.name, $0) } }
    }
}
