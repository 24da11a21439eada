import Labs
import Simulation
import Encoding
package import Session
package import Transcript

/// Groups typed lines into commands, which are the units that the lab judges and that `undo` reverts.
package struct CommandFollower {
    /// A command in the recording.
    package struct Mark {
        /// The index of the command's first line among the recording's entries.
        package var index: Int
        package var text: String
        /// Whether the line is empty or is a prompt word, such as `hint`. These lines do not change
        /// the cluster.
        package var isOwn: Bool
        /// Whether the command is a typed line. False for Ctrl-D.
        package var isLine: Bool
        /// The name of the terminal in which the command was typed. The first terminal's name is
        /// empty.
        package var terminal: String
        /// Whether the command was typed at a shell on the master.
        package var isAtHost: Bool
        /// Whether the command may have changed something. The value becomes false if the finished
        /// command turns out to have been read-only, or to have been a race move that was refused.
        package var mayHaveChanged = true

        /// Whether the command ends Kubarium: `exit` or Ctrl-D in the first terminal's shell on the
        /// master. A stored recording can have further entries after this command.
        package var isQuit: Bool {
            isAtHost && terminal.isEmpty
                && (!isLine || ["exit", "quit", "logout"].contains(text.trimmed))
        }

        /// Whether the command is a line for a shell or a program, and may have changed something.
        fileprivate var isChanging: Bool { !isOwn && isLine && mayHaveChanged && !isQuit }
    }

    /// A typed command that has not yet been checked against the lab's goals.
    private struct Pending {
        /// The typed lines. Nil if the learner pressed Ctrl-D instead of typing a command.
        var command: Transcript.Command?
        /// The output that background jobs printed before the command was typed. `shownBefore`
        /// holds the same output as bytes.
        var outputOfJobs: [CommandRecord.OutputPart]
        var shownBefore: [UInt8]
        /// The command's index in `marks`. Nil for Ctrl-D, and for a line that went to an
        /// interactive program rather than to a shell. The effects of those inputs are not fully
        /// recorded.
        var mark: Int?
        var start: SimulatedInstant
    }

    package private(set) var marks: [Mark] = []
    /// The number of `marks` that may have changed something. Only lines for a shell or a program are included.
    package private(set) var changingCommands = 0
    private var pending: [String: Pending] = [:]

    /// Starts or continues a command with `input`, which was typed at `terminal`. `index` is the
    /// position of `input` in the recording.
    mutating func typed(_ input: SessionInput, at terminal: SessionTerminal, index: Int) {
        guard let prompt = terminal.prompt else { return }
        switch input {
        case .line(let line): typed(line, behind: prompt, at: terminal, index)
        case .endOfFile:
            // Ignore Ctrl-D if the running program reads without a prompt. The key then only ends
            // that program's input.
            if prompt.isEmpty { return }
            begin(nil, text: "Ctrl-D", isOwn: false, at: terminal, index)
        default: return
        }
    }

    private mutating func typed(
        _ line: String, behind prompt: String, at terminal: SessionTerminal, _ index: Int
    ) {
        if prompt == "> ", pending[terminal.name] != nil {
            pending[terminal.name]?.command?.input.append(line)
            return
        }
        // Ignore a line that a running program reads, because that line is not a command.
        if prompt.isEmpty { return }
        let isWord = terminal.reader == .shellOnMaster && PromptWord(beginning: line) != nil
        let standing = Prompt.split(prompt)?.prompt ?? Prompt(terminal: terminal.name, text: prompt)
        begin(
            Transcript.Command(prompt: standing, input: [line]), text: line,
            isOwn: line.trimmed.isEmpty || isWord, at: terminal, index)
    }

    private mutating func begin(
        _ command: Transcript.Command?, text: String, isOwn: Bool, at terminal: SessionTerminal,
        _ index: Int
    ) {
        pending[terminal.name] = Pending(
            command: command, outputOfJobs: terminal.outputParts,
            shownBefore: terminal.takeOutput(),
            mark: command != nil && terminal.reader != .program ? marks.count : nil,
            start: terminal.simulation.now)
        let mark = Mark(
            index: index, text: text, isOwn: isOwn, isLine: command != nil,
            terminal: terminal.name, isAtHost: terminal.reader == .shellOnMaster)
        marks.append(mark)
        if mark.isChanging { changingCommands += 1 }
    }

    /// Whether a command at `terminal` has finished and still has to be checked against the lab's
    /// goals.
    package func isDue(at terminal: SessionTerminal) -> Bool {
        guard pending[terminal.name] != nil else { return false }
        if terminal.hasEnded { return true }
        guard let prompt = terminal.prompt else { return false }
        return prompt != "> " && !prompt.isEmpty
    }

    /// Removes and returns the finished command with its result. `shown` is all output since the previous command.
    package mutating func take(
        at terminal: SessionTerminal
    ) -> (command: Transcript.Command?, result: ConsoleResult, shown: [UInt8]) {
        let done = pending.removeValue(forKey: terminal.name)
        let (output, record) = terminal.takeOutputAndRecord()
        if let done, let mark = done.mark,
            !record.isUndoable(after: done.start.duration(to: terminal.simulation.now))
        {
            if marks[mark].isChanging { changingCommands -= 1 }
            marks[mark].mayHaveChanged = false
        }
        var result = ConsoleResult(
            output: SessionConsole.lines(output), exitCode: Int(terminal.lastStatus),
            prompt: terminal.prompt ?? "", record: record)
        result.outputOfJobs = done?.outputOfJobs ?? record.parts
        return (done?.command, result, (done?.shownBefore ?? []) + output)
    }
}
