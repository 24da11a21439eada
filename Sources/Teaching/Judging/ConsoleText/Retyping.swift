import Cluster
import Encoding
import Labs
import Session
import Simulation
import Transcript
import Tutor
import Userland

/// Replays a text that a learner has copied from a terminal, by typing its commands into a new
/// session of the lab.
///
/// The text does not show where the learner waited, for example for a pod to become ready. So the
/// replay waits for the open step's goals after the last command of the step's solution, and before
/// each command that may depend on those goals.
final class Retyping {
    /// The result of replaying one command of the learner's text.
    struct Reply {
        /// The index of the step that was open when the command was typed.
        let step: Int
        let comparison: OutputComparison
        /// The outputs that the learner may have seen: the output of the first run, the outputs of
        /// repeated runs, and outputs with lines from background jobs appended.
        var outputs: [[String]] = []
        var exitCode: Int?
        /// Whether the learner's output counts as correct, because it matches one of `outputs`, or
        /// because this kind of command is not compared.
        var isAccepted = false
        /// Why the command could not be run to its end.
        var problem: String?

        fileprivate mutating func add(_ output: [String]) {
            outputs.append(output)
            isAccepted = isAccepted || comparison.mismatches(with: [output]).isEmpty
        }
    }

    /// The Kubarium programs whose output is in the learner's language.
    private static let translatedPrograms: Set<String> = [
        "addons", "clock", "controller", "crash", "disturb", "heal", "minikube", "partition",
        "power", "race", "restart", "step", "trace", "why",
    ]

    /// Texts that indicate binary output: the replacement character for invalid UTF-8, and the
    /// forms in which `cat -v` and `etcdctl -w fields` print a zero byte.
    private static let binaryMarks = ["\u{fffd}", "^@", "\\x00"]

    let text: ConsoleText
    private(set) var core: TutorCore
    /// The result of each replayed command, by its line number in the text. Kubarium commands such
    /// as `hint` have no entry.
    private(set) var replies: [Int: Reply] = [:]
    /// Whether a command or a background job was interrupted because it exceeded a limit.
    private(set) var hasRunAway = false
    /// Whether the text opens an editor but does not show the saved file.
    private(set) var lacksEdit = false

    let lab: Lab
    private let pace: TypingPace
    /// The latest shell command. Kubarium commands such as `hint` do not count.
    private var previous: Transcript.Command?
    /// The index of the latest step whose goals the replay has waited for. The replay does not wait
    /// for that step a second time.
    private var awaitedStep: Int?
    /// Whether the text has started a background job that prints to the terminal.
    private var hasJobs = false
    /// Of the sessions that `undo` or `reset` has discarded, the one with the most finished steps.
    /// This session is judged if the learner never gets as far again.
    private var replaced: (core: TutorCore, replies: [Int: Reply], doneSteps: Int)?

    private var progress: LabProgress { core.progress }
    private var texts: Texts { core.workbench.texts }
    /// The console that runs commands. It allows one simulated hour for a command, because some
    /// commands wait 15 minutes for a Job.
    private var console: SessionConsole { SessionConsole(core.session, commandLimit: .hours(1)) }

    /// Types all commands of `text` at `pace`, which defaults to `TypingPace.first(for:)`.
    ///
    /// - Throws: If no cluster can be made.
    init(
        _ text: ConsoleText, of lab: Lab, _ workbench: LabWorkbench, pace: TypingPace? = nil,
        fresh: LabWorkbench.FreshSession? = nil
    ) throws(ClusterError) {
        var start = lab.start
        start.pace = .instant
        self.text = text
        self.lab = lab
        self.pace = pace ?? .first(for: text)
        core = try TutorCore(workbench, for: start, fresh: fresh, known: lab)
        core.asksForAnswers = false
        _ = core.receive(.lab(lab.name), at: "")
        for (name, contents) in lab.files.sorted(by: { $0.key < $1.key }) {
            _ = core.receive(.labFile(path: Workspace.path(of: name), contents: contents), at: "")
        }
        for command in text.commands { try type(command) }
        awaitedStep = nil
        awaitSteps { _ in true }
        // Some later steps can be finished out of order. Wait for their goals too.
        for step in progress.awaitedSteps where step.name != progress.step?.name {
            _ = console.unmetState(of: step, patience: .full)
            reportToLab()
        }
        if let replaced, replaced.doneSteps > doneSteps || replaced.doneSteps == lab.steps.count {
            core = replaced.core
            replies = replaced.replies
        }
    }

    var doneSteps: Int { progress.receipts(of: lab).count }

    /// Whether the command on `line` printed something different in the replay than in the learner's text.
    func differs(atCommand line: Int) -> Bool { replies[line]?.isAccepted == false }

    // MARK: - Commands

    private func type(_ command: Transcript.Command) throws(ClusterError) {
        let terminal = command.prompt.terminal
        awaitStates(before: command)
        leaveNestedShells(toReach: command.prompt)
        pause(pace.pause, at: terminal)
        if let word = command.promptWord { return try type(word, of: command) }
        if !text.isSolution, progress.waitsForStates { reportToLab() }
        previous = command
        if command.isOwn {
            _ = run(command)
            return
        }
        let shown = ShownOutput(of: command)
        if shown.input.trimmed.hasSuffix("&"), !shown.input.contains(">") { hasJobs = true }
        let comparison = OutputComparison(
            shown: shown, window: text.window, hasJobs: hasJobs,
            typedAhead: text.lines(typedAfter: command))
        var reply = Reply(step: progress.stepIndex, comparison: comparison)
        let standing = console.prompt(of: terminal)
        if standing.trimmed != command.prompt.description.trimmed {
            reply.problem = texts.wrongPrompt(standing)
        } else if command.isEditor, shown.lines.isEmpty, !text.isDemonstration {
            lacksEdit = true
            reply.isAccepted = true
        } else if let answer = progress.answerCommand(for: shown.input), shown.lines.isEmpty {
            _ = core.receive(.word(answer), at: terminal)
            reply.isAccepted = true
        } else if PromptWord.firstWord(of: shown.input) == "yes", shown.lines.isEmpty {
            // Accept the line without running it. In a lab with questions, the live prompt does not
            // run `yes` either.
            reply.isAccepted = true
        } else {
            runAndCompare(command, &reply)
        }
        replies[command.line] = reply
        awaitJobs(below: command)
    }

    private func runAndCompare(_ command: Transcript.Command, _ reply: inout Reply) {
        let shown = reply.comparison.shown
        let result = run(command, showing: shown)
        if let limit = result.limit {
            reply.problem = texts.stopped(by: limit)
            return
        }
        reply.exitCode = result.exitCode
        reply.isAccepted = !isCompared(result, of: shown)
        reply.add(result.output)
        // Accept the output only after the code below has repeated the command. Even in a lab that does not
        // compare outputs, the goals must be checked against the output that the learner saw.
        defer { if !lab.comparesOutputs { reply.isAccepted = true } }
        guard pace.looksAgain, result.record.hasOnlyReadObjects else { return }
        for delay in TypingPace.delays where !reply.isAccepted {
            // Discard what background jobs print during this pause, because the learner made no
            // such pause.
            hasRunAway = console.pause(for: delay, at: command.prompt.terminal) != nil || hasRunAway
            reply.add(run(command, showing: shown).output)
        }
    }

    /// Whether the command's output is compared at all. Outputs that depend on the timing of the
    /// whole session are not compared, because no replay can reproduce them.
    private func isCompared(_ result: ConsoleResult, of shown: ShownOutput) -> Bool {
        let runs = result.record.runs.map(\.arguments)
        // Do not compare the chart of `traffic`, which depends on every pause between the learner's
        // commands.
        if runs.contains(where: { $0.first == "traffic" }) { return false }
        // Do not compare binary data, such as an object in etcd. Its timestamps cannot be masked,
        // and terminals copy control characters in different ways.
        let isBinary = result.output.contains { line in
            Self.binaryMarks.contains { line.contains($0) }
        }
        if isBinary { return false }
        // The replay runs in English, so it cannot reproduce a Chinese reply.
        let isTranslated = runs.contains { Self.translatedPrograms.contains($0.first ?? "") }
        let isChinese = shown.lines.joined().unicodeScalars.contains { $0.properties.isIdeographic }
        if isTranslated, isChinese { return false }
        if text.isDemonstration { return true }
        // Skip the start of a background job (`[1] 4711`), the control plane's logs, and the
        // commands `why` and `trace`. They depend on when each earlier command was typed.
        return !shown.lines.contains { $0.wholeMatch(of: /\[\d+\] \d+/) != nil }
            && !runs.contains { words in
                ["why", "trace"].contains(words.first)
                    || words.contains("logs")
                        && (words.first == "crictl"
                            || words.contains { $0.hasSuffix("kube-system") })
            }
    }

    /// Types the command's lines, waits for the next prompt, and reports the command to the lab.
    private func run(_ command: Transcript.Command, showing shown: ShownOutput? = nil)
        -> ConsoleResult
    {
        let name = command.prompt.terminal
        let terminal = core.session.terminal(name)
        // If the text shows the error "no screen to edit on", the editor must fail in the replay
        // too. Otherwise the editor opens and saves its file unchanged, because the text does not
        // show what the learner changed in `kubectl edit`.
        let hasScreen = shown?.lines.contains { $0.contains("no screen to edit on") } == false
        if hasScreen { core.session.editor.use { $0.contents ?? [] } }
        terminal.prepareEditor(command.isEditor && hasScreen ? shown?.lines : nil)
        let dialogue = ProgramDialogue(at: terminal, of: core, console: console)
        var limit: CommandLimit?
        for line in command.input {
            _ = core.receive(.line(line), at: name)
            if let count = shown?.linesBeforeInterrupt {
                console.interrupt(terminal, after: count)
            } else {
                limit = console.waitForPrompt(terminal) ?? limit
            }
        }
        if let shown { limit = dialogue.answer(from: shown) ?? limit }
        terminal.prepareEditor(nil)
        core.session.editor.use(nil)
        var result = core.finishCommand(at: name).endedCommand?.result ?? ConsoleResult()
        result.output = dialogue.finish() ?? result.output
        result.limit = limit
        hasRunAway = hasRunAway || limit != nil
        return result
    }

    /// If the text's next prompt is on the master, presses Ctrl-D to leave any shells in pods or on
    /// other nodes. The learner may have pressed Ctrl-D, which the text does not show.
    private func leaveNestedShells(toReach prompt: Prompt) {
        for _ in 0..<4 where prompt.isHost {
            guard Prompt.split(console.prompt(of: prompt.terminal))?.prompt.isHost == false
            else { return }
            _ = core.receive(.endOfFile, at: prompt.terminal)
            _ = console.waitForPrompt(core.session.terminal(prompt.terminal))
            _ = core.finishCommand(at: prompt.terminal)
        }
    }

    // MARK: - Prompt words, such as `hint`

    /// Runs the Kubarium command `word` if it can change the cluster or the points, as `undo` and
    /// `check` can. Other Kubarium commands are skipped.
    private func type(_ word: PromptWord, of command: Transcript.Command) throws(ClusterError) {
        let line = command.input[0].trimmed
        let name = command.prompt.terminal
        switch word {
        case .undo, .reset: try rewind(line)
        // `skip` reveals the solution and types it. Here, only reveal the solution, because its
        // commands follow in the text.
        case .skip where line == word.rawValue:
            _ = core.receive(.word(PromptWord.solution.rawValue), at: name)
        // On the master, `check` and `hint` are shell commands, so run the whole line, as in `check; ls`.
        case .check where command.prompt.isHost, .hint where command.prompt.isHost,
            .images where command.prompt.isHost, .task where command.prompt.isHost:
            _ = run(command)
        case .answer, .check, .images, .optional, .skip, .solution:
            _ = core.receive(.word(line), at: name)
        default: break
        }
    }

    /// Repeats the learner's `undo` or `reset`. Starts a new session, and replays the input up to
    /// the point that the command restores.
    private func rewind(_ line: String) throws(ClusterError) {
        let planner = RewindPlanner(core: core)
        let target: RewindPlanner.Target? =
            switch line.split(separator: " ") {
            case ["undo"]: planner.beforeLastChange
            case ["reset"]: planner.stepStart
            case ["reset", "lab"], ["reset", "cluster"]: planner.labStart
            default: nil
            }
        guard let target else { return }
        let old = core
        let isFurthest = doneSteps > replaced?.doneSteps ?? 0
        if isFurthest { replaced = (old, replies, doneSteps) }
        var start = old.recording
        start.spent = old.progress.usedHelp
        core = try TutorCore(old.workbench, for: start, known: lab)
        core.asksForAnswers = false
        core.replay(Array(old.session.inputLog[..<target.index]), until: target.instant)
        if !isFurthest { old.session.shutDown() }
        previous = nil
        awaitedStep = nil
    }

    // MARK: - Waiting

    private func pause(_ duration: Duration, at name: String) {
        hasRunAway = console.pause(for: duration, at: name) != nil || hasRunAway
        let terminal = core.session.terminal(previous?.prompt.terminal ?? name)
        if !terminal.outputParts.isEmpty { reportToLab() }
    }

    /// Lets the lab check its goals between two commands. Anything that background jobs have
    /// printed since the previous command is added to that command's output.
    private func reportToLab() {
        let events = core.finishCommand(at: previous?.prompt.terminal ?? "")
        guard let printed = events.endedCommand?.result.output, !printed.isEmpty,
            let line = previous?.line, let before = replies[line]?.outputs.last
        else { return }
        replies[line]?.add(before + printed)
    }

    /// Keeps waiting for output from background jobs while the learner's text has more lines below
    /// `command` than the replay has printed.
    private func awaitJobs(below command: Transcript.Command) {
        guard hasJobs, pace.looksAgain else { return }
        for delay in TypingPace.delays {
            guard let reply = replies[command.line], !reply.isAccepted,
                reply.comparison.shown.rows.count > reply.outputs.last?.count ?? .max
            else { return }
            pause(delay, at: command.prompt.terminal)
        }
    }

    private func awaitStates(before command: Transcript.Command) {
        let isLook = Self.onlyLooks(command)
        awaitSteps { step in
            let last = Solution(lab).commands(of: step).last { $0.promptWord == nil }
            return last?.input == previous?.input && (text.isSolution || pace.isPatient || !isLook)
        }
        guard !text.isSolution, pace.isPatient || !isLook, progress.waitsForStates else { return }
        for step in progress.awaitedSteps { console.awaitStatesUnderWay(of: step) }
        reportToLab()
    }

    /// Waits until the cluster meets the open step's goals, and then does the same for the next
    /// step. Stops at a step that needs another command, or for which `isDue` returns false.
    private func awaitSteps(while isDue: (Lab.Step) -> Bool) {
        while progress.stepIndex != awaitedStep, let step = progress.step, isDue(step) {
            // Add a `check` if the text comes from `kubarium demo` and the step is judged only on
            // `check`. The demo judges such a step without showing that command.
            let needsCheck =
                step.isJudgedOnRequest && text.isDemonstration
                && Solution(lab).commands(of: step).last?.promptWord != .check
            guard needsCheck || progress.awaitedSteps.first?.name == step.name else { return }
            awaitedStep = progress.stepIndex
            _ = console.unmetState(of: step, patience: needsCheck ? .asWritten : .full)
            reportToLab()
            if needsCheck { _ = core.receive(.word(PromptWord.check.rawValue), at: "") }
        }
    }

    /// Guesses whether `command` only reads from the cluster, as `kubectl get pods` does. Learners
    /// often type such commands while they wait.
    private static func onlyLooks(_ command: Transcript.Command) -> Bool {
        if command.isOwn { return ![.solution, .skip].contains(command.promptWord) }
        let line = command.input.joined(separator: "\n")
        // Do not wait before `kubectl wait --for=delete`. It prints the object's name only if the
        // object still exists when the command starts.
        if line.contains("--for=delete") { return true }
        guard !line.contains(">"), !line.contains("&"),
            let words = CommandWords(line).commands.first?.first, words.first == "kubectl"
        else { return false }
        let verbs = ["describe", "events", "explain", "get", "logs", "top"]
        return words.dropFirst().contains(where: verbs.contains) && !words.contains("exec")
    }
}

extension CommandRecord {
    /// Whether the command only read objects with kubectl, so that repeating it may give newer output.
    fileprivate var hasOnlyReadObjects: Bool {
        !mayHaveChanged && ownEffects.contains { $0.program == "kubectl" }
            && ownEffects.allSatisfy { $0.host == host }
    }
}
