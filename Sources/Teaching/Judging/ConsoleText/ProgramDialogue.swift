import Session
import Simulation
import Transcript
import Tutor

/// Answers an interactive program during a replay. The answers are taken from the text that the
/// learner has copied from the terminal, where they appear among the program's output.
///
/// ```
/// $ kubeadm reset
/// Are you sure you want to proceed? [y/N]:
/// y                                               is typed, here or behind the question
/// ```
/// A copied text never shows a password, so the replay types the fixed text "password".
final class ProgramDialogue {
    private let terminal: SessionTerminal
    private let core: TutorCore
    private let console: SessionConsole
    /// The command's output, with the echo of its input.
    private let screen = Locked<[UInt8]>([])
    private var hasTyped = false

    /// - Precondition: The command has not been typed yet.
    init(at terminal: SessionTerminal, of core: TutorCore, console: SessionConsole) {
        self.terminal = terminal
        self.core = core
        self.console = console
        terminal.onShown { [screen] shown in
            if case .output(let bytes) = shown { screen.withLock { $0 += bytes } }
        }
    }

    /// Whether a program other than a shell is waiting for a line of input.
    private var isAsked: Bool {
        terminal.isWaiting && terminal.reader == .program
            && terminal.prompt.flatMap(Prompt.split) == nil
    }

    /// Each time the interactive program waits for input, types the learner's next answer from
    /// `shown`. Presses Ctrl-D when no answer is left.
    ///
    /// - Returns: The limit on time, computation or output that the program has exceeded, if any.
    func answer(from shown: ShownOutput) -> CommandLimit? {
        while isAsked {
            // Pause as a person would. A program such as `timeout 1 cat` ends during the pause.
            console.pause(for: Session.Defaults.typingPause, at: terminal.name)
            guard isAsked else { return console.waitForPrompt(terminal) }
            hasTyped = true
            guard let line = nextLine(in: shown.rows.map(\.text)) else {
                _ = core.receive(.endOfFile, at: terminal.name)
                return console.waitForPrompt(terminal)
            }
            _ = core.receive(.line(line), at: terminal.name)
            if let limit = console.waitForPrompt(terminal) { return limit }
        }
        return nil
    }

    /// Finds the learner's input for the interactive program's current prompt in `rows`, echoes the
    /// input, and returns it. For hidden input, returns the word "password". Returns nil if `rows`
    /// end before that prompt.
    private func nextLine(in rows: [String]) -> String? {
        let prompt = terminal.prompt ?? ""
        // Append a `.`, so that the line with the cursor is in `lines` even if it is empty.
        let lines = SessionConsole.lines(screen.withLock(\.self) + "\(prompt).".utf8)
        let question = lines.last?.dropLast() ?? ""
        var rest = rows.dropFirst(lines.count - 1)
        guard let row = rest.popFirst() else { return nil }
        var line = String(row.dropFirst(question.count))
        var echo = line + "\n"
        if !terminal.isEchoOn {
            line = "password"
            // Echo no password, but repeat the empty line that the copied text may show below the
            // prompt.
            echo = rest.first == "" ? "\n\n" : "\n"
        } else if line.isEmpty, prompt.isEmpty, !question.isEmpty {
            // Take the learner's answer from the line below the question.
            line = rest.first ?? ""
            echo = "\n" + line + "\n"
        }
        screen.withLock { [echo] in $0 += (prompt + echo).utf8 }
        return line
    }

    /// Stops recording, and returns the output with the echoed input. Returns nil if no input was typed.
    func finish() -> [String]? {
        terminal.onShown(nil)
        return hasTyped ? SessionConsole.lines(screen.withLock(\.self)) : nil
    }
}
