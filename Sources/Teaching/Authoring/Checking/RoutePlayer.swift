package import Labs
package import Tutor
package import Cluster

/// Plays routes. Those that start on the same cluster fork from one boot.
package struct RoutePlayer {
    /// How slowly a person types.
    package struct Pauses {
        /// The longest pause before a command; the shortest is a tenth of it. **Unit**: seconds.
        let longest: Double
        let seed: UInt64

        package init(longest: Double, seed: UInt64) { (self.longest, self.seed) = (longest, seed) }
    }

    private let workbench: LabWorkbench
    private let pauses: Pauses?
    private let rewriteSeed: UInt64?

    /// With `pauses` a route may meet other states than its author saw, so nothing is expected of
    /// it; its result has the homework instead.
    ///
    /// With `rewriteSeed` the commands are spelled in other ways, and the proof and the copied screen
    /// must earn what the prompt gave.
    package init(_ workbench: LabWorkbench, pauses: Pauses? = nil, rewriteSeed: UInt64? = nil) {
        (self.workbench, self.pauses, self.rewriteSeed) = (workbench, pauses, rewriteSeed)
    }

    /// Calls `finished` with the index of each route, in any order.
    ///
    /// **Throws** if a cluster cannot be made. **Order**: only from a single-threaded process.
    package func play(
        _ routes: [(route: LearnerRoute, lab: Lab)], finished: (Int, CheckResult) -> Void
    ) throws(ClusterError) {
        var waiting = Array(routes.indices)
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
                learner.follow(routes[alike[job]].route, through: routes[alike[job]].lab)
            } finished: { job, result in
                finished(alike[job], result)
            }
            learner.shutDown()
        }
    }
}
