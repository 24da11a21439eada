import Foundation
import Simulation

/// Runs `body` on a thread of its own.
///
/// A test that drives a simulation or waits for a process blocks its thread, and Swift's pool has only one thread per
/// core. If several such tests also wait for work that needs a free thread (`Simulation.outside`, gRPC), they can
/// deadlock.
package func onOwnThread(_ body: @escaping @Sendable () throws -> Void) async throws {
    let scope = SimulationScope.current
    try await withCheckedThrowingContinuation { continuation in
        Thread.detachNewThread {
            continuation.resume(
                with: Result { try SimulationScope.$current.withValue(scope, operation: body) })
        }
    }
}
