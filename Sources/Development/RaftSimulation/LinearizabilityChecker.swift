/// Checks whether the history of one register is linearizable.
///
/// A history is linearizable if each operation can be given a moment between its call and its
/// return, such that in this order every read returns the latest write. At each step the search
/// tries every operation that may come next, and skips states it has already visited.
///
/// Source: J. Wing and C. Gong, "Testing and Verifying Concurrent Objects"; G. Lowe's memoization.
struct LinearizabilityChecker {
    private let operations: [History.Operation]

    /// `operations` must be for one register, sorted by call, and must all have returned.
    init(_ operations: [History.Operation]) { self.operations = operations }

    /// A search state: the operations linearized so far, and the register's value after them.
    private struct Place: Hashable {
        /// The first operation that is not linearized yet.
        var first: Int
        /// Which operations after `first` are already linearized.
        var done: UInt128
        var value: Int
    }

    func isLinearizable() -> Bool {
        var open = [Place(first: 0, done: 0, value: 0)]
        var known: Set<Place> = []
        while let place = open.popLast() {
            if place.first == operations.count { return true }
            if !known.insert(place).inserted { continue }
            open += successors(of: place)
        }
        return false
    }

    private func successors(of place: Place) -> [Place] {
        var candidates: [Int] = []
        // An operation can come next only if it was called before every remaining operation returned.
        var earliestEnd = Int.max
        for offset in 0..<128 where place.first + offset < operations.count {
            if place.done >> UInt128(offset) & 1 == 1 { continue }
            let operation = operations[place.first + offset]
            if operation.called > earliestEnd { break }
            earliestEnd = min(earliestEnd, operation.returned ?? .max)
            candidates.append(offset)
        }
        candidates.removeAll { operations[place.first + $0].called > earliestEnd }
        // A read that matches the current value can be taken at once, since it does not affect the others.
        let fitting = candidates.first { offset in
            let operation = operations[place.first + offset]
            return !operation.isWrite && operation.value == place.value
        }
        if let fitting { return [take(fitting, at: place)] }
        return candidates.filter { operations[place.first + $0].isWrite }
            .map { take($0, at: place) }
    }

    private func take(_ offset: Int, at place: Place) -> Place {
        var place = place
        let operation = operations[place.first + offset]
        if operation.isWrite { place.value = operation.value }
        place.done |= 1 << UInt128(offset)
        while place.done & 1 == 1 {
            place.done >>= 1
            place.first += 1
        }
        return place
    }
}
