import Labs
import Session
import Transcript

/// Matches each step of a lab separately, for partial credit: a missing step does not hide later
/// ones.
///
/// A command counts for one step, the first that takes it. Within a step the order is the lab's.
struct StepsInAnyOrder {
    private var matchers: [Scorecard]

    init(_ lab: Lab) { matchers = lab.steps.indices.map { Scorecard(step: $0, of: lab) } }

    /// The step that this command completes, if any.
    mutating func take(
        _ command: Transcript.Command, _ result: ConsoleResult, in view: any ClusterView
    ) -> Int? {
        let written = command.isEditor ? result.output : []
        for index in matchers.indices where !isTyped(index) {
            switch matchers[index].take(command, result, written: written, in: view) {
            case .matched: return nil
            case .stepTyped: return index
            case .other, .differs: continue
            }
        }
        return nil
    }

    /// The step that this answer completes, if any.
    mutating func take(answer: String, in view: any ClusterView) -> Int? {
        for index in matchers.indices where !isTyped(index) {
            if matchers[index].take(answer: answer, in: view) {
                return isTyped(index) ? index : nil
            }
        }
        return nil
    }

    /// The step that a command whose output cannot be believed was meant for; nil if for none.
    func step(meantBy command: Transcript.Command) -> Int? {
        guard let typed = StepMatcher.intent(of: command) else { return nil }
        return matchers.indices.first { index in
            guard !isTyped(index), let next = matchers[index].nextCommand else { return false }
            return StepMatcher.intent(of: next)?.accepts(typed) ?? false
        }
    }

    /// Whether nothing is left to type in this step.
    func isTyped(_ index: Int) -> Bool { matchers[index].onlyStatesAreLeft }

    /// The facts of this step that have not been seen.
    func openFacts(of index: Int) -> [Fact] { matchers[index].openFacts }

    func nextCommand(of index: Int) -> Transcript.Command? { matchers[index].nextCommand }

    func lastDifference(of index: Int) -> OutputPattern.Difference? {
        matchers[index].lastDifference
    }
}
