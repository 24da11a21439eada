import Phrases
import Labs
import Scenes
import Session
import Simulation
import Transcript

/// The record of one run of a lab's solution, from which lint derives its findings.
///
/// The run continues after an unexpected output, so that the author sees all differences at once.
struct Rehearsal {
    /// A command of the lab's transcript, and its actual output.
    struct Shown {
        var command: Transcript.Command
        var words: [Transcript.Word]
        var output: [String]
        /// The exit code; nil for a command in a nested shell.
        var exitCode: Int?
        var wasInterrupted: Bool
        /// The value that each named placeholder has matched in earlier outputs, keyed by the placeholder's name.
        var bindings: [String: String]
        var difference: OutputPattern.Difference?
    }

    /// Which of a step's goals and hint conditions held, and when. Recorded only on request.
    struct Step {
        /// For each of the step's `checks`, whether it already held before the lab's first step.
        var heldAtStart: [Bool] = []
        /// For each of the step's `checks`, whether it already held when this step began.
        var heldBefore: [Bool] = []
        /// Whether the conditions of all the step's `wait until` lines already held when the step
        /// began.
        var waitedBefore = true
        /// The guards (`keep:` goals) whose protected field had no value when the step began.
        var emptyGuards: [Guard] = []
        /// The step's facts (goals that require showing or doing something) that earlier commands had already met.
        var seenBefore: [Fact] = []
        /// The step's facts that its solution has not met.
        var unseen: [Fact] = []
        /// The indices of the hints whose condition held at some point during the step.
        var hintsThatFit: Set<Int> = []
    }

    /// Something that went wrong in a step, such as a goal that the solution has not reached.
    struct Failure {
        var line: Int
        var reason: Phrase
    }

    var seed: UInt64
    var shown: [Shown] = []
    /// One entry for each step. Empty unless the `Rehearser` was created with `looks: true`.
    var steps: [Step] = []
    var failures: [Failure] = []
    var questionFindings: [LintFinding] = []
    /// The features that this run needed and that Kubarium does not simulate.
    var gaps: [GapLog.Entry] = []
    /// The API server's error for each rejected manifest of the lab, keyed by file name.
    var refusals: [String: String] = [:]
}

/// Plays a lab's solution, and records a `Rehearsal`.
struct Rehearser {
    private let lab: Lab
    private let console: any Console
    /// Advances the cluster's clock before a command.
    private let pause: () -> Void
    private let looks: Bool
    private let questions: QuestionLint?
    private var bindings: [String: String] = [:]
    private var rehearsal: Rehearsal
    private var scorecard: Scorecard
    /// The commands and outputs of the open step so far.
    private var linesOfStep: [String] = []

    /// - Parameter looks: Whether to record, for each step, which of its goals and hint conditions
    ///   hold. This takes time.
    init(
        _ lab: Lab, on console: any Console, questions: QuestionLint? = nil, looks: Bool,
        pause: @escaping () -> Void = {}
    ) {
        self.lab = lab
        self.console = console
        self.looks = looks
        self.pause = pause
        rehearsal = Rehearsal(seed: lab.seed)
        scorecard = Scorecard(lab)
        self.questions = questions
    }

    /// Validates `files` with a server-side dry run, and then plays the whole lab.
    mutating func run(offering files: [String] = []) -> Rehearsal {
        for file in files { validate(file) }
        if looks {
            rehearsal.steps = lab.steps.map { step in
                Rehearsal.Step(heldAtStart: step.checks.map { console.holds($0) == .holds })
            }
        }
        rehearsal.questionFindings =
            questions?.findings(afterSteps: 0, in: console, seed: lab.seed) ?? []
        for (index, step) in lab.steps.enumerated() {
            recordStart(step, index)
            let section = lab.section(of: step)
            for command in section.commands {
                pause()
                type(command, section.words)
                recordHints(of: step, index)
            }
            for command in step.solution {
                pause()
                let result = ConsoleTypist(console).type(command, line: step.line).result
                if result.wasInterrupted { fail(step.line, "Ctrl-C") }
                follow(command.asTyped(in: step), result)
                recordHints(of: step, index)
            }
            settle(step)
            recordHints(of: step, index)
            if looks { rehearsal.steps[index].unseen = scorecard.openFacts }
            if looks, !step.guards.isEmpty {
                let goals = scorecard.openGoals(Texts(.english), in: console)
                for name in goals?.checklist.brokenGuards ?? [] { fail(step.line, Phrase(name)) }
            }
            scorecard.finishStep(in: console)
            if let failure = scorecard.failedSetUp, let next = scorecard.step {
                fail(next.line, "set-up: \(failure)")
            }
            for scene in [step.scene, step.lecture.scene] { draw(scene, of: step) }
            checkShowLines(of: step)
            rehearsal.questionFindings +=
                questions?.findings(afterSteps: index + 1, in: console, seed: lab.seed) ?? []
        }
        // Try the rejected files again, because the lab may have created a namespace or a custom
        // resource definition that they need.
        for file in files where rehearsal.refusals[file].map(Self.lacksPrerequisite) == true {
            if !dryRun(file).output.contains(where: Self.lacksPrerequisite) {
                rehearsal.refusals[file] = nil
            }
        }
        return rehearsal
    }

    private static func lacksPrerequisite(_ line: String) -> Bool {
        line.contains("no matches for kind") || line.contains("(NotFound)")
    }

    /// Validates a file on the API server without changing anything.
    private func dryRun(_ file: String) -> ConsoleResult {
        console.run(ConsoleCommand(input: ["kubectl create --dry-run=server -f \(file)"]))
    }

    private mutating func validate(_ file: String) {
        let result = dryRun(file)
        if result.exitCode != 0 {
            rehearsal.refusals[file] =
                result.output.first { !$0.hasSuffix("(server dry run)") } ?? ""
        }
    }

    private mutating func type(_ command: Transcript.Command, _ words: [Transcript.Word]) {
        let result = ConsoleTypist(console).type(command).result
        console.bindReferences(in: command.output, &bindings)
        var shown = Rehearsal.Shown(
            command: command, words: words, output: result.output, exitCode: result.exitCode,
            wasInterrupted: result.wasInterrupted, bindings: bindings)
        if !command.isEditor {
            shown.difference = Expectation(command, words: words).compare(
                result.output, exitCode: result.exitCode, &bindings)
        }
        rehearsal.shown.append(shown)
        follow(command, result)
    }

    private mutating func follow(_ command: Transcript.Command, _ result: ConsoleResult) {
        linesOfStep += command.input + result.output
        guard looks else { return }
        let written = command.isEditor ? command.output : []
        scorecard.observe(command, result, written: written, in: console)
    }

    private mutating func settle(_ step: Lab.Step) {
        for wait in step.waits {
            if case .differs(let reason) = console.wait(until: wait.condition, within: wait.limit) {
                fail(step.line, reason)
            }
        }
        guard step.trial.isEmpty, step.hunts.isEmpty else {
            let hunt = step.requiredHunts.verdict(at: console)
            return OutcomeCheck(step, Texts(.english), hunt: hunt).failure(in: console).map {
                fail(step.line, Phrase($0))
            }
                ?? ()
        }
        for check in step.checks {
            if case .differs(let reason) = console.holds(check) { fail(step.line, reason) }
        }
    }

    private mutating func checkShowLines(of step: Lab.Step) {
        for text in step.lecture.shown where !linesOfStep.contains(where: { $0.contains(text) }) {
            fail(
                step.line,
                Phrase(
                    "show: no command or output of the step has `\(text)`",
                    "show: 这一步的命令和输出里都没有 `\(text)`"))
        }
        linesOfStep = []
    }

    private mutating func draw(_ scene: SceneName?, of step: Lab.Step) {
        guard let scene else { return }
        var drawn = StateCondition(command: "draw \(scene) --json", test: .shows("\"figures\""))
        drawn.isIndependent = true
        if case .differs(let reason) = console.holds(drawn) { fail(step.line, "scene: " + reason) }
    }

    private mutating func fail(_ line: Int, _ reason: Phrase) {
        rehearsal.failures.append(Rehearsal.Failure(line: line, reason: reason))
    }

    // MARK: - Recording the states

    private mutating func recordStart(_ step: Lab.Step, _ index: Int) {
        guard looks else { return }
        rehearsal.steps[index].heldBefore = step.checks.map { console.holds($0) == .holds }
        rehearsal.steps[index].waitedBefore = step.waits.allSatisfy {
            console.holds($0.condition) == .holds
        }
        rehearsal.steps[index].emptyGuards = step.guards.filter {
            guard case .unchanged(let field) = $0 else { return false }
            return console.guardedValue(of: field).isEmpty
        }
        let open = scorecard.openFacts
        rehearsal.steps[index].seenBefore = step.facts.filter { !open.contains($0) }
        recordHints(of: step, index)
    }

    private mutating func recordHints(of step: Lab.Step, _ index: Int) {
        guard looks else { return }
        for (position, hint) in step.hints.enumerated()
        where !rehearsal.steps[index].hintsThatFit.contains(position) {
            let fits = hint.condition?.fits { console.holds($0) } ?? true
            if fits { rehearsal.steps[index].hintsThatFit.insert(position) }
        }
    }
}
