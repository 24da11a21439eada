import Cluster
import Encoding
import Labs
import Session
import Simulation
import Transcript

/// A lab that is being recorded: the teacher's comments and commands, divided into steps, with
/// proposed goals for each step.
struct LabDraft {
    struct Step {
        /// The step's position in the recording. It stays the same when earlier steps are removed.
        var number = 0
        /// The consecutive comments above the step's commands. The last comment is the task.
        var comments: [String] = []
        var commands: [RecordedCommand] = []
        /// The number of leading `commands` that make the step's changes (the work). The rest are the demonstration.
        var workCount = 0
        /// The objects that the first `workCount` commands write.
        var subjects: [History.Subject] = []
        /// The pods and Jobs that this step and the earlier steps start only for a demonstration.
        var helpers: [History.Subject] = []
        var goals: [DraftGoal] = []
        var demonstrations: [DraftDemonstration] = []
        /// The commands of the demonstration that have not become tests.
        var unjudged: [String] = []
        var mistakes: [Mistake] = []
        /// Goals that require the learner to repeat the teacher's actions. They are used if `goals`
        /// already hold before the step.
        var deeds: [DraftGoal] = []
        /// The goals that stand in for the tests if a mistake in an earlier step makes the tests fail.
        var substitutes: [DraftGoal] = []
        /// The commands that change something or reach a goal.
        var solution: [RecordedCommand] = []
        /// The connection tests from which the step's network goals are made. Nil if the step
        /// changes no NetworkPolicy.
        var survey: NetworkSurvey?
    }

    /// The finished steps. A step ends at the teacher's next comment, or when the recording ends.
    var steps: [Step] = []
    private(set) var open = Step()
    /// For each terminal, the shells that are open inside it, such as after `ssh`. Each entry has
    /// the command that opened the shell, and the user and host to which `exit` returns.
    private var shells: [String: [(prompt: String, opener: [String])]] = [:]
    /// Whether the teacher has just typed `# undo`. If so, the next comment replaces the current
    /// step's task instead of starting a new step.
    private(set) var isTaskTakenBack = false
    private let texts: Texts

    init(_ texts: Texts) { self.texts = texts }

    /// Adds a comment or a finished command to the draft. `written` is the text that the command's editor has saved.
    mutating func take(
        _ command: Transcript.Command, _ result: ConsoleResult, written: [String],
        in session: LearnerSession
    ) {
        if case let line = command.input[0].trimmed, line.hasPrefix("#") {
            let comment = String(line.drop { $0 == "#" }).trimmed
            if comment.isEmpty { return }
            if comment == "undo" {
                isTaskTakenBack = open.comments.popLast() != nil
                return
            }
            if !exchange(&isTaskTakenBack, with: false) { closeStep(in: session) }
            return open.comments.append(comment)
        }
        var recorded = RecordedCommand(command, result, written: written, in: session)
        var stack = shells[command.prompt.terminal] ?? []
        recorded.shells = stack.map(\.opener)
        let before = Self.place(of: command.prompt.description)
        let after = Self.place(of: result.prompt)
        if let left = stack.lastIndex(where: { $0.prompt == after }), before != after {
            stack.removeSubrange(left...)
        } else if before != after {
            stack.append((before, recorded.solution))
        }
        recorded.changesShell = before != after
        shells[command.prompt.terminal] = stack
        open.commands.append(recorded)
    }

    /// Returns the user and host in a shell prompt, such as `root@node1`. Unlike the whole prompt,
    /// they do not change with `cd`. Returns an empty string if the prompt has neither.
    private static func place(of prompt: String) -> String {
        prompt.firstMatch(of: /\[?[\w-]+@[\w.-]+/).map { String($0.output) } ?? ""
    }

    /// Ends the open step, if it has a command.
    mutating func closeStep(in session: LearnerSession) {
        guard !open.commands.isEmpty else { return }
        var step = open
        GoalDrafter(open, after: steps, in: session, texts).complete(&step)
        for index in steps.indices { steps[index].tolerate(step, in: session.cluster, texts) }
        steps.append(step)
        open = Step(number: steps.count)
    }

    /// Removes the steps without goals, and returns them. Their commands move into the next step's solution.
    mutating func removeStepsWithoutGoals() -> [Step] {
        var kept = [Step]()
        var removed = [Step]()
        var prepared: [RecordedCommand] = []
        for var step in steps {
            guard !step.goals.isEmpty else {
                prepared += step.solution
                removed.append(step)
                continue
            }
            step.solution = exchange(&prepared, with: []) + step.solution
            kept.append(step)
        }
        steps = kept
        return removed
    }
}

extension LabDraft.Step {
    /// How many seconds a recorded solution sleeps so that new pods can start, before a command
    /// that needs them.
    private static let startOfPods = 20

    /// The commands of the step's solution, each as a list of lines. A session in another shell,
    /// such as from `ssh` to `exit`, counts as one command.
    var typedSolution: [[String]] {
        var typed: [[String]] = []
        var shells = [[String]]()
        var arePodsStarting = false
        func leaveShells() {
            guard !shells.isEmpty else { return }
            typed[typed.count - 1] += shells.map { _ in "exit" }
            shells = []
        }
        for command in solution {
            if command.shells != shells { leaveShells() }
            if arePodsStarting, command.needsPods, shells.isEmpty {
                typed.append(["sleep \(Self.startOfPods)"])
            }
            if shells.isEmpty { typed.append(command.shells.flatMap(\.self)) }
            shells = command.shells
            typed[typed.count - 1] += command.solution
            arePodsStarting =
                command.hasChanged && !command.writes.isEmpty
                || arePodsStarting && !command.onlyWaits && !command.needsPods
        }
        leaveShells()
        return typed
    }
}
