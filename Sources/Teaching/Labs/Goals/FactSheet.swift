import Session
import Simulation
import Transcript

/// The facts of one step that are still open, and how near the learner has come to each.
struct FactSheet {
    private(set) var open: [Fact]
    /// Whether a command has shown a fact only because the learner had typed it. The caller resets it.
    var wasTyped = false
    private let step: Lab.Step?
    /// The facts whose value the learner has asked for, each with the runs that have had one of its sources.
    private var asked: [Fact: Set<Int>] = [:]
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
            asked[fact] != nil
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
        let source = asked[fact] != nil ? nil : expected(fact.sources, among: fact.sources.count)
        if let wanted = effect ?? source {
            return .init(
                expected: wanted,
                found: nearMisses[fact].map(texts.nearMiss)
                    ?? texts.noSuchEffect(isOrdered: fact.isOrdered))
        }
        let isAnswerable = asked[fact] != nil && !fact.values.isEmpty
        return .init(
            expected: expected(fact.sources, among: fact.sources.count).map(texts.shownOutput(of:))
                ?? texts.shownOutput,
            found: texts.notInOutput, remedy: isAnswerable ? texts.mayAnswer : nil)
    }

    /// Forgets how near commands have come, because they were meant for an earlier step.
    mutating func forgetNearMisses() { nearMisses = [:] }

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
        noteQuestions(of: turn, for: fact, in: view)
        for sign in fact.signs {
            if case .did(let pattern) = sign {
                if let place = place(of: pattern, for: fact, in: turn, from: start, view) {
                    return place
                }
            } else if let text = sign.shown, fact.sources.isEmpty || asked[fact] != nil,
                !turn.output.isEmpty, let words = Fact.words(of: text, in: view),
                isShown(words, of: fact, by: turn, typed)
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

    private mutating func noteQuestions(of turn: Turn, for fact: Fact, in view: any ClusterView) {
        if fact.sources.isEmpty, turn.hasLooked { asked[fact] = [] }
        var questions = fact.sources.contains(where: \.isPlainRequest) ? turn.insights : []
        for source in fact.sources {
            var start = 0
            while let place = place(of: source, for: fact, in: turn, from: start, view) {
                questions.append(turn.record.effects[place])
                start = place + 1
            }
        }
        for effect in questions {
            asked[fact, default: []].formUnion(turn.record.runs(with: effect))
        }
    }

    /// A fact with sources must be in the answer to one of them. It may have been typed, too: one who has asked could as well
    /// state it with `answer`.
    private mutating func isShown(
        _ words: [String], of fact: Fact, by turn: Turn, _ typed: TypedText
    ) -> Bool {
        let isTolerant = step?.hasNamedGoals == true
        func shows(_ lines: [String]) -> Bool {
            isTolerant
                ? Fact.shows(wrapped: lines, words) : lines.contains { Fact.shows($0, words) }
        }
        guard shows(turn.output),
            fact.sources.isEmpty || shows(turn.record.lines(from: asked[fact] ?? []))
        else { return false }
        let counts =
            shows(turn.record.observedLines(of: turn.output))
            && !(fact.sources.isEmpty && typed.explains(words, turn.input, turn.record))
        if !counts { wasTyped = true }
        return counts
    }
}
