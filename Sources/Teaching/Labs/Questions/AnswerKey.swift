package import Session

/// Judges a learner's answer to one quiz question, using the values of the learner's cluster.
///
/// ```
/// expected          also accepted
/// 300s              300, 5m, 5 minutes
/// server6-node2     node2, "SERVER6-NODE2"
/// no                n, No., 不
/// b                 B, b), or the option's text
/// 403 | forbidden   403, it is forbidden
/// ```
/// A whole sentence is judged only if it contains exactly one of the listed answers and no
/// negation. Any other sentence is `unclear`, and does not use up the learner's try.
package struct AnswerKey: Sendable {
    /// The result of judging an answer.
    package enum Judgement: Hashable, Sendable {
        case right
        /// A wrong answer. If the question lists this answer as a common mistake, the value is the
        /// mistake's index.
        case wrong(mistake: Int?)
        case unclear
    }

    /// The kind of answer that the question expects.
    package enum Form: String, Sendable { case option, yesOrNo, number, words }

    var question: LabQuestion
    package private(set) var right: [String]
    /// For each common mistake that the question lists, the answers that indicate the mistake.
    package private(set) var wrong: [[String]]
    /// A sample answer. `form` uses the sample to decide whether the question expects a number, yes
    /// or no, or other text. Only the first spelling of an answer is used, because spellings can be
    /// of different kinds, as in `403 | forbidden`.
    private var model: String?

    /// Creates the key for `question`, with the values that the cluster in `view` has now.
    package init(_ question: LabQuestion, in view: any ClusterView) {
        self.question = question
        right = question.answers.flatMap { $0.texts(in: view) }
        wrong = question.mistakes.map { $0.values.flatMap { $0.texts(in: view) } }
        let firsts = ([question.answers] + question.mistakes.map(\.values)).compactMap(\.first)
        model = firsts.lazy.compactMap { $0.texts(in: view).first }.first
    }

    /// Creates the key for `question` from `right` and `wrong` values that were read earlier,
    /// possibly from another cluster.
    package init(_ question: LabQuestion, right: [String], wrong: [[String]]) {
        self.question = question
        self.right = right
        self.wrong = wrong
        model = groups.lazy.compactMap(\.first).first
    }

    /// Returns a key that also accepts the values of the key `earlier`. The cluster may change
    /// between the question and the learner's answer.
    func joined(with earlier: AnswerKey) -> AnswerKey {
        var key = self
        key.right = earlier.right + right
        key.wrong = zip(earlier.wrong, wrong).map(+)
        key.model = earlier.model ?? model
        return key
    }

    /// The kind of answer that the question expects. If the right answer refers to an object that
    /// does not exist yet, the listed wrong answers decide the kind.
    package var form: Form {
        if !question.options.isEmpty { return .option }
        guard let model else { return .words }
        return ["yes", "no"].contains(model) ? .yesOrNo : Amount(model) == nil ? .words : .number
    }

    /// Judges the answer `given`.
    package func judge(_ given: String) -> Judgement {
        guard let fits = reading(of: TypedAnswer(given)) else { return .unclear }
        let meant = Set(groups.indices.filter { groups[$0].contains(where: fits) })
        // If the right answer and a mistake have the same value in this cluster, accept the
        // learner's answer.
        if meant.contains(0) { return .right }
        return .wrong(mistake: meant.min().map { $0 - 1 })
    }

    /// The answers from which a learner chooses. Empty if the learner must type a value.
    package var choices: [String] {
        form == .yesOrNo
            ? ["yes", "no"] : Array(LabQuestion.letters.prefix(question.options.count))
    }

    /// Returns the lab's spelling of the learner's answer `given`, such as `no` for `N`. Returns
    /// nil if the question does not list that answer.
    package func spelling(of given: String) -> String? {
        guard let fits = reading(of: TypedAnswer(given)) else { return nil }
        return choices.first(where: fits) ?? groups.first { $0.contains(where: fits) }?.first
    }

    /// The right answer as shown to the learner; nil if the cluster has no such value.
    package func rightAnswer(_ texts: Texts) -> String? {
        right.first.map { spoken($0, texts) }
    }

    /// Formats an answer for the learner. An option's letter is followed by its text.
    func spoken(_ value: String, _ texts: Texts) -> String {
        zip(LabQuestion.letters, question.options).first { $0.0 == value }.map { "\($0)) \($1)" }
            ?? texts.spoken(value)
    }

    /// The accepted spellings of the right answer, followed by the spellings of each listed wrong
    /// answer.
    private var groups: [[String]] { [right] + wrong }

    /// The right answer and the listed wrong answers, in alphabetical order so that the right
    /// answer does not stand out.
    ///
    /// Empty unless the answers are fixed texts. A value that the learner must look up in the
    /// cluster is never listed.
    var listedWords: [String] {
        let firsts = ([question.answers] + question.mistakes.map(\.values)).compactMap(\.first)
        guard form == .words, firsts.count > 1, firsts.allSatisfy(\.isLiteral) else { return [] }
        return Set(groups.compactMap(\.first)).sorted()
    }

    /// Each accepted spelling of an answer, with the value that the spelling stands for.
    private var spellings: [(typed: TypedAnswer, value: String)] {
        groups.joined().map { (TypedAnswer($0), $0) }
            + zip(question.options, LabQuestion.letters).map { (TypedAnswer($0), $1) }
    }

    /// Interprets the learner's answer `given`. Returns a predicate that tests whether a listed
    /// answer equals `given`, or nil if `given` is not a clear answer.
    private func reading(of given: TypedAnswer) -> ((String) -> Bool)? {
        if given.words.isEmpty { return nil }
        if form == .option, let letter = given.letter {
            return choices.contains(letter) ? { $0 == letter } : nil
        }
        if form == .yesOrNo, let isYes = given.isYes { return { $0 == (isYes ? "yes" : "no") } }
        if form == .number, let amount = given.amount {
            return {
                Amount($0).map(amount.equals) ?? (TypedAnswer($0).words == given.words)
            }
        }
        let same = spellings.filter { $0.typed.words == given.words }.map(\.value)
        if let meant = same.isEmpty ? values(inSentence: given) : same {
            return { meant.contains($0) }
        }
        return form == .words && given.isOneValue ? { _ in false } : nil
    }

    /// Returns the listed answers that occur in the learner's `sentence`. Returns nil if the
    /// sentence has no listed answer, has conflicting answers, or has a word such as "not" or "or".
    private func values(inSentence sentence: TypedAnswer) -> [String]? {
        let found = spellings.compactMap { typed, value -> (range: Range<Int>, value: String)? in
            // Skip the answers `a` and `no`, because inside a sentence they are ordinary English
            // words.
            guard typed.words.count > 1 || typed.letter == nil, typed.isYes == nil,
                let range = sentence.range(of: typed)
            else { return nil }
            return (range, value)
        }
        // Prefer the longest match: `same as the label` and `same` may be different answers.
        let values = found.filter { one in
            !found.contains { $0.range.overlaps(one.range) && $0.range.count > one.range.count }
        }.map(\.value)
        guard !values.isEmpty, sentence.isPlain(beside: found.map(\.range)),
            (groups + choices.map { [$0] }).contains(where: { values.allSatisfy($0.contains) })
        else { return nil }
        return values
    }
}
