import Phrases
import Simulation

extension Puzzle {
    /// One thing that can differ between the situations of a closed puzzle, such as the selector.
    struct Variation: Sendable {
        /// One way in which a situation differs from the base situation.
        struct Case: Sendable {
            /// The description of the case; nil if only the interventions differ.
            var text: Phrase?
            var start: [Rule.Expression]
            var interventions: [Intervention]
        }

        var text: Phrase
        var cases: [Case]
    }

    /// For each variation, the index of the chosen case; nil where no case is chosen.
    package typealias Situation = [Int?]

    /// The puzzle with the objects and interventions of `situation`. Those interventions come before the puzzle's own.
    package func applying(_ situation: Situation) -> Puzzle {
        guard isClosed else { return self }
        var puzzle = self
        puzzle.interventions = []
        for case (let variation, let index?) in zip(variations, situation)
        where variation.cases.indices.contains(index) {
            let chosen = variation.cases[index]
            puzzle.start += chosen.start
            puzzle.startTexts += [chosen.text].compactMap(\.self)
            puzzle.interventions += chosen.interventions.filter {
                puzzle.intervention(for: $0.command) == nil
            }
        }
        puzzle.interventions += interventions.filter { puzzle.intervention(for: $0.command) == nil }
        return puzzle
    }

    /// The base situation, then each case alone, and then a fixed sample of combinations.
    var situations: [Situation] {
        let plain = Situation(repeating: nil, count: variations.count)
        var situations = [plain]
        for (position, variation) in variations.enumerated() {
            for index in variation.cases.indices {
                situations.append(plain)
                situations[situations.count - 1][position] = index
            }
        }
        let limit = situations.count + combinations
        var generator = SeededGenerator(seed: 1)
        // There may be fewer combinations than `limit`, so the number of random draws is bounded.
        for _ in 0..<combinations * 20 where situations.count < limit && variations.count > 1 {
            var situation = plain
            for _ in 0..<Defaults.casesInCombination {
                let position = Int(generator.next() % UInt64(variations.count))
                situation[position] = Int(
                    generator.next() % UInt64(variations[position].cases.count))
            }
            if !situations.contains(situation) { situations.append(situation) }
        }
        return situations
    }
}
