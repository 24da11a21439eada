package import Simulation

/// Counts the processor time of a container's processes, like a CPU cgroup.
///
/// Differs: containers do not compete for their node's processors, and a CPU limit slows only programs
/// that declare their computing (`stress`, `hpa-example`). Components of the cluster count as idle.
package final class CPUGroup: Sendable {
    private struct State {
        /// **Unit**: seconds, up to `since`.
        var used = 0.0
        var since: SimulatedInstant
        /// Threads that compute all the time.
        var spinning = 0
        /// When the computing that was asked for so far is done.
        var busyUntil: SimulatedInstant
    }

    private let simulation: Simulation
    private let limit: @Sendable () -> Double
    private let state: Confined<State>

    /// `limit` is in CPUs, and is asked each time: a container can be resized.
    package init(_ simulation: Simulation, limit: @escaping @Sendable () -> Double) {
        (self.simulation, self.limit) = (simulation, limit)
        state = Confined(simulation, State(since: simulation.now, busyUntil: simulation.now))
    }

    /// The processor time used so far. **Unit**: seconds.
    package var used: Double {
        let load = min(max(Double(state.value.spinning), Defaults.restingCPUs), limit())
        return state.value.used + load * state.value.since.duration(to: simulation.now).inSeconds
    }

    /// Counts time that has passed; at most the limit's share of it was spent computing.
    func charge(_ duration: Duration) { state.value.used += duration.inSeconds * min(1, limit()) }

    /// Starts `threads` that compute all the time; a negative number ends them.
    package func spin(_ threads: Int) {
        let used = used
        state.value.used = used
        state.value.since = simulation.now
        state.value.spinning += threads
    }

    /// Computes for `duration` on one CPU, which takes longer if the limit is reached.
    package func compute(_ duration: Duration) async throws(CancellationError) {
        let end = max(simulation.now, state.value.busyUntil).advanced(by: duration / limit())
        state.value.busyUntil = end
        try await simulation.sleep(until: max(end, simulation.now.advanced(by: duration)))
        state.value.used += duration.inSeconds
    }
}
