import ArgumentParser
import HostTerminal
import Session

/// The options that choose which programs on the learner's computer the `controller` command may run.
struct ProgramOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Let the command `controller` run this file of the workspace, or any file of this folder, on this computer with your rights.",
            valueName: "path"), completion: .file())
    var allowProgram: [String] = []

    /// Returns nil if no program is allowed.
    ///
    /// - Throws: If an allowed program is not in `workspace`.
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
