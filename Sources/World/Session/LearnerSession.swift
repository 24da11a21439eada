import Diagnosis
import Foundation
package import Cluster
import Etcd
package import Machine
import Races
package import Simulation

/// A learner's session on a cluster: one seed, the master host, its terminals.
///
/// A session is its seed and its input: the same lines typed at the same instants of the cluster's
/// time give the same screens.
package final class LearnerSession {
    package let cluster: Cluster
    package let master: SimulatedMachine
    package let control: SessionControl
    package let editor: SessionEditor
    package let downloads: SessionDownloads
    /// What the learner's computer has answered, live or in a replay.
    package let answers: RecordedAnswers
    /// The learner's own controllers.
    package let programs: LearnerPrograms
    /// Where the cluster stood when the learner sat down.
    package let origin: SessionOrigin
    /// What programs did in the master's home.
    package let home: HomeRecord
    /// Called for each new terminal before its shell starts.
    package var onTerminal: ((SessionTerminal) -> Void)?
    /// Called before each hidden script.
    package var onHiddenScript: (() -> Void)?
    /// What clients outside do in the cluster.
    package let calls: OutsideCalls
    /// Set while they come in live.
    weak var dispatcher: ClientDispatcher?
    /// What a replay has still to give.
    var upcoming: ArraySlice<InputLogEntry> = []
    /// Whether Ctrl-C ends hidden scripts. It does in a course's lab, whose scripts may never end.
    package var mayInterruptScripts = false
    /// Says whether Ctrl-C was pressed since the last call; nil where there is no keyboard.
    package var takeInterrupt: (() -> Bool)? { didSet { hunter.use(takeInterrupt) } }
    /// Runs a test on a copy of the cluster. Without it, the test runs in a forked process, or else on
    /// this session's own cluster. `isPeeking` says that a replay will not ask.
    package var runTest: ((_ test: StateCondition, _ isPeeking: Bool) -> ConditionOutcome?)?
    /// Says whether the open lab's solutions must not be shown now; nil in a replay.
    package var withholdsSolutions: (() -> Bool)?
    let hunter: Hunter
    private var isInScript = false
    let log: SessionLog
    private var terminals: [String: SessionTerminal] = [:]

    /// What a session is made from.
    package struct Configuration: Sendable {
        /// The world that the cluster is to live in; nothing in it yet.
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
                weather: calls.weather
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

    /// Returns whether a hunt has stopped the cluster since the last call. That real time is no lag.
    package func takeHasHunted() -> Bool { hunter.takeHasHunted() }

    /// Ends the cluster without any output, so that it is freed. Nothing may use the session later.
    package func shutDown() {
        editor.use(nil)
        cluster.shutDown()
    }

    /// Everything that has come in so far.
    package var inputLog: [InputLogEntry] { log.entries }

    /// The same without the workspace's files that no program has read: what is saved and handed in.
    package var neededInput: [InputLogEntry] { keepingNeeded(log.entries) { $0 } }

    /// The text of `plan` with the `neededInput` as its entries, without digests.
    package func text(under plan: SessionRecording, seal: [[String]]) -> RecordingText {
        var recording = plan
        recording.entries = neededInput
        var text = RecordingText(recording, seal: seal)
        text.knownLines = keepingNeeded(log.lines, RecordingText.line)
        return text
    }

    /// Takes one item for each entry of the log, and removes or replaces the items of the
    /// workspace's files. `item` makes the item of such a file's entry.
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

    /// Takes what comes in from outside: a line that is typed, a file. Notes it in the log.
    ///
    /// What an editor leaves is noted by the editor itself, inside the command that started it.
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
        case .lab(let lab):
            note(input, for: name)
            programs.noteLab(lab)
        case .word, .carried: note(input, for: name)
        }
    }

    private func press(_ key: SessionTerminal.Input, _ input: SessionInput, at name: String) {
        let terminal = terminal(name)
        note(input, for: name)
        terminal.feed(key)
    }

    /// Notes what comes in now, once everything that is due now has been done.
    ///
    /// The driver may have stopped in the middle of an instant; a replay must not.
    private func note(_ input: SessionInput, for name: String) {
        simulation.settle()
        home.willTakeEntry(log.entries.count)
        log.append(input, terminal: name)
        // A proof leaves out the workspace's unread files, so their entries must cause nothing.
        if case .outside = input { return }
        simulation.noteInput()
        answers.noteInput()
        programs.lookForEdits()
    }

    /// The position of the newest input in `inputLog`. Entries that the cluster has asked for may follow it.
    package var newestInputIndex: Int {
        log.entries.lastIndex { !$0.input.isAskedFor } ?? -1
    }

    /// Ignores files that cannot be written: the learner's machine may supply anything.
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

    /// Gives what was recorded, each entry at its instant; then lets the cluster go on until `end`.
    ///
    /// `onEntry` sees each entry after it was taken. Order: before anything else comes in.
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

    /// Hands the editor, the downloads and the answers what they will be asked for before the next input of a replay.
    private func expectAnswers() {
        let entries = upcoming.prefix(while: \.input.isAskedFor)
        editor.expect(entries.map(\.input))
        downloads.expect(entries.map(\.input))
        answers.expect(entries)
    }

    /// The next entry of a replay that is no recorded answer. A hidden script may have to take it.
    package var nextInput: InputLogEntry? { upcoming.first { !$0.input.isAnswer } }

    /// Removes ``nextInput`` and the answers before it from the replay.
    func dropNextInput() {
        upcoming = upcoming.drop(while: \.input.isAnswer).dropFirst()
        expectAnswers()
    }

    /// Ends the calls whose clients are gone: those of a replay, or of a session that was set aside.
    package func endOutsideCalls() {
        for call in calls.open { feed(.client(ClientInput(call: call, .leave)), to: "") }
    }

    /// Lets the cluster go on until `isDone`, and takes client inputs meanwhile: live ones at the wall's pace, or a
    /// replay's. Both stop at the end of the same instant, and take no input once `isDone`.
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
                usleep(UInt32(Defaults.bridgePoll.nanoseconds / 1000))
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

    /// Lets the time pass that a person needs to type or to think. A race stops that time.
    package func pause(for duration: Duration) {
        advance(until: { false }, limit: control.race.isRunning ? .zero : duration)
    }

    /// Lets the cluster go on, as fast as it can, until `isDone`, at most for `limit` of its time.
    ///
    /// Returns whether `isDone` came true.
    @discardableResult
    package func advance(until isDone: () -> Bool, limit: Duration) -> Bool {
        // `clock advance` may go further than a command may run, and what follows it gets time again.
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
