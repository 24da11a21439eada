import Synchronization

/// Counts the real memory that a simulation uses for one purpose.
///
/// The owner of some bytes stores a `Share` with them. Copies of a value have the same `Share`, so
/// the bytes are counted once, until the last copy is freed.
package final class ByteBudget: Sendable {
    /// A portion of a budget. Its bytes count as used for as long as this object exists.
    package final class Share: Sendable {
        private let budget: ByteBudget
        private let bytes: Int

        fileprivate init(_ bytes: Int, of budget: ByteBudget) {
            self.budget = budget
            self.bytes = bytes
            budget.count.add(bytes, ordering: .relaxed)
        }

        deinit { budget.count.subtract(bytes, ordering: .relaxed) }
    }

    private let count = Atomic<Int>(0)

    /// The sum of all shares, in bytes.
    package var used: Int { count.load(ordering: .relaxed) }

    /// Adds `bytes` to the budget's use. The caller must check that there is room for them.
    package func share(_ bytes: Int) -> Share { Share(bytes, of: self) }
}
