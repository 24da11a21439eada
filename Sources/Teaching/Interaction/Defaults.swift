/// Limits and intervals of an interactive session.
enum Defaults {
    /// If a command has run longer than this, a line that is typed meanwhile gets advice.
    static let heldPrompt: Duration = .seconds(2)
    /// After this long without output, the prompt says what the command is waiting for.
    static let silentCommand: Duration = .seconds(3)
    /// How far one Enter skips a wait.
    static let longestSkip: Duration = .seconds(10 * 60)
    /// The real time between two ticks while no command runs.
    static let idleTick: Duration = .milliseconds(100)
    /// The real time between two ticks while a command runs at the real pace.
    static let commandTick: Duration = .milliseconds(4)
    /// How far one tick advances the cluster's clock at most, unless the pace is real.
    static let instantStride: Duration = .seconds(30)
    /// The cluster's clock pauses after this much real time without input.
    static let restAfter: Duration = .seconds(30 * 60)
    /// How far the page's Step button advances the clock in search of a write.
    static let pageStep = Duration.seconds(10)
    /// How long a command may run while the page has paused the clock.
    static let pausedCommand = Duration.seconds(1)
    /// How far the clock advances at once for a command in a terminal that is not in front.
    static let sideCommand = Duration.milliseconds(200)
    /// How many terminals a page may have open, including the terminals of its tools.
    static let pageTerminals = 6
    /// `handle` stops running the cluster after this much output. Unit: bytes.
    static let outputBytes = 16 << 10
    /// The largest text that is paged; the rest is left out. Unit: bytes.
    static let pagedBytes = 32 << 20
}
