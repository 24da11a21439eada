import Encoding
package import Evidence
import Phrases
package import Scenes
package import Labs
package import Session
package import Simulation
import Transcript

/// The lab that is open in a session, and the learner's progress in that lab. The methods return
/// events that describe what to show to the learner.
///
/// A `Scorecard` decides when a step is done. `StepPresenter`, `LabQuiz`, `StepHints`, `HelpLog`,
/// `ReceiptLedger` and `CommandAdvice` do the remaining work.
package final class LabProgress: Sendable {
    private struct State {
        var scorecard: Scorecard?
        let help: HelpLog
        let ledger: ReceiptLedger
        var quiz: LabQuiz
        var hints = StepHints()
        /// The progress in the lab's optional steps. Nil until the learner types `optional`.
        var optional: LabProgress?
        var requests: [PromptRequest] = []
        var presenter: StepPresenter?
        var waits = false
        /// How many goals of the open step were met at the last check. Nil if the step has not been
        /// checked yet.
        var reached: Int? = 0
        /// The number of goals before the first unmet goal. This number selects the next hint.
        /// `review(_:in:)` does not update the number, because a replay must give the same hints.
        var reachedInOrder = 0
        /// Whether the learner has already been told, during this step, that a command seems to
        /// belong to a later step.
        var hasSaidStillOpen = false
        var entryInstant = SimulatedInstant(secondsSinceEpoch: 0)
        /// The result of the most recent check of the open step's goals.
        var goals: OpenGoals?
        var clues = ClueLog(nil)
        var lapses: [Lapse] = []
    }
    private let simulation: Simulation
    private let state: Confined<State>

    private var help: HelpLog { state.value.help }
    private var ledger: ReceiptLedger { state.value.ledger }
    package var quiz: LabQuiz { state.value.quiz }

    /// - Parameter spent: The hints, solutions and answers that the learner has already used, as
    ///   keys of `UsedHelp`.
    package init(_ simulation: Simulation, spent: [String] = []) {
        self.simulation = simulation
        let help = HelpLog(keys: spent)
        let ledger = ReceiptLedger()
        let quiz = LabQuiz(of: nil, help: help, ledger: ledger)
        state = Confined(simulation, State(help: help, ledger: ledger, quiz: quiz))
    }

    var scorecard: Scorecard? { state.value.scorecard }
    package var lab: Lab? { state.value.scorecard?.lab }
    package var step: Lab.Step? { state.value.scorecard?.step }
    /// The index of the open step, or the number of steps once all are done.
    package var stepIndex: Int { state.value.scorecard?.stepIndex ?? 0 }
    /// Whether the open step cannot be done, because the script that prepares the cluster for the
    /// step has failed.
    package var hasFailedSetUp: Bool { state.value.scorecard?.failedSetUp != nil }
    /// The progress that was made in this session.
    package var book: ProgressBook { ledger.book }
    /// The hints, solutions and answers that the learner has used, as sorted keys of `UsedHelp`.
    package var usedHelp: [String] {
        get { help.keys.sorted() }
        set {
            help.keys = Set(newValue)
            quiz.takeOverResults()
        }
    }

    /// The simulated time of the recorded input that is being processed.
    var entryInstant: SimulatedInstant {
        get { state.value.entryInstant }
        set { state.value.entryInstant = newValue }
    }

    /// Returns a `Receipt` for each finished step of `lab`, in the order in which the steps were
    /// finished. A step is omitted while one of its lasting goals does not hold.
    package func receipts(of lab: Lab) -> [Receipt] {
        let undone =
            lapses.isEmpty || self.lab?.name != lab.name
            ? [] : lapses.map { lab.steps[$0.step].name }
        return ledger.receipts(of: lab).filter { !undone.contains($0.step) }
    }

    /// The finished steps of the open lab whose lasting goals do not hold.
    var lapses: [Lapse] {
        get { state.value.lapses }
        set { state.value.lapses = newValue }
    }

    /// The points that the open lab has earned in this attempt.
    package var points: Int { lab.map { receipts(of: $0).earned(in: $0) } ?? 0 }

    /// Opens `lab`, and runs the set-up script of the first step.
    @discardableResult
    package func open(
        _ lab: Lab, _ texts: Texts = Texts(.english), asksForAnswers: Bool = true,
        in view: any ClusterView
    ) -> [TutorEvent] {
        var scorecard = Scorecard(lab, asksForAnswers: asksForAnswers)
        scorecard.setUp(in: view)
        let lines = scorecard.takeOpeningLines(texts)
        // Discard the receipts of steps that were finished during the prelude, a recorded session
        // that prepares the cluster for the lab.
        if lab.prelude != nil { ledger.clear() }
        state.value.clues = ClueLog(lab.step(at: 0))
        state.value.scorecard = scorecard
        state.value.goals = nil
        state.value.optional = nil
        lapses = []
        state.value.quiz = LabQuiz(of: lab, help: help, ledger: ledger)
        quiz.ask(before: 0, in: view)
        state.value.hints = StepHints()
        state.value.reached = 0
        state.value.reachedInOrder = 0
        state.value.hasSaidStillOpen = false
        presenter = StepPresenter(lab)
        // Start the presenter here, because a replay does not call `introduction`.
        _ = present(texts) { $0.open(0, $1) }
        return .of(TutorEvent.notes, lines)
    }

    /// The clues to the open step's fault that the learner has seen, and the command that showed
    /// each clue.
    package var clues: ClueLog {
        get { state.value.clues }
        set { state.value.clues = newValue }
    }

    /// Whether the open step has clues for the learner to find. In such a step, the diagnostic
    /// commands `why` and `draw` count as hints.
    package var hasClues: Bool { step?.clues.isEmpty == false }

    /// Counts the use of a diagnostic command, such as `why`, as a hint of the open step. Returns
    /// the new key of `UsedHelp`, or nil if the command was already counted or is not treated as a
    /// hint in this step.
    package func use(_ insight: UsedHelp.Insight) -> String? {
        guard let lab, let step, hasClues else { return nil }
        let used = UsedHelp.insight(step: step.name, insight)
        return help.insert(used, in: lab) ? used.key(in: lab) : nil
    }

    /// Records that the learner has seen the open step's solution, so that the step earns no
    /// points.
    func useSolution() {
        guard let lab, let step else { return }
        help.insert(.solution(step.name), in: lab)
    }

    /// Whether the learner has seen the solution of `step`. If so, the step earns no points in this
    /// attempt.
    package func knowsSolution(of step: Lab.Step, in lab: Lab) -> Bool {
        help.contains(.solution(step.name), in: lab)
    }

    /// Notes for later attempts that a step's solution has been seen.
    package func noteSolutionSeen(_ step: String, of lab: String) {
        ledger.book.noteSeen(step, of: lab)
    }

    /// The progress object that receives the learner's commands. This is `self` until the learner
    /// opens the optional steps, and afterwards the progress object of those steps.
    package var active: LabProgress { state.value.optional ?? self }

    /// Opens the optional steps of a lab that is done.
    func openOptional(_ texts: Texts, in view: any ClusterView) -> [TutorEvent] {
        guard let lab else { return .note(texts.noLab) }
        guard let part = lab.optionalPart else { return .note(texts.noOptional) }
        guard step == nil else { return .note(texts.optionalLater) }
        var setUp: [TutorEvent] = []
        if state.value.optional == nil {
            let optional = LabProgress(simulation)
            optional.waits = waits
            setUp = optional.open(part, texts, in: view)
            state.value.optional = optional
        }
        return setUp + active.task(texts, in: view)
    }

    /// The diagram that the command `draw` currently shows if it is typed without arguments.
    package var scene: SceneName? { state.value.optional?.scene ?? lab?.scene(at: stepIndex) }

    // MARK: - Questions

    /// How many of the open lab's questions the learner has answered correctly in this session, and
    /// how many hints the learner has taken.
    package var understanding: Understanding? {
        lab.map { lab in
            Understanding(
                understood: book.understood(in: lab), questions: lab.questions.count,
                hints: help.hintCount(in: lab))
        }
    }

    /// If the current question asks for yes or no, turns a line such as `yes` or `no` into an
    /// `answer` command. Returns nil for any other line.
    package func answerCommand(for line: String) -> String? {
        quiz.questions.isYesOrNo(line.trimmed) ? "answer " + line.trimmed : nil
    }

    /// Handles `answer TEXT`. The text is either a value that a goal asks for, or the answer to a
    /// quiz question.
    package func answer(_ typed: String, _ texts: Texts, in view: any ClusterView) -> [TutorEvent] {
        guard lab != nil else { return .note(texts.noLab) }
        var remarks: [String] = []
        if !typed.isEmpty, !typed.hasPrefix("#"), var scorecard = active.state.value.scorecard {
            if scorecard.observe(answer: typed, in: view) {
                active.state.value.scorecard = scorecard
                return active.settle(texts, in: view)
            }
            if !scorecard.offersAnswer, quiz.questions.isTooLate(typed, before: stepIndex, in: view)
            {
                return .note(texts.predictionIsLate)
            }
            // If a goal's value appeared only in a long output, Kubarium has asked the learner to
            // type that value. The text is then probably meant for the goal, not for the quiz.
            let isForGoal =
                !quiz.questions.expectsAnswer
                || !scorecard.valuesInLongOutput(in: view).isEmpty
                    && !quiz.questions.foresees(typed, in: view)
            if scorecard.takesAnswer, isForGoal { return .note(texts.notTheValue) }
            if scorecard.offersAnswer, quiz.questions.current == nil {
                remarks = [texts.notTheValue]
            } else if scorecard.offersAnswer || scorecard.isValueOfGoal(typed, in: view),
                quiz.questions.judgement(of: typed, in: view) == .unclear
            {
                remarks = [texts.notTheValueEither]
            }
        }
        return quiz.take(typed, remarks: remarks, texts, in: view)
    }

    /// The values of the open step's goals that appeared only in a long output. The learner must
    /// confirm each value with `answer`.
    package func valuesInLongOutput(in view: any ClusterView) -> [String] {
        active.state.value.scorecard?.valuesInLongOutput(in: view) ?? []
    }

    /// Replaces the open lab's questions with their translations. Later answers are judged by the
    /// new wording.
    func reword(_ questions: [LabQuestion]) { quiz.reword(questions) }

    /// Whether the learner has predicted the outcome of a step that is not finished yet.
    package var hasPrediction: Bool { quiz.questions.hasPrediction }

    /// Removes and returns the wrong answers that the learner has given since the last call.
    func takeMisses() -> [(place: Int, text: String)] { quiz.takeMisses() }

    // MARK: - Steps

    /// Checks a finished command against the open step, and then calls `settle`, which finishes
    /// each step whose goals are all met. Also ends a pause of the lesson as far as `advance`
    /// allows.
    ///
    /// - Parameter files: Returns the content of a learner's file, given its name as typed.
    package func observe(
        _ ended: EndedCommand, advance: StepPresenter.Advance?, _ texts: Texts,
        files: @escaping (String) -> String?,
        in view: any ClusterView
    ) -> [TutorEvent] {
        let command = ended.command
        let result = ended.result
        let advice = CommandAdvice(after: ended, in: state.value.scorecard, texts, files: files)
        guard var scorecard = state.value.scorecard else { return advice.withoutLab }
        if !result.record.writes.isEmpty { quiz.closePrediction(before: scorecard.stepIndex) }
        if let command, !command.isOwn, let line = command.input.first, !line.trimmed.isEmpty {
            state.value.clues.observe(line, result)
        }
        let programs = result.record.runs.compactMap(\.arguments.first)
        let counted = UsedHelp.Insight.allCases.filter {
            programs.contains($0.rawValue) && ($0 != .why || ended.hasNamedCause)
                && use($0) != nil
        }
        let foundNoCause =
            hasClues && programs.contains(UsedHelp.Insight.why.rawValue) && !ended.hasNamedCause
            && lab?.refusalOfInsight == nil
        let outcome = scorecard.observe(command, result, written: ended.written, in: view)
        state.value.scorecard = scorecard
        if outcome != .nothing { return settle(texts, in: view, advance: advance) }
        let notes =
            (scorecard.wasTyped ? [texts.typedYourself] : []) + counted.map(texts.countsAsHint)
            + (foundNoCause ? [texts.foundNoCause] : [])
        let errors = advice.explainingErrors(in: scorecard, quiz: quiz.questions)
        // If the learner forgot the word `answer`, do not show the task yet: it may reveal the answer.
        let isBareAnswer = advice.bareAnswer(to: quiz.questions) != nil
        let news = settle(texts, in: view, advance: isBareAnswer ? nil : advance)
        return errors + .of(TutorEvent.notes, notes)
            + (news.isEmpty ? reminder(after: ended, texts, in: view) : news)
    }

    /// Shows the task again if the learner has pressed Enter on an empty line. Also shows the task,
    /// at most once per step, if the last command seems to belong to a later step.
    private func reminder(after ended: EndedCommand, _ texts: Texts, in view: any ClusterView)
        -> [TutorEvent]
    {
        guard let step else { return [] }
        if ended.isEmptyLine { return waits ? [.task(step)] : [] }
        guard ended.command?.isOwn == false, !state.value.hasSaidStillOpen,
            state.value.scorecard?.seemsAhead(in: view) == true
        else { return [] }
        state.value.hasSaidStillOpen = true
        return .note(texts.stillAt(step.label)) + [.task(step)]
    }

    /// Finishes each step whose goals are all met, and records the step's points in a `Receipt`.
    ///
    /// - Parameter isAsked: Whether the learner has typed `check`.
    /// - Parameter hunt: The verdict of the hunts that were run for `check`.
    /// - Parameter givesUp: Whether to end the open step although its goals are not met.
    package func settle(
        _ texts: Texts, in view: any ClusterView, isAsked: Bool = false, hunt: HuntVerdict? = nil,
        givesUp: Bool = false
    ) -> [TutorEvent] {
        settle(texts, in: view, isAsked: isAsked, hunt: hunt, givesUp: givesUp, advance: nil)
    }

    private func settle(
        _ texts: Texts, in view: any ClusterView, isAsked: Bool = false, hunt: HuntVerdict? = nil,
        givesUp: Bool = false,
        advance: StepPresenter.Advance?
    ) -> [TutorEvent] {
        guard var scorecard = state.value.scorecard else { return [] }
        let lab = scorecard.lab
        // Let the scorecard finish steps. `first` is the index of the step that was open before.
        let first = scorecard.stepIndex
        let earlyCount = scorecard.finishedEarly.count
        if givesUp { scorecard.giveUpStep(in: view) }
        let goals = scorecard.settle(texts, in: view, isAsked: isAsked, hunt: hunt)
        let setUp = scorecard.takeOpeningLines(texts)
        let foundValues = (first...scorecard.stepIndex).map {
            scorecard.takeFoundValues(ofStep: $0)
        }
        state.value.scorecard = scorecard
        state.value.goals = goals
        state.value.reachedInOrder = goals?.checklist.reachedInOrder ?? 0
        var events: [TutorEvent] = []
        // Record the points of each step that has just ended, and show its result.
        for place in first..<scorecard.stepIndex {
            if !scorecard.finishedEarly.contains(place) { enterReceipt(forStepAt: place, of: lab) }
            events += leave(
                place, of: lab, texts, in: view, found: .of(foundValues[place - first], texts),
                isGivenUp: givesUp && place == first)
        }
        // Record the points of later steps that the learner has finished before the open step.
        var earlyNotes: [String] = []
        for place in scorecard.finishedEarly.dropFirst(earlyCount) {
            enterReceipt(forStepAt: place, of: lab)
            earlyNotes.append(texts.doneEarly(place + 1, whileOpen: scorecard.stepIndex + 1))
        }
        // After `check`, record partial credit for the open step if that raises the lab's points.
        if isAsked, let step = scorecard.step, !knowsSolution(of: step, in: lab),
            let share = scorecard.marks?.share(of: lab.points), share > points
        {
            ledger.enter(
                Receipt(
                    step: Receipt.part, points: share, isShown: false,
                    instant: entryInstant), of: lab)
        }
        events += reviewFinishedSteps(wasOver: lab.step(at: first) == nil, texts, in: view)
        if let goals { closePrediction(ifAdvancedTo: goals) }
        if let goals, first < scorecard.stepIndex {
            presenter?.noteStart(of: scorecard.stepIndex, goals)
        }
        // If a step has ended, show what follows that step. Otherwise continue a paused lesson.
        events +=
            first < scorecard.stepIndex
            ? present(texts) { $0.afterFinishing($1) } : goOn(advance, texts)
        // Quote the output lines that met goals of the open step. Do so only once the step's task
        // is on the screen.
        let quoted = shown.phase == .work ? foundValues.last ?? [] : []
        return events + .of(TutorEvent.notes, setUp + earlyNotes) + .of(quoted, texts)
            + goalNews(texts)
    }

    private func enterReceipt(forStepAt place: Int, of lab: Lab) {
        let step = lab.steps[place]
        ledger.enter(
            Receipt(
                step: step.name, points: lab.pointsOfSteps[place],
                isShown: knowsSolution(of: step, in: lab), instant: entryInstant), of: lab)
    }

    /// Closes the finished step at `place`: shows its result, resets the hints, and asks the next
    /// step's question.
    private func leave(
        _ place: Int, of lab: Lab, _ texts: Texts, in view: any ClusterView,
        found: [TutorEvent] = [], isGivenUp: Bool = false
    ) -> [TutorEvent] {
        state.value.hints = StepHints()
        state.value.reached = nil
        state.value.hasSaidStillOpen = false
        // Reveal whether the learner's prediction for this step was right.
        let verdict = quiz.reveal(after: place, texts, in: view)
        quiz.ask(before: place + 1, in: view)
        let clues = exchange(&state.value.clues, with: ClueLog(lab.step(at: place + 1)))
        let finds: [TutorEvent] = .of(TutorEvent.notes, texts.finds(in: clues))
        return present(texts) {
            $0.finish(place, isGivenUp: isGivenUp, found: found, predictionResult: verdict, $1)
        } + finds
    }

    /// Moves on to the next step, and awards nothing for the open step. Returns the scorecard as it
    /// was before the move, so that the caller can still check later commands against the skipped
    /// step.
    @discardableResult
    package func passStep(_ texts: Texts, in view: any ClusterView) -> Scorecard? {
        guard let before = state.value.scorecard, before.step != nil else { return nil }
        var scorecard = before
        scorecard.giveUpStep(in: view)
        _ = scorecard.takeOpeningLines(texts)
        state.value.scorecard = scorecard
        state.value.goals = nil
        state.value.reachedInOrder = 0
        _ = leave(before.stepIndex, of: before.lab, texts, in: view)
        _ = present(texts) { $0.afterFinishing($1) }
        return before
    }

    /// Credits the step `carried`, which the learner finished in an earlier attempt. If that step
    /// is the open step, the lab moves on to the next step.
    package func carry(_ carried: CarriedStep, _ texts: Texts, in view: any ClusterView) {
        guard let lab else { return }
        ledger.enter(Receipt(carried, at: entryInstant), of: lab)
        if step?.name == carried.name { passStep(texts, in: view) }
    }

    /// Stops accepting predictions about the open step once the learner reaches one more of the
    /// step's goals, because the learner may then have seen the outcome.
    private func closePrediction(ifAdvancedTo goals: OpenGoals) {
        if let before = exchange(&state.value.reached, with: goals.reached), goals.reached > before
        {
            quiz.closePrediction(before: stepIndex)
        }
    }

    /// Checks the open step's goals, and returns the unmet goals together with a checklist of all
    /// goals. Returns nil if no step is open.
    package func openGoals(_ texts: Texts, in view: any ClusterView) -> OpenGoals? {
        state.value.scorecard?.openGoals(texts, in: view)
    }

    /// Returns the feedback on the step at `index`, which earns no points. Returns nil if that step
    /// cannot be judged before the open step is finished.
    package func feedback(onStepAt index: Int, _ texts: Texts, in view: any ClusterView) -> String?
    {
        if let lapse = lapses.first(where: { $0.step == index }) {
            return texts.wasUndone(lapse.feedback)
        }
        return scorecard?.feedback(onStepAt: index, texts, in: view)
    }

    /// Whether `check` can tell the learner why the open step is not done.
    package func knowsCause(in view: any ClusterView) -> Bool {
        state.value.scorecard?.knowsCause(in: view) ?? true
    }

    func ending(of lab: Lab) -> TutorEvent {
        .labDone(
            lab, points: points, understanding,
            openQuestions: quiz.questions.counting.map { $0 + 1 })
    }

    /// Whether all unmet goals of the open step are conditions on the cluster, such as a ready pod.
    /// Those goals may be met without another command.
    package var waitsForStates: Bool {
        guard let scorecard = state.value.scorecard else { return false }
        return scorecard.onlyStatesAreLeft && scorecard.failedSetUp == nil
            && scorecard.step?.isJudgedOnRequest == false
    }

    /// Checks the goals again between two commands, without finishing a step. Reading from `view`
    /// must not affect the cluster, because a replay does not repeat this check.
    package func review(_ texts: Texts, in view: any ClusterView) {
        state.value.goals = openGoals(texts, in: view)
    }

    /// The learner's progress in the open step, which the web page shows beside the lab's text.
    package var standing: StepStanding {
        StepStanding(
            goals: state.value.goals, marks: state.value.scorecard?.marks,
            cards: quiz.questions.cards,
            hints: step.map(state.value.hints.texts) ?? [],
            hasSeenSolution: lab.flatMap { lab in
                step.map { knowsSolution(of: $0, in: lab) }
            } ?? false,
            shownSteps: lab.map { receipts(of: $0).filter(\.isShown).map(\.step) } ?? [],
            points: points, understood: understanding?.understood ?? 0, shown: shown)
    }

    /// The steps that may be finished just by waiting, without another command. The list can
    /// contain the open step and later steps.
    package var awaitedSteps: [Lab.Step] { scorecard?.awaitedSteps ?? [] }

    /// Whether one of the `awaitedSteps` has reached all its goals.
    package func isReached(in view: any ClusterView) -> Bool {
        scorecard?.hasReachedStep(in: view) ?? false
    }

    // MARK: - Presentation

    /// Whether the lesson pauses so that a person can read a question or a result. Pauses do not
    /// affect goals or points.
    package var waits: Bool {
        get { state.value.waits }
        set {
            state.value.waits = newValue
            state.value.optional?.waits = newValue
        }
    }

    var presenter: StepPresenter? {
        get { state.value.presenter }
        set { state.value.presenter = newValue }
    }

    /// The result of the most recent check of the open step's goals.
    var lastGoals: OpenGoals? { state.value.goals }

    // MARK: - Hints and requests

    /// Returns the next hint of the open step that fits the cluster's state. Once all hints have
    /// been given, the last hint is repeated.
    package func nextHint(_ texts: Texts, in view: any ClusterView) -> [TutorEvent] {
        guard let lab else { return .note(texts.noLab) }
        guard let step else { return .note(texts.noHint) }
        let reached = scorecard?.marks?.checklist.reachedInOrder ?? state.value.reachedInOrder
        let hints = state.value.hints
        guard let next = hints.next(of: step, reached: reached, view) else {
            return .note(texts.noHint)
        }
        state.value.hints.given.insert(next)
        help.insert(.hint(step: step.name, next), in: lab)
        return [.hint(step.hints[next].text, isMarkdown: step.checker != nil)]
    }

    /// Queues a prompt word, such as `hint`, that a shell has run as a program. The tutor answers
    /// the request when the whole command line has finished.
    package func request(_ request: PromptRequest) { state.value.requests.append(request) }

    package var hasRequests: Bool { !state.value.requests.isEmpty }

    package func takeRequests() -> [PromptRequest] {
        defer { state.value.requests = [] }
        return state.value.requests
    }
}
