import API
import Editors
import Encoding
import LabPrompt
import Labs
import PageData
import Session
import Simulation
import Userland

/// A line or Ctrl-D that waits until its terminal shows a prompt.
struct WaitingInput {
    let input: SessionInput
    /// Whether the session must show the prompt and the line, because the frontend has not shown them.
    var needsEcho = true
}

/// Handles typed lines. A line waits for a prompt, is echoed and added to the history, and goes to the `LabSession`.
extension InteractiveSession {
    /// Takes what the learner has entered at the terminal `name`.
    func enter(_ input: SessionInput, at name: String, needsEcho: Bool) {
        pacer.wake()
        if host.question != nil { return host.answer(input, needsEcho: needsEcho) }
        if input == .line(""), name == front.name, command?.offer.takesEnter == true {
            command?.offer.accept(at: session.simulation.now)
            return
        }
        switch input {
        case .interrupt, .suspend:
            if input == .interrupt { waitingInputs[name] = nil }
            type(WaitingInput(input: input, needsEcho: needsEcho), at: session.terminal(name))
        case .line(let text) where text.contains("\n"):
            // As in bash, treat several pasted lines as one input. But each Kubarium command, such
            // as `hint`, must be a separate input.
            let lines = TextFile.lines(text).map(String.init)
            guard lines.contains(where: { PromptWord(beginning: $0) != nil }) else { fallthrough }
            waitingInputs[name, default: []] += lines.map { WaitingInput(input: .line($0)) }
        default:
            waitingInputs[name, default: []].append(
                WaitingInput(input: input, needsEcho: needsEcho))
        }
    }

    func press(_ keys: [Key]) {
        pacer.wake()
        host.press(keys)
        command?.hasNewInput = true
    }

    /// The terminals that can take their next waiting input now. The active terminal comes last.
    private var readyTerminals: [SessionTerminal] {
        (session.openTerminals.filter { $0 !== front } + [front]).filter {
            waitingInputs[$0.name]?.isEmpty == false && $0.isWaiting && !labSession.isDue(at: $0)
        }
    }

    var hasInputToType: Bool { !host.hasModalOpen && !readyTerminals.isEmpty }

    /// Gives each terminal that is ready its next input.
    func typeWaitingInputs() {
        for name in waitingInputs.keys where session.existingTerminal(name)?.hasEnded != false {
            waitingInputs[name] = nil
        }
        // Check each terminal again, because an earlier input may have replaced the cluster or opened a question.
        for terminal in readyTerminals
        where !host.hasModalOpen && session.existingTerminal(terminal.name) === terminal {
            guard let next = waitingInputs[terminal.name]?.removeFirst() else { continue }
            type(next, at: terminal)
        }
    }

    private func type(_ next: WaitingInput, at terminal: SessionTerminal) {
        let input = next.input
        if terminal.isWaiting { echo(next, at: terminal) }
        isPromptDue = true
        guard terminal === front else { return typeAtSide(input, at: terminal) }
        let isGivingBack =
            input == .line("resume")
            || input == .endOfFile && terminal.prompt?.contains("@") == true
        if settings.isLent, isGivingBack { return exitCode = 0 }
        if holdsBack(input) { return }
        if case .line(let line) = input, !host.isReadAloud,
            terminal.shell?.endsInPager(line) == true
        {
            host.beginPaging()
        }
        command?.hasNewInput = true
        labSession.type(input, at: terminal.name)
        resetIfClusterReplaced()
    }

    /// Types into an inactive terminal, and lets a short command finish at once.
    func typeAtSide(_ input: SessionInput, at terminal: SessionTerminal) {
        // Ignore Ctrl-D in the first terminal's shell on the master, because it would end the session.
        if input == .endOfFile, terminal.name.isEmpty, terminal.reader == .shellOnMaster { return }
        labSession.type(input, at: terminal.name)
        host.allowingEditors {
            session.advance(
                until: { terminal.isWaiting || terminal.hasEnded }, limit: Defaults.sideCommand)
        }
        resetIfClusterReplaced()
    }

    /// Shows the input after its prompt, without revealing a password. If the input is a command,
    /// adds it to the history.
    private func echo(_ next: WaitingInput, at terminal: SessionTerminal) {
        let prompt = terminal.prompt ?? ""
        var shown = next.needsEcho ? prompt : ""
        switch next.input {
        case .line(let typed):
            let line = terminal.isEchoOn ? labSession.withSubstitutes(typed, at: terminal.name) : ""
            if next.needsEcho { shown += line + "\n" }
            // Keep two kinds of line out of the history: input to a program without a prompt, and the page's clicks.
            let isCommand = !prompt.isEmpty && (next.needsEcho || !host.isSeat)
            if isCommand, line.first?.isWhitespace == false { remember(line) }
        case .endOfFile: shown += "\n"
        case .suspend: return
        default: break
        }
        host.show(.echo(shown, isPlayed: true), at: terminal.name)
    }

    private func remember(_ line: String) {
        guard history.last != line else { return }
        history = history.suffix(HistoryFile.lineLimit - 1) + [line]
        if !line.contains("\n") { settings.history?.append(line) }
        if host.isSeat { page?.reply(.history, ["lines": Value(texts: [line]), "isWhole": false]) }
    }

    /// Returns true if `input` must not run yet because it triggers a `Caution`.
    private func holdsBack(_ input: SessionInput) -> Bool {
        let caution = Caution(input, at: front, in: labSession)
        lastCaution = caution == lastCaution ? nil : caution
        if let lastCaution { host.say(lastCaution.sentence(texts)) }
        return lastCaution != nil
    }
}
