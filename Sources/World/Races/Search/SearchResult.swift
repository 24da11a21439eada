package import Phrases

/// What a search has tried and found. Its messages make no claim about orders that were not tried.
package struct SearchResult: Sendable {
    /// An order that breaks a rule.
    package struct Failure: Codable, Sendable {
        package var breach: Breach
        package var order: [Puzzle.Choice]
        /// One sentence for each choice.
        package var story: [Phrase]
    }

    /// The number of orders that were played.
    package private(set) var orders = 0
    /// For each kind of fault, the number of played orders that included it.
    private(set) var faults: [Fault: Int] = [:]
    var hasLateEvent = false
    /// Whether the search was complete. If so, ``failure`` is a shortest order that breaks a rule, and is nil only if
    /// no order breaks one.
    package internal(set) var hasTriedAll = false
    /// The shortest order found that breaks a rule.
    package internal(set) var failure: Failure?

    mutating func count(_ order: [Puzzle.Choice]) {
        orders += 1
        for fault in Set(order.compactMap { $0.action?.fault }) { faults[fault, default: 0] += 1 }
    }

    /// The orders that were tried, as in "150 orders of events (40 with a crash)".
    package var tried: Phrase {
        let faults = Fault.allCases.compactMap { fault in
            self.faults[fault].map { Phrase("\($0) with {0}", "\($0) 种含{0}", fault.text) }
        }
        let count = Phrase(
            "\(orders) \(orders == 1 ? "order" : "orders") of events", " \(orders) 种事件顺序")
        return faults.isEmpty ? count : Phrase("{0} ({1})", "{0}（{1}）", count, .list(faults))
    }

    /// The verdict on `puzzle`: the failing order with numbered choices, or the rules that have held.
    package func lines(for puzzle: Puzzle) -> [Phrase] {
        guard let failure else {
            let scope =
                hasTriedAll
                ? Phrase(
                    "Passed: no order breaks a rule. Kubarium has tried them all: {0}.",
                    "通过：没有任何顺序能打破规则。全部顺序都已尝试，共{0}。", tried)
                : Phrase(
                    "Passed: no rule has broken in {0}. Other orders were not tried.",
                    "通过：已尝试{0}，规则都成立。其余顺序没有尝试。",
                    tried)
            return puzzle.ruleTexts.map { "✓ " + $0 } + [scope]
        }
        let introduction =
            hasTriedAll
            ? Phrase(
                "Kubarium has tried {0}. This is the shortest that breaks the rule:",
                "Kubarium 已尝试{0}。这是打破规则的最短顺序：", tried)
            : Phrase(
                "Kubarium has tried {0}, and this one breaks the rule:",
                "Kubarium 已尝试{0}，下面这种打破了规则：",
                tried)
        return ["✗ " + failure.breach.rule, introduction] + failure.lines
    }
}

extension SearchResult.Failure {
    /// The numbered choices, and then what is wrong.
    var lines: [Phrase] {
        let numbered = story.enumerated().map { index, sentence in
            Phrase((index < 9 ? "   " : "  ") + "\(index + 1)  ") + sentence
        }
        let finding = breach.finding
        return numbered
            + (breach.isFailureOfProgram
                ? finding.lines : [Phrase("Result: {0}.", "结果：{0}。", finding)])
    }
}

extension Phrase {
    /// The lines of a text that has the same number of lines in both languages.
    package var lines: [Phrase] {
        zip(english.split(separator: "\n"), chinese.split(separator: "\n")).map {
            Phrase(String($0), String($1))
        }
    }
}
