import Encoding
package import Session
import Machine
import Simulation
package import Transcript

/// Kubarium's own prompt commands. They concern the session and do not change the cluster.
///
/// Such a command only queues a request, which `LabSession` carries out after the command has ended.
/// Its output therefore cannot be confused with a program's.
package enum PromptCommands {
    /// **Order**: sorted.
    package static let names = [
        "check", "help", "hint", "images", "lab", "labs", "next", "progress", "reset",
        "save", "skip", "solution", "start", "task", "tutorial", "undo",
    ]

    /// Those that are words in a container's shell, too, where no program has such a name.
    package static let everywhere: Set<String> = [
        "check", "help", "hint", "images", "lab", "labs", "next", "progress", "reset", "save",
        "skip", "solution", "task", "undo",
    ]

    /// A word in every shell. It is no program, and leaves no trace in the recording.
    package static let submit = "submit"
    /// Takes the rest of its line as it stands, so that no quote or `$` in an answer means anything.
    package static let answer = "answer"
    /// The words that no shell ever sees.
    package static let withoutProgram = [answer, "optional", submit]
    /// Words that open another cluster and take options. They leave no trace in the recording, and are words
    /// only on the master: in a container, `drill` is a DNS client.
    package static let (drill, exam) = ("drill", "exam")

    /// The request that a line is, if the shell that `reader` names is not to see it: a word in a
    /// container, or one of `withoutProgram`. Nil for other lines.
    package static func request(in line: String, for reader: SessionTerminal.Reader)
        -> PromptRequest?
    {
        let words = line.split(separator: " ").map(String.init)
        if let word = words.first, [drill, exam].contains(word), reader == .shellOnMaster {
            return PromptRequest(word: word, arguments: Array(words.dropFirst()))
        }
        if words.first == answer, reader != .program {
            return PromptRequest(
                word: answer, arguments: [String(line.trimmed.dropFirst(answer.count)).trimmed])
        }
        guard let word = words.first, words.count <= 2, reader != .program,
            withoutProgram.contains(word) || everywhere.contains(word) && reader == .shellElsewhere
        else { return nil }
        return PromptRequest(word: word, arguments: Array(words.dropFirst()))
    }

    /// Whether `line` begins with one of these words.
    package static func isWord(_ line: String) -> Bool {
        word(of: line).map { (names + withoutProgram + [drill, exam]).contains($0) } ?? false
    }

    /// Whether `line`, which a text shows behind `prompt`, is one of these words or of `others`.
    package static func areTyped(
        in line: String?, at prompt: Prompt, besides others: [String] = []
    ) -> Bool {
        guard prompt.isHost, let line else { return false }
        return isWord(line) || word(of: line).map(others.contains) == true
    }

    /// The first word of a line.
    package static func word(of line: String) -> String? {
        line.split(separator: " ").first.map(String.init)
    }

}

/// A request to the prompt: one of Kubarium's own commands with its arguments.
package struct PromptRequest: Sendable, Hashable {
    package var word: String
    package var arguments: [String]

    package init(word: String, arguments: [String]) {
        (self.word, self.arguments) = (word, arguments)
    }
}

extension Transcript.Command {
    /// Whether it is one of Kubarium's own, which only show progress and prove nothing.
    package var isOwn: Bool {
        // An earlier release let the container's shell look for such a program.
        let isOwnInShell =
            PromptCommands.request(
                in: input.first ?? "",
                for: prompt.isHost ? .shellOnMaster : .shellElsewhere) != nil
            && output.allSatisfy { $0.hasPrefix("##") || $0.isEmpty }
        return isOwnInShell
            || PromptCommands.areTyped(
                in: input.first, at: prompt, besides: ["clock", "draw", "timeline"])
    }

}
