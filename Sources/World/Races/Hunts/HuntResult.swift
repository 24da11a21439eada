package import Phrases

/// What a hunt has tried and found. Its messages make no claim about orders that were not tried.
package struct HuntResult: Codable, Sendable {
    private var situations = 0
    private(set) var orders = 0
    /// The kinds of faults that occurred in at least one order.
    private var faults: [Fault] = []
    private var hasLateEvent = false
    /// The situation of the ``failure``.
    package private(set) var situation: Puzzle.Situation = []
    package private(set) var failure: SearchResult.Failure?

    init() {}

    /// Creates the result for a hunt that found a broken rule while searching `situation`.
    init(_ situation: Puzzle.Situation, _ search: SearchResult) {
        self.situation = situation
        failure = search.failure
    }

    /// Adds the totals of a search in which no rule was broken.
    mutating func add(_ search: SearchResult) {
        situations += 1
        orders += search.orders
        hasLateEvent = hasLateEvent || search.hasLateEvent
        faults = Fault.allCases.filter { faults.contains($0) || search.faults[$0] != nil }
    }

    /// The verdict: the failing situation and its numbered choices, or else the lists of varied and unvaried things.
    package func lines(for puzzle: Puzzle) -> [Phrase] {
        guard let failure else { return puzzle.ruleTexts.map { "✓ " + $0 } + scope(in: puzzle) }
        let texts = puzzle.applying(situation).startTexts
        let introduction =
            texts.isEmpty
            ? Phrase("This is the shortest order found that breaks the rule:", "这是找到的打破规则的最短顺序：")
            : Phrase(
                "This is the smallest situation found that breaks the rule:", "这是找到的打破规则的最小情形：")
        return ["✗ " + failure.breach.rule, introduction]
            + texts.map { Phrase("  {0}.", "  {0}。", $0) } + failure.lines
    }

    private func scope(in puzzle: Puzzle) -> [Phrase] {
        let late = [Phrase("late events", "迟到的事件")]
        let varied = puzzle.variations.map(\.text) + (hasLateEvent ? late : []) + faults.map(\.text)
        let fixed =
            (puzzle.variations.isEmpty ? [Phrase("the objects", "对象")] : []) + puzzle.notVaried
            + (hasLateEvent ? [] : late)
            + Fault.allCases.filter { !faults.contains($0) }.map(\.text)
        let held = Phrase(
            "The rules have held in \(situations) \(situations == 1 ? "situation" : "situations") and \(orders) \(orders == 1 ? "order" : "orders").",
            "在 \(situations) 种情形、\(orders) 种顺序中，规则都成立。")
        return [held]
            + (varied.isEmpty ? [] : [Phrase("  Varied: {0}.", "  变化过的：{0}。", .list(varied))])
            + (fixed.isEmpty ? [] : [Phrase("  Not varied: {0}.", "  没有变化的：{0}。", .list(fixed))])
    }
}
