package import Session
package import Transcript

/// Types a lab's commands into a console, each at the prompt that the lab specifies.
package struct ConsoleTypist {
    private let console: any Console

    package init(_ console: any Console) { self.console = console }

    /// Types a command from a transcript. Returns the command with the prompt and output that the
    /// console actually showed.
    package func type(
        _ command: Transcript.Command
    ) -> (shown: Transcript.Command, result: ConsoleResult) {
        ConsoleAligner(console).align(to: command.prompt)
        var shown = command
        shown.exitCode = nil
        let standing = console.prompt(of: command.prompt.terminal)
        if let prompt = Prompt.split(standing)?.prompt { shown.prompt = prompt }
        let result = console.run(
            ConsoleCommand(
                terminal: command.prompt.terminal, input: command.input,
                editorText: command.isEditor ? command.output.droppingEmptyEnd : nil))
        shown.output = result.output
        return (shown, result)
    }

    /// Types a command of a step's solution at the terminal's current prompt.
    package func type(
        _ command: ConsoleCommand, line: Int
    ) -> (shown: Transcript.Command, result: ConsoleResult) {
        let standing = Prompt.split(console.prompt(of: command.terminal))?.prompt
        let result = console.run(command)
        let shown = Transcript.Command(
            prompt: standing ?? Prompt(terminal: command.terminal, text: ""),
            input: command.input, output: result.output, line: line)
        return (shown, result)
    }
}

/// Exits nested shells with Ctrl-D when a transcript returns to the host's prompt without `exit`.
package struct ConsoleAligner {
    private let console: any Console

    package init(_ console: any Console) { self.console = console }

    package func align(to prompt: Prompt) {
        for _ in 0..<4 where prompt.isHost {
            let standing = console.prompt(of: prompt.terminal)
            guard let found = Prompt.split(standing)?.prompt, !found.isHost else { return }
            console.leaveShell(of: prompt.terminal)
        }
    }
}
