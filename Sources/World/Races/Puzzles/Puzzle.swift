import API
import Client
package import Phrases

/// A race with rules to break, as one YAML file describes it.
///
/// An *order* is a sequence of *choices*: moves and commands. A learner plays orders by hand, and a ``Search`` plays
/// them automatically. In a *closed* puzzle, the file defines every object and every change, and only the API server
/// and one actor take part. `docs/write/puzzles.md` describes the file.
package struct Puzzle: Sendable {
    /// A command that the puzzle offers besides the actors' moves, such as a deletion.
    struct Intervention: Sendable {
        var command: String
        var text: Phrase
        /// How many times one order may use the command.
        var times = 1
        /// In a closed puzzle, the writes that `command` performs. A command that would write nothing is not offered.
        var writes: Rule.Expression?

        /// The prefix of an intervention's command in a closed puzzle. The intervention's name follows the prefix.
        static let prefix = "step change "
        /// The intervention that waits until a program's timers expire.
        static let wait = Intervention(
            command: "clock advance \(Defaults.waitMinutes)m",
            text: Phrase("\(Defaults.waitMinutes) minutes pass", "\(Defaults.waitMinutes) 分钟过去了"))
    }

    /// A folder on a machine, whose entries the rules can read.
    struct Directory: Sendable {
        var name: String
        var host: String
        var path: String
    }

    /// The text of the file. Two puzzles are the same if their texts are equal.
    package var source: String
    package var actors: [String]
    var removedSafeguards: Set<Safeguard> = []
    /// The plural names of the kinds that the race controls and shows; empty for the usual kinds.
    var resources: [String] = []
    var electsLeaders = false
    /// The script that runs before `setup`, to undo what an earlier order has done to the machines.
    var cleanup = ""
    /// The script that creates the objects, while the cluster still runs freely.
    var setup = ""
    /// The choices that run after `setup` and before every order. They do not count as moves.
    var opening: [Choice] = []
    var directories: [Directory] = []
    var rules: [Rule] = []
    var interventions: [Intervention] = []
    /// How many faults of each kind one order may have.
    var faultLimits: [Fault: Int] = [:]
    /// The CustomResourceDefinitions of a closed puzzle.
    var kinds: [Value] = []
    /// The writes that create a closed puzzle's objects. `startTexts` describes each part of these writes.
    var start: [Rule.Expression] = []
    var startTexts: [Phrase] = []
    var variations: [Variation] = []
    /// The author's list of things that the variations do not cover.
    var notVaried: [Phrase] = []
    /// How many multi-case situations a hunt tries.
    var combinations = Defaults.combinations
    /// The most orders that a search tries.
    package var orderLimit = Defaults.orderLimit
    /// The shortest known order that breaks a rule; empty if the file gives no solution.
    package var solution: [Choice] = []
    /// Whether the file claims that no order is shorter than `solution`. `kubarium lint` checks that.
    package var isShortest = false

    /// Whether the file defines every object and every change.
    package var isClosed: Bool { !start.isEmpty }

    /// Whether an actor controls one of the puzzle's own `kinds`. No built-in component can do that.
    package var needsProgram: Bool {
        kinds.contains { actors.contains($0["spec"]["names"]["kind"].string?.lowercased() ?? "") }
    }

    /// The rules in words.
    package var ruleTexts: [Phrase] { rules.map(\.text) }

    /// Whether playing with the safeguards differs from playing without them.
    package var hasSafeguards: Bool { !removedSafeguards.isEmpty }

    /// Returns the intervention that `command` carries out.
    func intervention(for command: String) -> Intervention? {
        (interventions + rules.compactMap(\.probe) + [.wait]).first { $0.command == command }
    }
}

/// Why a puzzle cannot be read, begun or played.
package struct PuzzleError: Error, Codable, Sendable, CustomStringConvertible {
    package let text: Phrase

    package init(_ text: Phrase) { self.text = text }

    package var description: String { text.english }
}
