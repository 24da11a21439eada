import Simulation
import Cluster
import Drills
import Evidence
package import Labs
package import Session
import Transcript

/// Handles the prompt words: the commands that Kubarium adds to the prompt, such as `check`, `hint`
/// and `undo`.
extension TutorCore {
    /// Answers a prompt word, such as `hint`, that is part of the recording. A paused lesson first
    /// continues as far as the command needs: for example, `hint` first shows the task.
    ///
    /// - Parameter hasNews: Whether the lab has already reported progress for the same command
    ///   line.
    func respond(to request: PromptRequest, hasNews: Bool = false) -> [TutorEvent] {
        let lesson = progress.active.goOn(request.advance, texts)
        // In a paused lesson, `task` only continues the lesson, like Enter.
        if !lesson.isEmpty, request.asksForTask { return lesson }
        return lesson + dispatch(request, hasNews: hasNews || !lesson.isEmpty)
    }

    /// Decides what a prompt word such as `hint` does. All of these commands arrive here, whether
    /// or not a shell ran them.
    ///
    /// A command that a replay must repeat, such as `hint`, takes effect at once. A command that
    /// needs real files or a new cluster, such as `undo`, returns a ``PromptAction``, which only
    /// the interactive prompt performs.
    package func dispatch(_ request: PromptRequest, hasNews: Bool = false) -> [TutorEvent] {
        if let answer = refusalOrReviewReply(to: request) { return answer }
        if let refusal = refusalOnRealCluster(of: request) { return .note(refusal) }
        let arguments = request.arguments
        // If the lab refuses `solution`, `skip` opens the next task instead.
        let refusesSolution = progress.lab?.refusals[.solution] != nil
        switch (request.word, arguments.first) {
        case (.task, nil), (.lab, nil): return task(in: console)
        case (.task, "--all"): return allDemands()
        case (.check, nil): return check(hasNews: hasNews)
        case (.check, "--all"): return check(showsRules: true, hasNews: hasNews)
        case (.hint, nil), (.check, "hint"): return progress.active.nextHint(texts, in: console)
        case (.answer, let typed?): return answer(typed)
        case (.skip, nil) where refusesSolution: return .action(.openNext)
        case (.solution, nil): return refusalOfSolution() ?? solution()
        case (.skip, nil): return refusalOfSolution() ?? skip()
        case (.skip, PromptRequest.anyway) where progress.lab != nil && !refusesSolution:
            return giveUp()
        case (.optional, nil):
            defer { noteStart() }
            return progress.openOptional(texts, in: console)
        case (.images, "add"):
            return .note(ImageAddition(session.cluster.images, texts).add(arguments.dropFirst()))
        case (.images, let part): return ImageList(session.cluster.images, part: part).events(texts)
        // In a scenario whose step has a verification script, `next` works like `check`.
        case (.next, nil) where progress.step?.checker != nil && progress.lab?.prelude == nil:
            return check(hasNews: hasNews)
        case (.next, nil): return .action(.openNext)
        case (.labs, let word): return .action(.listLabs(mentioning: word))
        case (.lab, let name?): return .action(.openLab(name))
        case (.drill, _): return .action(.drill(arguments))
        case (.exam, _): return .action(.exam(arguments))
        case (.undo, nil): return .action(.undo)
        case (.reset, nil): return .action(.resetStep)
        case (.reset, "lab"): return .action(.resetLab)
        case (.reset, "cluster"): return .action(.resetCluster)
        case (.progress, _): return .action(.showProgress(arguments))
        case (.save, let file?): return .action(.saveProof(file: file))
        case (.submit, _): return .action(.submit(arguments))
        case (.help, let word): return .action(.showHelp(word))
        default: return .action(.showUsage(request.word))
        }
    }

    /// Returns why the requested command, such as `undo`, does not work on a real cluster. Returns
    /// nil if the command works there, or if the cluster is simulated.
    package func refusalOnRealCluster(of request: PromptRequest) -> String? {
        guard session.cluster.real != nil else { return nil }
        switch request.word {
        case .undo, .reset: return texts.realCannotGoBack
        case .save, .submit: return texts.realHasNoProof
        case .images: return texts.realHasOwnImages
        case .lab where !request.arguments.isEmpty: return texts.realHasOneLab
        case .next, .drill, .exam: return texts.realHasOneLab
        default: return nil
        }
    }

    /// Implements `task`, which shows the lab's title, the position in the lab, and the text of the open step.
    package func task(in view: any ClusterView, hasJustCome: Bool = false) -> [TutorEvent] {
        guard progress.lab != nil else { return .note(texts.noLab) }
        return progress.active.task(texts, in: view, hasJustCome: hasJustCome) + [
            .action(.repeatHandIn)
        ]
    }

    /// Implements `task --all`, which shows the task, its goals, and everything that must stay unchanged.
    private func allDemands() -> [TutorEvent] {
        guard let lab = progress.lab else { return .note(texts.noLab) }
        guard let step = progress.active.step else { return .note(texts.nothingOpen) }
        let items = Checklist(step).items
        let kept =
            (lab.drill?.protections(in: texts.language) ?? []) + items.filter(\.isGuard).map(\.name)
        var unlisted = step
        unlisted.listsGoals = false
        return [.task(unlisted)]
            + .of(
                TutorEvent.notes,
                texts.demands(items.filter { !$0.isGuard }.map(\.name), kept: kept))
    }

    package func check(showsRules: Bool = false, hasNews: Bool) -> [TutorEvent] {
        testResults.outdate()
        let terminal = session.terminal(session.control.terminal)
        let step = progress.stepIndex
        let checker = progress.step?.checker
        let mark = session.simulation.gaps.mark
        let last = lastTyped?.step == step ? lastTyped : nil
        let report = progress.active.report(
            texts, showsRules: showsRules, hasNews: hasNews, files: { terminal.text(ofFile: $0) },
            causes: CauseFinder(session: session, last: last, texts: texts),
            hunt: progress.active.scorecard?.requiredHunts?.verdict(at: console),
            slip: { slips(at: terminal).slip(behind: $0, of: $1, after: last) }, in: console)
        rulesOfLastCheck = report.rules
        var events = report.events
        noteStart()
        // In a scenario, the messages of a failed verification and of the next step's set-up
        // already name the features that Kubarium does not simulate. Do not report those features
        // twice.
        if checker != nil { _ = gapReporter.takeGaps() }
        guard progress.stepIndex == step else {
            guard case .script(let script)? = checker else { return events }
            let own = session.simulation.gaps.entries(since: mark).withoutRepeats.filter {
                $0.place?.file == script.file && !$0.isSlight
            }.prefix(5).map(texts.gap)
            let doubt = own.isEmpty ? [] : [texts.passedWithGap] + own
            return .of(TutorEvent.notes, doubt) + events
        }
        if progress.step?.isJudgedOnRequest == true {
            let lines = progress.standing.goals?.sentences ?? []
            events += stumble(
                .error, over: checker == nil ? Array(lines.prefix(1)) : lines, at: step)
        }
        return events + (hasNews ? [] : [.action(.repeatHandIn)])
    }

    private func answer(_ typed: String) -> [TutorEvent] {
        let step = progress.stepIndex
        let open = progress.active.stepIndex
        var events = progress.answer(typed, texts, in: console)
        if progress.active.stepIndex == open { events += progress.active.goOnAfterAnswer(texts) }
        noteStart()
        if progress.stepIndex != step { passOverSetUp() }
        return events
    }

    // MARK: - The solution

    /// Returns a refusal if the teacher withholds the solution. The session records the refusal, so
    /// that a replay also refuses, even with the teacher's own copy of the lab.
    private func refusalOfSolution() -> [TutorEvent]? {
        requestsForSolution += 1
        let question = "Is solution number \(requestsForSolution) withheld?"
        let answer = session.answers.answer(to: Array(question.utf8)) {
            session.withholdsSolutions?() == true ? Array("yes".utf8) : nil
        }
        return answer == nil ? nil : .note(texts.solutionIsWithheld)
    }

    /// Implements `solution`, which shows the commands that solve the open step from its start.
    private func solution() -> [TutorEvent] {
        withSolution { step, commands, points in
            guard !commands.isEmpty || !step.solutionText.isEmpty else { return nil }
            let heading = texts.solution(step.label, points: points)
            if let drill = progress.lab?.drill {
                return [.notes([heading])] + drill.solutionEvents(texts)
            }
            guard step.solutionText.isEmpty else {
                return [.notes([heading]), .markdown(step.solutionText)]
            }
            let lines = commands.flatMap { command in
                var command = command
                // Omit the expected output, which has placeholders. The learner sees the real output by typing the
                // commands.
                if !command.isEditor {
                    command.output = []
                    command.exitCode = nil
                }
                return command.rendered.split(separator: "\n", omittingEmptySubsequences: false)
                    .dropLast().map { "  " + $0 }
            }
            return [.notes([heading] + lines)]
        }
    }

    private func skip() -> [TutorEvent] {
        withSolution { step, commands, points in
            commands.isEmpty && step.widerSolution.isEmpty && step.checker != .reading
                ? nil
                : [.notes([texts.skipping(step.label, points: points)]), .action(.typeSolution)]
        }
    }

    /// `skip anyway`: ends the open step without solving it, and awards no points for the step.
    private func giveUp() -> [TutorEvent] {
        let active = progress.active
        let opening = withSolution { step, _, _ in .note(texts.leftAsItIs(step.label)) }
        guard active.step != nil else { return opening }
        let events = active.settle(texts, in: console, givesUp: true)
        passOverSetUp()
        noteStart()
        return opening + events
    }

    /// Returns the events of `body`, and records that the learner has seen the open step's
    /// solution.
    ///
    /// `body` receives the step, the commands of the solution, and the points that the learner
    /// loses. If the step has no solution, `body` returns nil and nothing is recorded.
    private func withSolution(_ body: (Lab.Step, [Transcript.Command], Int?) -> [TutorEvent]?)
        -> [TutorEvent]
    {
        let active = progress.active
        guard let lab = active.lab else { return .note(texts.noLab) }
        guard let step = active.step else { return .note(texts.nothingOpen) }
        let isCarried = active.receipts(of: lab).contains { $0.step == step.name }
        let hasPoints = !lab.isOptional && step.checker != .reading && !isCarried
        let points = hasPoints ? lab.pointsOfSteps[active.stepIndex] : nil
        guard let events = body(step, Solution(lab).commands(of: step), points) else {
            return .note(texts.noSolution)
        }
        active.useSolution()
        return (lab.isOptional ? [] : [.action(.noteSolution(step.name))]) + events
    }
}

extension PromptRequest {
    /// The argument in `skip anyway`, which ends the step without typing the solution.
    package static let anyway = "anyway"

    /// Whether the request is plain `task` or `lab`.
    fileprivate var asksForTask: Bool { [.task, .lab].contains(word) && arguments.isEmpty }

    /// How far a paused lesson moves on before the request is dispatched.
    fileprivate var advance: StepPresenter.Advance? {
        switch word {
        case _ where asksForTask: .nextPhase
        case .check, .hint, .solution, .skip, .task: .task
        case .answer, .undo, .reset: nil
        default: .end
        }
    }
}
