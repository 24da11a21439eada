import Encoding
import Session
import Simulation

/// A line, or Ctrl-D, that the teacher has typed in a session that is being recorded as a lab.
struct TypedInput {
    let instant: SimulatedInstant
    let terminal: String
    /// The typed line, or nil for Ctrl-D.
    let line: String?
    /// If the line has started an editor, the text that the teacher has saved in it.
    var editorText: [String]?

    /// Returns the inputs of `recording`, without the `exit` or Ctrl-D that ends it.
    static func all(of recording: SessionRecording) -> [TypedInput] {
        var inputs: [TypedInput] = []
        for entry in recording.entries {
            let (instant, terminal) = (entry.instant, entry.terminal)
            switch entry.input {
            case .line(let text):
                inputs.append(Self(instant: instant, terminal: terminal, line: text))
            case .endOfFile: inputs.append(Self(instant: instant, terminal: terminal, line: nil))
            case .editor(let text?):
                // The editor was started by the last line that was typed in this terminal.
                guard let line = inputs.lastIndex(where: { $0.terminal == terminal }) else {
                    continue
                }
                inputs[line].editorText = TextFile.lines(TextFile.lossyText(text)).map(String.init)
            default: continue
            }
        }
        if let last = inputs.last, last.terminal.isEmpty, last.line ?? "exit" == "exit" {
            inputs.removeLast()
        }
        return inputs
    }
}
