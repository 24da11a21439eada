import Encoding

/// An English sentence that answers a question with yes or no by repeating its verb.
///
/// ```
/// Does the pod keep its network?        it keeps its network: yes; the pod won't keep it: no
/// Does that prevent it from starting?   it starts: neither, because `start` is not the question's verb
/// ```
struct Statement {
    /// Nil for a pronoun.
    private let subject: String?
    /// Whether it has `is` or the like, so that its `verb` is a word such as `ready` or `restarted`.
    private let hasCopula: Bool
    private let isNegated: Bool
    private let verb: String
    private let rest: [String]

    private static let copulas = words("is are was were be isn aren wasn weren s re")
    private static let negations = words("not t never cannot")
    private static let auxiliaries = words(
        "do does did can could will would ll don doesn didn won wouldn still also")
    /// Behind one of these, a word of the question is not its verb.
    private static let leaders = words("the a an its their your another to from of for")
    private static let fillers = words("the a an it its them their again too forever one")
    private static let lasting = words("stay remain keep")

    private static func words(_ list: String) -> Set<String> { Set(list.parts(between: " ")) }

    /// Nil unless `words` begin with a subject and a verb.
    init?(_ words: [String]) {
        let words = words.trimmingPrefix(["i", "think"])
        guard let first = words.first, Self.words("it they he she i we you the").contains(first)
        else { return nil }
        subject = first == "the" ? words.dropFirst().first : nil
        let predicate = words.dropFirst(first == "the" ? 2 : 1)
        let helpers = predicate.prefix(
            while: Self.copulas.union(Self.negations).union(Self.auxiliaries).contains)
        guard let verb = predicate.dropFirst(helpers.count).first else { return nil }
        (self.verb, rest) = (verb, Array(predicate.dropFirst(helpers.count + 1)))
        hasCopula = helpers.contains(where: Self.copulas.contains)
        isNegated = helpers.contains(where: Self.negations.contains)
    }

    /// Nil if it says anything that the main clause of `question` does not ask.
    func isYes(to question: String) -> Bool? {
        let main =
            /(?:^|[.,] )((?:is|are|was|were|do|does|did|can|could|will|would) .*?)(?:[,?]| (?:if|when|while|after|whose|who|which) )/
        guard let clause = question.lowercased().firstMatch(of: main) else { return nil }
        let asked = AnswerWords(String(clause.1)).words
        var forms: Set = [verb, verb.replacing(/s$/, with: ""), verb.replacing(/es$/, with: "")]
        if !forms.isDisjoint(with: Self.lasting) { forms = Self.lasting }
        guard
            let place = asked.indices.dropFirst(2).first(where: {
                forms.contains(asked[$0]) && !Self.leaders.contains(asked[$0 - 1])
            }),
            hasCopula == asked[..<place].contains(where: Self.copulas.subtracting(["s"]).contains),
            subject.map(asked[..<place].contains) != false, Self.negations.isDisjoint(with: asked),
            rest.allSatisfy(Self.fillers.union(asked[place...]).contains)
        else { return nil }
        return !isNegated
    }
}
