import Transcript

/// A command that a learner has typed, cut into words once for all rules that read it.
struct TypedCommand {
    let command: Transcript.Command
    /// Its lines, with those of a here-document.
    let text: String
    let words: CommandWords

    init(_ command: Transcript.Command) {
        self.command = command
        text = command.input.joined(separator: "\n")
        words = CommandWords(text)
    }

    /// The words of each program that the command runs.
    var stages: some Sequence<[String]> { words.commands.joined() }
}
