package import API
package import Simulation

/// A component instance that acts only when it gets a move. If the instance crashes, a new instance replaces it.
///
/// All tasks of the component inherit ``current``, and wait for a move at each ‖:
///
/// ```
///   Reflector ──event──▶ ‖ ──▶ cache ──▶ queue ──▶ ‖ ──▶ sync ──▶ ‖ ──write──▶ API server
///                       hear                    proceed        proceed
/// ```
/// A component that uses `Reflector`, `WorkQueue` and `KubeClient` needs no further code to be an
/// actor.
///
/// **Invariants**
/// 1. A move releases one waiting task: the task that has waited longest.
/// 2. Reads, and everything outside the ``RaceScope``, need no move.
/// 3. After ``end()``, no task of this actor reaches the API server.
package final class RaceActor: Sendable {
    /// The actor for which the current task works; nil outside a race.
    @TaskLocal package static var current: RaceActor?

    /// The part that an instance of a component plays in a race.
    package struct Role: Sendable {
        /// The name in moves, such as `replicaset-2`.
        package let name: String
        /// The name of the component's ``RaceHost``, such as `replicaset`.
        package let component: String
        package let scope: RaceScope
        package var removedSafeguards: Set<Safeguard> = []
        /// If set, the instance works only while it holds a Lease, and uses this client to write the Lease.
        package var leaseClient: KubeClient?

        package init(name: String, component: String, scope: RaceScope) {
            self.name = name
            self.component = component
            self.scope = scope
        }
    }

    /// What a waiting task does when it gets a move.
    package enum Step: Sendable {
        /// Takes this key from its queue, and syncs the object.
        case sync(History.Subject)
        /// Looks at all cached objects. A component without a queue does this instead of a sync.
        case round
        case write(Write)
        /// Notices that it has not renewed its Lease in time, and exits.
        case exit
    }

    /// An action that the actor has taken on an object in the race's scope.
    package enum Activity: Sendable {
        /// The actor has begun the sync that has this id in the history.
        case sync(entry: Int)
        case remark(Remark)
        case write(Write, Result<Value?, Status>)
    }

    /// The move that a waiting task has been given.
    struct Permit {
        var waiter: Int
        var fault: WriteFault?
    }

    private struct Waiter {
        var id: Int
        /// Returns the task's next step, or nil once the task no longer needs a move.
        var step: @Sendable () -> Step?
    }

    private struct State {
        var waiters: [Waiter] = []
        var nextWaiter = 0
        var permit: Permit?
        var watches: [RaceWatch] = []
        var queues: [@Sendable () -> [History.Subject]] = []
        var memories: [@Sendable () -> [Remark]] = []
        var activities: [Activity] = []
        var hasEnded = false
        var isSettingUp = false
    }

    package let role: Role
    let simulation: Simulation
    /// The number of requests that are waiting for a response.
    let openRequests: Confined<Int>
    /// How many syncs of objects in the scope have begun and not ended.
    let openSyncs: Confined<Int>
    private let state: Confined<State>
    private let changes: WaitQueue

    init(_ role: Role, _ simulation: Simulation) {
        self.role = role
        self.simulation = simulation
        openRequests = Confined(simulation, 0)
        openSyncs = Confined(simulation, 0)
        state = Confined(simulation, State())
        changes = WaitQueue(simulation)
    }

    // MARK: - For the component

    /// Waits for a move before a worker takes `key`, the first key in its queue.
    ///
    /// - Returns: False if no move was needed, because the queue is empty or its first key is
    ///   outside the scope.
    @discardableResult
    package func awaitMove(for key: @escaping @Sendable () -> History.Subject?)
        async throws(CancellationError) -> Bool
    {
        let scope = role.scope
        return try await wait { key().flatMap { scope.contains($0) ? .sync($0) : nil } } != nil
    }

    /// Waits for a move before a component without a queue looks at all its objects.
    package func awaitRound() async throws(CancellationError) { _ = try await wait { .round } }

    /// Adds a watch. `delivery` puts its events into a cache. The caller must call ``remove(_:)`` later.
    package func watch(
        _ resource: GroupVersionResource, isNamespaced: Bool,
        hasHandlers: @escaping @Sendable () -> Bool = { true },
        delivery: @escaping RaceWatch.Delivery
    ) -> RaceWatch {
        let watch = RaceWatch(
            of: resource, isNamespaced: isNamespaced, scope: role.scope, simulation,
            hasHandlers: hasHandlers
        ) { [changes] event in
            delivery(event)
            changes.wakeAll()
        }
        state.value.watches.append(watch)
        return watch
    }

    /// Removes a watch that has stopped.
    package func remove(_ watch: RaceWatch) { state.value.watches.removeAll { $0 === watch } }

    /// Registers a work queue, so that ``queue`` includes its keys.
    package func showQueue(_ keys: @escaping @Sendable () -> [History.Subject]) {
        state.value.queues.append(keys)
    }

    /// Registers state that the actor keeps outside its cache, such as expectations. ``memory`` includes that state.
    package func remember(_ remarks: @escaping @Sendable () -> [Remark]) {
        state.value.memories.append(remarks)
    }

    /// Records `remark` for the move's description, unless the sync is outside the scope.
    package func report(_ remark: Remark) {
        if currentSync.map({ role.scope.contains($0) }) ?? true { note(.remark(remark)) }
    }

    /// Whether the current task syncs an object of the scope.
    var isSyncingInScope: Bool { currentSync.map { role.scope.contains($0) } ?? false }

    /// The object that the current task syncs.
    private var currentSync: History.Subject? {
        guard case .reconcile(let id)? = Cause.current else { return nil }
        return simulation.history[id]?.action.subject
    }

    func note(_ activity: Activity) { state.value.activities.append(activity) }

    /// Suspends the current task until it gets a move, or until `step` returns nil.
    func wait(before step: @escaping @Sendable () -> Step?) async throws(CancellationError)
        -> Permit?
    {
        let id = state.value.nextWaiter
        state.value.nextWaiter += 1
        state.value.waiters.append(Waiter(id: id, step: step))
        defer { state.value.waiters.removeAll { $0.id == id } }
        while !hasEnded {
            if state.value.permit?.waiter == id { return state.value.permit.take() }
            if step() == nil { return nil }
            try await changes.wait()
        }
        throw CancellationError()
    }

    // MARK: - The actor's state

    /// What the actor's next move does; nil if it has nothing to do.
    package var nextStep: Step? { steps.first }

    /// The watches whose events wait for moves.
    package var watches: [RaceWatch] { state.value.watches.filter(\.isHeld) }

    /// The keys that are in the scope and are waiting to be synced.
    package var queue: [History.Subject] {
        var keys = state.value.queues.flatMap { $0() }.filter { role.scope.contains($0) }
        // A kubelet has a worker for each pod instead of a queue.
        for case .sync(let key) in steps where !keys.contains(key) { keys.append(key) }
        return keys
    }

    /// The state that the actor keeps outside its cache.
    package var memory: [Remark] { state.value.memories.flatMap { $0() } }

    /// Whether the actor's last move is unfinished. This is the case while a request is open, or while a sync is
    /// running and is not waiting for a move.
    package var isBusy: Bool {
        let hasWriteReady = steps.contains { if case .write = $0 { true } else { false } }
        return openRequests.value > 0 || openSyncs.value > 0 && !hasWriteReady
    }

    /// Whether the actor has crashed, or has left the race.
    package var hasEnded: Bool { state.value.hasEnded }

    /// Whether the race is being set up. The actor then takes a free Lease without a move.
    package var isSettingUp: Bool {
        get { state.value.isSettingUp }
        set { state.value.isSettingUp = newValue }
    }

    private var steps: [Step] { state.value.waiters.compactMap { $0.step() } }

    // MARK: - Moves

    /// Lets the actor do its ``nextStep``. If that step is a write, `fault` is injected into the write.
    package func proceed(with fault: WriteFault? = nil) {
        guard let waiter = state.value.waiters.first(where: { $0.step() != nil }) else { return }
        state.value.permit = Permit(waiter: waiter.id, fault: fault)
        changes.wakeAll()
    }

    /// Delivers the oldest event of `watch`, one of ``watches``.
    ///
    /// With `asNewList`, the watch has expired, and the actor hears only what a new list shows.
    package func hear(_ watch: RaceWatch, asNewList: Bool = false) {
        // Attribute the handlers' work to the actor, not to the command that makes the move.
        TypedWork.apart {
            Self.$current.withValue(self) {
                Safeguard.$removed.withValue(role.removedSafeguards) {
                    watch.deliver(asNewList: asNewList)
                }
            }
        }
    }

    /// Releases the waiting tasks that no longer need a move. For example, a task that was about to exit is released
    /// after the Lease is renewed.
    package func review() { changes.wakeAll() }

    /// Returns what the actor has done since the last call.
    package func takeActivities() -> [Activity] { exchange(&state.value.activities, with: []) }

    func end() {
        state.value.hasEnded = true
        changes.wakeAll()
    }
}
