import Simulation

/// Counts how often a process has called `exec` without a pause in between.
///
/// A script whose last command runs the script again forks no process, so the limit on processes
/// does not end it. A script that sleeps before it executes itself again may go on for ever.
struct ExecChain: Sendable {
    @TaskLocal static var current = ExecChain()

    private(set) var length = 0
    private var last: SimulatedInstant?

    /// The chain after one more program, which starts at `now`.
    func extended(at now: SimulatedInstant) -> ExecChain {
        let goesOn = last.map { $0.duration(to: now) < ShellLimits.execPause } ?? false
        return ExecChain(length: goesOn ? length + 1 : 1, last: now)
    }
}
