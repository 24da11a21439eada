package import Labs
package import Tutor
package import Cluster

/// Plays test scripts for labs (`LearnerRoute`), each in a forked process.
///
/// Work that scripts have in common is done once, before forking. This includes starting the
/// cluster, and typing the lab's solution for scripts that begin with `solve STEP`.
package struct RoutePlayer {
    /// The random pauses that a simulated learner makes between commands.
    package struct Pauses {
        /// The longest pause before a command, in seconds. The shortest pause is a tenth as long.
        let longest: Double
        let seed: UInt64

        package init(longest: Double, seed: UInt64) {
            self.longest = longest
            self.seed = seed
        }
    }

    private let workbench: LabWorkbench
    private let pauses: Pauses?
    private let rewriteSeed: UInt64?
    private let keepsHomework: Bool

    /// - Parameter pauses: Adds random pauses between commands. A script's expectations are then
    ///   ignored.
    /// - Parameter rewriteSeed: If set, commands are respelled at random, such as `k` for
    ///   `kubectl`. The resulting proof must earn the same points as the learner got at the prompt.
    /// - Parameter keepsHomework: Whether a script's result contains what the learner would hand in.
    package init(
        _ workbench: LabWorkbench, pauses: Pauses? = nil, rewriteSeed: UInt64? = nil,
        keepsHomework: Bool = false
    ) {
        self.workbench = workbench
        self.pauses = pauses
        self.rewriteSeed = rewriteSeed
        self.keepsHomework = keepsHomework
    }

    /// Plays `routes`, and calls `finished` with the index of each route, in any order.
    ///
    /// - Throws: If a cluster cannot be started.
    /// - Precondition: The process has a single thread.
    package func play(
        _ routes: [(route: LearnerRoute, lab: Lab)], finished: (Int, CheckResult) -> Void
    ) throws(ClusterError) {
        var waiting = Array(routes.indices)
        // Let the scripts of a lab share one run of the solution. That is not possible with random
        // pauses or spellings, or if each script needs its own screen.
        if pauses == nil, rewriteSeed == nil, !keepsHomework {
            let byLab = Dictionary(grouping: waiting) {
                [routes[$0].lab.file, routes[$0].lab.name]
            }
            waiting = try byLab.values.sorted { $0[0] < $1[0] }.map {
                indices throws(ClusterError) in
                try playAlongSolution(indices, of: routes, finished: finished)
            }.flatMap(\.self)
        }
        while let first = waiting.first {
            let model = routes[first].lab
            let isAlike = { (index: Int) in
                routes[index].lab.start == model.start
            }
            let alike = waiting.filter(isAlike)
            waiting.removeAll(where: isAlike)
            let learner = try RouteLearner(
                workbench, clusterOf: model, pauses: pauses, rewriteSeed: rewriteSeed)
            CheckResult.forEach(alike.count) { job in
                learner.follow(
                    routes[alike[job]].route, through: routes[alike[job]].lab,
                    keepsHomework: keepsHomework)
            } finished: { job, result in
                finished(alike[job], result)
            }
            learner.shutDown()
        }
    }

    /// Types one lab's solution step by step. At each step, forks a process for each script that
    /// starts at that step, such as a script that begins with `solve STEP`.
    ///
    /// - Returns: The indices of the scripts that could not be played this way.
    private func playAlongSolution(
        _ indices: [Int], of routes: [(route: LearnerRoute, lab: Lab)],
        finished: (Int, CheckResult) -> Void
    ) throws(ClusterError) -> [Int] {
        var waiting = indices.filter { !routes[$0].route.opensLabItself }
        guard waiting.count > 1 else { return indices }
        let lab = routes[indices[0]].lab
        let learner = try RouteLearner(workbench, clusterOf: lab, pauses: nil, rewriteSeed: nil)
        defer { learner.shutDown() }
        learner.open(lab)
        repeat {
            let due = waiting.filter {
                [nil, learner.stepName].contains(routes[$0].route.solvesUpTo)
            }
            waiting.removeAll(where: due.contains)
            CheckResult.forEach(due.count) { job in
                learner.follow(routes[due[job]].route, through: lab)
            } finished: { job, result in
                finished(due[job], result)
            }
        } while !waiting.isEmpty && learner.solveOpenStep(of: lab)
        return waiting + indices.filter { routes[$0].route.opensLabItself }
    }
}
