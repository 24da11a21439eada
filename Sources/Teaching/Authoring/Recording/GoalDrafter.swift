import API
import Cluster
import Encoding
import Labs
import Session
import Simulation

/// Proposes the goals of one step, and the mistakes to try, from the teacher's commands.
///
/// ```
/// cat > db.yaml ...; kubectl apply -f db.yaml     the work: up to the last lasting change
/// kubectl exec db-0 -- psql -c 'insert ...'       the demonstration: all that follows
/// kubectl delete pod db-0
/// kubectl exec db-0 -- psql -c 'select ...'
/// ```
/// - The demonstration runs again on a copy of the learner's cluster (`+Demonstration`).
/// - Workloads, Services, roles and network policies get their obvious tests (`+Objects`, `+Rights`, `+Network`).
/// - Anything else becomes a goal only if the teacher rejects a `Mistake`.
/// - If the step makes no lasting change, the learner must repeat the teacher's actions (`+Deeds`).
struct GoalDrafter {
    let commands: [RecordedCommand]
    let earlier: [LabDraft.Step]
    let task: Wording
    /// The tasks of this step and of the earlier steps.
    let tasks: Wording
    /// All the commands and editor texts that the teacher has typed up to the end of the step.
    let typed: Wording
    /// The cluster as it is when the step ends.
    let session: LearnerSession
    let texts: Texts
    /// The pods and Jobs that the teacher has started only for a demonstration, in this step or an earlier one.
    private(set) var helpers: [History.Subject]
    /// The number of leading `commands` that make the step's changes (the work). The rest are the demonstration.
    private(set) var workCount = 0
    /// The objects that the teacher has written up to the end of the step, without the helpers.
    private(set) var written: [History.Subject] = []

    var cluster: Cluster { session.cluster }
    var work: ArraySlice<RecordedCommand> { commands.prefix(workCount) }

    init(
        _ step: LabDraft.Step, after earlier: [LabDraft.Step], in session: LearnerSession,
        _ texts: Texts
    ) {
        commands = step.commands
        self.earlier = earlier
        self.session = session
        self.texts = texts
        task = Wording(step.comments)
        tasks = Wording((earlier + [step]).flatMap(\.comments))
        typed = Wording((earlier + [step]).flatMap(\.commands).flatMap(\.typed))
        helpers = earlier.last?.helpers ?? []
        helpers += newHelpers
        workCount = (commands.indices.last(where: isWork) ?? -1) + 1
        written = (earlier.flatMap(\.subjects) + histories.map { $0[0].subject }).distinct
    }

    /// The pods and Jobs that the step creates only for a demonstration. An object qualifies if it sends a request
    /// immediately, if it is deleted again, or if it is created after other changes and the task does not mention it.
    private var newHelpers: [History.Subject] {
        let writes = commands.flatMap(\.writes)
        return writes.indices.filter { place in
            let subject = writes[place].subject
            guard writes[place].old == nil, ["Pod", "Job"].contains(subject.kind),
                !taskNames(subject)
            else { return false }
            let isSender = { (command: RecordedCommand) in
                command.exchanges.contains {
                    $0.container?.pod == "\(subject.namespace)/\(subject.name)"
                }
            }
            return commands.contains {
                isSender($0) && $0.writes.contains { $0.subject == subject }
            }
                || writes.last { $0.subject == subject }?.stored == nil
                || !task.has(subject.name)
                    && (writes[..<place].contains { $0.subject.kind != subject.kind }
                        || commands.contains(where: isSender))
        }.map { writes[$0].subject }
    }

    /// Whether the command at `place` makes a lasting change to an object. False for deleting a pod
    /// that a controller then replaces, and for a `rollout restart` during a demonstration.
    private func isWork(_ place: Int) -> Bool {
        let command = commands[place]
        if command.isRestart {
            let shown = commands[..<place].reversed().prefix { $0.writes.isEmpty }
            return !shown.contains(where: \.needsPods)
        }
        return command.hasChanged
            && command.writes.contains { !helpers.contains($0.subject) && !$0.isReplacement }
    }

    /// The writes made by the first `workCount` commands, grouped by object. No group is empty.
    var histories: [[History.Write]] {
        work.flatMap(\.writes).filter { !helpers.contains($0.subject) && !$0.isReplacement }
            .byObject
    }

    /// A goal, and the index of the command that reaches it.
    typealias PlacedGoal = (goal: DraftGoal, command: Int)

    /// Fills in the goals, the mistakes and the solution of `step`.
    func complete(_ step: inout LabDraft.Step) {
        step.helpers = helpers
        step.workCount = workCount
        step.subjects = histories.map { $0[0].subject }
        step.survey = networkSurvey
        step.demonstrations = demonstrations
        step.goals = objectGoals + rightsGoals + (step.survey?.goals(texts) ?? [])
        step.substitutes = connectionSubstitutes(for: step.goals) + shownFields
        step.mistakes =
            nameMistakes + objectMistakes + detourMistakes + rightsMistakes + fileMistakes
        var needed = Array(work.indices)
        if workCount > 0 {
            step.deeds = [work.flatMap(\.writes).last { step.subjects.contains($0.subject) }]
                .compactMap { $0.map { changeGoal($0, commands[workCount - 1].addresses) } }
            step.unjudged = unansweredLooks
            needed += commands.indices.dropFirst(workCount).prefix { commands[$0].onlyWaits }
            needed += commands.indices.dropFirst(workCount).filter {
                commands[$0].files.contains(where: taskNames(file:))
            }
        } else {
            let deeds = deeds
            // Deleting a pod is not a lasting change if the pod's controller replaces the pod.
            let deletions = commands.flatMap { command in
                command.writes.filter(\.isReplacement).map { changeGoal($0, command.addresses) }
            }
            step.deeds = deletions.isEmpty ? deeds.map(\.goal) : deletions
            if !step.demonstrations.isEmpty {
                step.mistakes += deletions.map {
                    skipping($0, isStated: task.has("delete") || task.hasPart("删除"))
                }
            }
            step.solution = setUp(for: commands, among: earlierNonWrites)
            needed = Array(commands.indices)
            for deed in deeds { step.commands[deed.command].reachesGoal = true }
        }
        step.solution += needed.map { step.commands[$0] }.filter {
            $0.reachesGoal || !$0.changesShell && ($0.hasChanged || $0.onlyWaits)
        }
    }

    func taskNames(_ subject: History.Subject) -> Bool {
        task.introduces(subject.name, as: [subject.kind, "policy", "binding", "策略", "角色"])
    }
}
