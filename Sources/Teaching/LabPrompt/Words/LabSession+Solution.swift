import Cluster
package import Labs
import SavedWork
import Session
import Simulation
package import Transcript
import Tutor

/// Types the open step's solution for the learner, as `skip` requests.
extension LabSession {
    /// Whether the open lab hides its solutions. True for a lab from a handout. In a class, also
    /// true for a teacher's lab if the class may not see its solutions.
    var withholdsSolutions: Bool {
        guard let lab = progress.lab, lab.course != nil else { return false }
        guard seat?.deliver != nil, let store else { return lab.withholdsSolutions }
        return lab.withholdsSolutions || !ShownSolutions(ofSeat: store).labs.contains(lab.name)
    }

    /// Types the open step's solution. If the solution fails and the learner has changed the
    /// cluster during the step, offers to reset the step and type the solution again. After any
    /// other failure, the step ends as with `skip anyway`, unless the lab is a scenario.
    func skip() {
        let active = progress.active
        let index = active.stepIndex
        guard let lab = active.lab, let step = active.step else { return }
        let start = core.stepStart?.index ?? 0
        let hasChanged = core.follower.marks.contains {
            $0.index >= start && !$0.isOwn && $0.mayHaveChanged
        }
        let gapMark = session.simulation.gaps.mark
        sync.giveFilesOut()
        isSkipping = true
        let isWhole = typeSolution()
        sync.giveFilesOut()
        isSkipping = false
        guard isWhole else { return say(texts.skipInterrupted) }
        guard active.stepIndex == index else { return }
        if lab.course?.kind == .scenario {
            // If the scenario's verification script needed a feature that Kubarium does not
            // simulate, `check` has already explained the problem and how to continue.
            let isUnjudged = !step.refusalsOfChecker(
                among: session.simulation.gaps.entries(since: gapMark)
            ).isEmpty
            if !isUnjudged { say(texts.solutionCannotBeTyped(step.label)) }
        } else if hasChanged, canRewind, session.cluster.real == nil {
            host.ask(texts.askToSkipFromStart(step.label)) { [self] resets in
                if resets == false { return skipAnyway() }
                reset(to: planner.stepStart, thenSkips: true)
            }
        } else {
            skipAnyway()
        }
    }

    private func skipAnyway() {
        feed(
            .word("\(PromptWord.skip.rawValue) \(PromptRequest.anyway)"),
            to: session.control.terminal)
    }

    /// Types the open step's solution, and waits until the cluster meets the step's goals. Returns
    /// false if the learner has pressed Ctrl-C.
    func typeSolution() -> Bool {
        let active = progress.active
        let index = active.stepIndex
        guard let lab = active.lab, let step = active.step else { return true }
        let commands = Solution(lab).commands(of: step) { terminal in
            session.existingTerminal(terminal)?.prompt ?? ""
        }
        // In a lab of an installed course, keep the files that the solution writes out of the
        // learner's workspace.
        if lab.course != nil { feed(.courseTypes(true), to: "") }
        var isWhole = true
        whilePlaying {
            // Return to the master first if the solution is written separately from the lab's text.
            // Commands from the lab's text continue in the current shell.
            if !step.solutionText.isEmpty { leaveNestedShells(at: "") }
            isWhole = commands.allSatisfy { command in
                defer { host.didPlayCommand(in: self) }
                return play(command)
            }
            if isWhole, step.isJudgedOnRequest { askForCheck(of: step, at: index) }
            guard isWhole, progress.active.stepIndex == index, !step.widerSolution.isEmpty else {
                return
            }
            isWhole = step.widerSolution.allSatisfy { play($0.asTyped(in: step)) }
            if isWhole { askForCheck(of: step, at: index) }
        }
        if lab.course != nil { feed(.courseTypes(false), to: "") }
        if isWhole { wait(for: step) }
        return isWhole
    }

    /// Runs the cluster until `step` is finished or the step's time limit has passed. The goals are
    /// checked at intervals of `pause`.
    package func wait(for step: Lab.Step, pause: Duration? = nil) {
        let limit = step.waits.map(\.limit).max() ?? Session.Defaults.conditionLimit
        let end = session.simulation.now.advanced(by: limit)
        while progress.active.step?.name == step.name, !step.isJudgedOnRequest,
            session.simulation.now < end
        {
            session.advance(until: { false }, limit: pause ?? Session.Defaults.typingPause)
            judgeCommand(at: "")
        }
    }

    /// Types `check`. In a scenario, a failed `check` is repeated up to three times, because
    /// verification scripts do not wait for pods to start. There is no retry if the script needs a
    /// feature that Kubarium does not simulate.
    private func askForCheck(of step: Lab.Step, at index: Int) {
        let gaps = session.simulation.gaps
        let mark = gaps.mark
        for pause in step.checker == nil ? [0] : [5, 10, 20, 60]
        where progress.active.stepIndex == index
            && step.refusalsOfChecker(among: gaps.entries(since: mark)).isEmpty
        {
            session.advance(until: { false }, limit: .seconds(pause))
            guard play(ConsoleCommand(input: ["check"]).asTyped(in: step)) else { return }
        }
    }

    /// Records that the learner has seen the solution of `step`, so that the step earns no points
    /// in later attempts. Nothing is recorded if the learner has already finished the step without
    /// the solution.
    func noteSolution(of step: String) {
        for name in [progress.lab?.name, progress.lab?.source].compactMap(\.self)
        where book.labs[name]?[step] != .done {
            progress.noteSolutionSeen(step, of: name)
        }
    }

    /// Marks each remaining step as earning no points if the learner has seen its solution in
    /// another attempt or window.
    func countSeenSolutions() {
        guard let lab = progress.lab, let kept = store?.book else { return }
        for step in lab.steps.dropFirst(progress.stepIndex)
        where kept.hasSeenSolution(of: step, in: lab) {
            if progress.knowsSolution(of: step, in: lab) { continue }
            let key = UsedHelp.solution(step.name).key(in: lab)
            // This session's recording has no `solution` command for the step. List the solution in
            // the recording's header, so that a replay also withholds the points.
            core.plan.spent = (core.plan.spent + [key]).sorted()
            progress.usedHelp += [key]
            say(texts.solutionStaysSeen(step.label))
        }
    }

    /// Types `command` for the learner. Returns false if the learner has interrupted the command
    /// with Ctrl-C.
    @discardableResult
    package func play(_ command: Transcript.Command) -> Bool {
        let name = command.prompt.terminal
        // Leave any nested shell if the command belongs at the master's prompt.
        if command.prompt.isHost { leaveNestedShells(at: name) }
        session.terminal(name).prepareEditor(command.isEditor ? command.output : nil)
        defer { session.existingTerminal(name)?.prepareEditor(nil) }
        guard command.input.allSatisfy({ press(.line($0), at: name) }) else { return false }
        stateValuesInLongOutput(at: name)
        return true
    }

    /// Types `answer VALUE` for each of the goals' values that appeared only in a long output. A
    /// learner would have to confirm those values in the same way.
    package func stateValuesInLongOutput(at name: String) {
        // Loop, because one answer may finish the step, and the next step may need another value
        // from an earlier output.
        var stated: Set<String> = []
        while let terminal = session.existingTerminal(name), terminal.reader != .program,
            let prompt = terminal.prompt, prompt != "> ",
            let value = progress.valuesInLongOutput(in: SessionConsole(session)).first,
            stated.insert("\(progress.active.stepIndex) \(value)").inserted
        {
            let line = "\(PromptWord.answer.rawValue) \(value)"
            output.showTyped(prompt + line + "\n", at: name)
            feed(.word(line), to: name)
        }
    }

    func leaveNestedShells(at name: String) {
        for _ in 0..<4 where session.terminal(name).reader == .shellElsewhere {
            _ = press(.endOfFile, at: name)
        }
    }

    /// Types `input` after a short pause that imitates a person, and waits for the next prompt.
    /// Returns false if the learner has pressed Ctrl-C.
    private func press(_ input: SessionInput, at name: String) -> Bool {
        session.pause(for: Session.Defaults.typingPause)
        if progress.lab?.course?.kind == .scenario, session.existingTerminal(name)?.prompt != "> " {
            session.letPodsSettle()
        }
        feed(input, to: name)
        guard let terminal = session.existingTerminal(name) else { return true }
        var isInterrupted = false
        _ = awaitPrompt(of: terminal, in: session) {
            isInterrupted = isInterrupted || session.takeInterrupt?() == true
            return isInterrupted
        }
        let count = session.inputLog.count
        if core.follower.isDue(at: terminal) { judgeCommand(at: name) }
        // Also look for Ctrl-C in the recording, because the learner may have interrupted a script
        // that ran while the command was being checked.
        return !isInterrupted
            && !session.inputLog.dropFirst(count).contains { $0.input == .interrupt }
    }
}
