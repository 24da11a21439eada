package import Phrases
package import Simulation
package import Transcript

/// Queries about the state of the learner's cluster.
package protocol ClusterView {
    /// Checks whether the cluster is in this state now. If not, the outcome describes the actual state.
    func holds(_ condition: StateCondition) -> ConditionOutcome

    /// The current value that `reference` points to; nil if the object or the field does not exist.
    func value(of reference: FieldReference) -> String?

    /// Like `value(of:)`, but reads the API server's cache, takes no simulated time, and returns one text
    /// for each match. Nil if the object does not exist. The name `*` selects the list of all objects.
    func cachedValues(of reference: FieldReference) -> [String]?

    /// The write with this ID in the cluster's `History`; nil if the history no longer has it.
    func write(withID id: Int) -> History.Write?

    /// Returns a view of the cluster just before the write `id`; nil if this view has no history. The returned view can
    /// resolve references, but can check only states for which `isInHistory` is true.
    func before(write id: Int) -> (any ClusterView)?

    /// Runs a lab's script without showing it to the learner. Returns an error message if it fails.
    func runHidden(_ script: String) -> String?

    /// Like `runHidden`, but also serves outside clients, in real time if the session has a bridge.
    func runHiddenWithClients(_ script: String) -> String?

    /// Runs the scripts of a scenario's page.
    func open(_ page: PageScripts) -> PageScripts.Outcome

    /// Runs a scenario's checker; nil if this console runs no scripts.
    func run(checker: HostScript) -> HostScript.Outcome?
}

/// Something that accepts typed commands: a session, or a test double.
///
/// Labs are replayed and judged through this protocol, so that their rules need no cluster.
package protocol Console: AnyObject, ClusterView {
    /// Types a command at the terminal and waits for the next prompt.
    func run(_ command: ConsoleCommand) -> ConsoleResult

    /// The terminal's current prompt.
    func prompt(of terminal: String) -> String

    /// Tests the learner's program with the puzzle `source`. The learner's cluster is not used.
    func hunt(_ source: String) -> HuntVerdict

    /// Presses Ctrl-D, which leaves a nested shell.
    func leaveShell(of terminal: String)

    /// Runs the cluster until `condition` holds, for at most `limit` of simulated time.
    func wait(until condition: StateCondition, within limit: Duration) -> ConditionOutcome
}

extension Console {
    package func hunt(_ source: String) -> HuntVerdict {
        HuntVerdict(failure: "this console runs no programs")
    }
}

extension ClusterView {
    package func write(withID id: Int) -> History.Write? { nil }

    package func before(write id: Int) -> (any ClusterView)? { nil }

    package func runHidden(_ script: String) -> String? { "this console runs no scripts" }

    package func runHiddenWithClients(_ script: String) -> String? { runHidden(script) }

    package func open(_ page: PageScripts) -> PageScripts.Outcome { PageScripts.Outcome() }

    package func run(checker: HostScript) -> HostScript.Outcome? { nil }

    package func cachedValues(of reference: FieldReference) -> [String]? {
        value(of: reference).map { [$0] }
    }
    /// Binds the references in expected lines to their current values. A reference whose value no
    /// longer exists keeps its earlier binding.
    package func bindReferences(in lines: [String], _ bindings: inout [String: String]) {
        for reference in FieldReference.references(in: lines) {
            if let value = value(of: reference) { bindings[reference.source] = value }
        }
    }
}

/// A command as it is typed.
package struct ConsoleCommand: Sendable, Hashable {
    package var terminal: String
    /// The command line, and its continuation lines after `> ` prompts.
    package var input: [String]
    /// The text to type if the command starts an editor.
    package var editorText: [String]?
    /// For a command that does not end by itself, the number of output lines after which to press Ctrl-C.
    package var linesBeforeInterrupt: Int?
    /// How long the cluster runs before the command is typed.
    package var pause = Defaults.typingPause

    package init(
        terminal: String = "", input: [String], editorText: [String]? = nil,
        linesBeforeInterrupt: Int? = nil
    ) {
        self.terminal = terminal
        self.input = input
        self.editorText = editorText
        self.linesBeforeInterrupt = linesBeforeInterrupt
    }
}

/// The result of a command.
package struct ConsoleResult: Sendable, Hashable {
    /// What was shown, without the prompt and what was typed.
    package var output: [String]
    /// Nil if the command ran in a nested shell, which does not report its exit codes.
    package var exitCode: Int?
    /// The prompt after the command.
    package var prompt: String
    /// The limit that stopped the command; nil if the command ended by itself.
    package var limit: CommandLimit?
    /// When the command was typed.
    package var start: SimulatedInstant
    /// The effects of the command.
    package var record: CommandRecord
    /// The output of background jobs at this terminal since the previous command.
    package var outputOfJobs: [CommandRecord.OutputPart] = []

    package init(
        output: [String] = [], exitCode: Int? = 0, prompt: String = "",
        limit: CommandLimit? = nil, start: SimulatedInstant = .init(secondsSinceEpoch: 0),
        record: CommandRecord = .empty
    ) {
        self.output = output
        self.exitCode = exitCode
        self.record = record
        self.prompt = prompt
        self.limit = limit
        self.start = start
    }

    /// Whether the command had to be interrupted.
    package var wasInterrupted: Bool { limit != nil }
}

/// The limit that stopped a command.
package enum CommandLimit: String, Sendable, CaseIterable {
    /// The command took too much simulated time.
    case time
    /// The command used too much processor time or too many simulation steps.
    case work
    /// The command printed too much output.
    case output
}

/// The cluster's time and revision at the start of a session. Everything that happened before that point is identical
/// in all sessions that use the same seed.
package struct SessionOrigin: Sendable, Hashable {
    package var instant: SimulatedInstant
    /// etcd's revision.
    package var revision: Int64

    package init(instant: SimulatedInstant, revision: Int64) {
        self.instant = instant
        self.revision = revision
    }
}

/// Whether a state holds.
package enum ConditionOutcome: Sendable, Hashable {
    case holds
    /// The state does not hold. The text describes the actual state.
    case differs(Phrase)

    static func differs(_ english: String, _ chinese: String) -> Self {
        .differs(Phrase(english, chinese))
    }

    /// Returns `.differs(reason)`, or `.holds` if `reason` is nil.
    static func unless(_ reason: Phrase?) -> Self { reason.map { .differs($0) } ?? .holds }
}
