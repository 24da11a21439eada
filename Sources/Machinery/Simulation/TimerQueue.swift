import HeapModule

/// Timers in the order in which they fire: by instant, then by the order in which they were set.
struct TimerQueue {
    struct Entry: Comparable {
        var instant: SimulatedInstant
        var sequence: UInt64
        var timer: Timer

        static func == (left: Entry, right: Entry) -> Bool { left.sequence == right.sequence }

        static func < (left: Entry, right: Entry) -> Bool {
            left.instant != right.instant
                ? left.instant < right.instant : left.sequence < right.sequence
        }
    }

    /// Periodic timers have heaps of their own, so that a steady cluster can pass them by.
    private var ordinary = Heap<Entry>()
    /// Those of routines and polls.
    private var turns = Heap<Entry>()
    /// Those of `Ticker`s.
    private var ticks = Heap<Entry>()
    private var nextSequence: UInt64 = 0

    /// The first timer that has not been cancelled. Periodic timers after `horizon` do not count.
    mutating func first(periodicUpTo horizon: SimulatedInstant) -> Entry? {
        let entry = Self.first(of: &ordinary)
        guard let periodic = firstPeriodic(), periodic.instant <= horizon else { return entry }
        return Self.earlier(periodic, entry)
    }

    /// The first timer of a `Ticker`.
    mutating func firstTick() -> Entry? { Self.first(of: &ticks) }

    /// The first timer that belongs to no `Ticker`.
    mutating func firstBesideTicks() -> Entry? {
        Self.earlier(Self.first(of: &ordinary), Self.first(of: &turns))
    }

    private mutating func firstPeriodic() -> Entry? {
        Self.earlier(Self.first(of: &turns), firstTick())
    }

    private static func earlier(_ left: Entry?, _ right: Entry?) -> Entry? {
        guard let left, let right else { return left ?? right }
        return min(left, right)
    }

    private static func first(of heap: inout Heap<Entry>) -> Entry? {
        while let entry = heap.min {
            guard entry.timer.isCancelled else { return entry }
            heap.removeMin()
        }
        return nil
    }

    mutating func insert(_ timer: Timer, at instant: SimulatedInstant) {
        let entry = Entry(instant: instant, sequence: nextSequence, timer: timer)
        nextSequence += 1
        switch timer.purpose {
        case .ordinary: ordinary.insert(entry)
        case .poll, .routine: turns.insert(entry)
        case .tick: ticks.insert(entry)
        }
    }

    /// Takes the first timer that is due at `instant`.
    mutating func popDue(at instant: SimulatedInstant, periodicUpTo horizon: SimulatedInstant)
        -> Timer?
    {
        guard let entry = first(periodicUpTo: horizon), entry.instant <= instant else { return nil }
        remove(first: entry)
        return entry.timer
    }

    /// Takes the periodic timers that are due before `end`, in their order.
    mutating func removePeriodic(before end: SimulatedInstant) -> [Entry] {
        var entries: [Entry] = []
        while let entry = firstPeriodic(), entry.instant < end {
            remove(first: entry)
            entries.append(entry)
        }
        return entries
    }

    /// Removes `entry`, which must be the first of its heap.
    mutating func remove(first entry: Entry) {
        switch entry.timer.purpose {
        case .ordinary: ordinary.removeMin()
        case .poll, .routine: turns.removeMin()
        case .tick: ticks.removeMin()
        }
    }
}

/// One sleeping task; ends once, either because its time has come or because it was cancelled.
///
/// Only the driving thread touches it. It does without `Confined`, which would be a second object
/// for each wait.
final class Timer: @unchecked Sendable {
    private enum State {
        case idle
        case waiting(UnsafeContinuation<Bool, Never>)
        case over(fired: Bool)
    }

    /// What the task waits for. A steady cluster fires only ordinary timers.
    enum Purpose {
        case ordinary
        /// The next pass of a loop; see `Simulation.awaitPoll`.
        case poll
        case routine(Routine)
        case tick(Ticker)
    }

    let purpose: Purpose
    private let executor: SimulationExecutor
    private var state = State.idle
    /// Whether a time limit has ended the wait, or would have if the wait had not ended before.
    private(set) var hasExpired = false

    init(_ executor: SimulationExecutor, _ purpose: Purpose = .ordinary) {
        self.executor = executor
        self.purpose = purpose
    }

    var isCancelled: Bool {
        if case .over(fired: false) = state { true } else { false }
    }

    /// Waits; true if the time came, false if the timer was cancelled.
    func wait() async -> Bool {
        await withUnsafeContinuation { continuation in
            switch state {
            case .idle: state = .waiting(continuation)
            case .over(let fired): continuation.resume(returning: fired)
            case .waiting: preconditionFailure("one timer serves one task")
            }
        }
    }

    /// Ends the wait because its time limit has passed.
    func expire() {
        hasExpired = true
        end(fired: false)
    }

    func end(fired: Bool) {
        assert(executor.isCurrent, "a task was woken or cancelled from outside its simulation")
        switch state {
        case .idle: state = .over(fired: fired)
        case .waiting(let continuation):
            state = .over(fired: fired)
            continuation.resume(returning: fired)
        case .over: break
        }
    }
}
