import Encoding
package import Session

/// Asks a lab's questions, and judges the learner's answers.
///
/// A plain question is judged at once. After a wrong answer, the learner may try once more, but
/// only the first answer counts for the score.
///
/// A prediction is judged when its step is done. If the learner starts the step without giving a
/// prediction, the prediction counts as wrong.
///
/// The methods return the lines to show to the learner.
package struct Quiz {
    private enum State {
        case unasked, closed
        case open(AnswerKey, tries: Int)
        case predicted(String)
    }

    private var questions: [LabQuestion]
    private var states: [State]
    /// The open question that was shown last. An answer without a number goes to this question.
    package private(set) var current: Int?
    /// Whether the first answer to each question was right, by question name. A late answer counts
    /// as wrong.
    ///
    /// - Invariant: An entry never changes.
    package private(set) var results: [String: Bool] = [:]

    /// The names of the questions that the learner has answered wrongly. A skipped prediction is
    /// not included here, although `results` records it as wrong.
    package private(set) var mistaken: Set<String> = []

    /// Kubarium's last reply to the learner's answer, by the question's index.
    private var replies: [Int: [String]] = [:]

    /// The wrong answers since the last call of `takeMisses()`, each with the index of its
    /// question's step.
    private var misses: [(place: Int, text: String)] = []

    package mutating func takeMisses() -> [(place: Int, text: String)] {
        exchange(&misses, with: [])
    }

    private mutating func noteMiss(_ value: String, at question: LabQuestion) {
        let option = zip(LabQuestion.letters, question.options).first {
            "\($0.0)" == value.lowercased()
        }?.1
        mistaken.insert(question.name)
        misses.append((question.place, question.text + " → " + (option ?? value.lowercased())))
    }

    package init(_ questions: [LabQuestion]) {
        self.questions = questions
        states = questions.map { _ in .unasked }
    }

    /// Replaces the questions with their translations in `others`. Does nothing if the names in
    /// `others` differ from those of the current questions.
    package mutating func reword(_ others: [LabQuestion]) {
        guard others.map(\.name) == questions.map(\.name) else { return }
        questions = others
        for index in states.indices {
            guard case .open(var key, let tries) = states[index] else { continue }
            key.question = others[index]
            states[index] = .open(key, tries: tries)
        }
    }

    /// Records whether the first answer to the question `name` was right. An existing result is
    /// kept. Callers also use this method to restore the results after `undo`.
    package mutating func note(isRight: Bool, for name: String) {
        results[name] = results[name] ?? isRight
    }

    /// The indices of the questions that wait for an answer.
    package var open: [Int] {
        states.indices.filter { if case .open = states[$0] { true } else { false } }
    }

    /// Whether the command `answer` is meant for a quiz question. That is the case if a question is
    /// open, or if the learner has given a prediction that is not judged yet.
    package var expectsAnswer: Bool { current != nil || hasPrediction }

    /// Whether `value` is one of the right or wrong answers that the current question lists.
    package func foresees(_ value: String, in view: any ClusterView) -> Bool {
        current.flatMap { AnswerKey(questions[$0], in: view).spelling(of: value) } != nil
    }

    /// Judges `value` as an answer to the current question, without recording the result. Returns
    /// nil if there is no current question, or if `value` answers an earlier question.
    package func judgement(of value: String, in view: any ClusterView) -> AnswerKey.Judgement? {
        guard let current, case .open(let asked, _) = states[current],
            earlierQuestion(for: value) == nil
        else { return nil }
        return AnswerKey(questions[current], in: view).joined(with: asked).judge(value)
    }

    /// Whether the typed `line` looks like an answer to the current question: the line is short,
    /// and has the expected form, such as a number.
    package func mayBeAnswer(_ line: String) -> Bool {
        guard let current, case .open(let key, _) = states[current] else { return false }
        return line.count <= 60 && key.judge(line) != .unclear
    }

    /// Whether `line` is just a word such as `yes` or `不会`, and the current question asks for yes or no.
    package func isYesOrNo(_ line: String) -> Bool {
        guard let current, case .open(let key, _) = states[current], key.form == .yesOrNo
        else { return false }
        // Do not accept a single letter such as `n`, which may be a shell alias.
        return line.utf8.count > 1 && line.allSatisfy(\.isLetter) && TypedAnswer(line).isYes != nil
    }

    /// Whether `value` answers the prediction for the step with the index `place`, although that
    /// prediction is already closed.
    package func isTooLate(_ value: String, before place: Int, in view: any ClusterView) -> Bool {
        guard let index = questions.firstIndex(where: { $0.place == place }),
            questions[index].kind == .prediction, case .closed = states[index]
        else { return false }
        return AnswerKey(questions[index], in: view).spelling(of: value) != nil
    }

    /// Whether the learner has given a prediction whose step is not done yet.
    package var hasPrediction: Bool {
        states.contains { if case .predicted = $0 { true } else { false } }
    }

    /// The indices of the open questions that the learner has never answered. Answering one of them
    /// still affects the score.
    package var counting: [Int] {
        open.filter { results[questions[$0].name] == nil }
    }

    /// Opens the question that precedes the step with the index `place`, if the step has a
    /// question.
    package mutating func ask(before place: Int, in view: any ClusterView) {
        guard let index = questions.firstIndex(where: { $0.place == place }) else { return }
        states[index] = .open(AnswerKey(questions[index], in: view), tries: 0)
        current = index
    }

    /// If the step at the index `place` has an open question, returns the lines that show the question.
    package func text(before place: Int, _ texts: Texts) -> [String] {
        questions.firstIndex { $0.place == place }.map { text(of: $0, texts) } ?? []
    }

    private func text(of index: Int, _ texts: Texts) -> [String] {
        guard case .open(let key, _) = states[index] else { return [] }
        let question = questions[index]
        return [texts.heading(of: question, index + 1, of: questions.count) + question.text]
            + zip(LabQuestion.letters, question.options).map { "  \($0)) \($1)" }
            + [texts.howToAnswer(question, key.form, number: index == current ? nil : index + 1)]
    }

    /// Handles the text after the command `answer`, and returns the reply. The text may be a value,
    /// a question's number with a value (`#2 yes`), only a number (`#2`), or empty.
    package mutating func take(_ typed: String, _ texts: Texts, in view: any ClusterView)
        -> [String]
    {
        let parts = typed.wholeMatch(of: /#(\d{1,3})\s*(.*)/)
        let named = parts.flatMap { Int($0.1) }.map { $0 - 1 }
        let value = parts.map { String($0.2) } ?? typed
        let predicted = states.indices.filter {
            if case .predicted = states[$0] { true } else { false }
        }
        if let index = named ?? (current == nil && !value.isEmpty ? predicted.last : nil),
            predicted.contains(index)
        {
            return [texts.alreadyPredicted(index + 1)] + others(than: index, texts)
        }
        guard let index = named ?? earlierQuestion(for: value) ?? current ?? open.last else {
            return [texts.noOpenQuestion]
        }
        guard states.indices.contains(index), case .open(let asked, let tries) = states[index]
        else {
            return [texts.questionNotOpen(index + 1)]
        }
        // If it is unclear which question the learner means, show the question instead of judging
        // the answer.
        guard !value.isEmpty, named != nil || current != nil else {
            current = index
            return text(of: index, texts) + others(than: index, texts)
        }
        let lines = take(value, for: index, asked, tries: tries, texts, in: view)
        replies[index] = lines
        return lines
    }

    /// Returns the index of the only open yes-or-no question, if `value` means yes or no but does
    /// not fit the current question. Otherwise returns nil.
    private func earlierQuestion(for value: String) -> Int? {
        let keys = states.map { state -> AnswerKey? in
            if case .open(let key, _) = state { key } else { nil }
        }
        guard let current, keys[current]?.judge(value) == .unclear
        else { return nil }
        let fitting = open.filter { keys[$0]?.form == .yesOrNo }
        guard fitting.count == 1, TypedAnswer(value).isYes != nil,
            keys[current]?.form != .number || !value.contains(where: \.isNumber)
        else { return nil }
        return fitting[0]
    }

    private mutating func take(
        _ value: String, for index: Int, _ asked: AnswerKey, tries: Int, _ texts: Texts,
        in view: any ClusterView
    ) -> [String] {
        let question = questions[index]
        let key = AnswerKey(question, in: view).joined(with: asked)
        let judgement = key.judge(value)
        if judgement != .right, value.contains(/\$[A-Za-z_({]/) { return [texts.notExpanded] }
        if judgement == .unclear {
            let how = texts.howToAnswer(
                question, key.form, number: index == current ? nil : index + 1)
            let choices =
                zip(LabQuestion.letters, question.options).map { "  \($0)) \($1)" }
                + key.listedWords.map { "  " + $0 }
            return [texts.unclear + how] + choices + others(than: index, texts)
        }
        if question.kind == .prediction {
            // Remove a final full stop, because the messages that quote the answer add a full stop.
            let value = value.replacing(/[.。]+$/, with: "")
            settle(index, .predicted(value))
            return [texts.predictionNoted(value)]
        }
        if key.right.isEmpty { return [texts.cannotJudge] }
        let isLate = results[question.name] != nil
        note(isRight: judgement == .right, for: question.name)
        if judgement != .right { noteMiss(value, at: question) }
        let number = index == current ? nil : index + 1
        var lines: [String]
        // Allow a second try after a wrong answer, but not if the question has only two choices,
        // because only the right answer would remain.
        if case .wrong(let mistake) = judgement, tries == 0, key.choices.count != 2 {
            states[index] = .open(asked, tries: 1)
            lines = [
                texts.notRight + (mistake.map { question.mistakes[$0].reply } ?? ""),
                texts.tryAgain(number: number),
            ]
        } else {
            settle(index, .closed)
            lines =
                verdict(judgement, on: question, key, texts)
                + (isLate && tries == 0 ? [texts.answeredBefore] : [])
        }
        if let number { lines[0] = "#\(number): " + lines[0] }
        return lines
    }

    /// Closes the unanswered prediction for the step with the index `place`, and counts it as
    /// wrong. Called when the learner starts working on that step.
    package mutating func closePrediction(before place: Int) {
        guard
            let index = questions.firstIndex(where: { $0.place == place && $0.kind == .prediction }
            ), case .open = states[index]
        else { return }
        note(isRight: false, for: questions[index].name)
        settle(index, .closed)
    }

    /// Judges the learner's prediction for the finished step with the index `place`. Returns the
    /// lines that say whether the prediction was right, and why.
    ///
    /// If the learner gave no prediction, only the explanation is returned.
    package mutating func reveal(after place: Int, _ texts: Texts, in view: any ClusterView)
        -> [String]
    {
        closePrediction(before: place)
        guard let index = questions.firstIndex(where: { $0.place == place }) else { return [] }
        guard case .predicted(let value) = states[index] else {
            return questions[index].kind == .prediction ? [questions[index].reason] : []
        }
        states[index] = .closed
        let question = questions[index]
        let key = AnswerKey(questions[index], in: view)
        if key.right.isEmpty { return [texts.youPredicted(value) + texts.cannotJudge] }
        let judgement = key.judge(value)
        let isLate = results[question.name] != nil
        note(isRight: judgement == .right, for: question.name)
        if judgement != .right { noteMiss(value, at: question) }
        let lines = verdict(judgement, on: question, key, texts)
        replies[index] =
            [texts.youPredicted(key.spoken(key.spelling(of: value) ?? value, texts)) + lines[0]]
            + lines.dropFirst()
            + (isLate ? [texts.answeredBefore] : [])
        return replies[index] ?? []
    }

    /// A question with its state, for display on the web page.
    package struct Card {
        package let number: Int
        package let question: LabQuestion
        /// The kind of answer; nil if the question is not open.
        package let form: AnswerKey.Form?
        package let reply: [String]
        package let isRight: Bool?
    }

    /// The questions that have been asked.
    package var cards: [Card] {
        questions.indices.compactMap { index in
            var form: AnswerKey.Form?
            switch states[index] {
            case .unasked: return nil
            case .open(let key, _): form = key.form
            case .closed, .predicted: break
            }
            return Card(
                number: index + 1, question: questions[index], form: form,
                reply: replies[index] ?? [], isRight: results[questions[index].name])
        }
    }

    private mutating func settle(_ index: Int, _ state: State) {
        states[index] = state
        if current == index { current = nil }
    }

    private func verdict(
        _ judgement: AnswerKey.Judgement, on question: LabQuestion, _ key: AnswerKey, _ texts: Texts
    ) -> [String] {
        if judgement == .right { return [texts.right + question.reason] }
        var reply = ""
        if case .wrong(let mistake?) = judgement { reply = question.mistakes[mistake].reply }
        let answer = key.rightAnswer(texts) ?? ""
        return [texts.notRight + reply, texts.theAnswerIs(answer) + question.reason]
    }

    private func others(than index: Int, _ texts: Texts) -> [String] {
        let numbers = counting.filter { $0 != index }.map { $0 + 1 }
        return numbers.isEmpty ? [] : [texts.stillOpen(numbers)]
    }
}
