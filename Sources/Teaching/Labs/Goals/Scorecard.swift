import Phrases
package import Session
import Simulation
package import Transcript

/// Tracks a learner's progress through a lab, and decides when a step is done.
///
/// The prompt, the replay of a hand-in and `lint` all use the same two calls:
///
/// ```
/// scorecard.observe(command, result, in: cluster)  checks a command's output and effects
/// scorecard.settle(texts, in: cluster)             finishes the steps whose goals are reached
/// ```
/// A goal is either a state (a condition on the cluster) or a fact (a value to see, or an effect to
/// cause).
///
/// **Invariants**
/// 1. A fact counts if it was shown or caused while its step was open. A value counts only if it
///    came from the cluster, and not from what the learner typed.
/// 2. A command counts for only one step. A command that reached no goal of the open step may
///    count for a later step (`Backlog`). In `a; b`, the two commands count separately.
/// 3. A step that is judged by a script (`OutcomeCheck`) is checked only on `check`.
/// 4. In `a; b`, the command `a` is judged against the cluster as it was before `b` wrote to it.
///    If the step was done at that point, `b` counts for the next step.
/// 5. Steps are finished in order, but a step with `after:` may be finished early (`EarlySteps`).
/// 6. A test runs on a copy of the cluster, and only when its step's other goals are reached.
package struct Scorecard {
    package let lab: Lab
    /// The index of the open step; the number of steps once the lab is done.
    package private(set) var stepIndex = 0
    /// The open step's unreached goals that require seeing a value or causing an effect.
    package var openFacts: [Fact] { sheet.open }
    /// Whether the last command showed an expected text only because the learner had typed that
    /// text, as with `echo`.
    package var wasTyped: Bool { sheet.wasTyped }
    private var sheet = FactSheet(of: nil)
    private var watch = GuardWatch([])
    /// The learner's last command, if that command has reached no goal of the open step.
    private var unusedExecution: CommandExecution?
    private var typed: TypedText
    private var backlog = Backlog()
    private var earlySteps = EarlySteps()
    /// The indices of the steps that have ended although their goals were not reached.
    private var givenUp: Set<Int> = []
    /// For each unfinished step, the result in which the most goals were reached. In a tie, the latest result wins.
    /// Feedback uses this result, because work on a later step may overwrite what the learner had done correctly.
    private var closestAttempts: [Int: OpenGoals] = [:]
    /// The rest of a command line such as `a; b`, if the open step was already done after `a`.
    private var midLine: MidLine?
    /// The latest commands that have written a file, set a variable or started a watch.
    private var lastingExecutions: [CommandExecution] = []
    /// Why the open step was not done when the learner last typed `check`. Set only for a step that
    /// is judged by a script.
    private var failedCheck: OutcomeCheck.Failure?
    /// The goals that were reached at the learner's last `check`, if the open step gives partial
    /// credit.
    package private(set) var marks: OutcomeCheck.Marks?
    /// Why the open step's set-up script has failed. After such a failure, the learner cannot
    /// finish the step.
    package private(set) var failedSetUp: String?
    /// The results of the steps' set-up scripts since the last call of `takeOpeningLines`.
    private var openings: [Opening] = []
    /// The unprinted messages about where an output showed an expected value, keyed by the index of
    /// the finished step.
    private var foundValues: [Int: [FoundValue]] = [:]
    private let asksForAnswers: Bool

    /// The commands of a line such as `a; b; c` that have not been judged yet.
    private struct MidLine {
        var rest: ArraySlice<CommandExecution>
        /// The text that the learner had typed before the commands in `rest`.
        var typed: TypedText

        /// Returns the cluster's state just before the first object write by a command in `rest`;
        /// nil if those commands wrote no object.
        func cluster(in view: any ClusterView) -> (any ClusterView)? {
            rest.flatMap(\.record.writes).min().flatMap(view.before)
        }
    }

    /// - Parameter asksForAnswers: If true, as at the prompt, a value in an output longer than a
    ///   screen counts only after the learner states it with `answer`. If false, the value counts
    ///   at once.
    package init(_ lab: Lab, asksForAnswers: Bool = false) {
        self.lab = lab
        self.asksForAnswers = asksForAnswers
        typed = TypedText(files: lab.files.values)
        openStep()
    }

    /// Returns a scorecard that tracks only the step at `index`. The new scorecard gets a copy of
    /// the text that the learner has typed so far.
    func scorecard(forStepAt index: Int) -> Scorecard {
        var single = lab
        single.blocks = [.step(lab.steps[index])]
        var scorecard = Scorecard(single, asksForAnswers: asksForAnswers)
        scorecard.typed = typed
        return scorecard
    }

    package var step: Lab.Step? { lab.step(at: stepIndex) }

    /// Whether the open step needs no further output or effect, so that only conditions on the
    /// cluster can still be unmet.
    package var onlyStatesAreLeft: Bool { step != nil && openFacts.isEmpty }

    /// The indices of the steps that were finished while an earlier step was open, in the order in
    /// which they were finished.
    package var finishedEarly: [Int] { earlySteps.finished }

    /// The indices of the steps whose goals the learner has reached, in the lab's order.
    package var reachedSteps: [Int] {
        Set(0..<stepIndex).subtracting(givenUp).union(finishedEarly).sorted()
    }

    /// The steps that may become done without a further command, because they only wait for the
    /// cluster. The list may include the open step and later steps.
    package var awaitedSteps: [Lab.Step] {
        guard let step, onlyStatesAreLeft, failedSetUp == nil, !step.isJudgedOnRequest else {
            return earlySteps.awaited
        }
        return [step] + earlySteps.awaited
    }

    // MARK: - Commands

    /// How a command has advanced the open step.
    package enum Outcome {
        case nothing
        /// The command has shown a required value or caused a required effect, but the step needs
        /// more of these.
        case fact
        case lastFact
    }

    /// Checks a finished command against the open step. `written` is the text that the learner has
    /// saved in files since the previous command.
    ///
    /// If `command` is nil, `result` has the output and effects of background jobs.
    @discardableResult
    package mutating func observe(
        _ command: Transcript.Command?, _ result: ConsoleResult, written: [String] = [],
        in view: any ClusterView
    ) -> Outcome {
        sheet.wasTyped = false
        unusedExecution = nil
        // Ignore an editor's output, because the learner has written that text.
        let output = command?.isEditor == false ? result.output.droppingEmptyEnd : []
        let execution = CommandExecution(
            input: command?.input ?? [], output: output, record: result.record)
        defer { typed.add(execution.input, execution.record, written: written) }
        guard let step else { return .nothing }
        var line = midLine.take() ?? MidLine(rest: [], typed: typed)
        line.rest += execution.commands
        // Normally, judge the output of background jobs after the command, because the command's
        // record has the jobs' latest effects. If the command has changed the cluster, judge the
        // jobs' output first, because that output describes the cluster before the change.
        let jobs = execution.showing(result.outputOfJobs)
        let isChange =
            !jobs.isEmpty && command?.isOwn != true && execution.record.mayHaveChangedCluster
        let jobsCount: Bool
        let lineCounts: Bool
        if isChange {
            jobsCount = sheet.see(jobs, typed: typed, in: line.cluster(in: view) ?? view)
            lineCounts = observeLine(line, for: step, in: view)
        } else {
            lineCounts = observeLine(line, for: step, in: view)
            jobsCount = sheet.see(jobs, typed: typed, in: view)
        }
        if jobsCount || lineCounts { return openFacts.isEmpty ? .lastFact : .fact }
        unusedExecution = execution
        earlySteps.observe(command, result, written: written, in: view)
        return .nothing
    }

    /// Judges the commands of `line` one by one, until `step` is done. Returns whether one of the
    /// commands has reached a goal.
    @discardableResult
    private mutating func observeLine(_ line: MidLine, for step: Lab.Step, in view: any ClusterView)
        -> Bool
    {
        var line = line
        var counts = false
        while !waitsForNextStep(line, in: view), let command = line.rest.popFirst() {
            let then = line.cluster(in: view) ?? view
            watch.see(command, in: then)
            let hasReachedFact = observeCommand(command, for: step, typed: line.typed, in: then)
            if hasReachedFact { counts = true }
            if !line.rest.isEmpty, !command.record.runs.isEmpty {
                line.typed.add(command.input, command.record, written: [])
            }
        }
        if !line.rest.isEmpty { midLine = line }
        return counts
    }

    /// Whether the next command of `line` belongs to the next step. That is the case if the command
    /// writes an object, and the open step was already done before the command.
    private func waitsForNextStep(_ line: MidLine, in view: any ClusterView) -> Bool {
        guard let step, openFacts.isEmpty,
            line.rest.first?.record.writes.isEmpty == false, step.states.allSatisfy(\.isInHistory),
            // Return false if the next step has a set-up script. That script runs only after the
            // whole line, so its step cannot begin in the middle of the line.
            lab.step(at: stepIndex + 1)?.setUp == nil, let then = line.cluster(in: view)
        else { return false }
        return openGoals(Texts(.english), in: then)?.isComplete == true
    }

    /// Returns whether `execution` has shown or caused a fact that the open step needs. Also
    /// updates `backlog`, which keeps unused commands and shell settings for later steps.
    private mutating func observeCommand(
        _ execution: CommandExecution, for step: Lab.Step, typed: TypedText,
        in view: any ClusterView
    ) -> Bool {
        let waitsForStates = openFacts.isEmpty
        let counts = sheet.see(execution, typed: typed, in: view)
        if execution.hasSaved || execution.isLasting {
            lastingExecutions = (lastingExecutions + [execution]).suffix(Backlog.mostExecutions)
        }
        // Drop the stored commands if this command may have made a change that the step asks for.
        // Their output is then out of date.
        let isWork = execution.record.mayHaveChangedCluster && (counts || step.hasStatesToReach)
        if isWork { backlog.outdate(by: execution) }
        // Keep an unused command for later steps. A command that may have made a change for the
        // open step is kept only in two cases: the step needs no more facts, or the command has a
        // lasting effect, such as a watch.
        if !counts, !isWork || waitsForStates || execution.isLasting { backlog.add(execution) }
        // If the command has reached a goal, keep only its shell settings, such as exported variables.
        if counts, let settings = execution.settings { backlog.add(settings) }
        return counts
    }

    /// Checks the text that the learner has typed after `answer`. Returns whether that text has
    /// reached an open goal.
    package mutating func observe(answer: String, in view: any ClusterView) -> Bool {
        sheet.observe(answer: answer, in: view)
    }

    /// Whether `answer` equals the expected value of an open goal, even if no command has returned
    /// that value yet.
    package func isValueOfGoal(_ answer: String, in view: any ClusterView) -> Bool {
        sheet.isOpenValue(answer, in: view)
    }

    /// Whether an open goal asks for a value that the learner may type with `answer`.
    package var takesAnswer: Bool { openFacts.contains { !$0.values.isEmpty } }

    /// Whether a command has already returned the value that an open goal asks for. If so, `check`
    /// suggests that the learner type `answer`.
    package var offersAnswer: Bool { sheet.offersAnswer }

    /// The expected values that have appeared only in an output longer than a screen, and that the
    /// learner must still type with `answer`.
    package func valuesInLongOutput(in view: any ClusterView) -> [String] {
        sheet.valuesInLongOutput(in: view)
    }

    /// Removes and returns the messages for the step at the index `place`. Each message says where
    /// an output showed an expected value.
    package mutating func takeFoundValues(ofStep place: Int) -> [FoundValue] {
        place == stepIndex
            ? exchange(&sheet.foundValues, with: []) : foundValues.removeValue(forKey: place) ?? []
    }

    /// Whether the learner's last command reached no goal of the open step but seems to belong to a
    /// later step.
    ///
    /// There are two such cases. Either the command reaches all goals of a later step, or the
    /// command writes an object and uses a name that appears only in a later task.
    package func seemsAhead(in view: any ClusterView) -> Bool {
        guard let execution = unusedExecution, let step, !step.isJudgedOnRequest,
            !openFacts.contains(where: sheet.hasNearMiss)
        else {
            return false
        }
        let later = lab.steps.dropFirst(stepIndex + 1)
        if !execution.record.writes.isEmpty {
            let shownTexts = (0...stepIndex).flatMap {
                [lab.prose(before: $0), lab.step(at: $0)?.task ?? ""]
            }
            let newNames = later.flatMap(\.namesInTask).filter { name in
                !shownTexts.contains { Fact.shows($0, [name]) }
            }
            if newNames.contains(where: { name in
                execution.input.contains { Fact.shows($0, [name]) }
            }) {
                return true
            }
        }
        return !openFacts.isEmpty
            && later.contains { step in
                var sheet = FactSheet(of: step)
                return !step.hasStatesToReach && sheet.see(execution, typed: typed, in: view)
                    && sheet.open.isEmpty
            }
    }

    /// Returns the advice from each of the open step's `blocked` lines whose condition holds now. A
    /// `blocked` line describes a cluster state that makes the step impossible.
    package func obstacles(in view: any ClusterView) -> [String] {
        step?.obstacles.filter { $0.condition?.fits(view.holds) == true }.map(\.text) ?? []
    }

    /// Whether `check` can tell the learner a specific reason why the open step is not done, such
    /// as a missing object or a command that almost matched.
    package func knowsCause(in view: any ClusterView) -> Bool {
        guard let goals = openGoals(Texts(.english), in: view) else { return true }
        return goals.hasUnmetState || !goals.checklist.brokenGuards.isEmpty
            || !obstacles(in: view).isEmpty
            || openFacts.contains {
                sheet.hasNearMiss(of: $0) || $0.references.contains { view.value(of: $0) == nil }
            }
    }

    // MARK: - Steps

    /// The hunts that `check` must run for the open step.
    package var requiredHunts: RequiredHunts? { failedSetUp == nil ? step?.requiredHunts : nil }

    /// Which of the open step's goals are reached; nil once the lab is done.
    package func openGoals(_ texts: Texts, in view: any ClusterView) -> OpenGoals? {
        let view = midLine?.cluster(in: view) ?? view
        return step.map { step in
            if let failedSetUp { return OpenGoals(waitingWith: [texts.failedSetUp(failedSetUp)]) }
            if step.isJudgedOnRequest {
                return OpenGoals(
                    waitingWith: failedCheck?.lines
                        ?? (lab.course?.kind == .scenario ? [] : [texts.typeCheck]),
                    rules: failedCheck?.rules)
            }
            func gap(of goal: Goal, held: [StateCondition]) -> Checklist.Gap? {
                switch goal.rule {
                case .fact(let fact): sheet.shortfall(of: fact, held: held, in: view).gap(texts)
                case .watch(let watched): watch.breach(of: watched, in: view, texts)
                case .state: nil
                }
            }
            return OpenGoals(
                step, facts: openFacts, allFacts: step.facts.count,
                prefersAdvice: lab.hasDerivedGoals, gap: gap, in: view, texts)
        }
    }

    /// Returns which goals of the later step at `index` are reached; nil unless that step can be
    /// finished early now.
    private func openGoals(ofStepAt index: Int, _ texts: Texts, in view: any ClusterView)
        -> OpenGoals?
    {
        earlySteps.scorecard(ofStepAt: index)?.openGoals(texts, in: view)
    }

    /// Whether the open step, or a later step that may be finished early, has reached all its
    /// goals. If so, `settle` would finish that step.
    package func hasReachedStep(in view: any ClusterView) -> Bool {
        isStepReached(in: view) || earlySteps.hasReachedStep(after: reachedSteps, of: lab, in: view)
    }

    /// Whether all goals of the open step are reached. This is cheaper than `openGoals`, because
    /// the check stops at the first unmet condition.
    ///
    /// - Parameter skipsTests: If true, the `otherwise:` conditions replace the goals that depend on earlier steps.
    func isStepReached(skipsTests: Bool = false, in view: any ClusterView) -> Bool {
        guard let step, openFacts.isEmpty, failedSetUp == nil, !step.isJudgedOnRequest else {
            return false
        }
        let view = midLine?.cluster(in: view) ?? view
        let states =
            skipsTests
            ? step.states.filter { !$0.dependsOnEarlierWork } + step.substitutes : step.states
        return states.allSatisfy { view.holds($0) == .holds }
            && step.guards.allSatisfy { watch.breach(of: $0, in: view, Texts(.english)) == nil }
    }

    /// Finishes the open step if all its goals are reached, and repeats that for the following
    /// steps.
    ///
    /// - Parameter isAsked: Whether the learner has typed `check`.
    /// - Parameter hunt: The verdict of ``requiredHunts``, which the caller has played for `check`.
    /// - Returns: The goals of the step that stays open; nil if the lab is done.
    @discardableResult
    package mutating func settle(
        _ texts: Texts, in view: any ClusterView, isAsked: Bool = false, hunt: HuntVerdict? = nil
    )
        -> OpenGoals?
    {
        if isAsked, failedSetUp == nil, let step, step.isJudgedOnRequest {
            let outcomeCheck = OutcomeCheck(step, texts, hunt: hunt)
            if step.givesPartialCredit {
                let marks = outcomeCheck.marks(in: view)
                self.marks = marks
                failedCheck = marks.failure(texts)
            } else {
                failedCheck = outcomeCheck.verdict(in: view)
            }
            if failedCheck == nil {
                if let hunt {
                    sheet.foundValues.append(
                        .survivedHunt(hunt.lines.map { $0.text(in: texts.language) }))
                }
                finishStep(in: view)
            }
        }
        while let goals = openGoals(texts, in: view) {
            guard
                goals.isComplete || finishedEarly.contains(stepIndex)
                    || step?.dependsOnStep(besides: reachedSteps, of: lab) == true
                        && isStepReached(skipsTests: true, in: view)
            else {
                while earlySteps.finishNext(after: reachedSteps, of: lab, in: view) {
                    admitEarlySteps(in: view)
                }
                earlySteps.catchUpOnTests(after: reachedSteps, of: lab, in: view)
                noteAttempts(goals, texts, in: view)
                return goals
            }
            finishStep(in: view)
        }
        return nil
    }

    /// The indices of the finished steps whose tests have not passed yet.
    var untestedSteps: Set<Int> { earlySteps.untested }

    /// Updates `closestAttempts`. `goals` is the current result of the open step.
    private mutating func noteAttempts(_ goals: OpenGoals, _ texts: Texts, in view: any ClusterView)
    {
        let steps = lab.steps
        guard steps.contains(where: { $0.prerequisites != nil }) else { return }
        for index in stepIndex..<steps.count where steps[index].hasStatesToReach {
            guard
                let now = index == stepIndex ? goals : openGoals(ofStepAt: index, texts, in: view),
                now.reached >= closestAttempts[index]?.reached ?? 0
            else { continue }
            closestAttempts[index] = now
        }
    }

    /// Returns the feedback on the unfinished step at `index`; nil if the step cannot be judged yet.
    package func feedback(onStepAt index: Int, _ texts: Texts, in view: any ClusterView) -> String?
    {
        if index == stepIndex, let gap = marks?.firstGap(texts) { return gap }
        let now =
            index == stepIndex
            ? openGoals(texts, in: view) : openGoals(ofStepAt: index, texts, in: view)
        let closest = closestAttempts[index].flatMap { $0.reached > now?.reached ?? 0 ? $0 : nil }
        return (closest ?? now)?.sentences.first
    }

    /// Ends the open step although its goals are not reached, and opens the next step.
    package mutating func giveUpStep(in view: any ClusterView) {
        givenUp.insert(stepIndex)
        finishStep(in: view)
    }

    /// Ends the open step, and opens the next step.
    package mutating func finishStep(in view: any ClusterView) {
        guard step != nil else { return }
        let line = midLine.take()
        openNextStep(typed: line?.typed ?? typed, in: line?.cluster(in: view) ?? view)
        if let line, let step { observeLine(line, for: step, in: view) }
    }

    private mutating func openNextStep(typed: TypedText, in view: any ClusterView) {
        foundValues[stepIndex] = sheet.foundValues.filter { $0 != .inLongOutput }
        stepIndex += 1
        openStep()
        setUp(in: view)
        if let early = earlySteps.remove(stepAt: stepIndex) {
            self.sheet = early.sheet
            watch = early.watch
        }
        var sheet = sheet
        if let step {
            // Drop the stored commands if the step has a set-up script. The script changes the
            // cluster, so their output is out of date.
            if step.setUp != nil { backlog.outdate() }
            for execution in lastingExecutions { sheet.recall(execution, in: view) }
            backlog.offer(toStepWithStates: step.hasStatesToReach) {
                sheet.see($0, typed: typed, in: view)
            }
        }
        sheet.forgetRemarks()
        self.sheet = sheet
        unusedExecution = nil
    }

    /// Runs the open step's set-up script. Callers need this only for the first step, because
    /// `finishStep` runs the script of every later step.
    package mutating func setUp(in view: any ClusterView) {
        openings.append(lab.setUp(stepAt: stepIndex, in: view))
        failedSetUp = openings.last?.failure
        watch.begin(in: view)
        admitEarlySteps(in: view)
    }

    private mutating func admitEarlySteps(in view: any ClusterView) {
        let main = self
        earlySteps.admit(behind: main, in: view)
    }

    /// Returns the messages for the learner from the set-up scripts that have run since the last
    /// call.
    package mutating func takeOpeningLines(_ texts: Texts) -> [String] {
        exchange(&openings, with: []).flatMap { $0.lines(texts) }
    }

    private mutating func openStep() {
        sheet = FactSheet(of: step, asksForAnswers: asksForAnswers)
        watch = GuardWatch(step?.guards ?? [])
        failedCheck = nil
        marks = nil
    }
}
