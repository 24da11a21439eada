package import Labs
package import Session

/// The methods that display the open lab, with the help of a `StepPresenter`.
extension LabProgress {
    /// The index and the phase of the step on the screen. While the result of a finished step is
    /// displayed, the index is that of the finished step, although the next step is already open.
    package var shown: (place: Int, phase: StepPhase) {
        presenter.map { ($0.place, $0.phase) } ?? (0, .work)
    }

    /// Lets `body` advance the presenter, and returns the resulting events.
    func present(
        _ texts: Texts, _ body: (inout StepPresenter, StepPresenter.Context) -> [TutorEvent]
    )
        -> [TutorEvent]
    {
        guard var presenter, let lab else { return [] }
        presenter.waits = waits
        presenter.hasFilms = texts.isBesideLesson && lab.drill == nil
        defer { self.presenter = presenter }
        let context = StepPresenter.Context(
            question: { self.quiz.questions.text(before: $0, texts) },
            ending: { self.ending(of: lab) })
        return body(&presenter, context)
    }

    /// Continues a paused lesson as far as `advance` allows. Returns no events if the lesson is not
    /// paused, or stays paused.
    package func goOn(_ advance: StepPresenter.Advance?, _ texts: Texts) -> [TutorEvent] {
        guard let advance, case let events = present(texts, { $0.goOn(advance, $1) }),
            !events.isEmpty
        else { return [] }
        return events + goalNews(texts)
    }

    /// Continues a paused lesson after the learner has typed `answer`, unless the question on the
    /// screen is still unanswered.
    func goOnAfterAnswer(_ texts: Texts) -> [TutorEvent] {
        let (place, phase) = shown
        let isSettled = phase == .predict && quiz.questions.text(before: place, texts).isEmpty
        return goOn(isSettled || phase == .see ? .nextPhase : nil, texts)
    }

    /// Returns the changes in the open step's goals since they were last reported.
    func goalNews(_ texts: Texts) -> [TutorEvent] {
        guard let goals = lastGoals else { return [] }
        return present(texts) { presenter, _ in presenter.news(of: goals) }
    }

    /// Returns the events that open a lab: the title, the introduction, and the beginning of the
    /// first step.
    package func introduction(_ texts: Texts) -> [TutorEvent] {
        guard let lab else { return [] }
        return [.labOpened(lab, step: nil)] + .lesson(lab.introduction)
            + present(texts) { $0.open(0, $1) }
    }

    /// Shows the open step again, together with the goals that the learner has reached.
    ///
    /// - Parameter hasJustCome: Whether the learner has just returned to the lab. The lesson pauses
    ///   at the step's question only if this is true.
    package func task(_ texts: Texts, in view: any ClusterView, hasJustCome: Bool = false)
        -> [TutorEvent]
    {
        guard let lab else { return [] }
        guard step != nil else { return [ending(of: lab)] }
        review(texts, in: view)
        let opening = present(texts) { presenter, context in
            presenter.waits = presenter.waits && hasJustCome
            return presenter.open(stepIndex, context)
        }
        return [.labOpened(lab, step: stepIndex)] + .lesson(stepIndex == 0 ? lab.introduction : "")
            + opening + goalNews(texts)
    }
}
