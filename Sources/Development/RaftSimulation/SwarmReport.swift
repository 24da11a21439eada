/// The result of running one seed.
package struct SwarmReport: Sendable {
    package var seed: UInt64
    /// The violated invariant; nil if all held.
    package var violation: String?
    /// The number of simulated events.
    package var steps: Int
    /// How many requests of clients were answered.
    package var operations: Int

    /// One line, from which a failure can be replayed.
    package var line: String {
        guard let violation else { return "seed \(seed): \(steps) steps, \(operations) answers" }
        return "seed \(seed): \(violation); replay: kubarium-dev soak --seed \(seed)"
    }
}
