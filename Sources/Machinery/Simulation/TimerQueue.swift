import HeapModule

/// Timers in firing order: by instant, then by the order in which they were set. Within an instant, the timers of
/// routines come last, starting with the oldest routine, so their order does not depend on skipped passes.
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

    /// The ordinary timers. A steady cluster must resume before any of them fires.
    private var ordinary = Heap<Entry>()
    /// The timers of routines and of unrecorded peeks.
    private var others = Heap<Entry>()
    private var nextSequence: UInt64 = 0

    /// The first timer that has not been cancelled.
    mutating func first() -> Entry? { Self.earlier(firstOrdinary(), Self.first(of: &others)) }

    mutating func firstOrdinary() -> Entry? { Self.first(of: &ordinary) }

    /// The timers of the waiting routines, in no particular order.
    var passes: some Sequence<(entry: Entry, routine: Routine)> {
        others.unordered.lazy.compactMap { entry in
            guard case .pass(let routine) = entry.timer.purpose, !entry.timer.isCancelled else {
                return nil
            }
            return (entry, routine)
        }
    }

    /// Removes and returns the timers of the routines, in firing order.
    mutating func removePasses() -> [(entry: Entry, routine: Routine)] {
        defer { others.removeAll { if case .pass = $0.timer.purpose { true } else { false } } }
        return passes.sorted { $0.entry < $1.entry }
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
        var entry = Entry(instant: instant, sequence: nextSequence, timer: timer)
        nextSequence += 1
        if case .pass(let routine) = timer.purpose { entry.sequence = 1 << 63 + routine.number }
        if timer.isOrdinary { ordinary.insert(entry) } else { others.insert(entry) }
    }

    /// Takes the first timer that is due at `instant`.
    mutating func popDue(at instant: SimulatedInstant) -> Timer? {
        guard let entry = first(), entry.instant <= instant else { return nil }
        return (entry.timer.isOrdinary ? ordinary.removeMin() : others.removeMin()).timer
    }
}

/// The timer of one sleeping task. It ends exactly once, when it fires or is cancelled.
///
/// Only the driving thread touches it. It does not use `Confined`, which would allocate a second
/// object for each wait.
final class Timer: @unchecked Sendable {
    private enum State {
        case idle
        case waiting(UnsafeContinuation<Bool, Never>)
        case over(fired: Bool)
    }

    /// What the task waits for.
    enum Purpose {
        /// A task set the timer at the instant of a change. When the timer fires, that is a change too, because the
        /// task may update its state.
        case afterChange
        /// Any other wait, such as the latency of a renewal. Its firing is not a change.
        case wait
        /// The next pass of a routine.
        case pass(Routine)
        /// A wait of an unrecorded `Peek`. Such a wait must not affect which passes are skipped.
        case peek
    }

    let purpose: Purpose
    private let executor: SimulationExecutor
    private var state = State.idle
    /// Whether the wait's time limit has passed, even if the wait had already ended.
    private(set) var hasExpired = false

    init(_ executor: SimulationExecutor, _ purpose: Purpose = .wait) {
        self.executor = executor
        self.purpose = purpose
    }

    var isOrdinary: Bool {
        switch purpose {
        case .afterChange, .wait: true
        case .pass, .peek: false
        }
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
