import Encoding
import Labs
import Session
import Transcript

/// Guesses the lab of a copied terminal text by searching the text for commands that occur in only
/// one lab.
struct LabGuess {
    private let commands: [(lab: String, lines: Set<String>)]

    init(_ labs: [Lab]) {
        let all = labs.map { lab in
            let exercises = lab.course == nil ? [] : lab.steps.flatMap(\.solution).map(\.input)
            let inputs = lab.transcript.commands.map(\.input) + exercises
            return (lab: lab.name, lines: Set(inputs.compactMap(\.first)))
        }
        let counts = Dictionary(all.flatMap(\.lines).map { ($0, 1) }, uniquingKeysWith: +)
        commands = all.map { lab, lines in (lab, lines.filter { counts[$0] == 1 }) }
    }

    /// Returns the lab whose distinctive commands have the most matches in `text`. Returns nil for
    /// a tie, or if fewer than two commands match.
    func lab(of text: String) -> String? {
        let typed = Set(
            TextFile.lines(text).compactMap { Prompt.split(String($0))?.command.trimmed })
        let counts = commands.map { (lab: $0.lab, count: $0.lines.intersection(typed).count) }
        let most = counts.map(\.count).max() ?? 0
        let best = counts.filter { $0.count == most }
        return most >= 2 && best.count == 1 ? best[0].lab : nil
    }
}
