import Synchronization

/// An object that is made on first use, from any thread and without a lock.
///
/// If two threads arrive at once, both make it and one result is kept. The standard library's
/// `AtomicLazyReference` does the same, but looks up type metadata for each read.
package final class LazyReference<Instance: AnyObject & Sendable>: Sendable {
    /// Of the object, which is retained; 0 before it is made.
    private let address = Atomic<UInt>(0)

    /// A reference whose object is not made yet.
    package init() {}

    deinit { stored?.release() }

    /// The object; nil before `keep`.
    package var value: Instance? { stored?.takeUnretainedValue() }

    /// Stores `instance` unless there is an object already, and returns the one that is stored.
    package func keep(_ instance: Instance) -> Instance {
        let retained = Unmanaged.passRetained(instance)
        let result = address.compareExchange(
            expected: 0, desired: UInt(bitPattern: retained.toOpaque()),
            ordering: .acquiringAndReleasing)
        if !result.exchanged { retained.release() }
        return value ?? instance
    }

    private var stored: Unmanaged<Instance>? {
        guard let pointer = UnsafeRawPointer(bitPattern: address.load(ordering: .acquiring)) else {
            return nil
        }
        return .fromOpaque(pointer)
    }
}
