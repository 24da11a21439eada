package import Session
package import Transcript

/// Follows a learner through a lab whose steps have goals: facts to be seen, and states to be
/// reached. Which command brings them about does not matter.
///
/// ```
/// step environment   goal: seen ${pod/downward .status.podIP}
///   kubectl exec downward -- env | grep POD        shows it
///   kubectl get pod downward -o yaml               shows it
///   echo 10.244.1.3                                does not: the address was typed
/// ```
/// **Invariants**
/// 1. A fact counts if it was shown while its step was open and did not come from what the learner
///    typed (`TypedText`).
/// 2. An output counts for one step. What was shown while a step waited only for a state counts for
///    the next step: a learner need not wait for a pod before looking into it.
package struct GoalTracker {
    package let lab: Lab
    /// The step that is to be done now; the number of steps once all are.
    package private(set) var stepIndex = 0
    /// The facts of the open step that have not been seen yet.
    private(set) var openFacts: [Fact] = []
    private var typed: TypedText
    /// What was shown while the open step waited only for its states.
    private var early: [Shown] = []
    /// Whether the last command showed a fact of the open step that the learner had typed.
    private(set) var wasTyped = false

    private struct Shown {
        var command: TypedCommand
        var output: [String]
    }

    /// How many outputs are kept for the next step.
    private static let mostEarly = 20

    package init(_ lab: Lab) {
        self.lab = lab
        typed = TypedText(files: lab.files.values)
        openFacts = step.map(lab.facts(of:)) ?? []
    }

    package var step: Lab.Step? { lab.step(at: stepIndex) }

    /// Takes a command that was typed, with what it showed and what was written into files
    /// meanwhile. Returns whether a fact of the open step was seen.
    package mutating func take(
        _ command: Transcript.Command, output: [String], written: [String] = [],
        in view: any ClusterView
    ) -> Bool {
        wasTyped = false
        let isEditor = command.isEditor
        let command = TypedCommand(command)
        typed.noteStores(of: command)
        defer { typed.add(command, written: written) }
        guard step != nil, !output.isEmpty, !isEditor, !typed.isMadeUp(command) else {
            return false
        }
        if openFacts.isEmpty {
            early = (early + [Shown(command: command, output: output)]).suffix(Self.mostEarly)
            return false
        }
        return see(Shown(command: command, output: output), in: view)
    }

    /// Goes on to the next step.
    package mutating func finishStep(in view: any ClusterView) {
        guard stepIndex < lab.steps.count else { return }
        stepIndex += 1
        openFacts = step.map(lab.facts(of:)) ?? []
        let shown = early
        early = []
        if !openFacts.isEmpty { for one in shown { _ = see(one, in: view) } }
        wasTyped = false
    }

    private mutating func see(_ shown: Shown, in view: any ClusterView) -> Bool {
        let facts = openFacts
        openFacts = facts.filter { fact in
            guard let words = fact.words(in: view),
                shown.output.contains(where: { Fact.shows($0, words) })
            else { return true }
            if typed.explains(words, shownBy: shown.command) {
                wasTyped = true
                return true
            }
            return false
        }
        return openFacts.count < facts.count
    }
}
