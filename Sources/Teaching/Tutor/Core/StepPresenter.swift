import Labs

/// The part of a step that the learner currently sees.
package enum StepPhase: String, Sendable {
    /// The step's question is shown, but not yet its task.
    case predict
    /// The task is shown.
    case work
    /// The step is done, and its explanation is shown, but not yet the next step.
    case see
}

/// Shows a lab one phase at a time, and remembers how much has been shown.
///
/// ```
///           answer, Enter,         the goals           Enter, or
///           or any command        are reached         any command
///  predict ───────────────▶ work ────────────▶ see ──────────────▶ predict of the next step
/// ```
/// **Invariants**
/// 1. Only the presentation pauses. A command is checked against the scorecard's open step even
///    before that step is shown.
/// 2. No text is skipped. If a step is finished before it was shown, its text is shown at that moment.
/// 3. A reached goal is reported once, and only after the step's task has been shown. A guard (a
///    condition that must stay true) is reported whenever it breaks or is repaired.
package struct StepPresenter {
    /// How far a paused lesson continues after an input.
    package enum Advance {
        /// Continues only if the lesson is paused at the question that follows the last step. The
        /// end of the lab is then shown.
        case end
        case nextPhase
        /// Moves on until the open step's task is shown.
        case task
    }

    /// What the presenter needs to know about the learner's progress.
    package struct Context {
        /// Returns the lines of the unanswered question that precedes the step with the given
        /// index. Returns an empty array if no question is pending there.
        package let question: (Int) -> [String]
        /// The event that ends the lab.
        let ending: () -> TutorEvent
    }

    /// Whether the lesson pauses between phases. False when a script supplies the input, and during
    /// grading.
    package var waits = false
    /// Whether the web page plays an animation of each step's last command. If so, the lesson
    /// leaves time for the animation: it also pauses after a step that has no explanation, and
    /// after the last step.
    var hasFilms = false
    /// The index of the step on the screen, or the number of steps at the lab's end.
    package private(set) var place = 0
    package private(set) var phase = StepPhase.work
    private let lab: Lab
    private let stepCount: Int
    /// The open step's checklist at the time of the last report. `reportedGoals` holds the indices
    /// of the goals that have been reported so far.
    private var lastChecklist = Checklist(nil)
    private var reportedGoals: Set<Int> = []
    /// The indices of the cluster-state goals that have been met continuously since the step
    /// opened. These goals are not announced as newly reached.
    private var heldGoals: Set<Int> = []

    init(_ lab: Lab) {
        self.lab = lab
        stepCount = lab.steps.count
    }

    /// Shows the step at `place` from its beginning. If `place` is past the last step, shows the
    /// closing question and the end of the lab.
    mutating func open(_ place: Int, _ context: Context) -> [TutorEvent] {
        let question = context.question(place)
        let opening = begin(place) + .of(TutorEvent.asked, question)
        return waits && !question.isEmpty ? opening + [.pause(.predict)] : opening + work(context)
    }

    /// Continues a paused lesson as far as `advance` allows. Returns no events if the lesson is not
    /// paused, or stays paused.
    package mutating func goOn(_ advance: Advance, _ context: Context) -> [TutorEvent] {
        switch (phase, advance) {
        case (.work, _): []
        case (.predict, .end): place == stepCount ? work(context) : []
        case (.predict, _): work(context)
        case (.see, .end): []
        case (.see, .nextPhase): open(place + 1, context)
        case (.see, .task): open(place + 1, context).filter { !$0.isPause } + goOn(.task, context)
        }
    }

    /// Announces that the step at `place` is done, and shows the step's result.
    ///
    /// - Parameter found: The events that quote the output lines which met goals.
    /// - Parameter predictionResult: The events that say whether the prediction was right.
    mutating func finish(
        _ place: Int, isGivenUp: Bool, found: [TutorEvent], predictionResult: [TutorEvent],
        _ context: Context
    )
        -> [TutorEvent]
    {
        guard let step = lab.step(at: place) else { return [] }
        var events = self.place < place ? begin(place) : []
        if phase == .predict { events += work(context) }
        let goals = Checklist(step).items.enumerated()
            .filter { !isGivenUp && !$1.isGuard && !reportedGoals.contains($0) }.map(\.element.name)
        let scene = step.scene.map { [TutorEvent.scene($0)] } ?? []
        let result = scene + predictionResult + .lesson(step.explanation)
        // Do not pause if there is no result to read, or if this was the last step.
        let isRead = !result.isEmpty && place + 1 < stepCount
        let isWatched = hasFilms && !step.isJudgedOnRequest
        phase = waits && (isRead || isWatched) ? .see : .work
        heldGoals = []
        return events + found + [.stepDone(place, of: lab, goals: goals)] + result
    }

    /// Returns what follows after an input has finished one or more steps: a pause, or the next step.
    mutating func afterFinishing(_ context: Context) -> [TutorEvent] {
        phase == .see ? [.pause(.see)] : open(place + 1, context)
    }

    /// Remembers which cluster-state goals are already met when the step at `place` opens.
    mutating func noteStart(of place: Int, _ goals: OpenGoals) {
        let listed = lab.step(at: place)?.goals.filter(\.isListed) ?? []
        let isHeld = zip(listed, goals.checklist.items).map { goal, item in
            goal.state != nil && item.isMet
        }
        heldGoals = Set(isHeld.indices.filter { isHeld[$0] })
    }

    /// Returns the changes in the open step's goals since they were last reported.
    mutating func news(of goals: OpenGoals) -> [TutorEvent] {
        let list = goals.checklist
        // Report nothing unless the task is shown and the checklist has items. The checklist is
        // empty if the step is evaluated only by `check`, and the last command was not `check`.
        guard phase == .work, !list.items.isEmpty else { return [] }
        heldGoals.subtract(list.items.indices.filter { !list.items[$0].isMet })
        let changed = list.items.enumerated().filter { index, item in
            item.isGuard
                ? item.isMet != lastChecklist.items[index].isMet
                : item.isMet && !reportedGoals.contains(index) && !heldGoals.contains(index)
        }
        let isSame = list.items.elementsEqual(lastChecklist.items) { $0.isMet == $1.isMet }
        reportedGoals.formUnion(changed.map(\.offset))
        lastChecklist = list
        return isSame ? [] : [.goalsChanged(changed.map(\.element))]
    }

    private mutating func begin(_ place: Int) -> [TutorEvent] {
        self.place = place
        phase = .predict
        lastChecklist = Checklist(lab.step(at: place))
        reportedGoals = []
        return (place < stepCount ? [.stepOpened(place, of: lab)] : [])
            + .lesson(lab.lead(of: place))
    }

    private mutating func work(_ context: Context) -> [TutorEvent] {
        phase = .work
        guard let step = lab.step(at: place) else {
            return [context.ending()] + .lesson(lab.summary)
                + (lab.isOptional ? [] : [.action(.endLab)])
        }
        return .lesson(step.instructions) + [.task(step)]
    }
}
