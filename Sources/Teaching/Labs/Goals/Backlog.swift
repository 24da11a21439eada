import Simulation

/// The commands that reached no goal of the open step. They may still reach the goals of later steps.
///
/// An output describes the cluster only at the time of its command. The backlog therefore drops its
/// commands when the learner makes a change that a step asks for.
struct Backlog {
    private var executions: [CommandExecution] = []

    static let mostExecutions = 20

    /// Drops the stored commands, because `change` has made their output out of date.
    ///
    /// Some commands are kept, because they may belong to a later step. Shell settings and running
    /// watches are kept (`isLasting`). A command is also kept if it changed the cluster and was
    /// typed on the same line as `change`.
    mutating func outdate(by change: CommandExecution? = nil) {
        executions = executions.filter {
            $0.isLasting
                || $0.record.firstCommand == change?.record.firstCommand
                    && $0.record.mayHaveChangedCluster
        }
    }

    mutating func add(_ execution: CommandExecution) {
        // Ignore a command that only reads or writes files and prints nothing. Otherwise a background job
        // that keeps writing to a file would push the learner's commands out of the limited list.
        if execution.output.isEmpty, execution.record.effects.allSatisfy(\.action.isReadOrWrite) {
            return
        }
        executions = (executions + [execution]).suffix(Self.mostExecutions)
    }

    /// Passes each stored command to `see`, which returns whether the command contributes to the
    /// newly opened step. If so, the command is removed from the backlog.
    mutating func offer(toStepWithStates hasStates: Bool, _ see: (CommandExecution) -> Bool) {
        if hasStates {
            let looks = executions.prefix { !$0.record.mayHaveChangedCluster }
            executions = looks.filter(\.isLasting) + executions.dropFirst(looks.count)
        }
        for execution in exchange(&executions, with: []) {
            if !see(execution) {
                executions.append(execution)
            } else if execution.record.mayHaveChangedCluster {
                outdate()
            }
        }
    }
}
