package import Session

/// The answers of one question on one cluster, which judges what a learner types in any usual spelling.
///
/// ```
/// 300s           300, 5m, 5 minutes, 五分钟
/// server6-node2  node2, on node/server6-node2, "SERVER6-NODE2"
/// no             n, No. It stays, 不会
/// b              B, b), or words that only this option has
/// blue | 蓝      still blue, 还是蓝色
/// 403 | forbidden   403, it is forbidden
/// ```
/// What names no answer of the right sort, or several, is `unclear` and costs nothing.
package struct AnswerKey: Sendable {
    /// What an answer is worth.
    package enum Judgement: Hashable, Sendable {
        case right
        /// With the place of the question's mistake that it is, if any.
        case wrong(mistake: Int?)
        case unclear
    }

    /// What sort of answer is wanted.
    package enum Form: String, Sendable { case option, yesOrNo, number, words }

    var question: LabQuestion
    package private(set) var right: [String]
    /// In the order of the question's mistakes.
    package private(set) var wrong: [[String]]
    /// A value that shows what sort of answer is wanted. A synonym may be of another sort.
    private var model: String?

    /// The key with the values that `view` has now.
    package init(_ question: LabQuestion, in view: any ClusterView) {
        self.question = question
        right = question.answers.flatMap { $0.texts(in: view) }
        wrong = question.mistakes.map { $0.values.flatMap { $0.texts(in: view) } }
        let firsts = ([question.answers] + question.mistakes.map(\.values)).compactMap(\.first)
        model = firsts.lazy.compactMap { $0.texts(in: view).first }.first
    }

    /// A key again, from the `right` and `wrong` that it had on a cluster elsewhere.
    package init(_ question: LabQuestion, right: [String], wrong: [[String]]) {
        (self.question, self.right, self.wrong) = (question, right, wrong)
        model = groups.lazy.compactMap(\.first).first
    }

    /// The same, and also what was right in an `earlier` key: the cluster goes on while a learner thinks.
    func joined(with earlier: AnswerKey) -> AnswerKey {
        var key = self
        (key.right, key.wrong) = (earlier.right + right, zip(earlier.wrong, wrong).map(+))
        key.model = earlier.model ?? model
        return key
    }

    /// A prediction's object may not exist yet; then its mistakes tell.
    package var form: Form {
        if !question.options.isEmpty { return .option }
        guard let model else { return .words }
        return ["yes", "no"].contains(model) ? .yesOrNo : Amount(model) == nil ? .words : .number
    }

    /// What `given` is worth.
    package func judge(_ given: String) -> Judgement {
        let words = AnswerWords(given)
        guard let fits = reading(of: words) else { return .unclear }
        let meant = Set(groups.indices.filter { groups[$0].contains(where: fits) })
        // The cluster may give the right answer and a mistake one value.
        if meant.contains(0) { return .right }
        return .wrong(mistake: meant.min().map { $0 - 1 })
    }

    /// The answers from which a learner chooses; none if the learner types a value.
    package var choices: [String] {
        form == .yesOrNo
            ? ["yes", "no"] : Array(LabQuestion.letters.prefix(question.options.count))
    }

    /// The one spelling of what `given` means; nil if the question does not foresee that answer.
    package func spelling(of given: String) -> String? {
        guard let fits = reading(of: AnswerWords(given)) else { return nil }
        return choices.first(where: fits) ?? groups.first { $0.contains(where: fits) }?.first
    }

    /// The right answer, as Kubarium tells it; nil if the cluster has none.
    package func rightAnswer(_ texts: Texts) -> String? {
        right.first.map { value in
            zip(LabQuestion.letters, question.options).first { $0.0 == value }.map {
                "\($0)) \($1)"
            } ?? texts.spoken(value)
        }
    }

    /// The values of the right answer, and then those of each mistake.
    private var groups: [[String]] { [right] + wrong }

    /// Tells which values `words` mean; nil if they are no clear answer.
    private func reading(of words: AnswerWords) -> ((String) -> Bool)? {
        // It may be meant for an earlier question.
        if form != .yesOrNo, words.isOnlyYesOrNo,
            !(groups.joined() + question.options).contains(where: {
                AnswerWords($0).contains(words)
            })
        {
            return nil
        }
        switch form {
        case .option: if let letter = option(named: words) { return { $0 == letter } }
        case .yesOrNo:
            if let isYes = words.isYes(to: question.text) {
                return { $0 == (isYes ? "yes" : "no") }
            }
        case .number:
            if let amount = words.amount(for: question.text) {
                return { Amount($0).map(amount.equals) ?? false }
            }
        case .words: break
        }
        // In the other forms only synonyms are left, such as `forbidden` beside 403.
        let known = groups.joined().filter { form == .words || !isOfForm($0) }
        let mentioned = known.filter { words.contains(AnswerWords($0)) }
        guard !mentioned.isEmpty else {
            return form == .words && words.isOneValue ? { _ in false } : nil
        }
        let named = mentioned.filter { value in
            let synonyms = groups.filter { $0.contains(value) }.joined()
            let rivals = mentioned.filter { !synonyms.contains($0) }.map(AnswerWords.init)
            let options = zip(LabQuestion.letters, question.options)
            let own = options.filter { synonyms.contains($0.0) }.map(\.1) + synonyms
            return words.means(AnswerWords(value), among: rivals)
                && !words.mixes(
                    own.map(AnswerWords.init), with: question.options.map(AnswerWords.init))
        }
        if named.isEmpty { return nil }
        return { named.contains($0) }
    }

    private func isOfForm(_ value: String) -> Bool {
        (LabQuestion.letters + ["yes", "no"]).contains(value) || Amount(value) != nil
    }

    private func option(named words: AnswerWords) -> String? {
        let letters = LabQuestion.letters.prefix(question.options.count)
        if let letter = words.letter { return letters.contains(letter) ? letter : nil }
        let options = Array(zip(letters, question.options.map(AnswerWords.init)))
        let same = options.filter { $1.isSame(as: words) }
        let fitting = same.isEmpty ? options.filter { $1.hasAll(of: words) } : same
        if fitting.count == 1 { return fitting[0].0 }
        if words.isOneValue, let amount = words.amount(), amount.hasUnit {
            let equal = options.filter { $1.amount().map(amount.equals) == true }
            if equal.count == 1 { return equal[0].0 }
        }
        // A remark can turn "everything" into "everything but Secrets", so no other option may have these words.
        guard let start = words.beforeRemark, options.count(where: { $1.hasAll(of: start) }) == 1,
            options.count(where: { words.hasAll(of: $1) }) == 1
        else { return nil }
        return options.first { $1.isSame(as: start) }?.0
    }
}
