import Phrases
package import Session

/// The hunts (searches for bugs) that the learner's program must pass before a step is done.
package struct RequiredHunts: Sendable, Hashable {
    /// The texts of the puzzles that the step's goals name.
    package let own: [String]
    /// The hunts of the earlier steps. The last step with hunts repeats them, because the program
    /// has changed in the meantime.
    let earlier: [String]

    /// Plays the hunts until one fails. Returns nil if the step needs none.
    package func verdict(at console: any Console) -> HuntVerdict? {
        if own.isEmpty { return nil }
        var lines: [Phrase] = []
        for source in own {
            let verdict = console.hunt(source)
            lines += verdict.lines
            if !verdict.isPassed { return HuntVerdict(isPassed: false, lines: lines) }
        }
        for source in earlier {
            let verdict = console.hunt(source)
            if verdict.isPassed { continue }
            let heading = Phrase(
                "Your program keeps this step's rules, but now breaks a rule of an earlier step.",
                "你的程序遵守了这一步的规则，但现在打破了前面某一步的规则。")
            return HuntVerdict(isPassed: false, lines: [heading] + verdict.lines)
        }
        let repeated = Phrase(
            "Your program also passes the hunts of the earlier steps.", "你的程序也通过了前面各步的搜索。")
        return HuntVerdict(isPassed: true, lines: lines + (earlier.isEmpty ? [] : [repeated]))
    }
}

extension Lab.Step {
    /// The hunts with which `check` tests the learner's program.
    package var requiredHunts: RequiredHunts { RequiredHunts(own: hunts, earlier: earlierHunts) }
}
