package import Cluster
package import Phrases
package import Machine
package import Simulation

/// A session as data: its initial configuration, and all its inputs.
///
/// A replay feeds each entry at its instant. Nothing else affects a session, so the replay shows
/// the same screens, byte for byte.
package struct SessionRecording: Sendable, Hashable {
    package var seed: UInt64
    /// How many nodes the cluster has, the master included.
    package var nodeCount: Int
    /// How many members etcd has.
    package var etcdMembers: Int
    /// The profile that the cluster was made from; nil for the default cluster.
    package var profile: Profile?
    /// The add-ons and admission plugins that the command line has asked for.
    package var options = ClusterOptions()
    /// Whether the file lacks the `options`, so that they must be given on the command line again.
    package var lacksOptions = false
    /// The initial pace. It is recorded because `clock` prints it.
    package var pace: Pace
    /// The sorted penalties that `undo` does not reset. A penalty is a step whose solution was shown (such as
    /// `03-downward-env/create`), a hint that was taken, or a question that was answered wrongly.
    package var spent: [String]
    /// The inputs, in order of arrival.
    package var entries: [InputLogEntry]

    package init(
        seed: UInt64, nodeCount: Int = 3, etcdMembers: Int = 1, pace: Pace = .instant,
        spent: [String] = [], entries: [InputLogEntry] = []
    ) {
        self.seed = seed
        self.nodeCount = nodeCount
        self.etcdMembers = etcdMembers
        self.pace = pace
        self.spent = spent
        self.entries = entries
    }

    /// Sets `options`, but only if `lacksOptions` is true.
    package mutating func assume(_ options: ClusterOptions) {
        if lacksOptions { self.options = options }
    }

    /// The names of the labs in this recording, in the order in which they were opened.
    package var labs: [String] {
        entries.compactMap { if case .lab(let name) = $0.input { name } else { nil } }
    }

    /// The session's language when the last line was typed; nil if no line was typed.
    package var language: Language? {
        for case .language(let language) in entries.reversed().lazy.map(\.input) { return language }
        return entries.contains(where: \.input.isLine) ? .english : nil
    }

    /// The sorted names of the workspace files whose content is in this recording.
    package var workspaceFiles: [String] {
        let paths = entries.compactMap { entry -> String? in
            switch entry.input {
            case .outside(let path, .file), .file(let path, _?): path
            default: nil
            }
        }
        return Set(paths.compactMap(Workspace.name(inHome:))).sorted()
    }
}

/// One input of a session, with its time and its terminal.
package struct InputLogEntry: Sendable, Hashable, Codable {
    package var instant: SimulatedInstant
    /// The terminal's name; empty for the first terminal, and for inputs that belong to no terminal.
    package var terminal: String
    package var input: SessionInput

    package init(instant: SimulatedInstant, terminal: String = "", input: SessionInput) {
        self.instant = instant
        self.terminal = terminal
        self.input = input
    }
}

/// A step whose result a session has carried over from an earlier attempt.
package struct CarriedStep: Sendable, Hashable, Codable {
    package var name: String
    /// The number of points that the step was worth.
    package var points: Int
    /// Whether the step's solution was shown. If so, the step earned no points.
    package var isShown: Bool
    /// The release in which the step was completed.
    package var release: Int
    /// The version of the lab in which the step was completed; nil if that is not known.
    package var version: UInt32?

    package init(name: String, points: Int, isShown: Bool, release: Int, version: UInt32? = nil) {
        self.name = name
        self.points = points
        self.isShown = isShown
        self.release = release
        self.version = version
    }
}

/// An input of a session.
package enum SessionInput: Sendable, Hashable, Codable {
    /// A terminal is opened.
    case open
    case line(String)
    /// A Kubarium command that was typed at the prompt of a shell in a container.
    case word(String)
    /// Ctrl-D.
    case endOfFile
    /// Ctrl-C, for a typed command or for a course's script.
    case interrupt
    /// Ctrl-Z.
    case suspend
    /// The text that the learner's editor saved; nil if the editor failed. Updated at each save.
    case editor([UInt8]?)
    /// Another file that the editor saved; the `editor` entry follows.
    case editorFile(path: String, contents: [UInt8])
    /// A file or folder in the workspace was added, changed or removed.
    case outside(path: String, OutsideFile)
    /// A file in the home was written as if by a program. The page's editor does this. Nil contents remove the file.
    case file(path: String, contents: [UInt8]?)
    /// A lab was opened from outside: `kubarium run N`.
    case lab(String)
    /// A file of a lab was put into the master's home.
    case labFile(path: String, contents: [UInt8])
    /// `why` and `draw` use this language from now on; a session begins in English.
    case language(Language)
    /// Marks the instant at which the terminal's command ended and its output was collected. A replay collects the
    /// output at the same instant. If no command is running, the entry marks a check of the cluster's state.
    case commandFinished
    /// `skip` starts (true) or stops (false) typing the solution of a course's lab.
    case courseTypes(Bool)
    /// A client outside has sent something.
    case client(ClientInput)
    /// A step keeps its result from an earlier attempt, because replaying the step no longer earns its points.
    case carried(CarriedStep)
    /// A command has got something from a mirror or from the Internet.
    case download(Download)
    /// Something on the learner's computer, such as a controller program, has answered the cluster.
    case answer(RecordedAnswer)

    /// Whether a running command asks for this input, as it does for a download. A replayed command asks again.
    var isAskedFor: Bool {
        switch self {
        case .editor, .editorFile, .download, .answer: true
        default: false
        }
    }

    package var isAnswer: Bool { if case .answer = self { true } else { false } }

    package var isLine: Bool { if case .line = self { true } else { false } }

    /// The path on the master of a file from the workspace folder; nil for other inputs.
    package var outsidePath: String? {
        switch self {
        case .outside(let path, _), .file(let path, _): path
        default: nil
        }
    }
}
