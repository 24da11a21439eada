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
        guard !commands.isEmpty || !step.solutionText.isEmpty else {
            return say("## \(texts.noSolution)\n")
        }
        spendSolution()
        var text = "## " + texts.solution(step.name, points: points(of: step, lab)) + "\n"
        guard step.solutionText.isEmpty else {
            return say(text + LabProgress.quoted(step.solutionText))
        }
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
        guard !solution.commands(of: step).isEmpty || step.checker == .reading else {
            return say("## \(texts.noSolution)\n")
        }
        spendSolution()
        if isReplaying { return }
        say("## " + texts.skipping(step.name, points: points(of: step, lab)) + "\n")
        let rest = solution.rest(of: step, from: progress.commandIndex) { terminal in
            session.existingTerminal(terminal)?.prompt ?? ""
        }
        giveFilesOut()
        isSkipping = true
        defer {
            giveFilesOut()
            isSkipping = false
        }
        // What a course has Kubarium type is the course's work, and stays out of the workspace.
        if lab.course != nil { feed(.courseTypes(true), to: "") }
        var isWhole = true
        whilePlaying {
            // A solution of its own begins on the master; a walk through the text goes on wherever it is.
            if !step.solutionText.isEmpty { leaveNestedShells(at: "") }
            isWhole = rest.allSatisfy(play)
            if isWhole, step.isJudgedOnRequest { askForCheck(of: step, at: index) }
        }
        if lab.course != nil { feed(.courseTypes(false), to: "") }
        guard isWhole else { return say("## \(texts.skipInterrupted)\n") }
        let limit = step.waits.map(\.limit).max() ?? Session.Defaults.conditionLimit
        let end = session.simulation.now.advanced(by: limit)
        while progress.stepIndex == index, !step.isJudgedOnRequest, session.simulation.now < end {
            session.advance(until: { false }, limit: Session.Defaults.typingPause)
            feed(.told, to: "")
        }
        if progress.stepIndex == index {
            say(
                "## "
                    + (lab.course?.kind == .scenario
                        ? texts.solutionCannotBeTyped(step.name) : texts.skipFailed(step.name))
                    + "\n")
        }
    }

    /// Types `check`. A checker does not wait for pods, so it gets three more tries.
    private func askForCheck(of step: Lab.Step, at index: Int) {
        for pause in step.checker == nil ? [0] : [5, 10, 20, 60]
        where progress.active.stepIndex == index {
            session.advance(until: { false }, limit: .seconds(pause))
            guard play(ConsoleCommand(input: ["check"]).asTyped(in: step)) else { return }
        }
    }

    /// The open step brings no points any more; nor in later attempts, unless the learner has done it before.
    private func spendSolution() {
        progress.active.spend()
        guard !isReplaying, let lab = progress.lab, let step = progress.step else { return }
        for name in [lab.name, lab.source].compactMap(\.self)
        where book.labs[name]?[step.name] != .done {
            progress.noteSolutionSeen(step.name, of: name)
        }
    }

    /// Takes the points of the open and later steps whose solution was seen in another attempt or window.
    func spendSeenSolutions() {
        guard !isReplaying, let lab = progress.lab, let kept = store?.book else { return }
        for step in lab.steps.dropFirst(progress.stepIndex)
        where kept.hasSeenSolution(of: step, in: lab) {
            let key = Spent.solution(step.name).key(in: lab)
            if progress.spent.contains(key) { continue }
            // No entry of the recording tells of it, so its head must.
            (state.plan.spent, progress.spent) = (
                (state.plan.spent + [key]).sorted(), progress.spent + [key]
            )
            say("## \(texts.solutionStaysSeen(step.name))\n")
        }
    }

    private func points(of step: Lab.Step, _ lab: Lab) -> Int? {
        lab.isOptional || step.checker == .reading
            ? nil : zip(lab.steps, lab.pointsOfSteps).first { $0.0.name == step.name }?.1
    }

    /// Types `command`; returns false if the learner's Ctrl-C has ended it.
    @discardableResult
    package func play(_ command: Transcript.Command) -> Bool {
        let name = command.prompt.terminal
        // A nested shell is left where the text goes on at the master's prompt.
        if command.prompt.isHost { leaveNestedShells(at: name) }
        session.terminal(name).prepareEditor(command.isEditor ? command.output : nil)
        defer { session.existingTerminal(name)?.prepareEditor(nil) }
        return command.input.allSatisfy { press(.line($0), at: name) }
    }

    private func leaveNestedShells(at name: String) {
        for _ in 0..<4 where session.terminal(name).reader == .shellElsewhere {
            _ = press(.endOfFile, at: name)
        }
    }

    /// Types as fast as a person can, and waits for the next prompt. Returns false after the learner's Ctrl-C.
    private func press(_ input: SessionInput, at name: String) -> Bool {
        session.advance(until: { false }, limit: Session.Defaults.typingPause)
        feed(input, to: name)
        guard let terminal = session.existingTerminal(name) else { return true }
        let isDone = { terminal.isWaiting || terminal.hasEnded }
        var isInterrupted = false
        func isOver() -> Bool {
            isInterrupted = isInterrupted || takeInterrupt?() == true
            return isInterrupted || isDone()
        }
        session.advance(until: isOver, limit: Session.Defaults.commandLimit)
        if !isDone() {
            feed(.interrupt, to: name)
            session.advance(until: isDone, limit: Session.Defaults.interruptLimit)
        }
        let count = session.inputLog.count
        if state.follower.isDue(at: terminal) { feed(.told, to: name) }
        // A script that the command has set off may have taken the Ctrl-C.
        return !isInterrupted
            && !session.inputLog.dropFirst(count).contains { $0.input == .interrupt }
    }
}
