import Synchronization

/// Remembers the recent results of a function that depends on nothing but its argument, for all clusters of
/// the process. Whether a result was remembered can be seen only in the processor time.
package final class Memo<Key: Hashable & Sendable, Value: Sendable>: Sendable {
    private let function: @Sendable (Key) -> Value
    private let results: Mutex<RecentValues<Key, Value>>

    /// Keeps at least `capacity` results, and at most twice as many.
    package init(capacity: Int, _ function: @escaping @Sendable (Key) -> Value) {
        self.function = function
        results = Mutex(RecentValues(capacity: capacity))
    }

    package subscript(key: Key) -> Value {
        // Not `withLock`: the linker would share its generic code with `Inventory`, which would then lock and unlock
        // with two cached ids of the thread. After a fork they differ, and the process crashes.
        if case let known?? = results.withLockIfAvailable({ $0[key] }) { return known }
        let result = function(key)
        results.withLockIfAvailable { $0[key] = .some(result) }
        return result
    }
}
