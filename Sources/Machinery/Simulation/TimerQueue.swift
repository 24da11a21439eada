/// Timers in the order in which they fire: by instant, then by the order in which they were set.
struct TimerQueue {
    struct Entry {
        var instant: SimulatedInstant
        var sequence: UInt64
        var timer: Timer
    }

    /// A binary heap: the parent of `heap[i]` is `heap[(i - 1) / 2]` and fires no later.
    private var heap: [Entry] = []
    private var nextSequence: UInt64 = 0

    /// The instant of the first timer that has not been cancelled.
    mutating func nextInstant() -> SimulatedInstant? {
        dropCancelled()
        return heap.isEmpty ? nil : heap[0].instant
    }

    /// The first timer that has not been cancelled.
    mutating func first() -> Entry? {
        dropCancelled()
        return heap.first
    }

    private mutating func dropCancelled() {
        while !heap.isEmpty, heap[0].timer.isCancelled { removeFirst() }
    }

    /// The instant of the first timer that ends an idle span. O(n).
    var nextOrdinaryInstant: SimulatedInstant? {
        firstOrdinaryInstant(below: 0)
    }

    private func firstOrdinaryInstant(below parent: Int) -> SimulatedInstant? {
        guard parent < heap.count else { return nil }
        if heap[parent].timer.isOrdinary, !heap[parent].timer.isCancelled {
            return heap[parent].instant
        }
        let right = firstOrdinaryInstant(below: 2 * parent + 2)
        return firstOrdinaryInstant(below: 2 * parent + 1).map { min($0, right ?? $0) } ?? right
    }

    mutating func insert(_ timer: Timer, at instant: SimulatedInstant) {
        insert(Entry(instant: instant, sequence: nextSequence, timer: timer))
        nextSequence += 1
    }

    mutating func insert(_ entry: Entry) {
        heap.append(entry)
        heap.withUnsafeMutableBufferPointer { heap in
            var child = heap.count - 1
            while child > 0, Self.precedes(child, (child - 1) / 2, in: heap) {
                heap.swapAt(child, (child - 1) / 2)
                child = (child - 1) / 2
            }
        }
    }

    /// Compares by position, which retains no timer.
    private static func precedes(
        _ left: Int, _ right: Int, in heap: UnsafeMutableBufferPointer<Entry>
    ) -> Bool {
        heap[left].instant != heap[right].instant
            ? heap[left].instant < heap[right].instant : heap[left].sequence < heap[right].sequence
    }

    /// Takes the first timer that is due at `instant`.
    mutating func popDue(at instant: SimulatedInstant) -> Timer? {
        guard let next = nextInstant(), next <= instant else { return nil }
        return removeFirst()
    }

    @discardableResult
    mutating func removeFirst() -> Timer {
        heap.withUnsafeMutableBufferPointer { heap in
            let count = heap.count - 1
            heap.swapAt(0, count)
            var (parent, child) = (0, 1)
            while child < count {
                if child + 1 < count, Self.precedes(child + 1, child, in: heap) { child += 1 }
                guard Self.precedes(child, parent, in: heap) else { return }
                heap.swapAt(parent, child)
                (parent, child) = (child, 2 * child + 1)
            }
        }
        return heap.removeLast().timer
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

    /// What a timer means for an idle cluster.
    enum Purpose {
        /// The task may do anything.
        case ordinary
        /// The task neither reads heartbeats nor changes what routines do.
        case housekeeping
        /// The task takes a turn of the routine.
        case routine(Routine)
    }

    let purpose: Purpose
    private let executor: SimulationExecutor
    private var state = State.idle

    init(_ executor: SimulationExecutor, _ purpose: Purpose = .ordinary) {
        (self.executor, self.purpose) = (executor, purpose)
    }

    var isOrdinary: Bool { if case .ordinary = purpose { true } else { false } }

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
