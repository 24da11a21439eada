import ArgumentParser
import HostTerminal
import Session

/// Which programs of the learner's computer the word `controller` may run.
struct ProgramOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Let the command `controller` run this file of the workspace, or any file of this folder, on this computer with your rights.",
            valueName: "path"), completion: .file())
    var allowProgram: [String] = []

    /// Returns nil if no program is allowed.
    ///
    /// - Throws: If a program is allowed that is not in `workspace`.
    func source(in workspace: Workspace?) throws(Failure) -> ComputerPrograms? {
        if allowProgram.isEmpty { return nil }
        guard let workspace else {
            throw Failure("--allow-program needs the program's folder, as in: --workspace .")
        }
        do {
            return try ComputerPrograms(allowing: allowProgram, in: workspace) {
                KeyboardSignals.hasInterrupt
            }
        } catch { throw Failure(error.description) }
    }
}
