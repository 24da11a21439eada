import API
import Client
import Simulation

/// The state of a closed puzzle whose actor is a learner's program.
///
/// ```
///   stored ──events──▶ lanes ──hear──▶ state ──▶ queue ──run──▶ sync ──write──▶ stored
/// ```
/// These functions model what `ProgramController` and its work queue do on a cluster.
struct ProgramPosition {
    /// A run of the program whose writes have not all been sent.
    struct Sync {
        var name: NamespacedName
        var writes: ArraySlice<ProgramWrite>
        /// Whether the object goes back into the queue after this sync.
        var isDueAgain = false
    }

    private(set) var stored: StoredObjects
    /// One lane for each resource of `state.role.watched`.
    private(set) var lanes: [EventLane] = []
    private(set) var state: ProgramState
    private(set) var queue: [NamespacedName] = []
    private(set) var sync: Sync?
    private(set) var now: SimulatedInstant
    var tally = Tally()
    var breach: Breach?

    /// The position of a program that has just started, and has listed `stored`.
    init(_ role: ProgramRole, stored: StoredObjects, at now: SimulatedInstant) {
        self.stored = stored
        self.now = now
        state = ProgramState(role) { stored[$0.name] }
        lanes = role.watched.map {
            EventLane(of: $0.groupVersionResource, listing: stored[$0.name])
        }
        queue = state.subjects
    }

    /// A hash of the position's state.
    var fingerprint: Int {
        var hasher = Hasher()
        hasher.combine(stored.fingerprint)
        for lane in lanes { lane.hashEvents(into: &hasher) }
        state.hash(into: &hasher)
        hasher.combine(queue)
        hasher.combine(sync?.name)
        hasher.combine(sync?.writes.map(\.asPrinted))
        hasher.combine(sync?.isDueAgain)
        hasher.combine(now)
        hasher.combine(tally)
        hasher.combine(breach != nil)
        return hasher.finalize()
    }

    var moves: [Move] {
        Move.Action.possible(
            hasWork: sync != nil || !queue.isEmpty, hasWrite: sync != nil,
            lanes: lanes.filter { !$0.events.isEmpty }
        ).map { Move(state.role.name, $0) }
    }

    func lane(of resource: String) -> EventLane? {
        lanes.first { $0.resource.resource == resource }
    }

    // MARK: - Changes

    /// Stores the objects that result from a write to `resource`, and queues the write's events.
    mutating func apply(_ effect: HuntServer.Effect, to resource: String) {
        stored = effect.stored
        guard let index = lanes.firstIndex(where: { $0.resource.resource == resource }) else {
            return
        }
        for event in effect.events where !lanes[index].hold(event) { deliver([event], from: index) }
    }

    /// Delivers the oldest event of `resource`. With `asNewList`, delivers the changes that a relist finds.
    mutating func hear(_ resource: String, asNewList: Bool) {
        guard let index = lanes.firstIndex(where: { $0.resource.resource == resource }) else {
            return
        }
        deliver(asNewList ? lanes[index].takeNewList() : lanes[index].takeOldest(), from: index)
    }

    mutating func crash() {
        let tally = tally
        self = ProgramPosition(state.role, stored: stored, at: now)
        self.tally = tally
    }

    /// Lets `duration` pass, and queues the objects whose timers expire.
    mutating func wait(for duration: Duration) {
        now = now.advanced(by: duration)
        let expired = state.timers.filter { $0.value <= now }.sorted {
            ($0.value, $0.key) < ($1.value, $1.key)
        }
        for timer in expired { enqueue(timer.key) }
    }

    mutating func takeName() -> NamespacedName? { queue.isEmpty ? nil : queue.removeFirst() }

    /// Applies the program's answer for the object `name`.
    mutating func accept(_ plan: ProgramPlan, about name: NamespacedName) {
        state.accept(plan, about: name, at: now)
        sync = plan.writes.isEmpty ? nil : Sync(name: name, writes: plan.writes[...])
    }

    /// Records the result of the pending write. After a failure, the other writes are skipped.
    mutating func finishWrite(with result: Result<Value, Status>) {
        guard var sync, let write = sync.writes.popFirst() else { return }
        state.note(result, of: write, for: sync.name)
        if case .failure = result {
            while let skipped = sync.writes.popFirst() {
                state.note(nil, of: skipped, for: sync.name)
            }
            sync.isDueAgain = true
        }
        self.sync = sync.writes.isEmpty ? nil : sync
        if sync.writes.isEmpty, sync.isDueAgain { enqueue(sync.name) }
    }

    private mutating func deliver(_ events: [WatchEvent], from lane: Int) {
        let resource = state.role.watched[lane]
        for event in events {
            for name in state.hear(event, of: resource) { enqueue(name) }
        }
    }

    private mutating func enqueue(_ name: NamespacedName) {
        if sync?.name == name {
            sync?.isDueAgain = true
        } else if !queue.contains(name) {
            queue.append(name)
        }
    }
}
