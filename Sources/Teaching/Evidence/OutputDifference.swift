/// An output line in a hand-in that differs from the output of the same command in a replay. The
/// hand-in is text that the learner has copied from a terminal.
package struct OutputDifference: Sendable, Hashable, Codable {
    /// The index of the step that was open when the command was typed.
    package var step: Int
    /// The first line of the command.
    package var command: String
    /// The line's number in the hand-in, counted from 1. If the hand-in lacks the line, this is the
    /// number of the following line.
    package var line: Int
    /// The line in the replay's output; nil if only the hand-in has the line.
    package var expected: String?
    /// The line in the hand-in, with wrapped rows joined; nil if only the replay has the line.
    package var found: String?
    /// The index in `found` of the first character that differs from `expected`.
    package var position: Int?
    /// Why the replay could not run the command. If this is set, there are no lines to compare.
    package var problem: String?

    package init(step: Int, command: String, line: Int) {
        self.step = step
        self.command = command
        self.line = line
    }
}
