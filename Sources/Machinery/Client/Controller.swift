package import API
package import Simulation

/// The result of reconciling one object.
package enum ReconcileResult: Sendable {
    case done
    /// Look again after this time, for a deadline that no event announces.
    case requeue(after: Duration)
    /// The same for a controller that always looks again. A steady cluster skips these looks.
    case poll(every: Duration)
}

/// Brings the actual state in line with one object's desired state; called until they match.
///
/// It gets a name, not an object, so it always acts on the state at the time of the call.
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

    /// A controller whose queue holds the names of objects of `kind`.
    package init(
        _ name: String, of kind: String, simulation: Simulation, reconciler: any Reconciler,
        queue: WorkQueue<NamespacedName>? = nil
    ) {
        self.name = name
        self.kind = kind
        self.simulation = simulation
        self.reconciler = reconciler
        self.queue = queue ?? WorkQueue(simulation)
    }

    private static let source = "controller.go:1"

    /// The objects that the controller syncs now, or will sync.
    package var dueKeys: [History.Subject] { queue.unfinishedNames.map { .init(kind, $0) } }

    /// Works until the task is cancelled, except while `standby` is on.
    ///
    /// With `--v=4` all controllers log their syncs in the same words; upstream's each have
    /// their own.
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
                // An actor may have taken over while this reconcile waited for `step`.
                if standby?.isOn == true { return queue.add(name) }
                await ReconcileCost.$current.withValue(cost) { await process(name) }
            }
            await Klog.info(4, Self.source, "Finished syncing", ["logger": self.name, "key": name])
            finish(name, after: cost.pause)
        }
    }

    /// Until the queue is told, it merges all new events of `name` into one.
    private func finish(_ name: NamespacedName, after pause: Duration?) {
        guard let pause else { return queue.done(name) }
        simulation.spawn("pause of \(self.name)") {
            try? await simulation.sleep(for: pause)
            queue.done(name)
        }
    }

    private func process(_ name: NamespacedName) async {
        do throws(Status) {
            let result = try await reconciler.reconcile(name)
            queue.forget(name)
            let delay: Duration
            switch result {
            case .done: return
            case .requeue(let after):
                delay = after
                queue.add(name, after: delay)
            case .poll(let period):
                delay = period
                queue.add(name, after: delay, isPoll: true)
            }
            simulation.history.waits(for: "its timer of \(Int(delay.inSeconds.rounded(.up))) s")
        } catch {
            if RaceActor.current?.hasEnded == true { return }
            simulation.note(self.name, "\(name): \(error.message)")
            simulation.history.found("failed: \(error.message)")
            simulation.history.waits(for: "its next retry")
            await Klog.failure(
                error, Self.source, "Error syncing, requeuing",
                ["logger": self.name, "key": name, "err": error.message])
            queue.addRateLimited(name)
        }
    }
}
