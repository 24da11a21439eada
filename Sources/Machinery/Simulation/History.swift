/// What caused what in a cluster: typed commands, writes to objects, and reconciles.
///
/// ```
///   command ──▶ write ──(watch event)──▶ reconcile ──▶ write ──(watch event)──▶ reconcile ...
/// ```
/// Each entry names its `Cause`. A task carries the cause in `Cause.current` through its requests;
/// a watch event carries it as the object's resourceVersion; a work queue keeps it with each key.
/// Only the latest `Defaults.historyEntries` entries are kept.
///
/// Upstream records no causes; its Events and logs show some of the steps.
package final class History: Sendable {
    private struct State {
        var entries: [Entry] = []
        /// The id of `entries[0]`.
        var firstID = 0
        var isRecording = true
    }

    private let state: Confined<State>

    init(executor: SimulationExecutor) { state = Confined(executor, State()) }

    /// The entries that are kept, oldest first.
    package var entries: [Entry] { state.value.entries }

    /// The id that the next entry gets.
    package var nextID: Int { state.value.firstID + state.value.entries.count }

    /// Whether entries are added. `make bench` turns recording off to measure its cost.
    package var isRecording: Bool {
        get { state.value.isRecording }
        set { state.value.isRecording = newValue }
    }

    /// The entry `id`; nil if it is no longer kept.
    package subscript(id: Int) -> Entry? { index(of: id).map { state.value.entries[$0] } }

    /// Adds a finding to the current task's reconcile, such as `wants 3 pods, has 2`.
    package func found(_ text: @autoclosure () -> String) {
        amend {
            if $0.findings.count < Defaults.findingsPerReconcile { $0.findings.append(text()) }
        }
    }

    /// Adds a report. Its lines are costly to build, so they are built only when they are read.
    package func attach(_ report: any Report) {
        amend { $0.report = report }
    }

    /// Records what the current task's reconcile waits for: `2 pods to become ready`.
    package func waits(for text: @autoclosure () -> String) {
        amend { if $0.awaited == nil { $0.awaited = text() } }
    }

    func append(_ action: Action, because cause: Cause?, at instant: SimulatedInstant) -> Int {
        if state.value.entries.count >= Defaults.historyEntries {
            state.value.entries.removeFirst(Defaults.historyEntries / 4)
            state.value.firstID += Defaults.historyEntries / 4
        }
        let id = nextID
        state.value.entries.append(Entry(id: id, instant: instant, cause: cause, action: action))
        return id
    }

    private func index(of id: Int) -> Int? {
        (state.value.firstID..<nextID).contains(id) ? id - state.value.firstID : nil
    }

    private func amend(_ change: (inout Reconcile) -> Void) {
        guard case .reconcile(let id)? = Cause.current, let index = index(of: id),
            case .reconcile(var reconcile) = state.value.entries[index].action
        else { return }
        // Drop the entry's reference to the lines, so that they can be changed without a copy.
        state.value.entries[index].action = .command("")
        change(&reconcile)
        state.value.entries[index].action = .reconcile(reconcile)
    }
}

extension Simulation {
    /// Runs `body` as the command `line`, typed on `place`. The command is recorded as the cause of all writes that
    /// `body` and its tasks make.
    package func command<Result>(
        _ line: String, on place: RunPlace = RunPlace(hostname: ""), at terminal: String = "",
        _ body: () async -> Result
    ) async -> Result {
        let id = history.append(.command(line), because: nil, at: now)
        let work = TypedWork(command: id, on: place, at: terminal, log: effects, trail: trail)
        return await TypedWork.$current.withValue(work) {
            await Cause.$current.withValue(.command(id)) { await body() }
        }
    }

    /// Runs `body` as one reconcile of `subject` by `component`, once the gate admits it.
    package func reconcile<Result>(
        _ subject: History.Subject, by component: String, because cause: Cause?,
        _ body: () async -> Result
    ) async -> Result {
        let isStep = await reconciles.enter()
        defer { if isStep { reconciles.leave() } }
        guard history.isRecording else { return await body() }
        let reconcile = History.Reconcile(component: component, subject: subject)
        let id = history.append(.reconcile(reconcile), because: cause, at: now)
        return await Cause.$current.withValue(.reconcile(id)) { await body() }
    }

    /// Runs until an object other than an Event is written, or until `limit` has passed.
    package func advanceToNextWrite(within limit: Duration) {
        var next = history.nextID
        var isWritten = false
        advance(to: now.advanced(by: limit)) {
            for id in exchange(&next, with: history.nextID)..<history.nextID {
                if case .write(let write)? = history[id]?.action, write.subject.kind != "Event" {
                    isWritten = true
                }
            }
            return isWritten
        }
        settle()
    }

    /// Records a write that the current task has caused. Renewals are left out.
    package func record(_ write: @autoclosure () -> History.Write) {
        guard history.isRecording, Routine.pass?.repeatedWrite != .commit else { return }
        let id = history.append(.write(write()), because: Cause.current, at: now)
        TypedWork.current?.add(.change(.object(write: id)))
    }
}
