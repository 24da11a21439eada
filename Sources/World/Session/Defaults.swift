import Simulation

/// Limits of a session.
package enum Defaults {
    /// How many seconds a scenario's solution waits for pods before each command.
    static let settlingSeconds = 30
    /// How many times one command line may extend its time limit with `clock advance`.
    static let skipsInCommand = 4
    /// How long one command may run, in the cluster's time, before it gets a Ctrl-C.
    package static let commandLimit: Duration = .seconds(600)
    /// How many simulation steps one replayed command may take. This stops an endless loop that
    /// uses almost no simulated time.
    package static let commandSteps = 1_000_000
    /// How much processor time a command may use when there is no user to press Ctrl-C. This is
    /// about a million loop iterations. `sleep` and `kubectl wait` use none.
    package static let commandWork: Duration = .seconds(30)
    /// How many bytes a replayed command may print.
    package static let commandOutputBytes = 16 << 20
    /// How long a command may take to end after Ctrl-C.
    package static let interruptLimit: Duration = .seconds(60)
    /// If the learner ended a command with Ctrl-C, how long a replay waits for that command's output.
    package static let watchLimit: Duration = .seconds(180)
    /// The time that a person needs to type a line. The cluster keeps running during this time.
    package static let typingPause: Duration = .seconds(2)
    /// How often a condition is checked while waiting for it.
    package static let conditionPoll: Duration = .milliseconds(500)
    /// How long to wait for a condition if the lab sets no limit.
    package static let conditionLimit: Duration = .seconds(60)
    /// How long a lab's set-up or `trial:` script may run, in simulated time.
    static let hiddenScriptLimit: Duration = .seconds(3600)
    /// How long the prompt waits for a script of a scenario, in the cluster's time.
    static let scenarioScriptLimit: Duration = .seconds(300)
    /// How long a foreground script may keep running after `scenarioScriptLimit` has passed, or after the background
    /// script has failed.
    static let foregroundGrace: Duration = .seconds(5)
    /// How much processor time a scenario's scripts may use. A busy loop would otherwise take minutes.
    static let scriptWorkLimit: Duration = .seconds(10)
    /// How many of a foreground script's last lines are shown.
    static let foregroundLines = 40
    /// How often the prompt checks whether a scenario's script has ended.
    static let scriptPoll: Duration = .milliseconds(100)
    /// How many bytes of a command's output are kept for judging.
    package static let terminalOutputBytes = 1 << 20
    /// The largest file, in bytes, that is copied from or to a workspace folder.
    package static let workspaceFileBytes = 8 << 20
    /// How many files of a workspace folder are brought into the session.
    package static let workspaceFiles = 2000
    /// The maximum number of points for a lab or for one of its steps. This limit keeps sums from overflowing.
    package static let mostPoints = 1_000_000
    /// The maximum number of mirrored files, including those that the session has created.
    package static let mirroredFiles = 4000
    /// The maximum number of entries to scan in a workspace folder.
    package static let workspaceNames = 20_000
    /// How long a recorded session may be.
    package static let recordingSpan: Duration = .hours(24 * 40)
    /// How many entries a recorded session may have.
    package static let recordingEntries = 100_000
    /// The maximum number of simulation jobs in a replay. This is enough for eight hours of a busy
    /// cluster with three etcd members.
    package static let replayJobs = 3_000_000
    /// The largest file that a judge reads, in bytes.
    package static let proofBytes = 16 << 20
    /// The default seed. With it, the first pod is scheduled to server6-node2.
    package static let seed: UInt64 = 3

    /// The maximum number of outside clients' inputs that a recording may hold.
    static let outsideInputs = 30_000
    /// The maximum total size of those inputs. It keeps the recording's text below `proofBytes`.
    static let outsideBytes = 6 << 20
    /// The maximum number of answers from programs on the learner's computer in one recording.
    static let answerCount = 40_000
    /// The maximum total size of those answers.
    static let answerBytes = 4 << 20
    /// Requests on one connection belong to one `Visit` if the pauses between them are shorter than this.
    static let visitPause: Duration = .milliseconds(500)
    /// The maximum delay that `disturb delay` can add to a watch event.
    static let longestEventDelay = Duration.seconds(3600)
    /// How long a client that has no open call is still considered connected after its last activity.
    static let clientPause: Duration = .seconds(30)
    /// The real-time interval at which a session polls for input from clients.
    package static let bridgePoll: Duration = .milliseconds(5)
    /// How many client inputs are processed before the keyboard is read again.
    static let clientInputsAtOnce = 64
    /// How far the simulated clock may run ahead of real time to answer clients.
    static let answerTime: Duration = .milliseconds(50)

    /// How long `step` waits for a reconcile to become due, or to end.
    static let stepLimit: Duration = .seconds(40)
    /// At pace `step`, a command that runs longer than this is assumed to be waiting for the cluster.
    static let waitingCommand: Duration = .milliseconds(500)
    /// How many extra moves `step --replay` makes, so that an end-state rule can be checked.
    static let movesAfterReplay = 40
    /// How long `ssh` takes to log in.
    static let loginTime: Duration = .milliseconds(50)
    /// A host with this many processes refuses logins, which stops a recursive `ssh` script.
    static let loginProcesses = 200
}
