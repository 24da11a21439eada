import Races
package import Simulation

extension CommandRecord {
    /// Whether `undo` has something to take back for this command, which has taken `duration` of the cluster's time.
    ///
    /// A program that may change anything counts as a change. The words of a race are exceptions.
    /// A move takes at least `Race.quietTime`, as do the beginning and the end of a race. So a faster command made no move.
    package func isUndoable(after duration: Duration) -> Bool {
        guard duration < Race.quietTime else { return mayHaveChanged }
        var rest = self
        rest.effects.removeAll(where: isRunWithoutMove)
        return rest.mayHaveChanged
    }

    /// Whether `effect`, which has taken no time, is the run of a word that was refused or has only shown something.
    private func isRunWithoutMove(_ effect: Effect) -> Bool {
        guard case .run(let run) = effect.action else { return false }
        let hasFailed = failedRuns.contains(effect)
        return switch effect.program {
        case "race", "step": true
        case "clock": hasFailed || !run.arguments.contains("pace")
        case "controller":
            hasFailed || run.arguments.count <= 2 || run.arguments.contains("--input")
        default: hasFailed && PuzzleDesk.faultWords.contains(effect.program)
        }
    }
}
