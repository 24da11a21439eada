import Encoding
package import Session

/// Asks a lab's questions, and takes the answers.
///
/// ```
/// question     asked ──▶ right, or wrong ──▶ one more try, which does not count
/// prediction   asked ──▶ given ──▶ the step is done ──▶ the cluster shows who was right
///                └──▶ the learner acts first: too late
/// ```
/// The methods return the lines to show. Only a first answer can count.
package struct Quiz {
    private enum Standing {
        case unasked, closed
        case open(AnswerKey, tries: Int)
        case predicted(String)
    }

    private let questions: [LabQuestion]
    private var standings: [Standing]
    /// The question that was shown last, while it is open: a plain answer goes to it.
    package private(set) var current: Int?
    /// The names of the questions whose first answer was right.
    package private(set) var right: Set<String> = []
    /// The names of those that were answered wrongly, or whose action came before the prediction.
    package private(set) var missed: Set<String> = []

    package init(_ questions: [LabQuestion]) {
        (self.questions, standings) = (questions, questions.map { _ in .unasked })
    }

    /// The places of the questions that wait for an answer.
    package var open: [Int] {
        standings.indices.filter { if case .open = standings[$0] { true } else { false } }
    }

    /// Asks the question that stands before the step at `place`, if there is one.
    package mutating func ask(before place: Int, in view: any ClusterView) {
        guard let index = questions.firstIndex(where: { $0.place == place }) else { return }
        standings[index] = .open(AnswerKey(questions[index], in: view), tries: 0)
        current = index
    }

    /// The open question that stands before the step at `place`.
    package func text(before place: Int, _ texts: Texts) -> [String] {
        questions.firstIndex { $0.place == place }.map { text(of: $0, texts) } ?? []
    }

    private func text(of index: Int, _ texts: Texts) -> [String] {
        guard case .open(let key, _) = standings[index] else { return [] }
        let question = questions[index]
        return [texts.heading(of: question, index + 1, of: questions.count) + question.text]
            + zip(LabQuestion.letters, question.options).map { "  \($0)) \($1)" }
            + [texts.howToAnswer(question, key.form, number: index == current ? nil : index + 1)]
    }

    /// Takes what follows `answer`: a value, `#2` and a value, only `#2`, or nothing.
    package mutating func take(_ typed: String, _ texts: Texts, in view: any ClusterView)
        -> [String]
    {
        let parts = typed.wholeMatch(of: /#(\d{1,3})\s*(.*)/)
        let (named, value) = (
            parts.flatMap { Int($0.1) }.map { $0 - 1 }, parts.map { String($0.2) } ?? typed
        )
        guard let index = named ?? current ?? open.last else { return [texts.noOpenQuestion] }
        guard standings.indices.contains(index), case .open(let asked, let tries) = standings[index]
        else {
            return [texts.questionNotOpen(index + 1)]
        }
        // An answer is never taken for a question that the learner may not have in mind.
        guard !value.isEmpty, named != nil || current != nil else {
            current = index
            return text(of: index, texts) + others(than: index, texts)
        }
        let question = questions[index]
        let key = AnswerKey(question, in: view).joined(with: asked)
        let judgement = key.judge(value)
        if judgement == .unclear {
            return [
                texts.unclear
                    + texts.howToAnswer(
                        question, key.form, number: index == current ? nil : index + 1)
            ]
        }
        if question.kind == .prediction {
            settle(index, .predicted(value))
            return [texts.predictionNoted]
        }
        if key.right.isEmpty { return [texts.cannotJudge] }
        if tries == 0 { note(judgement, of: question) }
        guard case .wrong(let mistake) = judgement, tries == 0 else {
            settle(index, .closed)
            return verdict(judgement, on: question, key, texts) + others(than: index, texts)
        }
        (standings[index], current) = (.open(asked, tries: 1), index)
        return [
            texts.notRight + (mistake.map { question.mistakes[$0].reply } ?? ""), texts.tryAgain,
        ]
    }

    /// The learner has begun the action of the step at `place`: its prediction can no longer be given.
    package mutating func closePrediction(before place: Int) {
        guard
            let index = questions.firstIndex(where: { $0.place == place && $0.kind == .prediction }
            ), case .open = standings[index]
        else { return }
        missed.insert(questions[index].name)
        settle(index, .closed)
    }

    /// The step at `place` is done: says whether its prediction was right.
    package mutating func reveal(after place: Int, _ texts: Texts, in view: any ClusterView)
        -> [String]
    {
        closePrediction(before: place)
        guard let index = questions.firstIndex(where: { $0.place == place }),
            case .predicted(let value) = standings[index]
        else { return [] }
        standings[index] = .closed
        let (question, key) = (questions[index], AnswerKey(questions[index], in: view))
        if key.right.isEmpty { return [texts.youPredicted(value) + texts.cannotJudge] }
        let judgement = key.judge(value)
        note(judgement, of: question)
        let lines = verdict(judgement, on: question, key, texts)
        return [texts.youPredicted(value) + lines[0]] + lines.dropFirst()
    }

    private mutating func note(_ judgement: AnswerKey.Judgement, of question: LabQuestion) {
        if judgement == .right { right.insert(question.name) } else { missed.insert(question.name) }
    }

    private mutating func settle(_ index: Int, _ standing: Standing) {
        standings[index] = standing
        if current == index { current = nil }
    }

    private func verdict(
        _ judgement: AnswerKey.Judgement, on question: LabQuestion, _ key: AnswerKey, _ texts: Texts
    ) -> [String] {
        if judgement == .right { return [texts.right + question.reason] }
        var reply = ""
        if case .wrong(let mistake?) = judgement { reply = question.mistakes[mistake].reply }
        let option = LabQuestion.letters.firstIndex(of: key.right[0]).flatMap {
            question.options.dropFirst($0).first
        }
        let answer = option.map { "\(key.right[0])) \($0)" } ?? texts.spoken(key.right[0])
        return [texts.notRight + reply, texts.theAnswerIs(answer) + question.reason]
    }

    private func others(than index: Int, _ texts: Texts) -> [String] {
        let numbers = open.filter { $0 != index }.map { $0 + 1 }
        return numbers.isEmpty ? [] : [texts.stillOpen(numbers)]
    }
}
