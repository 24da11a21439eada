import Encoding
import Phrases
package import Scenes
package import Labs
package import Session
package import Simulation
package import Transcript

/// The lab that is open in a session, and how far the learner is: shared by the prompt, which
/// reports commands, and the commands `lab` and `check`, which show it.
package final class LabProgress: Sendable {
    private struct State {
        var scorecard: Scorecard?
        var quiz = Quiz([])
        /// Follows the lab's optional steps, once the learner has opened them.
        var optional: LabProgress?
        var book = ProgressBook()
        /// The keys of what is `Spent`.
        var spent: Set<String>
        var requests: [PromptRequest] = []
        /// The places of the hints that were given in the open step.
        var givenHints: Set<Int> = []
        /// How many goals of the open step had been reached when that was last said; nil if it has
        /// just been opened.
        var reached: Int? = 0
        /// Whether the last step was finished since somebody asked.
        var hasJustEnded = false
        /// The open step's goals when they were last looked at.
        var goals: OpenGoals?
        var clues = ClueLog(nil)
    }
    private let simulation: Simulation
    private let state: Confined<State>

    /// `spent`: steps that bring no points any more, as in a recording.
    package init(_ simulation: Simulation, spent: [String] = []) {
        self.simulation = simulation
        state = Confined(simulation, State(spent: Set(spent)))
    }

    package var lab: Lab? { state.value.scorecard?.lab }
    package var step: Lab.Step? { state.value.scorecard?.step }
    /// The place of the open step among the lab's; their number once all are done.
    package var stepIndex: Int { state.value.scorecard?.stepIndex ?? 0 }
    /// Whether the open step cannot be done, because its hidden set-up has failed.
    var hasFailedSetUp: Bool { state.value.scorecard?.failedSetUp != nil }
    /// What has been done in this session.
    package var book: ProgressBook { state.value.book }
    /// **Order**: sorted.
    package internal(set) var spent: [String] {
        get { state.value.spent.sorted() }
        set {
            state.value.spent = Set(newValue)
            changeQuiz { _ in }
        }
    }

    /// Returns the lines to show about the lab's set-up.
    @discardableResult
    package func open(_ lab: Lab, _ texts: Texts = Texts(.english), in view: any ClusterView)
        -> String
    {
        var scorecard = Scorecard(lab)
        scorecard.setUp(in: view)
        let lines = scorecard.takeOpeningLines(texts)
        // What the prelude has done is somebody else's work.
        if lab.prelude != nil { state.value.book = ProgressBook() }
        state.value.clues = ClueLog(lab.step(at: 0))
        (state.value.scorecard, state.value.goals) = (scorecard, nil)
        (state.value.quiz, state.value.optional) = (Quiz(lab.questions), nil)
        changeQuiz { $0.ask(before: 0, in: view) }
        state.value.givenHints = []
        state.value.reached = 0
        return Self.marked(lines)
    }

    /// Which commands have shown the open step's clues.
    var clues: ClueLog {
        get { state.value.clues }
        set { state.value.clues = newValue }
    }

    /// Whether `why` and the scenes count as hints now.
    package var hasClues: Bool { step?.clues.isEmpty == false }

    /// Counts `insight` as a hint of the open step; returns its key if it has not counted before.
    func spend(_ insight: Spent.Insight) -> String? {
        guard let lab, let step, hasClues else { return nil }
        let key = Spent.insight(step: step.name, insight).key(in: lab)
        return state.value.spent.insert(key).inserted ? key : nil
    }

    /// The open step's solution is known from now on: it brings no points any more.
    func spend() {
        guard let lab, let step else { return }
        state.value.spent.insert(Spent.solution(step.name).key(in: lab))
    }

    /// Notes for later attempts that a step's solution has been seen.
    func noteSolutionSeen(_ step: String, of lab: String) {
        state.value.book.noteSeen(step, of: lab)
    }

    /// What `task`, `check`, `hint` and the commands are about: the optional steps, once they are open.
    package var active: LabProgress { state.value.optional ?? self }

    /// Opens the optional steps of a lab that is done; gives the lines to show.
    func openOptional(_ texts: Texts, in view: any ClusterView) -> String {
        guard let lab else { return "## \(texts.noLab)\n" }
        guard let part = lab.optionalPart else { return "## \(texts.noOptional)\n" }
        guard step == nil else { return "## \(texts.optionalLater)\n" }
        var setUp = ""
        if state.value.optional == nil {
            let optional = LabProgress(simulation)
            setUp = optional.open(part, texts, in: view)
            state.value.optional = optional
        }
        return setUp + active.taskText(texts, in: view)
    }

    /// What plain `draw` shows now.
    package var scene: SceneName? { state.value.optional?.scene ?? lab?.scene(at: stepIndex) }

    // MARK: - Questions

    /// The questions understood and the hints taken in this session of the open lab.
    package var understanding: Understanding? {
        lab.map { lab in
            let hints = lab.spendable.count {
                $0.isHint && state.value.spent.contains($0.key(in: lab))
            }
            return Understanding(
                understood: book.understood(in: lab), questions: lab.questions.count, hints: hints)
        }
    }

    /// Takes what follows the word `answer`; gives the lines to show.
    func answer(_ typed: String, _ texts: Texts, in view: any ClusterView) -> String {
        guard let lab else { return "## \(texts.noLab)\n" }
        let before = book.understood(in: lab)
        let lines = changeQuiz { $0.take(typed, texts, in: view) }
        let now = book.understood(in: lab)
        return Self.marked(
            lines + (now > before ? [texts.understood(now, of: lab.questions.count)] : []))
    }

    /// The wrong answers since the last call.
    func takeMisses() -> [(place: Int, text: String)] { state.value.quiz.takeMisses() }

    /// Changes the quiz, and enters its results. They are `Spent`, so `undo` changes none.
    private func changeQuiz<Result>(_ change: (inout Quiz) -> Result) -> Result {
        var quiz = state.value.quiz
        guard let lab else { return change(&quiz) }
        func key(_ name: String, _ isRight: Bool) -> String {
            (isRight ? Spent.understood(name) : .question(name)).key(in: lab)
        }
        for name in lab.questions.map(\.name) {
            for isRight in [false, true] where state.value.spent.contains(key(name, isRight)) {
                quiz.note(isRight: isRight, for: name)
            }
        }
        let result = change(&quiz)
        state.value.quiz = quiz
        for name in lab.questions.map(\.name) {
            guard let isRight = quiz.results[name] else { continue }
            state.value.spent.insert(key(name, isRight))
            if isRight { state.value.book.noteUnderstood(name, of: lab.name) }
        }
        return result
    }

    private static func marked(_ lines: [String]) -> String { lines.map { "## \($0)\n" }.joined() }

    // MARK: - Steps

    /// What is expected next in the open step, counted in its section of the transcript.
    var commandIndex: Int { state.value.scorecard?.commandIndex ?? 0 }

    /// What is shown when a lab is opened: its title and what stands before its first step.
    package func introduction(_ texts: Texts) -> String {
        guard let lab else { return "" }
        if texts.isBesideLesson { return Self.quoted(texts.title(lab)) }
        return Self.quoted(texts.title(lab) + "\n\n" + lab.prose(before: 0))
            + task(texts)
    }

    /// Our own words on a console are marked, so that they are never taken for a program's output.
    static func quoted(_ text: String) -> String {
        if text.isEmpty { return "" }
        return PlainMarkdown.lines(text).map { "## \($0)\n" }.joined()
    }

    /// Takes a command that is over, with what was written into files meanwhile; gives the lines to
    /// show, each with its newline. Without a command, `result` has what jobs have done.
    package func take(
        _ command: Transcript.Command?, _ result: ConsoleResult, _ texts: Texts,
        files: @escaping (String) -> String? = { _ in nil }, written: [String] = [],
        in view: any ClusterView
    ) -> String {
        guard var scorecard = state.value.scorecard else {
            let attempt = command.map { Attempt(expected: $0, typed: $0, output: result.output) }
            return attempt.flatMap { ErrorReader($0).aboutPrompt }
                .map { Self.sentences([$0], texts) } ?? ""
        }
        var attempt = command.map {
            Attempt(
                expected: scorecard.nextCommand ?? $0, typed: $0, output: result.output,
                labFiles: scorecard.lab.textFiles, file: files)
        }
        if !result.record.writes.isEmpty {
            changeQuiz { $0.closePrediction(before: scorecard.stepIndex) }
        }
        if let command, !command.isOwn, let line = command.input.first, !line.trimmed.isEmpty {
            state.value.clues.take(line, result)
        }
        let programs = result.record.runs.compactMap(\.arguments.first)
        let counted = Spent.Insight.allCases.filter {
            programs.contains($0.rawValue) && spend($0) != nil
        }
        let event = scorecard.take(command, result, written: written, in: view)
        state.value.scorecard = scorecard
        switch event {
        case .differs(let difference):
            attempt?.difference = difference
            return "## \(texts.labDiffers)\n" + (attempt.map { explanation(of: $0, texts) } ?? "")
        case .other:
            let typed = Self.marked(
                (scorecard.wasTyped ? [texts.typedYourself] : []) + counted.map(texts.countsAsHint))
            // After a set-up, it need not be the learner who has stopped the API server.
            let reasons = (attempt.map { ErrorReader($0).reasons } ?? []).filter {
                $0 != .unreachable
                    || scorecard.step?.setUp == nil && scorecard.step?.checker == nil
                        && scorecard.lab.prelude == nil && !scorecard.lab.isOnRealCluster
            }
            return Self.sentences(reasons, texts) + typed
                + settle(texts, in: view)
        case .matched, .stepTyped: return settle(texts, in: view)
        }
    }

    /// Finishes the steps whose goals are reached; gives the lines to show. `isAsked` after `check`.
    package func settle(_ texts: Texts, in view: any ClusterView, isAsked: Bool = false) -> String {
        guard var scorecard = state.value.scorecard else { return "" }
        let (lab, first) = (scorecard.lab, scorecard.stepIndex)
        let goals = scorecard.settle(texts, in: view, isAsked: isAsked)
        let setUp = scorecard.takeOpeningLines(texts)
        (state.value.scorecard, state.value.goals) = (scorecard, goals)
        var text = ""
        for (index, step) in zip(first..., lab.steps[first..<scorecard.stepIndex]) {
            let isSpent = state.value.spent.contains(Spent.solution(step.name).key(in: lab))
            state.value.book.note(isSpent ? .shown : .done, step.name, of: lab.name)
            (state.value.givenHints, state.value.reached) = ([], nil)
            text +=
                (lab.isOptional
                    ? texts.optionalStepDone(step.name)
                    : texts.stepDone(step.name, index + 1, of: lab.steps.count)) + "\n"
            text += Self.marked(changeQuiz { $0.reveal(after: index, texts, in: view) })
            changeQuiz { $0.ask(before: index + 1, in: view) }
            let finds = Self.marked(
                texts.finds(
                    in: exchange(&state.value.clues, with: ClueLog(lab.step(at: index + 1)))))
            let next =
                texts.isBesideLesson
                ? "" : Self.quoted(lab.prose(before: index + 1)) + task(at: index + 1, texts)
            // The text behind a last step explains the cause, and the finds go on from there.
            text += index + 1 == lab.steps.count ? next + finds : finds + next
            if index + 1 == lab.steps.count {
                text += doneText(lab, texts)
                state.value.hasJustEnded = true
            }
        }
        text += Self.marked(setUp)
        guard let goals, lab.format > 1 else { return text }
        return text + news(of: goals, texts)
    }

    /// How many goals of the open step are reached, if there are more than when it was last said.
    private func news(of goals: OpenGoals, _ texts: Texts) -> String {
        defer { state.value.reached = goals.reached }
        guard let before = state.value.reached, goals.reached > before else { return "" }
        changeQuiz { [stepIndex] in $0.closePrediction(before: stepIndex) }
        return "## \(texts.goalsReached(goals.reached, of: goals.count))\n"
    }

    /// How far the open step's goals are; nil if no step is open.
    package func openGoals(_ texts: Texts, in view: any ClusterView) -> OpenGoals? {
        state.value.scorecard?.openGoals(texts, in: view)
    }

    private func doneText(_ lab: Lab, _ texts: Texts) -> String {
        if lab.isOptional { return "## \(texts.optionalDone)\n" }
        let open = state.value.quiz.counting.map { $0 + 1 }
        let score = [
            understanding.map(texts.summary) ?? "", open.isEmpty ? "" : texts.stillOpen(open),
        ]
        return texts.labDone(lab, points: book.points(of: lab)) + "\n"
            + Self.marked(score.filter { !$0.isEmpty })
    }

    /// Whether the lab has been finished since this was asked last.
    var hasJustEnded: Bool {
        defer { state.value.hasJustEnded = false }
        return state.value.hasJustEnded
    }

    /// Whether only states of the cluster are missing from the open step of a lab with goals.
    var waitsForStates: Bool {
        guard let scorecard = state.value.scorecard, scorecard.lab.format > 1 else { return false }
        return scorecard.onlyStatesAreLeft && scorecard.failedSetUp == nil
            && scorecard.step?.isJudgedOnRequest == false
    }

    /// Looks at the goals again between two commands. `view` must only peek.
    func review(_ texts: Texts, in view: any ClusterView) {
        state.value.goals = openGoals(texts, in: view)
    }

    /// What a page shows beside the lab's text.
    var standing: Lesson.Standing {
        Lesson.Standing(
            goals: state.value.goals, cards: state.value.quiz.cards,
            hints: state.value.givenHints.sorted().compactMap { step?.hints[$0].text },
            hasSeenSolution: lab.flatMap { lab in
                step.map { state.value.spent.contains(Spent.solution($0.name).key(in: lab)) }
            } ?? false,
            points: lab.map(book.points(of:)) ?? 0, understood: understanding?.understood ?? 0)
    }

    /// Whether those states have come true.
    func isReached(in view: any ClusterView) -> Bool {
        step?.states.allSatisfy { view.holds($0) == .holds } ?? false
    }

    /// What to do now: title, place in the lab, the text of the open step, and how much is done.
    func taskText(_ texts: Texts, in view: any ClusterView) -> String {
        guard let scorecard = state.value.scorecard else { return "" }
        let (lab, index) = (scorecard.lab, scorecard.stepIndex)
        guard scorecard.step != nil else { return doneText(lab, texts) }
        var text = Self.quoted(
            texts.title(lab, step: index + 1) + "\n\n" + lab.prose(before: index))
        text += task(texts)
        guard lab.format > 1, let goals = openGoals(texts, in: view) else { return text }
        let reached = goals.reached
        return reached == 0
            ? text : text + "## \(texts.goalsReached(reached, of: goals.count))\n"
    }

    /// The open step's question and picture, and the line that says what to do.
    func task(_ texts: Texts) -> String { task(at: stepIndex, texts) }

    private func task(at index: Int, _ texts: Texts) -> String {
        let step = lab?.step(at: index)
        let picture = step?.scene.map { [texts.picture($0.description)] } ?? []
        let task = step.flatMap { $0.task.isEmpty ? nil : Self.quoted(texts.task($0.task)) } ?? ""
        return Self.marked(picture + state.value.quiz.text(before: index, texts)) + task
    }

    /// What `check` shows: what is done, what differs, what to type next; `news` has just been said.
    ///
    /// It runs the open step's trial, if that has one.
    package func report(
        _ texts: Texts, after news: String = "", files: (String) -> String? = { _ in nil },
        in view: any ClusterView
    ) -> String {
        let (before, isTrial) = (stepIndex, step?.isJudgedOnRequest == true)
        let settled = settle(texts, in: view, isAsked: true)
        if isTrial, stepIndex > before { return settled }
        guard let scorecard = state.value.scorecard else { return "## \(texts.noLab)\n" }
        guard let step = scorecard.step else {
            // What has just been finished says so already.
            return (news + settled).isEmpty ? doneText(scorecard.lab, texts) : settled
        }
        var text = settled + texts.stepOpen(step.name) + "\n"
        if let difference = scorecard.lastDifference {
            text += "## \(texts.expected) \(difference.expected ?? texts.nothing)\n"
            text += "## \(texts.found) \(difference.found ?? texts.nothing)\n"
        }
        if let command = scorecard.nextCommand {
            text += "## " + texts.next(command.input.joined(separator: "\n")) + "\n"
        } else if let goals = openGoals(texts, in: view) {
            text += goals.sentences.map { "## \($0)\n" }.joined()
            if goals.hasUnmetState { text += manifestExplanation(texts, files: files) }
        }
        return text
    }

    /// The open step's next hint that fits the current state; repeats the last hint at the end.
    ///
    /// Hints follow the order of the goals. If half of the goals are reached, the first half of the
    /// hints comes last, unless a hint's own condition says that it fits.
    package func nextHint(_ texts: Texts, in view: any ClusterView) -> String {
        guard let lab else { return "## \(texts.noLab)\n" }
        guard let step else { return "## \(texts.noHint)\n" }
        let hints = step.hints
        let goalCount = max(1, lab.facts(of: step).count + step.states.count)
        let share = (hints.count * (state.value.reached ?? 0) + goalCount - 1) / goalCount
        let firstOpen = min(share, hints.count - 1)
        let fitting = hints.indices.filter { hints[$0].condition?.fits(view.holds) ?? true }
        let fresh = fitting.filter { !state.value.givenHints.contains($0) }
        let next =
            fresh.first { $0 >= firstOpen || hints[$0].condition != nil } ?? fresh.first
            ?? fitting.last
        guard let next else { return "## \(texts.noHint)\n" }
        state.value.givenHints.insert(next)
        state.value.spent.insert(Spent.hint(step: step.name, next).key(in: lab))
        guard step.checker != nil else { return "## " + texts.hint(hints[next].text) + "\n" }
        return Self.quoted(texts.hint("").trimmed + "\n" + hints[next].text)
    }

    /// Asks something of the prompt, to be done when the command has ended.
    package func request(_ request: PromptRequest) { state.value.requests.append(request) }

    package var hasRequests: Bool { !state.value.requests.isEmpty }

    package func takeRequests() -> [PromptRequest] {
        defer { state.value.requests = [] }
        return state.value.requests
    }
}
