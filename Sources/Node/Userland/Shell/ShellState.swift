import PodNetwork
import Machine
import Simulation

/// The state of a shell, such as variables, functions and jobs; a subshell starts with a copy.
struct ShellState: Sendable {
    struct Variable: Sendable {
        var value: String?
        var isExported = false
        var isReadOnly = false
        /// Where the value came from.
        var origin = Origin.world
        /// The elements of an array variable, which does not use `value`.
        var array: ShellArray?
        /// The attributes from `declare`: `i` for an integer, `l` and `u` for letter case, and `n` for a reference.
        var attributes: Set<Character> = []
    }

    /// A command started with `&`, or stopped with Ctrl-Z.
    struct Job: Sendable {
        var number: Int
        /// The stages of the job's pipeline. The last stage represents the job.
        var stages: [RunningProcess]
        var text: String

        var process: RunningProcess { stages[stages.count - 1] }
        var isStopped: Bool { process.exitCode == nil && process.process.work.isStopped }
    }

    /// A file or pipe that must exist until a command ends.
    enum HeldResource: Sendable {
        /// The temporary file for `<(...)` as an argument.
        case file(String)
        /// The temporary file for `>(...)` as an argument. The `Script` reads the file afterwards.
        case feed(String, Script, Descriptors)
        /// For `<(...)` or `>(...)` as a redirection target. `reader` is the process of `>(...)`.
        case pipe(BytePipe, reader: RunningProcess?)
        case connection(Connection)
    }

    var dialect: ShellDialect
    var variables: [String: Variable] = [:]
    /// `$0`.
    var name: String
    /// The positional parameters `$1`, `$2` and so on.
    var positional: [String] = []
    var functions: [String: Command] = [:]
    var aliases: [String: String] = [:]
    /// What was typed at the prompt, oldest first; `nextHistory` is the number of the next entry.
    var history: [String] = []
    var nextHistory = 1
    /// For each active function call, the variables that its `local` declarations have hidden.
    var hidden: [[String: Variable?]] = []
    /// The trap commands, by signal name (`EXIT`, `TERM`, `INT`, `HUP`).
    var traps: [String: String] = [:]
    var options: Set<ShellOption> = [.braceexpand]
    /// Whether the commands come from standard input (`readsInput`), or from `-c` (`runsArgument`).
    var readsInput = false
    var runsArgument = false
    /// The active functions, outermost first.
    var functionNames: [String] = []
    /// `$_`.
    var lastArgument = ""
    /// The running command as it was typed, for Ctrl-Z.
    var currentText = ""
    /// The directory stack of `pushd`, newest first.
    var directories: [String] = []
    var lastStatus: Int32 = 0
    /// Exit status of the last command substitution, for `x=$(false)`.
    var substitutionStatus: Int32 = 0
    /// `PIPESTATUS`.
    var stageStatuses: [Int32] = []
    var lastBackground: Int?
    var jobs: [Job] = []
    var line = 1
    var isInteractive = false
    /// Called after each command, except in subshells. Receives the line number and whether `set -e` would exit.
    var onCommandEnd: (@Sendable (_ line: Int, _ hasFailed: Bool) -> Void)?
    /// Called after each pipeline typed at the prompt, such as `a` and `b` in `a && b`.
    var onTypedCommand: (@Sendable (_ text: String, _ status: Int32) async -> Void)?
    var callDepth = 0
    var loopDepth = 0
    var subshellDepth = 0
    /// The nesting depth of `$(...)`, which `set -x` shows.
    var substitutionDepth = 0
    /// The nesting depth of conditions. `set -e` does not apply while the depth is above 0.
    var conditionDepth = 0

    var previousDirectory: String?
    /// The descriptors set by `exec` without a command, as in `exec > log`.
    var permanent: Descriptors?
    var held: [HeldResource] = []
    /// The files and pipes of `exec` redirections, which are kept until the shell ends.
    var heldForever: [HeldResource] = []
    /// The position of `getopts` within the current argument.
    var getoptsOffset = 1
    /// The time at which `SECONDS` was 0.
    var secondsStart: SimulatedInstant?

    /// The letters of `$-`.
    var optionLetters: String {
        String(
            ShellOption.letters.filter {
                options.contains($0.value) && (dialect.isBash || $0.key != "B")
            }.map(\.key)) + (isInteractive ? "i" : "") + (readsInput ? "s" : "")
    }

    /// The aliases in effect. A bash script expands aliases only with `shopt -s expand_aliases`.
    var activeAliases: [String: String] {
        !dialect.isBash || options.contains(.expandAliases) ? aliases : [:]
    }

    /// The variable that `name` refers to, following any `declare -n` references.
    func resolved(_ name: String) -> String {
        var name = name
        for _ in 0..<8 {
            guard let variable = variables[name], variable.attributes.contains("n"),
                let target = variable.value
            else { break }
            name = target
        }
        return name
    }

    /// The environment for the programs that this shell starts.
    var environment: [String: String] {
        var environment: [String: String] = [:]
        for (name, variable) in variables where variable.isExported {
            if let value = variable.value { environment[name] = value }
        }
        return environment
    }

    func value(_ name: String) -> String? {
        variables[resolved(name)].flatMap { $0.value ?? $0.array?["0"] }
    }

    /// Adds a file to the front of `BASH_SOURCE` when bash starts to run the file.
    ///
    /// Differs: `BASH_SOURCE` lists the files being run; calling a function adds no entry.
    mutating func enter(file: String) {
        guard dialect.isBash else { return }
        let outer = variables["BASH_SOURCE"]?.array?.values ?? []
        variables["BASH_SOURCE"] = Variable(array: ShellArray([file] + outer))
    }

    /// The characters that split fields.
    var separators: [UInt8] { variables["IFS"]?.value?.bytes ?? [.space, .tab, .newline] }
}

/// Thrown to leave a command early, as `exit` and `break` do.
enum Unwind: Error {
    case exit(Int32)
    case leaveLoop(levels: Int)
    case nextTurn(levels: Int)
    case leaveFunction(Int32)
    /// An error that abandons the current line, but does not end the shell.
    case abandon(Int32)
    /// The shell's task was cancelled.
    case cancelled
}

/// An error that the shell itself reports.
struct ShellFailure: Error {
    var message: String
    var status: Int32
    /// Whether the error ends a non-interactive shell.
    var isFatal: Bool
    /// Whether the message already has its line number, as is true of a builtin's error in an ash script.
    var namesLine = false
    /// Whether the error ends a bash script. Otherwise the script continues on its next line.
    var endsScript = false

    init(_ message: String, status: Int32 = 2, isFatal: Bool = true) {
        self.message = message
        self.status = status
        self.isFatal = isFatal
    }

    /// The error for a feature that only real shells have.
    static func unsupported(_ what: String) -> ShellFailure {
        ShellFailure("\(what) is not supported by Kubarium", isFatal: false)
    }
}
