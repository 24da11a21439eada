/// Reads an answer as a yes or a no.
extension AnswerWords {
    private static let yes: Set = [
        "y", "yes", "yeah", "yep", "sure", "true", "是", "会", "能", "对", "有", "可", "要", "需",
    ]
    /// After one of these, a "no" is an answer. Before any other word, it may belong to that word, as in "no problem".
    private static let clauseStarts = Set(
        "it its they the a an i we you he she there that this these not never no only but because since"
            .split(separator: " ").map(String.init))

    /// Nil unless it begins with a yes or a no, is a short answer such as "it can't", or repeats the `question` as a `Statement`.
    ///
    /// In Chinese, a yes or a no repeats the verb of the `question`. With another verb, as in 会被拒绝 ("it will be refused"), it can mean either.
    func isYes(to question: String) -> Bool? {
        let clause = AnswerWords(
            String(text.drop { !$0.isLetter }.prefix { !",;.!。、".contains($0) })
        ).words
        let chinese = clause.prefix { !$0.allSatisfy(\.isASCII) }
        // 看得到 and 看不到 answer a question with 看到.
        if let match = clause.joined().prefixMatch(of: /[还]?(.)([得不])(.)/),
            question.contains(match.1 + match.3)
        {
            return match.2 == "得"
        }
        let particles = Self.fillers.union(Self.yes).union(Self.no).union(
            "以行用了啊吧呀法必须被".map(String.init))
        let verb = chinese.drop(while: particles.contains)
        // The 不 of 不止 ("more than") is the question's own.
        if let first = verb.first, !question.contains(first) || question.contains("不" + first) {
            return nil
        }
        let short =
            /(?:i think )?(?:it|they|he|she|you) (?:does|do|can|will|wo|would|is|are|has|have)(n? t| ?not)?/
        if let match = clause.joined(separator: " ").wholeMatch(of: short) { return match.1 == nil }
        if let match = words.joined(separator: " ").wholeMatch(of: /i (don t )?think so/) {
            return match.1 == nil
        }
        if let match = text.prefixMatch(of: /\W*no +([a-z]+)/),
            !Self.clauseStarts.contains(String(match.1))
        {
            return nil
        }
        let first = words.first { Self.yes.contains($0) || !Self.fillers.contains($0) } ?? ""
        return Self.yes.contains(first)
            ? true : Self.no.contains(first) ? false : Statement(clause)?.isYes(to: question)
    }

    /// Whether it is a yes or a no, and nothing else.
    var isOnlyYesOrNo: Bool {
        ["yes", "no", "y", "n", "是", "否"].contains(words.joined())
    }
}
