package import Labs
package import Session

/// The `Quiz` of the open lab. The `HelpLog` stores whether the first answer to each question was
/// right, so that `undo` does not give the learner a second try.
package final class LabQuiz {
    /// Which questions are open, and what was answered.
    package private(set) var questions: Quiz
    private let lab: Lab?
    private let help: HelpLog
    private let ledger: ReceiptLedger

    /// If `lab` is nil, the quiz has no questions.
    init(of lab: Lab?, help: HelpLog, ledger: ReceiptLedger) {
        questions = Quiz(lab?.questions ?? [])
        self.lab = lab
        self.help = help
        self.ledger = ledger
    }

    /// Asks the questions that come before the step at `place`.
    package func ask(before place: Int, in view: any ClusterView) {
        change { $0.ask(before: place, in: view) }
    }

    /// Checks the answer `typed`. Returns an event with the quiz's reply, followed by the lines in
    /// `remarks`.
    package func take(_ typed: String, remarks: [String], _ texts: Texts, in view: any ClusterView)
        -> [TutorEvent]
    {
        guard lab != nil else { return [] }
        return .of(TutorEvent.question, change { $0.take(typed, texts, in: view) } + remarks)
    }

    /// Stops accepting a prediction about the step at `place`, because the learner has begun that step.
    func closePrediction(before place: Int) { change { $0.closePrediction(before: place) } }

    /// Shows how the predictions about the finished step at `place` have turned out.
    func reveal(after place: Int, _ texts: Texts, in view: any ClusterView) -> [TutorEvent] {
        .of(TutorEvent.question, change { $0.reveal(after: place, texts, in: view) })
    }

    /// Loads the answer results from the `HelpLog` into the quiz. Call this method after replacing
    /// the log's content, as `undo` does.
    func takeOverResults() { change { _ in } }

    /// Replaces the questions with their translations. Later answers are judged by the new wording.
    func reword(_ others: [LabQuestion]) { questions.reword(others) }

    /// Removes and returns the wrong answers that the learner has given since the last call.
    func takeMisses() -> [(place: Int, text: String)] { questions.takeMisses() }

    /// Loads the answer results from the `HelpLog` into the quiz, calls `body`, and writes any new
    /// results back to the `HelpLog`.
    ///
    /// `body` receives a copy of the quiz to avoid overlapping access: `body` may run the
    /// simulation, and a simulated task may read the quiz.
    private func change<Result>(_ body: (inout Quiz) -> Result) -> Result {
        var quiz = questions
        guard let lab else { return body(&quiz) }
        func answer(_ name: String, _ isRight: Bool) -> UsedHelp {
            isRight ? .understood(name) : .question(name)
        }
        for name in lab.questions.map(\.name) {
            for isRight in [false, true] where help.contains(answer(name, isRight), in: lab) {
                quiz.note(isRight: isRight, for: name)
            }
        }
        let result = body(&quiz)
        questions = quiz
        for name in lab.questions.map(\.name) {
            guard let isRight = quiz.results[name] else { continue }
            help.insert(answer(name, isRight), in: lab)
            if isRight { ledger.book.noteUnderstood(name, of: lab.name) }
        }
        for name in quiz.mistaken { ledger.book.noteMistaken(name, of: lab.name) }
        return result
    }
}
