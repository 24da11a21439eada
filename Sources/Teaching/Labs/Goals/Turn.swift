import Session
import Simulation

/// One command as the goals see it.
struct Turn {
    let input: [String]
    let output: [String]
    let record: CommandRecord

    /// Whether nothing has been shown or done, as when only time has passed.
    var isEmpty: Bool { output.isEmpty && record.effects.isEmpty }

    /// Whether it has only changed the shell, as `export` does. That stays true whatever happens to the cluster.
    var isShellSetting: Bool {
        let changes = record.ownEffects.map(\.action)
        return output.isEmpty && !record.hasUsedNetwork && changes.contains(.change(.shell))
            && !changes.contains(.change(.file))
    }

    /// Its runs of `why` and `draw`, which read the cluster without a request.
    var insights: [Effect] {
        record.ownEffects.filter {
            guard case .run(let run) = $0.action else { return false }
            return Spent.Insight(rawValue: run.arguments.first ?? "") != nil
        }
    }

    /// Whether it has read anything that the learner has not typed.
    var hasLooked: Bool { record.hasUsedNetwork || !record.observedLines(of: output).isEmpty }
}
