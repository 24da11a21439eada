import Races
package import Simulation

extension CommandRecord {
    /// Whether `undo` has something to take back for this command, which has taken `duration` of the cluster's time.
    ///
    /// Normally any program that may change something counts as a change. Race commands are exceptions: a move,
    /// and the start or end of a race, take at least `Race.quietTime`. So a faster command made no move.
    package func isUndoable(after duration: Duration) -> Bool {
        guard duration < Race.quietTime else { return mayHaveChanged }
        var rest = self
        rest.effects.removeAll(where: isRunWithoutMove)
        return rest.mayHaveChanged
    }

    /// Whether `effect`, which took no time, is a run of a command that failed or only printed something.
    private func isRunWithoutMove(_ effect: Effect) -> Bool {
        guard case .run(let run) = effect.action else { return false }
        let hasFailed = failedRuns.contains(effect)
        return switch effect.program {
        case "race", "step": true
        case "clock": hasFailed || !run.arguments.contains("pace")
        case "controller":
            hasFailed || run.arguments.count <= 2 || run.arguments.contains("--input")
        default: hasFailed && PuzzleTracker.faultWords.contains(effect.program)
        }
    }
}
