import API
import Labs
import Phrases

/// A lab question that the teacher asks the whole class, together with the learners' answers.
///
/// **Invariants**
/// 1. `tally` contains no names, and no text that a learner typed except short numbers.
/// 2. While the poll is open, `tally` reports only the number of answers.
struct Poll {
    /// The stage of the poll that the projector shows.
    enum Phase: String {
        /// Learners answer, and may change their minds.
        case open
        /// The class sees the tally.
        case closed
        /// The class sees the right answer.
        case revealed
    }

    static let isClosed = Refusal("The question is closed.", "这个问题已经截止。")

    var phase = Phase.open
    /// The question's entry in the presenter's deck.
    private let card: Value
    private let key: AnswerKey
    /// The answers as they were typed, by the learner's name.
    private var votes: [String: String] = [:]

    /// `card` is the deck's entry for `question`. Its right and wrong answers come from the projector's cluster.
    init(_ question: LabQuestion, card: Value) {
        self.card = card
        key = AnswerKey(
            question, right: card.texts("right"),
            wrong: card.list("wrong").map { ($0.array ?? []).compactMap(\.string) })
    }

    /// Records a learner's answer, replacing that learner's earlier answer.
    ///
    /// - Throws: If the answer cannot be counted.
    mutating func take(_ given: String, from name: String) throws(Refusal) {
        guard phase == .open else {
            throw Self.isClosed
        }
        guard given.utf8.count <= Defaults.voteBytes, key.judge(given) != .unclear else {
            throw Refusal(
                "Kubarium did not understand that answer. Give one value.",
                "Kubarium 没有看懂这个回答。请只给出一个值。")
        }
        votes[name] = given
    }

    /// Returns the `Poll` message (see `page/messages.d.ts`) for the learner called `name`.
    func value(for name: String) -> Value {
        var value: Value = ["phase": .string(phase.rawValue)]
        for member in ["text", "options", "form"]
            + (phase == .revealed ? ["answer", "reason"] : [])
        {
            value[member] = card[member]
        }
        value["given"] = votes[name].map(Value.string)
        if phase == .revealed {
            value["isRight"] = votes[name].map { .bool(key.judge($0) == .right) }
        }
        return value
    }

    /// Returns a `Tally` (see `page/messages.d.ts`). `present` is the number of learners who can answer.
    func tally(of present: Int) -> Value {
        [
            "phase": .string(phase.rawValue), "text": card["text"] ?? "",
            "options": card["options"] ?? [], "form": .string(key.form.rawValue),
            "answered": Value(count: votes.count),
            "present": Value(count: max(present, votes.count)),
            "rows": .array(phase == .open ? [] : rows),
        ]
    }

    /// The tally's rows: choices, then typed answers (sorted, so their order reveals nothing), then all other answers.
    private var rows: [Value] {
        let groups = Dictionary(grouping: votes.values) { given in
            key.spelling(of: given)
                ?? (key.form == .number && given.wholeMatch(of: /[0-9]{1,6}/) != nil ? given : "")
        }
        let typed = groups.keys.filter { !$0.isEmpty && !key.choices.contains($0) }.sorted {
            (Int($0) ?? 0, $0) < (Int($1) ?? 0, $1)
        }
        return (key.choices + typed + (groups[""] == nil ? [] : [""])).map { choice in
            [
                "choice": .string(choice), "count": Value(count: groups[choice]?.count ?? 0),
                "isRight": .bool(phase == .revealed && key.right.contains(choice)),
            ]
        }
    }
}
