import Simulation

/// Counts how many times a process has called `exec` without a pause in between.
///
/// If a script runs itself as its last command, no process is forked, so the process limit cannot stop the script. A
/// script that sleeps before it runs itself again is allowed to continue forever.
struct ExecChain: Sendable {
    @TaskLocal static var current = ExecChain()

    private(set) var length = 0
    private var last: SimulatedInstant?

    /// Returns the chain after another program starts at `now`.
    func extended(at now: SimulatedInstant) -> ExecChain {
        let goesOn = last.map { $0.duration(to: now) < ShellLimits.execPause } ?? false
        return ExecChain(length: goesOn ? length + 1 : 1, last: now)
    }
}
