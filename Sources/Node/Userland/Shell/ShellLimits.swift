/// Resource limits for a learner's script, and the simulated time that its commands take.
///
/// The simulation's clock stands still while code runs, so a loop that never sleeps would freeze
/// the cluster: every command therefore takes a little of the cluster's time.
enum ShellLimits {
    /// The time that it takes to start one program. Source: a fork and exec on a small machine, about 0.5 ms.
    static let programStart: Duration = .microseconds(500)
    /// The time that one builtin or one loop iteration takes.
    static let builtin: Duration = .microseconds(20)
    /// The number of iterations after which the shell checks whether a loop is a `BusyLoop`.
    static let turnsBeforeSpin = 256
    /// The maximum nesting depth of commands, substitutions and quotes.
    static let parserDepth = 60
    /// Limits both the call depth (functions, `eval`, `.`) and an `ExecChain`'s length.
    static let callDepth = 200
    /// If a program runs for this long before it calls `exec`, a new `ExecChain` starts.
    static let execPause: Duration = .milliseconds(100)
    /// The maximum nesting depth of subshells.
    static let subshellDepth = 50
    /// The maximum number of bytes that one word may expand to.
    static let expansionBytes = 4 << 20
    /// The maximum number of input bytes that a program may hold in memory. With this limit, `yes | sort` ends as it
    /// does in a container with a memory limit.
    static let inputBytes = 32 << 20
    /// How many bytes of commands a shell may read from standard input. The limit ensures that `yes | sh` ends.
    static let commandBytes = 4 << 20
    /// Limits both the number of words from a brace expansion and the number of elements in an array.
    static let braceWords = 100_000
    /// `fork` fails once a machine has this many processes.
    static let processes = 400
    /// The maximum number of commands that a sed script may run.
    static let sedSteps = 10_000_000
    /// The maximum number of statements that an awk program may run.
    static let awkSteps = 5_000_000
    /// The maximum number of tokens in an awk program. This bounds the depth of an expression.
    static let awkTokens = 5_000
    /// How many bytes awk can read or write in the time of one statement.
    static let awkStepBytes = 64
    /// The number of entries that `history` keeps. Source: bash's HISTSIZE.
    static let historyEntries = 500

    /// How long a prompt waits after a command was put into the background.
    static let jobStartPause: Duration = .milliseconds(100)
}
