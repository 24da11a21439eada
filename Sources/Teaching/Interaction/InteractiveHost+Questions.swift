import Encoding
import LabPrompt
import Labs
import Session

/// A yes-or-no question that waits for its answer.
struct OpenQuestion {
    /// The question as the terminal shows it, such as `## Go on? [Y/n] `.
    let prompt: String
    let finish: (Bool?) -> Void

    /// The question as the page shows it above its buttons.
    var sentence: String {
        prompt.replacing("[Y/n]", with: "").replacing(Texts.mark, with: "").trimmed
    }
}

extension Bool {
    /// Reads the answer to a yes-or-no question. An empty line means yes.
    package init?(answer line: String) {
        switch line.lowercased().filter({ !$0.isWhitespace }) {
        case "", "y", "yes", "是", "好": self = true
        case "n", "no", "否", "不": self = false
        default: return nil
        }
    }
}

extension InteractiveHost {
    package func ask(_ question: String, then answer: @escaping (Bool?) -> Void) {
        guard isTerminal else { return answer(nil) }
        self.question = OpenQuestion(prompt: question, finish: answer)
    }

    /// Answers the open question. Ctrl-D means yes. The question stays open if the input is not a valid answer.
    func answer(_ input: SessionInput, needsEcho: Bool) {
        guard let question, let labSession else { return }
        let line = if case .line(let line) = input { line } else { "" }
        if needsEcho {
            let shown = labSession.withSubstitutes(line, at: labSession.session.control.front)
            draw(question.prompt + shown + "\n")
        } else if input == .endOfFile {
            draw("\n")
        }
        guard input.isLine || input == .endOfFile else { return }
        guard let isYes = Bool(answer: line) else { return say(labSession.texts.yesOrNo) }
        self.question = nil
        question.finish(isYes)
    }
}
