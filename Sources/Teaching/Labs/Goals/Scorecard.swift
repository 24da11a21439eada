package import Session
import Simulation
package import Transcript

/// Follows a learner through a lab, and decides when a step is done.
///
/// The prompt, the replay of a proof or a screen, `lint` and the class all feed it the same way:
///
/// ```
/// scorecard.take(command, result, in: cluster)     what the command has shown and done
/// scorecard.settle(texts, in: cluster)             finishes the steps whose goals are reached
/// ```
/// **Invariants**
/// 1. A fact counts if it was shown or caused while its step was open. Words count only if they did
///    not come from what the learner typed.
/// 2. A command counts for one step. One that came while a step waited only for a state counts for
///    the next step: a learner need not wait for a pod before looking into it.
/// 3. A step with a trial or a checker is judged only when the learner asks. Until then its states are not looked at.
package struct Scorecard {
    package let lab: Lab
    /// The step that is to be done now; the number of steps once all are.
    package private(set) var stepIndex = 0
    /// The facts of the open step that have not been reached yet.
    package private(set) var openFacts: [Fact] = []
    /// Whether the last command showed a fact of the open step only because the learner had typed it.
    package private(set) var wasTyped = false
    /// In a lab of format 1, what stands in the place of facts: the transcript's commands.
    private var commands: StepMatcher?
    private var typed: TypedText
    /// The commands that came while the open step waited only for its states.
    private var early: [Turn] = []
    /// Why the open step's last trial has failed.
    private var failedTrial: [String]?
    /// Why the open step's set-up has failed. Such a step cannot be finished.
    package private(set) var failedSetUp: String?
    /// The set-ups since somebody has taken them.
    private var openings: [Opening] = []

    private struct Turn {
        let input: [String]
        let output: [String]
        let record: CommandRecord
    }

    /// How many commands are kept for the next step.
    private static let mostEarly = 20

    package init(_ lab: Lab) {
        self.lab = lab
        typed = TypedText(files: lab.files.values)
        commands = lab.format == 1 ? StepMatcher(lab) : nil
        openStep()
    }

    /// A scorecard for the step at `index` of `lab` alone.
    package init(step index: Int, of lab: Lab) {
        var single = lab
        single.blocks = [.step(lab.steps[index])]
        self.init(single)
    }

    package var step: Lab.Step? { lab.step(at: stepIndex) }

    /// Whether only states of the cluster are missing from the open step.
    package var onlyStatesAreLeft: Bool { step != nil && openFacts.isEmpty && nextCommand == nil }

    /// The command that a lab of format 1 expects next.
    package var nextCommand: Transcript.Command? { commands?.nextCommand }

    /// The place of that command in the step's section.
    package var commandIndex: Int { commands?.commandIndex ?? 0 }

    /// Why the last command of the right intent did not count, in a lab of format 1.
    package var lastDifference: OutputPattern.Difference? { commands?.lastDifference }

    // MARK: - Commands

    /// Takes a command that is over, with what the learner has written into files meanwhile.
    ///
    /// Without a command, `result` has what jobs in the background have done.
    @discardableResult
    package mutating func take(
        _ command: Transcript.Command?, _ result: ConsoleResult, written: [String] = [],
        in view: any ClusterView
    ) -> StepMatcher.Event {
        wasTyped = false
        let output = command == nil ? [] : result.output.droppingEmptyEnd
        if commands != nil {
            guard let command else { return .other }
            return commands?.take(command, output: output, exitCode: result.exitCode, result.record)
                ?? .other
        }
        // An editor shows what the learner has written, and a drawing what a step asks to find out.
        let isGiven =
            command?.isEditor == true
            || result.record.runs.contains { $0.arguments.first == Spent.Insight.draw.rawValue }
        let turn = Turn(
            input: command?.input ?? [], output: isGiven ? [] : output,
            record: result.record)
        defer { typed.add(turn.input, turn.record, written: written) }
        guard step != nil else { return .other }
        if openFacts.isEmpty {
            keepForNextStep(turn)
            return .other
        }
        guard see(turn, in: view) else { return .other }
        return openFacts.isEmpty ? .stepTyped : .matched
    }

    private mutating func keepForNextStep(_ turn: Turn) {
        // A learner who still writes objects was at work on this step, and not ahead of it.
        if lab.format > 2, !turn.record.writes.isEmpty { early = [] }
        if turn.output.isEmpty, turn.record.effects.isEmpty { return }
        early = (early + [turn]).suffix(Self.mostEarly)
    }

    /// Returns whether a fact of the open step was reached.
    private mutating func see(_ turn: Turn, in view: any ClusterView) -> Bool {
        let (before, observed) = (openFacts, turn.record.observedLines(of: turn.output))
        openFacts = before.filter { fact in
            !fact.signs.contains { sign in
                switch sign {
                case .did(let pattern): return pattern.isMet(by: turn.record.effects, in: view)
                case .seen(let text):
                    guard !turn.output.isEmpty, let words = Fact.words(of: text, in: view),
                        turn.output.contains(where: { Fact.shows($0, words) })
                    else { return false }
                    let counts =
                        observed.contains { Fact.shows($0, words) }
                        && !typed.explains(words, turn.input, turn.record)
                    if !counts { wasTyped = true }
                    return counts
                }
            }
        }
        return openFacts.count < before.count
    }

    // MARK: - Steps

    /// How far the open step's goals are; nil once the lab is done.
    package func openGoals(_ texts: Texts, in view: any ClusterView) -> OpenGoals? {
        step.map { step in
            if let failedSetUp { return OpenGoals(waitingWith: [texts.failedSetUp(failedSetUp)]) }
            if step.isJudgedOnRequest {
                return OpenGoals(
                    waitingWith: failedTrial
                        ?? (lab.course?.kind == .scenario ? [] : [texts.typeCheck]))
            }
            let all = commands == nil ? lab.facts(of: step).count : 0
            return OpenGoals(step, facts: openFacts, allFacts: all, in: view, texts)
        }
    }

    /// Finishes steps as long as all their goals are reached.
    ///
    /// Returns the goals of the step that stays open; nil if there is none, or a command is missing.
    /// `isAsked` if the learner has typed `check`.
    @discardableResult
    package mutating func settle(_ texts: Texts, in view: any ClusterView, isAsked: Bool = false)
        -> OpenGoals?
    {
        if isAsked, failedSetUp == nil, let step, step.isJudgedOnRequest {
            failedTrial = Trial(step, texts).reasons(in: view)
            if failedTrial == nil { finishStep(in: view) }
        }
        while nextCommand == nil, let goals = openGoals(texts, in: view) {
            guard goals.reached == goals.count else { return goals }
            finishStep(in: view)
        }
        return nil
    }

    /// Goes on to the next step, whether its goals are reached or not.
    package mutating func finishStep(in view: any ClusterView) {
        guard step != nil else { return }
        stepIndex += 1
        commands?.finishStep()
        openStep()
        setUp(in: view)
        var turns = openFacts.isEmpty ? [] : early[...]
        while !openFacts.isEmpty, let turn = turns.popFirst() { _ = see(turn, in: view) }
        // What came after this step's last fact was meant for the step after it.
        early = Array(turns)
        wasTyped = false
    }

    /// Runs the open step's set-up. `finishStep` does so for all steps but the first.
    package mutating func setUp(in view: any ClusterView) {
        openings.append(lab.setUp(stepAt: stepIndex, in: view))
        failedSetUp = openings.last?.failure
    }

    /// What to tell the learner about the set-ups since the last call.
    package mutating func takeOpeningLines(_ texts: Texts) -> [String] {
        exchange(&openings, with: []).flatMap { $0.lines(texts) }
    }

    private mutating func openStep() {
        openFacts = commands == nil ? step.map(lab.facts(of:)) ?? [] : []
    }
}
