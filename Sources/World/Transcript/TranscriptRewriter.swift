import Encoding

/// Replaces the outputs of commands in a transcript's text, and leaves the rest unchanged.
package struct TranscriptRewriter {
    /// The new output of a command.
    package struct Change: Hashable, Sendable {
        /// The command as parsed from the text. Its position determines which lines are replaced.
        package var command: Transcript.Command
        package var output: [String]
        package var exitCode: Int?

        package init(_ command: Transcript.Command, output: [String], exitCode: Int?) {
            self.command = command
            self.output = output
            self.exitCode = exitCode
        }
    }
    private var lines: [String]

    package init(_ text: String) {
        lines = TextFile.lines(text).map(String.init)
    }

    /// The text with the changes made.
    package func rewritten(_ changes: [Change]) -> String {
        var lines = lines
        // Edit from the last command to the first, so that earlier line numbers stay valid.
        for change in changes.sorted(by: { $0.command.line > $1.command.line }) {
            let command = change.command
            let start = command.line - 1 + command.input.count
            let end = start + command.output.count + (command.exitCode == nil ? 0 : 1)
            guard start >= 0, start <= end, end <= lines.count else { continue }
            let code = change.exitCode.map { ["[\($0)]"] } ?? []
            lines.replaceSubrange(start..<end, with: change.output + code)
        }
        return lines.map { $0 + "\n" }.joined()
    }
}
