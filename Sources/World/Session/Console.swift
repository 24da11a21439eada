package import Phrases
package import Simulation
package import Transcript

/// Queries about the state of the learner's cluster.
package protocol ClusterView {
    /// Whether the cluster is in this state now, or what is so instead.
    func holds(_ condition: StateCondition) -> ConditionOutcome

    /// What an object has now; nil if there is no such object, or nothing at the path.
    func value(of reference: FieldReference) -> String?

    /// The same from the API server's cache, one text for each value at the path; nil without the object.
    /// It takes none of the cluster's time. The name `*` stands for the list of all objects.
    func cachedValues(of reference: FieldReference) -> [String]?

    /// The write to an object that has this id in the cluster's `History`; nil once it is forgotten.
    func write(withID id: Int) -> History.Write?

    /// The cluster as it was just before that write, for references and for states that are `isInHistory`.
    /// Nil if this view cannot tell.
    func before(write id: Int) -> (any ClusterView)?

    /// Runs a lab's script where the learner does not see it; returns why it has failed, if it has.
    func runHidden(_ script: String) -> String?

    /// The same while clients outside are served, at the wall's pace if the session has a bridge.
    func runHiddenWithClients(_ script: String) -> String?

    /// Runs the scripts of a scenario's page.
    func open(_ page: PageScripts) -> PageScripts.Outcome

    /// Runs a scenario's checker; nil if this console runs no scripts.
    func run(checker: HostScript) -> HostScript.Outcome?
}

/// Where commands can be typed: a session, or in tests something that plays one.
///
/// Labs are replayed and judged against this, so that their rules need no cluster.
package protocol Console: AnyObject, ClusterView {
    /// Types a command at the terminal and waits for the next prompt.
    func run(_ command: ConsoleCommand) -> ConsoleResult

    /// The prompt that stands in the terminal now.
    func prompt(of terminal: String) -> String

    /// Plays the puzzle with the text `source` against the learner's program, apart from the learner's cluster.
    func hunt(_ source: String) -> HuntVerdict

    /// Presses Ctrl-D, which leaves a nested shell.
    func leaveShell(of terminal: String)

    /// Lets the cluster go on until it is in this state, at most for `limit` of its time.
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
    /// Binds the references in expected lines to what the cluster has now. A value that is gone
    /// keeps what was bound before.
    package func bindReferences(in lines: [String], _ bindings: inout [String: String]) {
        for reference in FieldReference.references(in: lines) {
            if let value = value(of: reference) { bindings[reference.source] = value }
        }
    }
}

/// A command as it is typed.
package struct ConsoleCommand: Sendable, Hashable {
    package var terminal: String
    /// The line, and those that go on after a `> ` prompt.
    package var input: [String]
    /// What is typed into an editor, if this starts one.
    package var editorText: [String]?
    /// For a command that does not end: Ctrl-C is pressed once it has shown so many lines.
    package var linesBeforeInterrupt: Int?
    /// How long the cluster goes on before the command is typed.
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

/// What came of a command.
package struct ConsoleResult: Sendable, Hashable {
    /// What was shown, without the prompt and what was typed.
    package var output: [String]
    /// Nil where only a nested shell knows it.
    package var exitCode: Int?
    /// The prompt that stands there now.
    package var prompt: String
    /// Why the command was not let run to its end; nil if it was.
    package var limit: CommandLimit?
    /// When it was typed.
    package var start: SimulatedInstant
    /// What it has done.
    package var record: CommandRecord
    /// What jobs in the background have shown at its terminal since the command before it.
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
    /// It took too much of the cluster's time.
    case time
    /// It computed on and on.
    case work
    /// It showed too much.
    case output
}

/// The cluster's time and revision at the start of a session. Anything older is the same in every
/// session with that seed.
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
    /// It does not; the text says what is so instead.
    case differs(Phrase)

    static func differs(_ english: String, _ chinese: String) -> Self {
        .differs(Phrase(english, chinese))
    }

    /// The state holds unless there is a `reason` against it.
    static func unless(_ reason: Phrase?) -> Self { reason.map { .differs($0) } ?? .holds }
}
