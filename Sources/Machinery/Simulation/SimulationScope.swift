/// Collects the simulations that a piece of work creates, and shuts them down when that work ends.
///
/// Use it where clusters are created one after another and none is kept, as in `kubarium lint` or
/// in a test. A cluster with a data folder needs `Cluster.shutDown`, which also closes the folder.
package final class SimulationScope: Sendable {
    /// The scope to which a new simulation belongs. Tasks inherit it, but threads do not.
    @TaskLocal package static var current: SimulationScope?

    let simulations = Locked<[Simulation]>([])

    package init() {}

    /// Runs `body`, and then shuts down each simulation that it has created.
    ///
    /// The result must not refer to such a simulation.
    package static func run<Success, Failure>(_ body: () throws(Failure) -> Success)
        throws(Failure) -> Success
    {
        let scope = SimulationScope()
        defer { scope.shutDown() }
        return try $current.withValue(scope) { Result(catching: body) }.get()
    }

    func add(_ simulation: Simulation) { simulations.withLock { $0.append(simulation) } }

    /// Removes a simulation from the scope after its owner has shut it down, so that its memory can be freed.
    func remove(_ simulation: Simulation) {
        simulations.withLock { $0.removeAll { $0 === simulation } }
    }

    /// Shuts down the simulations, newest first. Their drivers must have stopped before this call.
    package func shutDown() {
        while let simulation = simulations.withLock({ $0.popLast() }) { simulation.shutDown() }
    }
}
