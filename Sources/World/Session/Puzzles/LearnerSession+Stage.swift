import Cluster
package import Races
import Simulation

extension LearnerSession {
    /// This session as the stage of a search. The puzzle's commands run in the master's home.
    package var stage: Search.Stage {
        Search.Stage(
            cluster: cluster, race: control.race,
            shell: PuzzleShell(machine: master, folder: "/root").run)
    }

    /// Boots the default cluster with the default seed, as the stage of a search.
    package static func freshStage() throws -> Search.Stage {
        try LearnerSession(Configuration(simulation: Simulation(seed: Defaults.seed))).stage
    }
}
