/// Resource limits for a learner's script, and the simulated time that its commands take.
///
/// The simulation's clock stands still while code runs, so a loop that never sleeps would freeze
/// the cluster: every command therefore takes a little of the cluster's time.
enum ShellLimits {
    /// What starting one program costs. Source: a fork and exec on a small machine, about 0.5 ms.
    static let programStart: Duration = .microseconds(500)
    /// The time of a builtin, or of one iteration of a loop.
    static let builtin: Duration = .microseconds(20)
    /// The number of iterations after which the shell checks whether a loop is a `BusyLoop`.
    static let turnsBeforeSpin = 256
    /// The maximum nesting depth of commands, substitutions and quotes.
    static let parserDepth = 60
    /// The maximum depth of calls (functions, `eval`, `.`) and length of an `ExecChain`.
    static let callDepth = 200
    /// A program that has run for this long before it executes another starts a new `ExecChain`.
    static let execPause: Duration = .milliseconds(100)
    /// The maximum nesting depth of subshells.
    static let subshellDepth = 50
    /// Unit: bytes that one word may expand to.
    static let expansionBytes = 4 << 20
    /// Unit: bytes of input that a program may hold in memory. With this limit, `yes | sort` ends
    /// as it does in a container with a memory limit.
    static let inputBytes = 32 << 20
    /// Unit: bytes of commands that a shell reads from standard input, so that `yes | sh` ends.
    static let commandBytes = 4 << 20
    /// The maximum number of words from a brace expansion, and of elements in an array.
    static let braceWords = 100_000
    /// The number of processes on one machine at which `fork` fails.
    static let processes = 400
    /// The maximum number of commands that a sed script may run.
    static let sedSteps = 10_000_000
    /// The maximum number of statements that an awk program may run.
    static let awkSteps = 5_000_000
    /// The maximum number of tokens in an awk program. This bounds the depth of an expression.
    static let awkTokens = 5_000
    /// Unit: bytes of text that awk reads or writes in the time of a statement.
    static let awkStepBytes = 64
    /// The number of entries that `history` keeps. Source: bash's HISTSIZE.
    static let historyEntries = 500

    /// How long a prompt waits after a command was put into the background.
    static let jobStartPause: Duration = .milliseconds(100)
}
