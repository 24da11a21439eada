import Machine
import Simulation

/// `pause`: holds a pod's namespaces and does nothing.
struct PauseProgram: Program {
    func run(_ process: Process) async -> Int32 {
        process.endOnRequest()
        while !Task.isCancelled {
            do { try await process.simulation.sleep(for: .hours(24 * 365)) } catch { break }
        }
        return 0
    }
}
