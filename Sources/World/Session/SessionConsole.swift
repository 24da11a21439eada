import API
import Cluster
import Encoding
import Phrases
import Races
package import Simulation
package import Transcript

/// A session as a console. Each command runs at the `instant` pace, up to the limits of `CommandLimit`.
package final class SessionConsole: Console {
    package let session: LearnerSession
    private let limit: Duration
    private let steps: Int
    private let output: Int
    private let isPeeking: Bool
    /// See `ConditionChecker.mark`.
    private var mark: Int?
    /// Precomputed outcomes, which `holds` returns without checking the cluster.
    package var knownOutcomes: [StateCondition: ConditionOutcome] = [:]
    /// Called between two steps of the cluster while a command runs.
    package var onStep: () -> Void = {}

    /// `isPeeking` says whether states are checked as a `Peek`.
    package init(
        _ session: LearnerSession, commandLimit: Duration = Defaults.commandLimit,
        commandSteps: Int = Defaults.commandSteps,
        commandOutputBytes: Int = Defaults.commandOutputBytes, isPeeking: Bool = false
    ) {
        self.session = session
        self.isPeeking = isPeeking
        limit = commandLimit
        steps = commandSteps
        output = commandOutputBytes
    }

    package func run(_ command: ConsoleCommand) -> ConsoleResult {
        let terminal = session.terminal(command.terminal)
        pause(for: command.pause, at: command.terminal)
        _ = terminal.takeOutput()
        if let text = command.editorText { terminal.prepareEditor(text) }
        let start = session.simulation.now
        var reached: CommandLimit?
        for line in command.input {
            session.feed(.line(line), to: command.terminal)
            if let count = command.linesBeforeInterrupt {
                interrupt(terminal, after: count)
            } else {
                reached = waitForPrompt(terminal) ?? reached
            }
        }
        terminal.prepareEditor(nil)
        let prompt = terminal.prompt ?? ""
        let (output, record) = terminal.takeOutputAndRecord()
        var lines = Self.lines(output)
        // Transcripts refer to the lab's namespace as `default`.
        if let own = session.cluster.real?.cluster.namespace {
            lines = lines.map { $0.replacing(own, with: "default") }
        }
        return ConsoleResult(
            output: lines,
            exitCode: prompt.contains("@") || terminal.hasEnded ? Int(terminal.lastStatus) : nil,
            prompt: prompt, limit: reached, start: start, record: record)
    }

    /// Lets `duration` of the cluster's time pass, unless a race has stopped the clock.
    /// Returns the limit that a job at the terminal has reached, if any.
    @discardableResult
    package func pause(for duration: Duration, at name: String) -> CommandLimit? {
        let limit = session.control.race.isRunning ? .zero : duration
        return advance(until: { false }, session.terminal(name), limit: limit)
    }

    /// Presses Ctrl-C after `count` lines of output, as the learner did, or after `Defaults.watchLimit`.
    package func interrupt(_ terminal: SessionTerminal, after count: Int) {
        let isDone = { terminal.isWaiting || terminal.hasEnded }
        var size = 0
        var lines = 0
        _ = advance(
            until: {
                if terminal.outputSize != size {
                    size = terminal.outputSize
                    lines = terminal.outputLines
                }
                return isDone() || lines >= max(count, 1)
            }, terminal, limit: Defaults.watchLimit)
        if isDone() { return }
        session.feed(.interrupt, to: terminal.name)
        _ = advance(until: isDone, terminal, limit: Defaults.interruptLimit)
    }

    /// Waits for the command to end. Returns the limit that interrupted the command; nil if there was none.
    package func waitForPrompt(_ terminal: SessionTerminal) -> CommandLimit? {
        let isDone = { terminal.isWaiting || terminal.hasEnded }
        let reached = advance(until: isDone, terminal, limit: limit)
        if isDone() { return nil }
        session.feed(.interrupt, to: terminal.name)
        if reached == .output { _ = terminal.takeOutput() }
        _ = advance(until: isDone, terminal, limit: Defaults.interruptLimit)
        return reached ?? .time
    }

    /// Runs the cluster until `isDone` or `limit`. Stops early at the limit for work or for output.
    private func advance(
        until isDone: () -> Bool, _ terminal: SessionTerminal, limit: Duration
    ) -> CommandLimit? {
        var steps = 0
        let work = session.simulation.workTime + Defaults.commandWork
        var reached: CommandLimit?
        session.advance(
            until: {
                if reached != nil || isDone() { return true }
                onStep()
                // The steps of a long `clock advance` do not count as the command's work.
                if session.control.skipsUntil == nil { steps += 1 }
                if steps > self.steps || session.simulation.workTime > work { reached = .work }
                if terminal.outputSize > output { reached = .output }
                return reached != nil
            }, limit: limit)
        return reached
    }

    package func prompt(of terminal: String) -> String { session.terminal(terminal).prompt ?? "" }

    package func leaveShell(of name: String) {
        let terminal = session.terminal(name)
        session.feed(.endOfFile, to: name)
        _ = waitForPrompt(terminal)
        _ = terminal.takeOutput()
    }

    /// The lines that a screen shows for these bytes, without colours, including an unfinished last line.
    package static func lines(_ bytes: [UInt8]) -> [String] {
        var lines = String(decoding: bytes, as: UTF8.self).withoutTerminalCodes.parts(between: "\n")
        if lines.last?.isEmpty == true { lines.removeLast() }
        return lines
    }

    // MARK: - The state of the cluster

    package func holds(_ condition: StateCondition) -> ConditionOutcome {
        knownOutcomes[condition] ?? wait(until: condition, within: .zero)
    }

    package func runHidden(_ script: String) -> String? {
        HiddenScript(text: script).run(in: session)
    }

    package func runHiddenWithClients(_ script: String) -> String? {
        HiddenScript(text: script, letsClientsIn: true).run(in: session)
    }

    package func open(_ page: PageScripts) -> PageScripts.Outcome { session.open(page) }

    package func run(checker: HostScript) -> HostScript.Outcome? { session.run(checker: checker) }

    package func hunt(_ source: String) -> HuntVerdict { session.hunter.hunt(source) }

    package func value(of reference: FieldReference) -> String? {
        let checker = ConditionChecker(
            cluster: session.cluster, machine: session.master, traffic: session.control.traffic,
            mark: mark)
        let peek: Peek = isPeeking ? .unrecorded : .recorded
        let value = try? session.simulation.run(limit: Defaults.commandLimit) {
            await Peek.$current.withValue(peek) { await checker.value(of: reference) }
        }
        return value ?? nil
    }

    package func write(withID id: Int) -> History.Write? { session.simulation.history[id]?.write }

    package func before(write id: Int) -> (any ClusterView)? {
        guard write(withID: id) != nil else { return nil }
        let earlier = SessionConsole(session, isPeeking: isPeeking)
        earlier.mark = id
        return earlier
    }

    package func cachedValues(of reference: FieldReference) -> [String]? {
        guard let object = cachedObject(of: reference),
            let path = try? JSONPath(parsing: "{\(reference.path)}")
        else { return nil }
        return (try? path.find(in: object))?.joined().map(JSONPath.text)
    }

    private func cachedObject(of reference: FieldReference) -> Value? {
        let cluster = session.cluster
        if reference.kind == RaftObjects.kind {
            return RaftObjects(cluster)?.object(named: reference.name)
        }
        if reference.kind == TrafficBoard.kind {
            return session.control.traffic.object(named: reference.name, in: reference.namespace)
        }
        if cluster.real != nil {
            let checker = ConditionChecker(
                cluster: cluster, machine: session.master, traffic: session.control.traffic)
            return
                (try? session.simulation.run(limit: Defaults.commandLimit) {
                    await Peek.$current.withValue(.unrecorded) {
                        await checker.object(of: reference)
                    }
                }) ?? nil
        }
        guard let resource = ResourceCatalog.shared.resource(called: reference.kind),
            cluster.apiServer != nil
        else { return nil }
        let namespace = resource.isNamespaced ? reference.namespace : ""
        return reference.name == "*"
            ? ["items": .array(cluster.cachedObjects(resource, namespace: namespace))]
            : cluster.cachedObject(resource, namespace: namespace, name: reference.name)
    }

    package func wait(
        until condition: StateCondition, within limit: Duration
    ) -> ConditionOutcome {
        guard condition.isTest else { return wait(until: condition, within: limit, poll: nil) }
        return session.runTest?(condition, isPeeking) ?? session.runInFork(test: condition)
            ?? session.runHere(test: condition)
    }

    /// - Parameter poll: The time between two checks in a test; nil outside a test.
    func wait(until condition: StateCondition, within limit: Duration, poll: Duration?)
        -> ConditionOutcome
    {
        if case .puzzle(let goal, let source) = condition.test {
            return session.control.puzzles.outcome(of: goal, in: source, named: condition.name)
        }
        let peek: Peek? = isPeeking ? .unrecorded : condition.isIndependent ? .recorded : nil
        let checker = ConditionChecker(
            cluster: session.cluster, machine: session.master, traffic: session.control.traffic,
            mark: mark, isInTest: poll != nil)
        let simulation = session.simulation
        let end = simulation.now.advanced(by: limit)
        do {
            return try simulation.run(limit: limit + Defaults.commandLimit) {
                while true {
                    let outcome = await Peek.$current.withValue(peek) {
                        await checker.check(condition)
                    }
                    if outcome == .holds || simulation.now >= end { return outcome }
                    try await simulation.sleep(for: poll ?? Defaults.conditionPoll)
                }
            }
        } catch { return .differs("\(error)") }
    }
}
