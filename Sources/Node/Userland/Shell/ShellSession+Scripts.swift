import Machine

/// Support for callers that run a user's script and report its result.
extension ShellSession {
    /// The shell state that a script can leave behind for later commands.
    package struct Definitions: Sendable {
        fileprivate let state: ShellState
        fileprivate let folder: String
    }

    /// The line number of the most recently started command.
    package var line: Int { interpreter.state.line }

    /// The shell's current variables, aliases, functions and working directory.
    package var definitions: Definitions {
        Definitions(state: interpreter.state, folder: process.workingDirectory)
    }

    /// Calls `handler` after each command, except in subshells. Passes the line number and whether `set -e` would exit.
    package func onCommandEnd(_ handler: @escaping @Sendable (Int, Bool) -> Void) {
        interpreter.state.onCommandEnd = handler
    }

    /// Calls `handler` after each pipeline typed at the prompt, passing the pipeline's text and exit code.
    package func onTypedCommand(_ handler: @escaping @Sendable (String, Int32) async -> Void) {
        interpreter.state.onTypedCommand = handler
    }

    /// Applies the changes that another shell made between `old` and `new`. Keeps this shell's prompt and options.
    package func adopt(_ new: Definitions, since old: Definitions) {
        for (name, variable) in new.state.variables where name != "PS1" {
            let before = old.state.variables[name]
            if before?.value != variable.value || before?.isExported != variable.isExported
                || variable.array != nil
            {
                interpreter.state.variables[name] = variable
            }
        }
        for (name, text) in new.state.aliases where old.state.aliases[name] != text {
            interpreter.state.aliases[name] = text
        }
        interpreter.state.functions.merge(new.state.functions) { _, defined in defined }
        if new.folder != old.folder { process.workingDirectory = new.folder }
    }
}
