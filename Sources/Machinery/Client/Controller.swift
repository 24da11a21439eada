package import API
package import Simulation

/// The result of reconciling one object.
package enum ReconcileResult: Sendable {
    case done
    /// Reconcile again after this time. Use this for a deadline, because no event reports that a deadline has passed.
    case requeue(after: Duration)
    /// Reconcile again after `pollPeriod`. The outcome says whether a steady cluster may skip the poll.
    case poll(Routine.Outcome)
}

/// Brings the actual state in line with one object's desired state. It runs repeatedly until the states match.
///
/// A reconciler gets a name, not an object, so it always acts on the state at the time of the call.
package protocol Reconciler: Sendable {
    func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult
}

/// The loop that all controllers share: passes queued names to the reconciler and requeues
/// failures.
package struct Controller: Sendable {
    package let name: String
    package let queue: WorkQueue<NamespacedName>
    private let kind: String
    private let simulation: Simulation
    private let reconciler: any Reconciler
    private let pollPeriod: Duration?
    /// The tasks that wait for the next poll of each object.
    private let polls: Confined<[NamespacedName: Task<Void, Never>]>

    /// A controller whose queue holds the names of objects of `kind`.
    ///
    /// A reconciler that returns `poll` needs a `pollPeriod`.
    package init(
        _ name: String, of kind: String, simulation: Simulation, reconciler: any Reconciler,
        queue: WorkQueue<NamespacedName>? = nil, pollPeriod: Duration? = nil
    ) {
        self.pollPeriod = pollPeriod
        polls = Confined(simulation, [:])
        self.name = name
        self.kind = kind
        self.simulation = simulation
        self.reconciler = reconciler
        self.queue = queue ?? WorkQueue(simulation)
    }

    private static let source = "controller.go:1"

    /// The objects that are being synced or are waiting in the queue.
    package var dueKeys: [History.Subject] { queue.unfinishedNames.map { .init(kind, $0) } }

    /// Works until the task is cancelled, except while `standby` is on.
    ///
    /// With `--v=4`, all controllers log their syncs with the same messages. In upstream, each controller has its own
    /// messages.
    package func run(unless standby: Standby? = nil) async {
        let subject: @Sendable (NamespacedName) -> History.Subject = { [kind] in .init(kind, $0) }
        RaceActor.current?.showQueue { [queue] in queue.dueNames.map(subject) }
        while true {
            let name: NamespacedName
            do { name = try await queue.next(unless: standby, subject: subject) } catch { return }
            simulation.noteTurn(of: self.name, at: name.description)
            await Klog.info(4, Self.source, "Started syncing", ["logger": self.name, "key": name])
            let cost = ReconcileCost(simulation)
            await simulation.sync(subject(name), by: self.name, because: queue.cause(of: name)) {
                // An actor may have replaced this controller while the reconcile waited for `step`.
                if standby?.isOn == true { return queue.add(name) }
                await ReconcileCost.$current.withValue(cost) { await process(name) }
            }
            await Klog.info(4, Self.source, "Finished syncing", ["logger": self.name, "key": name])
            finish(name, after: cost.pause)
        }
    }

    /// Marks `name` as done after `pause`. Until then, the queue merges new events for `name` into one.
    private func finish(_ name: NamespacedName, after pause: Duration?) {
        guard let pause else { return queue.done(name) }
        simulation.spawn("pause of \(self.name)") {
            try? await simulation.sleep(for: pause)
            queue.done(name)
        }
    }

    private func process(_ name: NamespacedName) async {
        guard let pollPeriod else { return _ = await reconcile(name) }
        let routine = Routine(simulation, every: pollPeriod)
        var isPolled = false
        await routine.runPass {
            guard case .poll(let outcome) = await reconcile(name) else { return .changed }
            isPolled = true
            return outcome
        }
        polls.value.removeValue(forKey: name)?.cancel()
        guard isPolled else { return }
        noteTimer(of: pollPeriod)
        polls.value[name] = simulation.spawn("poll of \(self.name)") { [cause = Cause.current] in
            guard (try? await routine.awaitPass()) != nil else { return }
            Cause.$current.withValue(cause) { queue.add(name) }
        }
    }

    private func noteTimer(of delay: Duration) {
        simulation.history.waits(for: "its timer of \(Int(delay.inSeconds.rounded(.up))) s")
    }

    /// Calls the reconciler, and requeues `name` after a failure or on request. Returns nil after a failure.
    private func reconcile(_ name: NamespacedName) async -> ReconcileResult? {
        do throws(Status) {
            let result = try await reconciler.reconcile(name)
            queue.forget(name)
            if case .requeue(let delay) = result {
                queue.add(name, after: delay)
                noteTimer(of: delay)
            }
            if case .poll = result { precondition(pollPeriod != nil, "a poll needs a period") }
            return result
        } catch {
            if RaceActor.current?.hasEnded == true { return nil }
            simulation.note(self.name, "\(name): \(error.message)")
            simulation.history.found("failed: \(error.message)")
            simulation.history.waits(for: "its next retry")
            await Klog.failure(
                error, Self.source, "Error syncing, requeuing",
                ["logger": self.name, "key": name, "err": error.message])
            queue.addRateLimited(name)
            return nil
        }
    }
}
