import Editors
package import LabPrompt
package import Labs
import PageData
import Practice
package import Scenes
import Session
import Simulation
import Tutor
import Userland

/// A lab session that a person uses interactively. `handle` takes an event, and returns the output to show.
///
/// ```
///  terminal ─┐  key, line, click, tick   ┌────────────────────┐  type, finished   ┌────────────┐
///            ├──────────────────────────▶│ InteractiveSession │──────────────────▶│ LabSession │
///      page ─┘◀──────────────────────────│  InteractiveHost   │◀──────────────────│            │
///              output, lesson, scene     └────────────────────┘  show, ask, edit  └────────────┘
/// ```
/// A frontend looks at `expectation`, waits at most `timeUntilTick` for such input, and passes the
/// input or a tick to `handle`.
///
/// **Invariants**
/// 1. `handle` never waits for the person. A question, an editor and the pager stay open between calls.
/// 2. One call runs the cluster for at most `LagWatch.slice` of real time. Work that cannot be
///    divided, such as a replay, `skip` or a hunt, takes longer and calls the `Frontend` meanwhile.
/// 3. A terminal gets the next line only after its last command has been judged.
package final class InteractiveSession {
    /// The options of the command that starts the session.
    package struct Settings {
        /// The lab to open at the start.
        package var lab: Lab?
        /// Whether to show the open step's task at the start.
        package var showsTask = false
        /// The words that Tab offers after `lab`.
        package var labs: [String] = []
        package var history: HistoryFile?
        /// Whether a page shows the lesson and the scene beside a terminal. A seat always has a page.
        package var hasPage = false
        /// Whether the session runs in `kubarium web`, where there is no class server to receive hand-ins.
        package var isAlone = false
        /// Whether a demonstration has lent its cluster to the presenter. `resume`, or Ctrl-D at a
        /// shell's prompt, then ends the session but not the shell.
        package var isLent = false
        /// The scene that the page shows while the cluster is lent.
        package var sceneOfDetour: SceneName?

        package init() {}
    }

    /// The state that `undo` keeps when the session continues in an earlier copy of the process.
    package struct StateKeptAcrossUndo: Codable {
        let history: [String]
        /// The lines that followed `undo` in the same paste.
        let pasted: [String]
    }

    let labSession: LabSession
    let host: InteractiveHost
    let settings: Settings
    let page: PageFeed?
    let clock: () -> ContinuousClock.Instant
    var pacer: Pacer

    /// The terminal that receives the keyboard input.
    var front: SessionTerminal
    /// The command that is running in `front`.
    var command: RunningCommand?
    /// The inputs that wait for the next prompt, by the terminal's name.
    var waitingInputs: [String: [WaitingInput]] = [:]
    /// The page's requests, which wait while a question, an editor or the pager is open.
    var waitingRequests: [PageRequest] = []
    /// How many lines and keys from the page have been accepted, by the terminal's name. The page
    /// uses the count to detect a new prompt, and to find the keys that an editor has not consumed.
    var acceptedInputs: [String: Int] = [:]
    /// Why the last input was held back; nil if it was not held back.
    var lastCaution: Caution?
    var exitCode: Int32?
    /// The lines that the arrow keys and Ctrl-R find, oldest first.
    package internal(set) var history: [String]

    /// Whether the page must be updated at once, because a request or a command has changed the session.
    var needsUrgentPublish = false
    /// Whether a command has been entered or judged since the last prompt was published.
    var isPromptDue = true
    /// Whether the cluster has pending work that can run without waiting for real time.
    var wantsImmediateTick = false
    /// Whether the learner has been told that the clock has paused for lack of input.
    var hasSaidRest = false
    private var hasStarted = false
    /// The `LabSession.generation` to which `front` belongs.
    private var generation: Int
    private var lastAnnouncement: ContinuousClock.Instant

    var session: LearnerSession { labSession.session }
    var texts: Texts { labSession.texts }

    /// - Parameters:
    ///   - host: The host of `labSession`.
    ///   - clock: Returns the real time.
    package init(
        _ labSession: LabSession, host: InteractiveHost, settings: Settings,
        clock: @escaping () -> ContinuousClock.Instant = { .now }
    ) {
        self.labSession = labSession
        self.host = host
        self.settings = settings
        self.clock = clock
        page =
            host.isSeat || settings.hasPage
            ? PageFeed(isSeat: host.isSeat, isAlone: settings.isAlone, clock: clock) {
                [unowned host] in host.post($0)
            } : nil
        page?.sceneOfDetour = settings.sceneOfDetour
        pacer = Pacer(from: labSession.session.simulation.now, wallClock: clock)
        front = labSession.session.terminal(labSession.session.control.front)
        generation = labSession.generation
        history = settings.history?.load() ?? []
        lastAnnouncement = clock()
        host.attach(labSession, page: page)
    }

    // MARK: - For the frontend

    /// Applies `event`, lets the cluster catch up with real time, and returns what to show.
    package func handle(_ event: Event) -> [Output] {
        host.collectOutput {
            apply(event)
            if hasStarted, exitCode == nil { work() }
        }
    }

    /// The input that the active terminal expects.
    package var expectation: Expectation { exitCode.map { .ended($0) } ?? expectation(at: front) }

    /// The real time after which the frontend must send a tick, if no other event comes.
    package var timeUntilTick: Duration {
        if host.stopsCluster { return Defaults.idleTick }
        if !hasStarted || wantsImmediateTick || hasInputToType { return .zero }
        if labSession.hasClientBridge { return Session.Defaults.bridgePoll }
        return command == nil || pacer.isResting ? Defaults.idleTick : Defaults.commandTick
    }

    /// Whether Kubarium has asked a question, so that the next line is the answer.
    package var isAsking: Bool { host.question != nil }

    package var stateKeptAcrossUndo: StateKeptAcrossUndo {
        let pasted = waitingInputs[front.name, default: []].compactMap {
            if case .line(let line) = $0.input { line } else { nil }
        }
        return StateKeptAcrossUndo(history: history, pasted: pasted)
    }

    /// Returns the completions of the word at `cursor`, which is a byte offset into `line`. Changes nothing.
    package func complete(_ line: String, cursor: Int, at name: String? = nil) -> Completion {
        guard !isAsking, let terminal = session.existingTerminal(name ?? front.name),
            let context = SessionCompletion(session, terminal: terminal, labs: settings.labs)
        else { return Completion(start: cursor, candidates: []) }
        return Completer(context).complete(line, cursor: cursor)
    }

    func expectation(at terminal: SessionTerminal) -> Expectation {
        if terminal === front, let expectation = host.expectation { return expectation }
        guard terminal.isWaiting, waitingInputs[terminal.name, default: []].isEmpty else {
            return .commandRunning(
                skipsWait: terminal === front && command?.offer.takesEnter == true)
        }
        return .line(prompt: terminal.prompt ?? "", isSecret: !terminal.isEchoOn)
    }

    // MARK: - One event

    private func apply(_ event: Event) {
        switch event {
        case .input(let input): enter(input, at: front.name, needsEcho: false)
        case .keys(let keys): press(keys)
        case .typedAhead(let isEmptyLine): noteTypedAhead(isEmptyLine: isEmptyLine)
        case .resize(let size): host.resize(size)
        case .page(let message): PageRequest(message).map(receive)
        case .edited(let result):
            host.finishOwnEditor(result)
            command?.hasNewInput = true
        case .resumed(let rewind, let memory):
            history = memory.history
            waitingInputs = [front.name: memory.pasted.map { WaitingInput(input: .line($0)) }]
            labSession.complete(rewind)
            resetForNewCluster()
        case .closed:
            host.closeFullScreen()
            exitCode = 0
        case .tick: if !hasStarted { start() }
        }
    }

    private func start() {
        hasStarted = true
        if let seat = page?.seat {
            labSession.takeSeat(seat, opening: settings.lab)
        } else if let lab = settings.lab {
            host.show(.own(labSession.open(lab)))
        }
        if settings.showsTask { labSession.showTask() }
        resetForNewCluster()
    }

    /// Does all pending work. Each part of the work may open a question, an editor or the pager.
    private func work() {
        resetIfClusterReplaced()
        while !host.hasModalOpen, !waitingRequests.isEmpty {
            serve(waitingRequests.removeFirst())
            resetIfClusterReplaced()
        }
        if !host.stopsCluster { serveClients() }
        if !host.hasModalOpen { typeWaitingInputs() }
        if !host.stopsCluster { runCluster() }
        if !host.hasModalOpen { finishCommands() }
        if !host.hasModalOpen { announce() }
        publish()
    }

    /// Forgets the old terminals if `undo`, `reset` or another lab has replaced the cluster.
    func resetIfClusterReplaced() {
        if generation != labSession.generation { resetForNewCluster() }
    }

    private func resetForNewCluster() {
        generation = labSession.generation
        endCommand()
        moveKeyboardToFront()
        isPromptDue = true
        page?.startOver()
        for (terminal, line) in host.isSeat ? labSession.notesOnRunningCommands : [] {
            host.show(.own(line), at: terminal)
        }
        startClock()
    }

    /// Judges each command that has finished, and switches the active terminal if necessary.
    private func finishCommands() {
        if host.isSeat { finishSideCommands() }
        guard !host.hasModalOpen, front.isWaiting || front.hasEnded else { return }
        endCommand()
        if host.showPagedOutput(mayOpenPager: true) { return }
        if labSession.isDue(at: front) { isPromptDue = true }
        labSession.finished(at: front.name)
        guard generation == labSession.generation else { return resetForNewCluster() }
        if front.hasEnded {
            if front.name.isEmpty { return exitCode = front.lastStatus }
            if session.control.front == front.name { session.control.front = "" }
        }
        // `terminal NAME` has just been typed, or this terminal's shell has ended.
        if front.name != session.control.front { moveKeyboardToFront() }
    }

    /// Moves the keyboard focus and any remaining pasted lines to the terminal that `session.control.front` names.
    private func moveKeyboardToFront() {
        host.updatePanes()
        let pasted = waitingInputs.removeValue(forKey: front.name) ?? []
        front = session.terminal(session.control.front)
        waitingInputs[front.name, default: []] += pasted
    }

    /// Reports any finished step, ended exam or lost connection. This happens once a second while no command runs.
    private func announce() {
        guard front.isWaiting, followsWall || labSession.hasClientBridge,
            lastAnnouncement.duration(to: clock()) > .seconds(1)
        else { return }
        lastAnnouncement = clock()
        defer { resetIfClusterReplaced() }
        if labSession.isExamOverdue { return labSession.closeExam() }
        if let warning = labSession.takeExamWarning() { labSession.say(warning) }
        if page != nil { labSession.reviewGoals() }
        if let news = labSession.takeOutsideNews() { labSession.say(news) }
        if labSession.hasUnjudgedRequests || labSession.isStateCheckDue { labSession.judgeState() }
    }
}
