package import Simulation

/// A token bucket: a burst of requests passes at once, further ones at a fixed rate.
///
/// ```
///   20 a second, burst 30:   requests 1 to 30 at 0 s, 31 at 0.05 s, 32 at 0.10 s ...
/// ```
/// It slows down a controller that retries after each failure.
///
/// Upstream: kubernetes client-go/util/flowcontrol/throttle.go NewTokenBucketRateLimiter.
package final class RateLimiter: Sendable {
    private let simulation: Simulation
    private let interval: Duration
    private let burst: Int
    /// When the bucket will be full again if no more requests arrive.
    private let refilled: Confined<SimulatedInstant>

    package init(_ simulation: Simulation, perSecond: Int, burst: Int) {
        precondition(perSecond > 0, "a limiter lets something through")
        self.simulation = simulation
        interval = .seconds(1) / perSecond
        self.burst = max(1, burst)
        refilled = Confined(simulation, simulation.now)
    }

    /// Returns when the next request may be sent. Callers pass in the order of their calls.
    ///
    /// - Throws: `CancellationError` if the task is cancelled meanwhile.
    package func wait() async throws(CancellationError) {
        let now = simulation.now
        let full = max(refilled.value, now).advanced(by: interval)
        refilled.value = full
        let allowedAt = full.advanced(by: interval * -burst)
        if allowedAt > now { try await simulation.sleep(until: allowedAt) }
    }
}
