package import Simulation

/// Measures and limits the processor time of a container's processes, like a CPU cgroup.
///
/// A *spinning* thread uses CPU time without running any code. An *unsent* request, which `traffic` counts but does not
/// send, also uses CPU time without running code. All other work is *computed*: it really runs, and is delayed to fit
/// the container's share of the node's `Processors`.
package final class CPUGroup: Sendable {
    /// The request and the limit, in thousandths of a CPU. A limit of 0 means no limit.
    package typealias Resources = (request: Int, limit: Int)

    /// The request and the limit of a pod's cgroup, which the pod's containers share.
    package struct Pod: Sendable {
        let uid: String
        let resources: Resources

        package init(uid: String, resources: Resources) {
            self.uid = uid
            self.resources = resources
        }
    }

    /// How much the CPU limit has throttled the container, in seconds.
    package struct Throttling: Sendable {
        /// How long the container was busy while it had a limit.
        package var busy = 0.0
        /// The part of `busy` during which the container reached its limit.
        package var atLimit = 0.0
        /// The total time that the container's threads have waited.
        package var waited = 0.0
    }

    private struct State {
        var resources: Resources
        var pod: Pod?
        /// The processor time used up to `since`, in seconds.
        var used = 0.0
        var since: SimulatedInstant
        /// The processor time that one permanently spinning thread would have used, in seconds.
        var usedByThread = 0.0
        var throttling = Throttling()
        /// How much `throttling` grows per second.
        var throttlingRate = Throttling()
        var spinning = 0
        /// The processor time that the unsent requests need in each second.
        var unsent = Duration.zero
        /// The CPU use of the spinning threads and the unsent requests, in CPUs.
        var countedRate = 0.0
        var shareOfThread = 0.0
        /// The recent demand of computed work, in CPUs.
        var computing = 0.0
        /// The recent CPU use of computed work, in CPUs.
        var computedRate = 0.0
        /// The amount of computed work since `computing` was last measured.
        var recent = Duration.zero
        var isMeasured = false
        /// The time at which the container, given its CPU share, will finish all computed work requested so far.
        var busyUntil = SimulatedInstant(secondsSinceEpoch: 0)
        /// How many CPUs are available for computation; cached until `Processors.generation` changes.
        var allowance = (cpus: 0.0, generation: -1)
    }

    private let simulation: Simulation
    private let processors: Processors
    private let state: Confined<State>

    /// `pod` is nil if the pod has no pod-level resources.
    package init(
        _ simulation: Simulation, on processors: Processors, _ resources: Resources, pod: Pod? = nil
    ) {
        self.simulation = simulation
        self.processors = processors
        state = Confined(simulation, State(resources: resources, pod: pod, since: simulation.now))
    }

    /// The time since the rates last changed, in seconds.
    private var sinceGrant: Double { state.value.since.duration(to: simulation.now).inSeconds }

    /// The processor time used so far, in seconds.
    package var used: Double {
        let load = max(state.value.countedRate, Defaults.restingCPUs)
        return state.value.used + load * sinceGrant
    }

    /// Differs: `cpu.stat` counts only lasting load as throttled.
    package var throttling: Throttling {
        let sum = state.value.throttling
        let rate = state.value.throttlingRate
        let seconds = sinceGrant
        return Throttling(
            busy: sum.busy + rate.busy * seconds, atLimit: sum.atLimit + rate.atLimit * seconds,
            waited: sum.waited + rate.waited * seconds)
    }

    package func resize(_ resources: Resources, pod: Pod? = nil) {
        state.value.pod = pod
        state.value.resources = resources
        processors.reshare(for: self)
    }

    /// Uses `duration` of CPU time on one CPU. The call takes longer if the container's share is used up.
    func compute(_ duration: Duration) async throws(CancellationError) {
        try await simulation.sleep(for: reserve(duration, burst: .zero))
        state.value.used += duration.inSeconds
    }

    // MARK: - Requests that are not sent

    /// Reports that a request takes `duration` of this container's processor time.
    ///
    /// - Parameter sender: The value of the header `RequestCost.senderHeader`; nil unless `traffic` sent the request.
    package func noteCost(_ duration: Duration, ofRequestFrom sender: String?) {
        guard let sender else { return }
        processors.note(RequestCost(cpu: self, duration: duration), from: sender)
    }

    /// Adds a constant load of `duration` of processor time per second. A negative value removes load.
    package func addLoad(perSecond duration: Duration) {
        state.value.unsent += duration
        processors.reshare(for: self)
    }

    // MARK: - For `Work`

    /// Starts `threads` spinning threads, or ends them if the number is negative.
    func spin(_ threads: Int) {
        state.value.spinning += threads
        processors.reshare(for: self)
    }

    /// The number of CPUs that each spinning thread gets.
    var shareOfThread: Double { state.value.shareOfThread }

    /// The processor time that one permanently spinning thread would have used, in seconds.
    var usedByThread: Double {
        state.value.usedByThread + shareOfThread
            * sinceGrant
    }

    /// Charges `duration` of CPU time, and returns the duration of the work in simulated time. As in Linux, a short
    /// command is not throttled.
    func charge(_ duration: Duration) -> Duration {
        state.value.used += duration.inSeconds
        return reserve(duration, burst: Defaults.quotaPeriod)
    }

    // MARK: - For `Processors`

    var claim: Processors.Claim { processors.claim(of: threads, with: state.value.resources) }

    var pod: Pod? { state.value.pod }

    /// Sets the container's share to `share` CPUs.
    func grant(_ share: Double) {
        state.value.usedByThread = usedByThread
        state.value.used = used
        state.value.throttling = throttling
        state.value.since = simulation.now
        let hasLimit = state.value.resources.limit > 0
        let wanted = min(threads, processors.count)
        let isAtLimit = hasLimit && wanted > limit && share >= limit
        state.value.throttlingRate = Throttling(
            busy: hasLimit && share > 0 ? 1 : 0, atLimit: isAtLimit ? 1 : 0,
            waited: isAtLimit ? wanted - limit : 0)
        let spinRate = share > 0 ? share * Double(state.value.spinning) / threads : 0
        // Unsent requests must not slow down the computed work, so they get only the rest of the share.
        let left = max(0, share - spinRate - state.value.computedRate)
        state.value.countedRate = spinRate + min(state.value.unsent.inSeconds, left)
        state.value.shareOfThread = share > 0 ? share / threads : 0
    }

    // MARK: - Computed work

    private var threads: Double {
        Double(state.value.spinning) + state.value.computing + state.value.unsent.inSeconds
    }

    /// The container's limit, in CPUs.
    private var limit: Double { processors.limit(of: state.value.resources) }

    private var allowance: Double {
        if state.value.allowance.generation != processors.generation {
            let share = processors.share(of: self, claiming: (limit, claim.weight))
            state.value.allowance = (
                max(share / Double(state.value.spinning + 1), Defaults.leastCPUs),
                processors.generation
            )
        }
        return state.value.allowance.cpus
    }

    private func reserve(_ duration: Duration, burst: Duration) -> Duration {
        let now = simulation.now
        let end = max(now.advanced(by: .zero - burst), state.value.busyUntil).advanced(
            by: duration / allowance)
        state.value.busyUntil = end
        state.value.recent += duration
        if !state.value.isMeasured, state.value.recent >= Defaults.quotaPeriod {
            state.value.isMeasured = true
            simulation.spawn("cpu demand", measureDemand)
        }
        return max(duration, now.duration(to: end))
    }

    /// Once a second, reports the container's demand for computation to `Processors`, until the demand is almost zero.
    @Sendable private func measureDemand() async {
        repeat {
            state.value.recent = .zero
            try? await simulation.sleep(for: .seconds(1))
            let cpus = state.value.recent.inSeconds
            // Throttled work would use a whole CPU if it could.
            let isHeldBack = state.value.busyUntil >= simulation.now
            state.value.computedRate = cpus < Defaults.noticedCPUs ? 0 : cpus
            state.value.computing = isHeldBack ? max(1, cpus) : state.value.computedRate
            processors.reshare(for: self)
        } while state.value.computing > 0 && !Task.isCancelled
        state.value.isMeasured = false
        state.value.recent = .zero
    }
}
