/// The operations as the clients saw them, each with its call time, return time and result.
struct History {
    struct Operation {
        var register: Int
        /// The value that was written or read. A register holds 0 before the first write.
        var value: Int
        var isWrite: Bool
        /// The simulation step at which the operation was called. Each step has one event.
        var called: Int
        /// The step at which the operation returned; nil if the client never got a response.
        var returned: Int?
    }
    private(set) var operations: [Int: Operation] = [:]

    mutating func call(_ id: Int, register: Int, isWrite: Bool, at step: Int) {
        operations[id] = Operation(
            register: register, value: isWrite ? id : 0, isWrite: isWrite, called: step)
    }

    /// Records the response to an operation. For a read, `value` is the result.
    mutating func answer(_ id: Int, value: Int?, at step: Int) {
        operations[id]?.returned = step
        if let value { operations[id]?.value = value }
    }

    /// Removes an operation that was refused, and so certainly had no effect.
    mutating func refuse(_ id: Int) { operations[id] = nil }

    /// The operations on `register` that can be checked, in the order of their calls.
    ///
    /// An unanswered read is dropped. An unanswered write may take effect at any time, or never. If
    /// no read saw it, it is dropped; otherwise it took effect before the first such read returned.
    func judged(register: Int) -> [Operation] {
        let mine = operations.values.filter { $0.register == register }
        var seen: [Int: Int] = [:]
        for read in mine where !read.isWrite {
            guard let returned = read.returned else { continue }
            seen[read.value] = min(returned, seen[read.value] ?? .max)
        }
        return mine.compactMap { operation in
            var operation = operation
            if operation.returned == nil {
                guard operation.isWrite, let first = seen[operation.value] else { return nil }
                operation.returned = first
            }
            return operation
        }.sorted { $0.called < $1.called }
    }
}
