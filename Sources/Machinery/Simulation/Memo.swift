/// Caches the recent results of a pure function, for all clusters of the process. The cache affects
/// only the processor time, never the behavior.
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
