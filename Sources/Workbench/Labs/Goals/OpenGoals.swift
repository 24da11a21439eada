import Session

/// Describes the unmet goals of a step without revealing the commands that meet them.
struct OpenGoals {
    /// How many goals the step has in all.
    let count: Int
    /// A sentence for each goal that is not reached.
    let sentences: [String]

    /// `facts` are those that have not been seen yet.
    init(
        _ step: Lab.Step, facts: [Fact], allFacts: Int = 0, in view: any ClusterView, _ texts: Texts
    ) {
        var sentences = facts.map { step.missing[$0.text] ?? texts.notSeen($0) }
        let states = step.states
        for state in states {
            if case .differs(let reason) = view.holds(state) {
                sentences.append(step.missing[state.description] ?? texts.notSo(reason))
            }
        }
        self.sentences = sentences
        count = max(allFacts, facts.count) + states.count
    }
}
