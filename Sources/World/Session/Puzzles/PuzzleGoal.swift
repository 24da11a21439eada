package import Phrases
import Races

/// What a lab can demand of a puzzle, as in `race/too-many-pods is broken`.
package enum PuzzleGoal: String, Sendable {
    /// The learner has broken a rule, with the puzzle's own moves and commands.
    case isBroken = "is broken"
    /// The learner has replayed a rule-breaking order with the safeguards on, and no rule has broken.
    case hasHeld = "has held"
    /// `check` has found no order in which the learner's program breaks a rule.
    case survives

    /// Returns `text`, preceded by the text of each file that the puzzle extends.
    ///
    /// - Parameter read: Returns the text of a file in the puzzle's folder; nil if there is no such file.
    package static func source(of text: String, reading read: (String) -> String?) throws -> String
    {
        try Puzzle.source(of: text, reading: read)
    }

    /// The word before the slash in a goal such as `race/twice is broken`.
    static let kind = "race"

    var chinese: String {
        switch self {
        case .isBroken: "的规则已被打破"
        case .hasHeld: "的规则在有保护措施时成立"
        case .survives: "找不到程序的错误"
        }
    }

    /// Explains why the goal is not reached yet in the puzzle `name`.
    func shortfall(in name: String) -> Phrase {
        switch self {
        case .isBroken:
            Phrase("no order has broken the rule of \(name).yaml", "还没有一种顺序打破 \(name).yaml 的规则")
        case .hasHeld:
            Phrase(
                "the order that broke the rule has not been replayed with the safeguard",
                "打破规则的那种顺序还没有在有保护措施时重放过")
        case .survives: Phrase("the program has not passed check", "程序还没有通过 check")
        }
    }
}

/// What `check` says after it has played a puzzle against the learner's program.
package struct HuntVerdict: Sendable {
    package var isPassed: Bool
    package var lines: [Phrase]

    package init(isPassed: Bool, lines: [Phrase]) {
        self.isPassed = isPassed
        self.lines = lines
    }
}

extension HuntVerdict {
    /// The verdict of a hunt that could not be played. `reason` may have several lines.
    init(failure reason: Phrase) {
        self.init(isPassed: false, lines: reason.lines)
    }
}
