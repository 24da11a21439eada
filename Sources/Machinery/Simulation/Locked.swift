#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// A value behind a lock, for code that runs in a forked copy of the process (`undo`, grading).
///
/// `Mutex` cannot be used after a fork. Each module caches the thread's id when it first uses a `Mutex`. An unoptimized
/// build locks with the id from one module, and unlocks with the id from another. After a fork the two ids differ, and
/// the process crashes.
package final class Locked<Value: Sendable>: @unchecked Sendable {
    /// Allocated separately, because a mutex must keep its address.
    private let mutex = UnsafeMutablePointer<pthread_mutex_t>.allocate(capacity: 1)
    private var value: Value

    /// Puts `value` behind a new lock.
    package init(_ value: Value) {
        self.value = value
        pthread_mutex_init(mutex, nil)
    }

    deinit {
        pthread_mutex_destroy(mutex)
        mutex.deallocate()
    }

    /// Calls `body` with the value while holding the lock. `body` must not take this lock again.
    package func withLock<Result>(_ body: (inout Value) -> Result) -> Result {
        pthread_mutex_lock(mutex)
        defer { pthread_mutex_unlock(mutex) }
        return body(&value)
    }
}
