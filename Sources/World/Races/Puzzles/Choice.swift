extension Puzzle {
    /// One element of an order: an actor's move, or a command such as `kubectl delete`.
    package enum Choice: Hashable, Sendable, CustomStringConvertible {
        case move(Move)
        case command(String)

        /// Reads a line as a learner types it. Every line that is not a move is a command.
        package init(_ line: String) {
            var words = line.split(separator: " ").map(String.init)
            if words.first == "k" { words[0] = "kubectl" }
            if words.first == "step", let move = Move(words: Array(words.dropFirst())) {
                self = .move(move)
            } else {
                self = .command(words.joined(separator: " "))
            }
        }

        /// The line that makes this choice.
        package var description: String {
            switch self {
            case .move(let move): move.description
            case .command(let command): command
            }
        }

        /// The actor's action; nil for a command.
        var action: Move.Action? { if case .move(let move) = self { move.action } else { nil } }
    }
}

/// A choice is encoded as its command line when a forked copy sends it to the search.
extension Puzzle.Choice: Codable {
    package init(from decoder: any Decoder) throws { self.init(try String(from: decoder)) }

    package func encode(to encoder: any Encoder) throws { try description.encode(to: encoder) }
}

/// The choices that a puzzle offers in one position.
struct Choices: Codable, Sendable {
    /// The actors' moves that are not faults. Event deliveries come first.
    var moves: [Puzzle.Choice] = []
    /// The remaining interventions, and the command that waits for a timer.
    var commands: [Puzzle.Choice] = []
    /// The faults that the puzzle still allows.
    var faults: [Puzzle.Choice] = []

    func contains(_ choice: Puzzle.Choice) -> Bool { (moves + commands + faults).contains(choice) }
}
