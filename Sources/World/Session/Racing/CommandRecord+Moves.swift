import Races
package import Simulation

extension CommandRecord {
    /// Whether `undo` has anything to revert for this command, which took `duration` of the cluster's time.
    ///
    /// Normally, any program that may change something is treated as a change. Race commands are an exception: making a
    /// move, or starting or ending a race, takes at least `Race.quietTime`, so faster race commands are ignored.
    package func isUndoable(after duration: Duration) -> Bool {
        guard duration < Race.quietTime else { return mayHaveChanged }
        var rest = self
        rest.effects.removeAll(where: isRunWithoutMove)
        return rest.mayHaveChanged
    }

    /// Whether `effect`, which took no time, is a command that failed or only printed output.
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
