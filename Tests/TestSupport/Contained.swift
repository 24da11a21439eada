import Foundation
import Linux
import Simulation
package import Testing
import UserFiles

/// The trait of every suite: it keeps a test from using up the memory or the threads of the others.
///
/// - The test runs on the real computer, unless it uses a `MemoryComputer`.
/// - Each simulation that the test has created is shut down when the test ends.
/// - Fewer tests run at once than Swift has threads. A test that drives a simulation or waits for a
///   process blocks its thread. If all threads are blocked, the work that they wait for never runs.
package struct Contained: SuiteTrait, TestTrait, TestScoping {
    package let isRecursive: Bool

    /// Installs the real computer now, because a test's arguments, which are created after its traits, may read files.
    fileprivate init(isRecursive: Bool) {
        self.isRecursive = isRecursive
        ThisComputer.install(LinuxComputer())
    }

    private static let slots = Slots(free: max(1, ProcessInfo.processInfo.activeProcessorCount - 1))

    package func provideScope(
        for test: Test, testCase: Test.Case?,
        performing function: @concurrent @Sendable () async throws -> Void
    ) async throws {
        // A suite inside another suite has the trait twice.
        guard SimulationScope.current == nil else { return try await function() }
        await Self.slots.take()
        let scope = SimulationScope()
        var failure: (any Error)?
        do { try await SimulationScope.$current.withValue(scope) { try await function() } } catch {
            failure = error
        }
        try await onOwnThread { scope.shutDown() }
        await Self.slots.release()
        if let failure { throw failure }
    }
}

extension Trait where Self == Contained {
    /// Applies the trait to each test of the suite separately.
    package static var contained: Self { Contained(isRecursive: true) }

    /// Applies the trait to the suite as a whole, for tests that share one cluster. Use it with `.serialized`.
    package static var containedAsWhole: Self { Contained(isRecursive: false) }
}

/// Admits a limited number of tests, in the order in which they ask.
private actor Slots {
    private var free: Int
    private var waiting: [CheckedContinuation<Void, Never>] = []

    init(free: Int) { self.free = free }

    func take() async {
        if free > 0 { free -= 1 } else { await withCheckedContinuation { waiting.append($0) } }
    }

    func release() {
        if waiting.isEmpty { free += 1 } else { waiting.removeFirst().resume() }
    }
}
