import Labs
import Session
import Simulation
package import Transcript

/// The open step's solution: shown, or typed for the learner.
extension LabSession {
    /// What to type in the open step, from its start.
    func showSolution() {
        let progress = progress.active
        guard let lab = progress.lab else { return say("## \(texts.noLab)\n") }
        guard let step = progress.step else { return say("## \(texts.nothingOpen)\n") }
        let commands = Solution(lab).commands(of: step)
        guard !commands.isEmpty else { return say("## \(texts.noSolution)\n") }
        progress.spend()
        var text = "## " + texts.solution(step.name, points: points(of: step, lab)) + "\n"
        for var command in commands {
            // The outputs have holes, and the learner gets them by typing the commands.
            if !command.isEditor { (command.output, command.exitCode) = ([], nil) }
            for line in command.rendered.split(separator: "\n", omittingEmptySubsequences: false)
                .dropLast()
            {
                text += "##   \(line)\n"
            }
        }
        say(text)
    }

    /// Types the open step's solution, and waits for what the step waits for.
    func skip() {
        let progress = progress.active
        guard let lab = progress.lab else { return say("## \(texts.noLab)\n") }
        guard let step = progress.step else { return say("## \(texts.nothingOpen)\n") }
        let index = progress.stepIndex
        let solution = Solution(lab)
        guard !solution.commands(of: step).isEmpty else {
            return say("## \(texts.noSolution)\n")
        }
        progress.spend()
        if isReplaying { return }
        say("## " + texts.skipping(step.name, points: points(of: step, lab)) + "\n")
        let rest = solution.rest(of: step, from: progress.commandIndex) { terminal in
            session.existingTerminal(terminal)?.prompt ?? ""
        }
        let check = step.trial.isEmpty ? [] : [ConsoleCommand(input: ["check"]).asTyped(in: step)]
        whilePlaying { for command in rest + check { play(command) } }
        let limit = step.waits.map(\.limit).max() ?? Session.Defaults.conditionLimit
        let end = session.simulation.now.advanced(by: limit)
        while progress.stepIndex == index, step.trial.isEmpty, session.simulation.now < end {
            session.advance(until: { false }, limit: Session.Defaults.typingPause)
            feed(.told, to: "")
        }
        if progress.stepIndex == index { say("## " + texts.skipFailed(step.name) + "\n") }
    }

    private func points(of step: Lab.Step, _ lab: Lab) -> Int? {
        lab.isOptional ? nil : zip(lab.steps, lab.pointsOfSteps).first { $0.0.name == step.name }?.1
    }

    package func play(_ command: Transcript.Command) {
        let name = command.prompt.terminal
        // A nested shell is left where the text goes on at the master's prompt.
        for _ in 0..<4 where command.prompt.isHost {
            guard session.terminal(name).reader == .shellElsewhere else { break }
            press(.endOfFile, at: name)
        }
        session.terminal(name).prepareEditor(command.isEditor ? command.output : nil)
        for line in command.input { press(.line(line), at: name) }
        session.existingTerminal(name)?.prepareEditor(nil)
    }

    /// Types as fast as a person can, and waits for the next prompt.
    private func press(_ input: SessionInput, at name: String) {
        session.advance(until: { false }, limit: Session.Defaults.typingPause)
        feed(input, to: name)
        guard let terminal = session.existingTerminal(name) else { return }
        let isDone = { terminal.isWaiting || terminal.hasEnded }
        if !session.advance(until: isDone, limit: Session.Defaults.commandLimit) {
            feed(.interrupt, to: name)
            session.advance(until: isDone, limit: Session.Defaults.interruptLimit)
        }
        if state.follower.isDue(at: terminal) { feed(.told, to: name) }
    }
}
