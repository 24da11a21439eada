/// The result of running one seed.
package struct SwarmReport: Sendable {
    package var seed: UInt64
    /// The violated invariant; nil if all held.
    package var violation: String?
    /// The number of simulated events.
    package var steps: Int
    /// The number of client requests that were answered.
    package var operations: Int

    /// A one-line summary with the information needed to replay a failure.
    package var line: String {
        guard let violation else { return "seed \(seed): \(steps) steps, \(operations) answers" }
        return "seed \(seed): \(violation); replay: kubarium-dev soak --seed \(seed)"
    }
}
