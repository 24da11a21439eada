import CReadline
import Editors
import Encoding
import Foundation
import HostTerminal
import Interaction
import LabPrompt
import Labs
import Phrases
import Session
import Simulation

/// Reads a line with GNU readline, and keeps other output out of that line.
@MainActor
final class LineEditor {
    /// The editor to which readline's callbacks belong. Readline has only global state.
    private(set) static var current: LineEditor?

    /// The prompt of the line that is being read. Nil if no line is being read, or if the line was abandoned.
    private(set) var prompt: String?
    private(set) var isInReadline = false
    private(set) weak var session: InteractiveSession?
    private weak var labSession: LabSession?
    /// Whether to avoid all redrawing, for screen readers.
    private let isPlain: Bool
    private var onIdle: () -> Void = {}
    private var wasInterrupted = false
    /// The text of an abandoned line, with which the next line begins.
    private var draft = ""
    /// The lines that readline's history has.
    private var history: [String] = []

    init(isPlain: Bool) { self.isPlain = isPlain }

    /// Sets up readline for `session`. If `showsKeys` is true, readline shows the line even when echo is off.
    func prepare(for session: InteractiveSession, in labSession: LabSession, showsKeys: Bool) {
        Self.current = self
        self.session = session
        self.labSession = labSession
        CharacterLocale.ensureUTF8()
        creadline_prepare {
            MainActor.assumeIsolated { LineEditor.current?.idle() }
            return 0
        }
        creadline_read_with { stream in
            // `idle` misses a Ctrl-C if another key follows closely, so check here. Leave that key for the next line.
            guard creadline_is_within_command() == 0, KeyboardSignals.takeInterrupt() else {
                return rl_getc(stream)
            }
            MainActor.assumeIsolated { LineEditor.current?.wasInterrupted = true }
            return Int32(UInt8(ascii: "\n"))
        }
        creadline_begin_with {
            let draft = MainActor.assumeIsolated { LineEditor.current?.draft ?? "" }
            _ = rl_insert_text(draft)
            return 0
        }
        if isPlain {
            creadline_be_plain { words, count, _ in CandidateList.show(words, Int(count)) }
        }
        if showsKeys { creadline_always_echo() }
        creadline_complete_with { _, start, _ in ReadlineCompletion.matches(Int(start)) }
        using_history()
        KeyboardSignals.install()
    }

    private func idle() {
        if KeyboardSignals.takeResumption() { creadline_resume() }
        if KeyboardSignals.takeInterrupt() {
            wasInterrupted = true
            return creadline_abandon_line()
        }
        onIdle()
        setIdleInterval()
    }

    private func setIdleInterval() {
        // Readline never calls the idle hook if the interval is zero.
        let interval = max(session?.timeUntilTick ?? .zero, .milliseconds(1))
        creadline_call_hook_every(Int32(interval.nanoseconds / 1000))
    }

    /// Shows `prompt` and reads a line. Calls `onIdle` while waiting for keys. Returns nil if the line was abandoned.
    func read(prompt: String, isSecret: Bool, onIdle: @escaping () -> Void) -> SessionInput? {
        if let lines = session?.history, lines != history {
            history = lines
            clear_history()
            for line in lines { add_history(line) }
        }
        if isSecret || session?.isAsking == true { draft = "" }
        self.onIdle = onIdle
        self.prompt = prompt
        wasInterrupted = false
        setIdleInterval()
        creadline_erase_empty_line(0)
        isInReadline = true
        let text = KeyboardSignals.ignoringSuspension {
            isSecret ? creadline_read_without_echo(prompt) : readline(prompt)
        }
        isInReadline = false
        defer { free(text) }
        let isAbandoned = self.prompt.take() == nil
        if !isAbandoned || isSecret { draft = "" }
        if isAbandoned { return nil }
        guard let text else { return .endOfFile }
        if isSecret { Screen.show("\n") }
        if wasInterrupted { return .interrupt }
        let line = String(cString: text)
        if !isSecret { finishOnScreen(line, behind: prompt) }
        return .line(line)
    }

    /// Ends the row of the entered `line`, and replaces the line's passwords on the screen.
    private func finishOnScreen(_ line: String, behind prompt: String) {
        let columns = ScreenSize.current.columns
        let typed = (prompt + line).parts(between: "\n")
        // If a line exactly fills its last row, readline relies on the terminal to wrap. A copy of
        // the screen would then join the line with its output.
        let width = TextWidth.columns(typed.last ?? "")
        if width > 0, width % columns == 0 { Screen.show("\n") }
        guard !prompt.isEmpty, !isPlain, let labSession,
            case let shown = labSession.withSubstitutes(line, at: labSession.session.control.front),
            shown != line
        else { return }
        for row in typed.reversed() {
            Screen.show(CopiedText.codesErasingLine(rows: TextWidth.columns(row) / columns + 1))
        }
        Screen.show(prompt + shown + "\n")
    }

    /// Ends the current `read`, and removes its prompt from the screen. The typed text returns at the next prompt.
    func abandonLine() {
        guard prompt.take() != nil else { return }
        draft = creadline_line().map { String(cString: $0) } ?? ""
        creadline_clear_line()
        creadline_erase_empty_line(1)
        creadline_abandon_line()
    }

    /// Shows `bytes` above the line that is being typed, and draws that line again below them.
    ///
    /// If the line cannot be redrawn, program output is shown after the line instead. The line cannot be redrawn with a
    /// screen reader, or without a prompt, because the row may then begin with a program's question.
    func showAbove(_ bytes: [UInt8], hasMessage: Bool) {
        guard let last = bytes.last else { return }
        guard let prompt, hasMessage || !isPlain && !prompt.isEmpty else {
            return Screen.show(bytes)
        }
        creadline_clear_line()
        Screen.show(last == UInt8(ascii: "\n") ? bytes : bytes + "\n".utf8)
        creadline_show_line_again()
    }
}
