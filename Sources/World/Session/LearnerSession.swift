import Diagnosis
package import Cluster
import Etcd
package import Machine
import Races
package import Simulation

/// A learner's session on a cluster: one seed, the master host, its terminals.
///
/// A session is determined by its seed and its input: the same lines typed at the same simulated
/// times give the same screens.
package final class LearnerSession {
    package let cluster: Cluster
    package let master: SimulatedMachine
    package let control: SessionControl
    package let editor: SessionEditor
    package let downloads: SessionDownloads
    /// The answers from the learner's computer, whether live or replayed.
    package let answers: RecordedAnswers
    /// The learner's own controllers.
    package let programs: LearnerPrograms
    /// The cluster's time and revision at the start of the session.
    package let origin: SessionOrigin
    /// The file operations of programs in the master's home.
    package let home: HomeRecord
    /// Called for each new terminal before its shell starts.
    package var onTerminal: ((SessionTerminal) -> Void)?
    /// Called before each hidden script.
    package var onHiddenScript: (() -> Void)?
    /// The requests of outside clients.
    package let calls: OutsideCalls
    /// Set while outside clients are served live.
    weak var dispatcher: ClientDispatcher?
    /// The entries that a replay has not fed yet.
    var upcoming: ArraySlice<InputLogEntry> = []
    /// Whether Ctrl-C ends hidden scripts. This is true in a course's lab, whose scripts may never end.
    package var mayInterruptScripts = false
    /// Says whether Ctrl-C was pressed since the last call; nil where there is no keyboard.
    package var takeInterrupt: (() -> Bool)? { didSet { hunter.use(takeInterrupt) } }
    /// Runs a test on a copy of the cluster. If nil, the test runs in a forked process, or else on
    /// this session's own cluster. `isPeeking` means that a replay will not repeat the test.
    package var runTest: ((_ test: StateCondition, _ isPeeking: Bool) -> ConditionOutcome?)?
    /// Says whether the open lab's solutions must not be shown now; nil in a replay.
    package var withholdsSolutions: (() -> Bool)?
    let hunter: Hunter
    private var isInScript = false
    let log: SessionLog
    private var terminals: [String: SessionTerminal] = [:]

    /// What a session is made from.
    package struct Configuration: Sendable {
        /// A new, empty simulation for the cluster.
        package var simulation: Simulation
        package var topology: Topology
        package var storage: ClusterStorage
        package var pace: Pace
        /// Commands of the master besides the usual ones: `labs`, `check`.
        package var programs: [String: any Program]
        package var onBoot: Cluster.BootProgress = { _, _ in }

        package init(
            simulation: Simulation, topology: Topology = .document,
            storage: ClusterStorage = .memory, pace: Pace = .instant,
            programs: [String: any Program] = [:]
        ) {
            self.simulation = simulation
            self.topology = topology
            self.storage = storage
            self.pace = pace
            self.programs = programs
        }
    }

    /// Boots a cluster and opens a session on its master.
    ///
    /// `onTerminal` is called for each new terminal before its shell starts.
    ///
    /// - Throws: If the cluster cannot be created.
    package init(
        _ configuration: Configuration,
        onTerminal: ((SessionTerminal) -> Void)? = nil
    ) throws(ClusterError) {
        let simulation = configuration.simulation
        cluster = try Cluster(
            simulation: simulation, topology: configuration.topology,
            storage: configuration.storage)
        control = SessionControl(cluster, pace: configuration.pace)
        log = SessionLog(simulation)
        calls = OutsideCalls(cluster)
        editor = SessionEditor(simulation, log: log)
        downloads = SessionDownloads(simulation, log: log)
        cluster.serve(downloads)
        answers = RecordedAnswers(simulation, log: log)
        cluster.webhooks.outsideTransport = SessionWebhooks(answers: answers, calls: calls)
        programs = LearnerPrograms(cluster, answers: answers)
        hunter = Hunter(simulation, programs: programs, answers: answers, puzzles: control.puzzles)
        self.onTerminal = onTerminal
        let faults = ClusterFaults(cluster)
        do {
            master = try MasterHost(
                cluster: cluster, control: control, faults: faults, downloads: downloads,
                programs: programs, hunter: hunter,
                clientFaults: calls.clientFaults
            ).machine(with: configuration.programs)
            try cluster.boot(onProgress: configuration.onBoot)
        } catch {
            cluster.shutDown()
            throw error
        }
        let store = cluster.etcd
        let status =
            cluster.real != nil || cluster.topology.isBare
            ? nil : try? simulation.run { try await store.status() }
        origin = SessionOrigin(instant: simulation.now, revision: status?.revision ?? 0)
        home = HomeRecord(master.files, simulation)
        simulation.effects.circumstances.value = { [cluster] in
            RaftObjects(cluster)?.circumstances ?? []
        }
        _ = open("")
        control.holdsReconciles = true
    }

    package var simulation: Simulation { cluster.simulation }

    /// Whether a hunt has paused the cluster since the last call. The clock must not catch up on that time.
    package func takeHasHunted() -> Bool { hunter.takeHasHunted() }

    /// Ends the cluster without any output, so that it is freed. Nothing may use the session later.
    package func shutDown() {
        editor.use(nil)
        cluster.shutDown()
    }

    /// All inputs so far.
    package var inputLog: [InputLogEntry] { log.entries }

    /// The inputs to save and hand in. This is `inputLog` without the workspace files that no program has read.
    package var neededInput: [InputLogEntry] { keepingNeeded(log.entries) { $0 } }

    /// Returns the text of `plan`, with `neededInput` as its entries and without digests.
    package func text(under plan: SessionRecording, seal: [[String]]) -> RecordingText {
        var recording = plan
        recording.entries = neededInput
        var text = RecordingText(recording, seal: seal)
        text.knownLines = keepingNeeded(log.lines, RecordingText.line)
        return text
    }

    /// Filters `all` in the same way as `neededInput`. `all` must have one item for each log entry. The closure `item`
    /// builds the replacement for the entry of a workspace file.
    private func keepingNeeded<Item>(_ all: [Item], _ item: (InputLogEntry) -> Item) -> [Item] {
        let places = log.outsidePlaces
        if places.isEmpty { return all }
        var items: [Item] = []
        var next = 0
        for (place, part) in zip(places, home.neededParts(of: places.map { log.entries[$0] })) {
            items += all[next..<place]
            if let part { items.append(item(part)) }
            next = place + 1
        }
        return items + all[next...]
    }

    // MARK: - Terminals

    /// The terminals that have been opened, by name.
    package var openTerminals: [SessionTerminal] {
        terminals.sorted { $0.key < $1.key }.map(\.value)
    }

    /// The terminal called `name`, opened now if it is not open yet.
    package func terminal(_ name: String) -> SessionTerminal {
        if let terminal = terminals[name], !terminal.hasEnded { return terminal }
        note(.open, for: name)
        return open(name)
    }

    /// The terminal called `name` as it is, even if its shell has ended.
    package func existingTerminal(_ name: String) -> SessionTerminal? { terminals[name] }

    private func open(_ name: String) -> SessionTerminal {
        let terminal = SessionTerminal(simulation, name: name, editor: editor)
        terminals[name] = terminal
        onTerminal?(terminal)
        let streams = Process.Streams(
            input: TerminalSource(simulation, terminal), output: TerminalSink(terminal),
            error: TerminalSink(terminal), terminal: terminal, isOutputTerminal: true)
        _ = master.processes.start(
            LoginShell(terminal: terminal, control: control), arguments: ["-bash"],
            environment: MasterHost.environment, workingDirectory: "/root", streams: streams,
            on: master, isSystem: name.isEmpty)
        advance(until: { terminal.isWaiting }, limit: Defaults.interruptLimit)
        return terminal
    }

    // MARK: - What comes in

    /// Feeds an input, such as a typed line or a file, to the session and appends it to the log.
    ///
    /// An editor's result is not fed here. The editor logs it during the command that started it.
    package func feed(_ input: SessionInput, to name: String) {
        switch input {
        case .line(let text): press(.line(text), input, at: name)
        case .endOfFile: press(.endOfFile, input, at: name)
        case .interrupt: press(.interrupt, input, at: name)
        case .suspend:
            let terminal = terminal(name)
            note(input, for: name)
            terminal.suspend()
        case .open: _ = terminal(name)
        case .editor, .editorFile, .download, .answer: break
        case .file(let path, let contents):
            note(input, for: name)
            put(contents, at: path)
        case .outside(let path, let file):
            note(input, for: name)
            home.take(file, at: path, simulation.now)
        case .labFile(let path, let contents):
            note(input, for: name)
            put(contents, at: path)
        case .language(let language):
            note(input, for: name)
            control.language = language
        case .client(let sent):
            note(input, for: name)
            calls.take(sent, entry: isInScript ? nil : newestInputIndex)
        case .courseTypes(let begins):
            note(input, for: name)
            home.noteCourseTypes(begins, nextCommand: simulation.history.nextID)
            downloads.noteCourseTypes(begins)
            programs.noteCourseTypes(begins)
        case .commandFinished:
            note(input, for: name)
            control.failures.look(at: ClusterReader(cluster))
        case .lab, .word, .carried: note(input, for: name)
        }
    }

    private func press(_ key: SessionTerminal.Input, _ input: SessionInput, at name: String) {
        let terminal = terminal(name)
        note(input, for: name)
        terminal.feed(key)
    }

    /// Logs an input, after running all simulation work that is due at the current instant.
    ///
    /// The driver may have paused in the middle of an instant, which a replay could not reproduce.
    private func note(_ input: SessionInput, for name: String) {
        simulation.settle()
        home.willTakeEntry(log.entries.count)
        log.append(input, terminal: name)
        // A proof omits unread workspace files, so logging such a file must have no side effects.
        if case .outside = input { return }
        simulation.noteInput()
        answers.noteInput()
        programs.lookForEdits()
    }

    /// The index of the newest input in `inputLog`. Later entries may hold answers that the cluster requested.
    package var newestInputIndex: Int {
        log.entries.lastIndex { !$0.input.isAskedFor } ?? -1
    }

    /// Writes or removes a file. Failures are ignored, because the learner's machine may supply anything.
    private func put(_ contents: [UInt8]?, at path: String) {
        guard let contents else {
            try? master.files.remove(path)
            return
        }
        if let slash = path.lastIndex(of: "/"), slash > path.startIndex {
            try? master.files.makeDirectory(String(path[..<slash]), withParents: true)
        }
        try? master.files.write(path, contents)
    }

    /// Feeds each recorded entry at its instant, then runs the cluster until `end`.
    ///
    /// `onEntry` is called after each entry. Call this before feeding any other input.
    package func replay(
        _ entries: [InputLogEntry], until end: SimulatedInstant? = nil,
        onEntry: (InputLogEntry) -> Void = { _ in }
    ) {
        upcoming = entries[...]
        expectAnswers()
        while let entry = upcoming.popFirst() {
            simulation.advance(to: entry.instant)
            simulation.settle()
            if entry.input.isAskedFor { continue }
            expectAnswers()
            feed(entry.input, to: entry.terminal)
            onEntry(entry)
        }
        if let end { simulation.advance(to: end) }
        expectAnswers()
    }

    /// In a replay, passes the recorded results that precede the next input to `editor`, `downloads` and `answers`.
    private func expectAnswers() {
        let entries = upcoming.prefix(while: \.input.isAskedFor)
        editor.expect(entries.map(\.input))
        downloads.expect(entries.map(\.input))
        answers.expect(entries)
    }

    /// The next entry of a replay that is not a recorded answer. A hidden script may consume it.
    package var nextInput: InputLogEntry? { upcoming.first { !$0.input.isAnswer } }

    /// Removes ``nextInput`` and the answers before it from the replay.
    func dropNextInput() {
        upcoming = upcoming.drop(while: \.input.isAnswer).dropFirst()
        expectAnswers()
    }

    /// Ends the open calls after a replay, or after the session was set aside. Their clients are gone.
    package func endOutsideCalls() {
        for call in calls.open { feed(.client(ClientInput(call: call, .leave)), to: "") }
    }

    /// Runs the cluster until `isDone`, while processing client inputs. The inputs are either live or replayed. In both
    /// cases, the run stops at the end of the same instant, and takes no input once `isDone` returns true.
    ///
    /// Returns false if Ctrl-C has ended the wait.
    func advanceWithClients(limit: Duration, until isDone: () -> Bool) -> Bool {
        let end = simulation.now.advanced(by: limit)
        isInScript = true
        defer { isInScript = false }
        while !isDone(), simulation.now < end {
            if takeScriptInterrupt() { return false }
            if let entry = nextInput, case .client = entry.input {
                simulation.advance(to: min(entry.instant, end), until: isDone)
                simulation.settle()
                guard !isDone(), simulation.now < end else { break }
                dropNextInput()
                feed(entry.input, to: "")
            } else if let dispatcher {
                dispatcher.bridge.pause(for: Defaults.bridgePoll)
                simulation.advance(
                    to: min(simulation.now.advanced(by: Defaults.bridgePoll), end), until: isDone)
                dispatcher.serve(self) { isDone() || simulation.now >= end }
            } else if mayInterruptScripts {
                let next = simulation.now.advanced(by: Defaults.scriptPoll)
                let recorded = nextInput.flatMap {
                    $0.instant > simulation.now ? $0.instant : nil
                }
                simulation.advance(to: min(next, end, recorded ?? end), until: isDone)
            } else {
                simulation.advance(to: end, until: isDone)
            }
        }
        simulation.settle()
        return true
    }

    /// Advances the clock for a person's typing or thinking time. Does not advance it during a race.
    package func pause(for duration: Duration) {
        advance(until: { false }, limit: control.race.isRunning ? .zero : duration)
    }

    /// Runs the cluster as fast as possible until `isDone`, for at most `limit` of simulated time.
    ///
    /// Returns whether `isDone` came true.
    @discardableResult
    package func advance(until isDone: () -> Bool, limit: Duration) -> Bool {
        // `clock advance` may skip past `limit`. The rest of the command then gets a new limit.
        for _ in 0..<Defaults.skipsInCommand {
            let last = simulation.now.advanced(by: limit)
            simulation.advance(to: last) { [control] in
                isDone() || control.skipsUntil ?? last > last
            }
            guard !isDone(), let end = control.skipsUntil else { break }
            simulation.advance(to: end, until: isDone)
        }
        return isDone()
    }
}
