import Session
import Simulation
import Transcript

/// The facts of one step that are still open, and how near the learner has come to each.
struct FactSheet {
    private(set) var open: [Fact]
    /// Whether a command has shown a fact only because the learner had typed it. The caller resets it.
    var wasTyped = false
    private let step: Lab.Step?
    /// The facts whose value the learner has asked for.
    private var asked: Set<Fact> = []
    /// For an open fact, the field in which the latest similar effect differed.
    private var nearMisses: [Fact: EffectPattern.Condition] = [:]

    init(_ facts: [Fact], of step: Lab.Step?) { (open, self.step) = (facts, step) }

    /// Returns whether `turn` has reached a fact.
    mutating func see(_ turn: Turn, typed: TypedText, in view: any ClusterView) -> Bool {
        if turn.isEmpty { return false }
        let before = open.count
        // Within one command, an ordered effect must come behind those of the goals above it.
        var start = 0
        for fact in open where isDue(fact, holds: { view.holds($0) == .holds }) {
            let from = fact.isOrdered ? start : 0
            guard let place = place(of: fact, in: turn, from: from, typed, view) else { continue }
            start = max(start, place)
            open.removeAll { $0 == fact }
        }
        return open.count < before
    }

    /// Takes what follows the word `answer`. Returns whether it is the value of an open fact.
    mutating func take(answer: String, in view: any ClusterView) -> Bool {
        let given = AnswerWords(answer)
        let stated = open.firstIndex { fact in
            asked.contains(fact)
                && fact.values.contains { text in
                    Fact.words(of: text, in: view).map {
                        given.means(AnswerWords($0.joined(separator: " ")), among: [])
                    } ?? false
                }
        }
        if let stated { open.remove(at: stated) }
        return stated != nil
    }

    /// Why `fact`, which is open, has not been reached. `held` are the step's states that hold.
    func gap(of fact: Fact, held: [StateCondition], in view: any ClusterView, _ texts: Texts)
        -> Checklist.Gap
    {
        func expected(_ patterns: [EffectPattern], among count: Int) -> String? {
            patterns.first.map { texts.effect($0, isExample: count > 1) }
        }
        let effect = fact.isEffect ? expected(fact.effects, among: fact.signs.count) : nil
        if let field = fact.references.first(where: { view.value(of: $0) == nil }) {
            return .init(expected: effect ?? texts.shownOutput, found: texts.noValue(field))
        }
        if !isDue(fact, holds: held.contains) {
            return .init(expected: texts.goalsAboveFirst, found: texts.goalAboveIsOpen)
        }
        let source = asked.contains(fact) ? nil : expected(fact.sources, among: fact.sources.count)
        if let wanted = effect ?? source {
            return .init(
                expected: wanted, found: nearMisses[fact].map(texts.nearMiss) ?? texts.noSuchEffect)
        }
        let isAnswerable = asked.contains(fact) && !fact.values.isEmpty
        return .init(
            expected: texts.shownOutput,
            found: texts.notInOutput, remedy: isAnswerable ? texts.mayAnswer : nil)
    }

    /// Whether a command came near to `fact`.
    func hasNearMiss(of fact: Fact) -> Bool { nearMisses[fact] != nil }

    private func isDue(_ fact: Fact, holds: (StateCondition) -> Bool) -> Bool {
        guard fact.isOrdered, let step else { return true }
        let above = step.goalOrder.prefix { $0 != fact.text }
        return !open.contains { above.contains($0.text) }
            && step.states.allSatisfy {
                $0.isGuard || !above.contains($0.description) || holds($0)
            }
    }

    /// The place of the effect that reaches `fact`, or `start` if the output does; nil if nothing does.
    private mutating func place(
        of fact: Fact, in turn: Turn, from start: Int, _ typed: TypedText, _ view: any ClusterView
    ) -> Int? {
        if !asked.contains(fact), asks(turn, for: fact, in: view) { asked.insert(fact) }
        for sign in fact.signs {
            if case .did(let pattern) = sign {
                if let place = place(of: pattern, for: fact, in: turn, from: start, view) {
                    return place
                }
            } else if let text = sign.shown, fact.sources.isEmpty || asked.contains(fact),
                !turn.output.isEmpty, let words = Fact.words(of: text, in: view),
                isShown(words, by: turn, typed: fact.sources.isEmpty ? typed : nil)
            {
                return start
            }
        }
        return nil
    }

    private mutating func place(
        of pattern: EffectPattern, for fact: Fact, in turn: Turn, from start: Int,
        _ view: any ClusterView
    ) -> Int? {
        switch pattern.match(turn.record, from: start, in: view) {
        case .found(let place): return place
        case .near(let difference)
        where fact.signs[0] == .did(pattern) || fact.sources.first == pattern:
            nearMisses[fact] = difference
        case .near, .none: break
        }
        return nil
    }

    private mutating func asks(_ turn: Turn, for fact: Fact, in view: any ClusterView) -> Bool {
        if fact.sources.isEmpty { return turn.hasLooked }
        for source in fact.sources
        where turn.hasInsight && source.isPlainRequest
            || place(of: source, for: fact, in: turn, from: 0, view) != nil
        {
            return true
        }
        return false
    }

    /// Without `typed`, the learner may have typed the words, too: one who has asked could as well state them with `answer`.
    private mutating func isShown(_ words: [String], by turn: Turn, typed: TypedText?) -> Bool {
        let isTolerant = step?.hasNamedGoals == true
        func shows(_ lines: [String]) -> Bool {
            isTolerant
                ? Fact.shows(wrapped: lines, words) : lines.contains { Fact.shows($0, words) }
        }
        guard shows(turn.output) else { return false }
        let counts =
            shows(turn.record.observedLines(of: turn.output))
            && typed?.explains(words, turn.input, turn.record) != true
        if !counts { wasTyped = true }
        return counts
    }
}
