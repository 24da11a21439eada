import Foundation

/// A value behind a lock, for code that goes on in a forked copy of the process (`undo`, grading).
///
/// `Mutex` cannot be used there. Each module caches its thread's id at its first use of one, and an
/// unoptimized build locks with one module's id and unlocks with another's: after a fork they differ,
/// and the process crashes.
package final class Locked<Value: Sendable>: @unchecked Sendable {
    private let lock = NSLock()
    private var value: Value

    package init(_ value: Value) { self.value = value }

    package func withLock<Result>(_ body: (inout Value) -> Result) -> Result {
        lock.withLock { body(&value) }
    }
}
