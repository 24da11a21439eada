package import Cluster
package import Scenes
package import Phrases
package import Races
package import Simulation

/// How fast the clock of a session goes.
package enum Pace: String, Sendable, CaseIterable {
    /// Simulated time passes as fast as possible. Used for tests, pipes and judging.
    case instant
    /// Simulated time follows real time.
    case real
    /// Time stands still between commands, and reconciles wait for `step`.
    case step
}

/// Requests from a session's commands to the loop that drives the session.
package final class SessionControl: Sendable {
    private struct State {
        var pace: Pace
        var terminal = ""
        var clicked: String?
        var skipsUntil: SimulatedInstant?
        var isStepping = false
        var holdsReconciles = false
        var language = Language.english
        var scene: SceneName?
        var insightRefusal: Phrase?
        var whyFoundCause = false
    }

    private let simulation: Simulation
    private let state: Confined<State>
    let failures: FailureMemory
    package let traffic: TrafficBoard
    package let race: Race
    let puzzles: PuzzleTracker

    package init(_ cluster: Cluster, pace: Pace) {
        let simulation = cluster.simulation
        self.simulation = simulation
        race = Race(cluster)
        puzzles = PuzzleTracker(cluster, race: race)
        state = Confined(simulation, State(pace: pace))
        failures = FailureMemory(simulation)
        traffic = TrafficBoard(simulation)
    }

    /// The present moment of the race; nil unless a race is running.
    package var board: Board? { puzzles.game?.board ?? race.board }

    /// How fast the clock goes now: a race stops it, whatever the ``pace`` is.
    package var effectivePace: Pace { race.isRunning ? .step : pace }

    /// The pace that the learner has chosen.
    package var pace: Pace {
        get { state.value.pace }
        set {
            state.value.pace = newValue
            updateGate()
        }
    }

    /// Whether the `step` pace holds back reconciles. False during the boot.
    var holdsReconciles: Bool {
        get { state.value.holdsReconciles }
        set {
            state.value.holdsReconciles = newValue
            updateGate()
        }
    }

    func noteWhyFoundCause() { state.value.whyFoundCause = true }

    /// Returns whether `why` has found a cause since the last call.
    package func takeWhyFoundCause() -> Bool { exchange(&state.value.whyFoundCause, with: false) }

    /// The language of `why` and `draw`. It affects their output, so it is set by an entry in the recording.
    package internal(set) var language: Language {
        get { state.value.language }
        set { state.value.language = newValue }
    }

    /// What plain `draw` shows.
    package var scene: SceneName? {
        get { state.value.scene }
        set { state.value.scene = newValue }
    }

    /// Turns off `why`, `draw`, `traffic` and the page's scenes, which then print `reason`. Nil turns them on again.
    package func refuseInsight(because reason: Phrase?) { state.value.insightRefusal = reason }

    /// The reason that was given to ``refuseInsight(because:)``, in the session's language.
    package var refusalOfInsight: String? { state.value.insightRefusal?.text(in: language) }

    /// Whether `step` is running.
    var isStepping: Bool {
        get { state.value.isStepping }
        set { state.value.isStepping = newValue }
    }

    private func updateGate() {
        simulation.reconciles.setClosed(pace == .step && holdsReconciles, in: simulation)
    }

    /// Runs a typed command. If the command waits for the cluster, held reconciles are released, because `kubectl wait`
    /// would otherwise never end. If any reconcile ran, `terminal` shows a notice.
    func run(at terminal: SessionTerminal, _ command: () async -> Int32) async -> Int32 {
        defer { for generator in traffic.generators { generator.checkSoon() } }
        guard simulation.reconciles.isClosed else { return await command() }
        let opening = Confined<(instant: SimulatedInstant, entry: Int)?>(simulation, nil)
        let opener = simulation.spawn("waiting command") { [self] in
            repeat {
                do { try await simulation.sleep(for: Defaults.waitingCommand) } catch { return }
            } while isStepping
            opening.value = (simulation.now, simulation.history.nextID)
            await simulation.reconciles.whileOpen { await simulation.waitUntilCancelled() }
        }
        let status = await command()
        opener.cancel()
        if let opening = opening.value, pace == .step, race.setup?.freesOthers != true,
            let notice = freeRunNotice(since: opening.instant, firstEntry: opening.entry)
        {
            terminal.show(Array((notice.text(in: language) + "\n").utf8))
        }
        return status
    }

    /// The notice that reconciles have run since `start`; nil if none has.
    private func freeRunNotice(since start: SimulatedInstant, firstEntry: Int) -> Phrase? {
        let hasRun = simulation.history.entries.contains {
            guard case .reconcile = $0.action else { return false }
            return $0.id >= firstEntry
        }
        guard hasRun else { return nil }
        let seconds = Int(start.duration(to: simulation.now).inSeconds.rounded(.up))
        return Phrase(
            "step: the components ran freely for \(seconds) s, because this command waited. kubectl delete does not wait with --wait=false.",
            "step：这条命令一直在等待，所以各组件自行运行了 \(seconds) 秒。给 kubectl delete 加上 --wait=false，它就不会等待。"
        )
    }

    /// The terminal that the learner has gone to with `terminal NAME`.
    package var terminal: String {
        get { state.value.terminal }
        set {
            state.value.terminal = newValue
            state.value.clicked = nil
        }
    }

    /// The terminal that has the keyboard: `terminal`, unless the learner has since clicked another one in a page.
    ///
    /// A click is not recorded, so no verdict may depend on this.
    package var front: String {
        get { state.value.clicked ?? terminal }
        set { state.value.clicked = newValue }
    }

    /// The target time of a running `clock advance`. Until then, the clock runs as fast as possible.
    package var skipsUntil: SimulatedInstant? {
        get { state.value.skipsUntil }
        set { state.value.skipsUntil = newValue }
    }
}
