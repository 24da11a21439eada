import Machine
import Races
import Simulation
import Userland

/// Runs the scripts and commands of a puzzle with `bash -e`, and shows nothing.
///
/// A script's actions are not treated as effects of the learner's command. The puzzle's set-up therefore cannot
/// complete a lab's goal or break a guard.
struct PuzzleShell: Sendable {
    let machine: SimulatedMachine
    /// The folder of the puzzle's file, in which the commands find their manifests.
    let folder: String

    /// Returns the script's last line of output if the script fails.
    func run(_ script: String) async -> String? {
        let simulation = machine.simulation
        let sink = CollectingSink(simulation)
        let process = TypedWork.$current.withValue(nil) {
            machine.processes.start(
                ShellProgram(.bash), arguments: ["bash", "-e", "-c", script],
                environment: MasterHost.environment, workingDirectory: folder,
                streams: Process.Streams(input: FixedSource(simulation), output: sink, error: sink),
                on: machine)
        }
        guard let status = try? await process.wait() else {
            process.killWithDescendants()
            return "Ctrl-C"
        }
        return status == 0
            ? nil : SessionConsole.lines(Array(sink.text.utf8)).last ?? "exit code \(status)"
    }
}
