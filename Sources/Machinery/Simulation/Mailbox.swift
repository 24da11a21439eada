/// An unbounded queue from any task of the cluster to one reader.
///
/// Waking the reader costs only a continuation, whereas `AsyncStream` takes 27 µs. Every watch event passes through a
/// mailbox, so the methods are inlined; generic code would be several times slower.
@usableFromInline
package final class Mailbox<Element: Sendable>: Sendable {
    /// `items[head...]` have not been read yet.
    @usableFromInline typealias State = (items: [Element], head: Int, isFinished: Bool)
    @usableFromInline let state: Confined<State>
    @usableFromInline let readers: WaitQueue

    package init(_ simulation: Simulation) {
        state = Confined(simulation, ([], 0, false))
        readers = WaitQueue(simulation)
    }

    /// Adds an element; nothing happens once the mailbox is finished.
    @inlinable package func send(_ element: Element) {
        guard !state.value.isFinished else { return }
        state.value.items.append(element)
        readers.wakeOne()
    }

    /// Ends the stream. Elements that were already sent can still be read.
    package func finish() {
        state.value.isFinished = true
        readers.wakeAll()
    }

    package var isFinished: Bool { state.value.isFinished }

    /// How many elements wait to be read.
    @inlinable package var count: Int { state.value.items.count - state.value.head }

    /// The next element, or nil once the mailbox is finished and empty.
    ///
    /// - Throws: `CancellationError` as soon as the reading task is cancelled.
    @inlinable package func next() async throws(CancellationError) -> Element? {
        while true {
            if let element = nextNow() { return element }
            if state.value.isFinished { return nil }
            try await readers.wait()
        }
    }

    /// The next element if one is there already.
    @inlinable package func nextNow() -> Element? {
        guard state.value.head < state.value.items.count else { return nil }
        let element = state.value.items[state.value.head]
        state.value.head += 1
        if state.value.head == state.value.items.count {
            state.value.items.removeAll(keepingCapacity: true)
            state.value.head = 0
        } else if state.value.head > max(1024, count) {
            state.value.items.removeFirst(state.value.head)
            state.value.head = 0
        }
        return element
    }
}
