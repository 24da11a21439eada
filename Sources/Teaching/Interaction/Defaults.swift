/// Limits and intervals of an interactive session.
enum Defaults {
    /// Once a command has run for this long, typing another line shows a note that the line must wait.
    static let heldPrompt: Duration = .seconds(2)
    /// After this long without output, the prompt says what the command is waiting for.
    static let silentCommand: Duration = .seconds(3)
    /// The maximum time that one press of Enter skips while a command is waiting.
    static let longestSkip: Duration = .seconds(10 * 60)
    /// The real time between two ticks while no command runs.
    static let idleTick: Duration = .milliseconds(100)
    /// The real time between two ticks while a command runs at the real pace.
    static let commandTick: Duration = .milliseconds(4)
    /// The maximum time by which one tick advances the cluster's clock, unless the pace is real.
    static let instantStride: Duration = .seconds(30)
    /// The cluster's clock pauses after this much real time without input.
    static let restAfter: Duration = .seconds(30 * 60)
    /// The maximum time by which the page's Step button advances the clock while it waits for a write.
    static let pageStep = Duration.seconds(10)
    /// The maximum simulated time that a command runs after each input while the page has paused the clock.
    static let pausedCommand = Duration.seconds(1)
    /// How far the clock advances immediately after a command is typed into an inactive terminal.
    static let sideCommand = Duration.milliseconds(200)
    /// How many terminals a page may have open, including the terminals of its tools.
    static let pageTerminals = 6
    /// `handle` stops running the cluster after this many bytes of output.
    static let outputBytes = 16 << 10
    /// The maximum number of bytes that the pager shows. A longer text is truncated.
    static let pagedBytes = 32 << 20
}
