/// Remembers the recent results of a function that depends on nothing but its argument, for all clusters of
/// the process. Whether a result was remembered can be seen only in the processor time.
package final class Memo<Key: Hashable & Sendable, Value: Sendable>: Sendable {
    private let function: @Sendable (Key) -> Value
    private let results: Locked<RecentValues<Key, Value>>

    /// Keeps at least `capacity` results, and at most twice as many.
    package init(capacity: Int, _ function: @escaping @Sendable (Key) -> Value) {
        self.function = function
        results = Locked(RecentValues(capacity: capacity))
    }

    package subscript(key: Key) -> Value {
        if let known = results.withLock({ $0[key] }) { return known }
        let result = function(key)
        results.withLock { $0[key] = .some(result) }
        return result
    }
}
