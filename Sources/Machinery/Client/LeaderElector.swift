import API
import Simulation

/// Elects one of several replicas to do the work: the one that holds a Lease.
///
/// ```
///             free, or unchanged for 15 s             12 s without a renewal
///   waiting ───────────────────────────▶ leading ──────────────────────────▶ lost
///    ▲   │ retries                        ▲   │ renews
///    └───┘ after 2 to 4.4 s               └───┘ every 5 s ──resign()──▶ resigned
/// ```
/// **Invariants**
/// 1. Expiry is measured on this process's own clock, starting when the process saw the Lease change. Hosts' clocks
///    differ, and `renewTime` is only informational.
/// 2. A leader that cannot renew stops before another candidate may take over.
///
/// Cancelling `run` acts as a crash: the Lease stays, and other candidates wait until it expires.
///
/// Upstream: kubernetes client-go/tools/leaderelection/leaderelection.go.
/// Differs: an elected leader renews its Lease every 5 s instead of every 2 s.
package final class LeaderElector: Sendable {
    package struct Configuration: Sendable {
        /// The Lease's name.
        package var lease: String
        /// The Lease's namespace.
        package var namespace = "kube-system"
        /// The source component of the Events.
        package var component: String
        /// The machine that the candidate runs on.
        package var host: String
        /// Whether the leader releases the Lease on exit, so that others need not wait for it.
        package var releasesLease: Bool

        package init(lease: String, component: String, host: String, releasesLease: Bool) {
            self.lease = lease
            self.component = component
            self.host = host
            self.releasesLease = releasesLease
        }
    }

    /// Why leadership ended.
    package enum Ending: Sendable {
        case resigned
        case lost
    }

    private struct State {
        /// The Lease as it was last seen or written.
        var lease: Lease?
        var changed: SimulatedInstant
        /// When the candidate last started to read the Lease.
        var lastAttempt = SimulatedInstant.distantPast
        /// A lower bound on the time of the holder's last renewal, as far as this candidate knows.
        var renewedAfter = SimulatedInstant.distantPast
        /// The time at which leadership ends if the current renewal has not succeeded; nil between renewals.
        var deadline: SimulatedInstant?
        var isResigning = false
    }

    private let configuration: Configuration
    private let identity: String
    private let client: KubeClient
    private let simulation: Simulation
    private let events: EventRecorder
    private let log: Log
    private let random: RandomStream
    private let state: Confined<State>
    /// Woken when `deadline` changes, and by `resign`.
    private let changes: WaitQueue

    /// Writes a line to the program's log.
    package typealias Log = @Sendable (String) async -> Void

    package init(
        _ configuration: Configuration, client: KubeClient, log: @escaping Log = { _ in }
    ) {
        self.configuration = configuration
        self.client = client
        self.log = log
        simulation = client.simulation
        events = EventRecorder(client: client, component: configuration.component)
        random = simulation.random("leader election of \(configuration.lease)")
        identity = "\(configuration.host)_\(random.uuid())"
        state = Confined(simulation, State(changed: simulation.now))
        changes = WaitQueue(simulation)
    }

    package var isLeader: Bool { state.value.lease?.spec.holderIdentity == identity }

    /// Whether this candidate has read the Lease but does not hold it.
    package var isFollower: Bool { state.value.lease != nil && !isLeader }

    /// Ends `run` gracefully.
    package func resign() {
        state.value.isResigning = true
        changes.wakeAll()
    }

    /// Acquires the Lease, then runs `work` until the Lease is lost or `resign` is called. Returns nil if cancelled.
    package func run(_ work: @escaping @Sendable () async -> Void) async -> Ending? {
        await withTaskGroup(of: Void.self) { group in
            group.addTask { [events] in await events.run() }
            let ending = await lead(work)
            if ending == .lost { tell("stopped leading") }
            if ending != nil, configuration.releasesLease {
                await release()
                events.finish()
            } else {
                // Without a graceful release, pending Events are dropped.
                group.cancelAll()
            }
            return ending
        }
    }

    /// Runs `work` as the leader. `work` has finished when this method returns.
    private func lead(_ work: @escaping @Sendable () async -> Void) async -> Ending? {
        await withTaskGroup(of: Ending?.self) { group in
            group.addTask { [self] in try? await waitForEnd() }
            group.addTask { [self] in
                guard (try? await acquire()) != nil else { return nil }
                await withDiscardingTaskGroup { group in
                    group.addTask { [self] in await renew() }
                    group.addTask { await work() }
                }
                return nil
            }
            for await case let ending? in group {
                group.cancelAll()
                return ending
            }
            return nil
        }
    }

    private func waitForEnd() async throws(CancellationError) -> Ending {
        while !state.value.isResigning {
            guard let deadline = state.value.deadline else {
                try await changes.wait()
                continue
            }
            let pause = simulation.now.duration(to: deadline)
            if pause <= .zero {
                // An actor is like a paused process: it notices the missed deadline only at its next move.
                _ = try await RaceActor.current?.wait { [state] in
                    state.value.deadline == deadline ? .exit : nil
                }
                if state.value.deadline != deadline { continue }
                await note(
                    .info, 297, "failed to renew lease \(description): context deadline exceeded")
                return .lost
            }
            _ = try await changes.wait(for: pause)
        }
        return .resigned
    }

    // MARK: - The loops

    private func acquire() async throws(CancellationError) {
        await note(.info, 257, "attempting to acquire leader lease \(description)...")
        let attempts = Routine(
            simulation, every: Defaults.retryPeriod,
            jitter: .init(
                upTo: Defaults.retryJitter, SeededGenerator(seed: simulation.seed, stream: identity)
            ))
        var isHeld = false
        while true {
            await attempts.runPass {
                let lastAttempt = exchange(&state.value.lastAttempt, with: simulation.now)
                let lastChange = state.value.changed
                isHeld = await tryToHold()
                if state.value.changed != lastChange { state.value.renewedAfter = lastAttempt }
                // If the holder has not renewed the Lease since the cluster's last change, the holder may be down.
                return simulation.hasChanged(since: state.value.renewedAfter)
                    ? .repeatsUntil(expiry) : .repeats
            }
            if isHeld { break }
            guard state.value.lease == nil else {
                try await attempts.awaitPass()
                continue
            }
            // The API server has not answered yet. These pauses decide which candidate leads first, so stored proofs
            // depend on their lengths.
            try await simulation.sleep(
                for: Defaults.retryPeriod * (1 + random.double(in: 0..<Defaults.retryJitter)))
        }
        tell("became leader")
        await note(.info, 271, "successfully acquired lease \(description)")
    }

    private func renew() async {
        await Routine(simulation, .renewal, every: Defaults.renewPeriod).run {
            setDeadline(
                state.value.changed.advanced(by: Defaults.retryPeriod + Defaults.renewDeadline))
            var outcome = Routine.Outcome.repeats
            while await !Routine.repeating(.commit, { await tryToHold() }) {
                outcome = .changed
                do { try await simulation.sleep(for: Defaults.retryPeriod) } catch {
                    return outcome
                }
            }
            setDeadline(nil)
            Routine.pass?.onSkip { [state] in state.value.changed = $0.last }
            return outcome
        }
    }

    private func setDeadline(_ deadline: SimulatedInstant?) {
        state.value.deadline = deadline
        changes.wakeAll()
    }

    // MARK: - The Lease

    /// Takes or renews the Lease; false if that cannot be done now.
    private func tryToHold() async -> Bool {
        do throws(Status) {
            if await !renewAsSeen() { guard try await takeIfFree() else { return false } }
        } catch {
            await note(
                .error, 448, "error retrieving resource lock \(description): \(error.message)")
            return false
        }
        return true
    }

    /// Renews the Lease without reading it first. This fails if another client has changed the Lease.
    private func renewAsSeen() async -> Bool {
        guard isLeader, !isOver, let lease = state.value.lease else { return false }
        do throws(Status) { try await write(lease) } catch {
            await note(
                .error, 441,
                "Failed to update lock optimistically: \(error.message), falling back to slow path")
            return false
        }
        return true
    }

    private func takeIfFree() async throws(Status) -> Bool {
        let found: Lease
        do throws(Status) {
            found = try await client.get(
                namespace: configuration.namespace, name: configuration.lease)
        } catch {
            guard error.reason == .notFound else { throw error }
            var lease = Lease(namespace: configuration.namespace, name: configuration.lease)
            lease.spec.leaseTransitions = 0
            occupy(&lease)
            see(try await client.create(lease))
            return true
        }
        if found.spec != state.value.lease?.spec { see(found) }
        let holder = found.spec.holderIdentity ?? ""
        guard holder.isEmpty || isLeader || isOver else { return false }
        var lease = found
        if !isLeader {
            occupy(&lease)
            lease.spec.leaseTransitions = (found.spec.leaseTransitions ?? 0) + 1
        }
        try await write(lease)
        return true
    }

    /// Whether the Lease has expired.
    private var isOver: Bool { simulation.now >= expiry }

    private var expiry: SimulatedInstant {
        state.value.changed.advanced(
            by: .seconds(state.value.lease?.spec.leaseDurationSeconds ?? 0))
    }

    private func occupy(_ lease: inout Lease) {
        lease.spec.holderIdentity = identity
        lease.spec.leaseDurationSeconds = Defaults.leaseDurationSeconds
        lease.spec.acquireTime = now
        lease.spec.renewTime = now
    }

    private func write(_ lease: Lease) async throws(Status) {
        var lease = lease
        lease.spec.renewTime = now
        see(try await client.update(lease))
    }

    private func see(_ lease: Lease) {
        state.value.lease = lease
        state.value.changed = simulation.now
    }

    /// Releases the Lease at once. If the API server does not answer, the Lease stays unchanged.
    private func release() async {
        await withTaskGroup(of: Void.self) { group in
            group.addTask { [self] in await giveBack() }
            group.addTask { [simulation] in
                try? await simulation.sleep(for: Defaults.renewDeadline / 2)
            }
            await group.next()
            group.cancelAll()
        }
    }

    private func giveBack() async {
        guard isLeader,
            var lease: Lease = try? await client.get(
                namespace: configuration.namespace, name: configuration.lease),
            lease.spec.holderIdentity == identity
        else { return }
        lease.spec.holderIdentity = ""
        lease.spec.leaseDurationSeconds = 1
        lease.spec.acquireTime = now
        lease.spec.renewTime = now
        _ = try? await client.update(lease)
    }

    // MARK: - Events and log lines

    private var now: String { CivilTime(simulation.now).rfc3339(fractionDigits: 6) }

    private var description: String { "\(configuration.namespace)/\(configuration.lease)" }

    private func tell(_ what: String) {
        guard let lease = state.value.lease else { return }
        events.record(lease, .normal, reason: "LeaderElection", message: "\(identity) \(what)")
    }

    /// `line` is the line number in upstream's leaderelection.go.
    private func note(_ severity: Klog.Severity, _ line: Int, _ text: String) async {
        await log(Klog.line(severity, at: simulation.now, "leaderelection.go:\(line)", text))
    }
}
