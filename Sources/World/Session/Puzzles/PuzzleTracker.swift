import Cluster
import Phrases
import Races
import Simulation

/// The puzzles of a session: the current game, the order to replay, and the goals reached.
final class PuzzleTracker: Sendable {
    /// A puzzle, and the location of its file.
    struct Entry {
        var puzzle: Puzzle
        /// The file's name as typed; nil for a puzzle that `check` has played.
        var file: String?
        var folder = "/root"
        /// Whether the program fails at the end of the order that `check` found.
        var endsInFailureOfProgram = false
    }

    /// One order, from the puzzle's start until now.
    private struct Attempt {
        let entry: Entry
        let game: PuzzleGame
        var leftovers: Leftovers
        /// Whether the attempt is running. False until the opening has finished, and after the race has ended.
        var isOn = false
        /// Whether the learner has changed the cluster with a command that the puzzle does not offer.
        var hasForeignCommand = false
        /// Whether the learner has let time pass in a way that the puzzle does not list.
        var hasExtraTime = false
    }

    private struct State {
        var attempt: Attempt?
        /// The latest order that has broken a rule, at the prompt or in `check`.
        var breaking: (entry: Entry, order: [Puzzle.Choice])?
        /// The goals that the learner has reached, by the text of the puzzle.
        var reached: [String: Set<PuzzleGoal>] = [:]
        /// The id of the first `History` entry after the last choice.
        var historyMark = 0
    }

    private let cluster: Cluster
    private let race: Race
    private let state: Confined<State>

    init(_ cluster: Cluster, race: Race) {
        self.cluster = cluster
        self.race = race
        state = Confined(cluster.simulation, State())
    }

    /// The current game; nil in a race without a puzzle.
    var game: PuzzleGame? { state.value.attempt.flatMap { $0.isOn ? $0.game : nil } }

    // MARK: - Beginning and ending

    /// Removes what the last order has created, ends the race, and begins `entry`.
    func begin(_ entry: Entry, isSafe: Bool, shell: PuzzleShell) async throws(PuzzleError)
        -> PuzzleGame
    {
        guard !isSafe || entry.puzzle.hasSafeguards else {
            throw PuzzleError(
                Phrase(
                    "this puzzle removes no safeguard; leave out --safe",
                    "这道谜题没有去掉任何保护措施；请不要加 --safe"))
        }
        leave()
        let game = PuzzleGame(
            entry.puzzle, isSafe: isSafe, race: race, cluster: cluster, shell: shell.run)
        let last = state.value.attempt
        // The actors are still paused, so they do not recreate the deleted objects.
        await TypedWork.$current.withValue(nil) { await last?.leftovers.remove() }
        await race.end()
        if last?.entry.puzzle.source != entry.puzzle.source { try await last?.game.cleanUp() }
        try await game.cleanUp()
        if state.value.breaking?.entry.puzzle.source != entry.puzzle.source {
            state.value.breaking = nil
        }
        state.value.attempt = Attempt(entry: entry, game: game, leftovers: Leftovers(on: cluster))
        defer { noteProgress() }
        try await game.begin()
        try game.judge()
        // Throw only for a puzzle file. In `check`, a program may break a rule this early, and the replay shows that.
        if let breach = game.breach, entry.file != nil {
            await race.end()
            throw PuzzleError(PuzzleText.brokenAtStart(breach))
        }
        state.value.attempt?.isOn = true
        return game
    }

    /// Ends the current attempt. Call it when the race ends, or another race begins.
    func leave() {
        guard game != nil else { return }
        noteProgress()
        state.value.attempt?.isOn = false
    }

    private func noteProgress() {
        state.value.attempt?.leftovers.extendToNow()
        state.value.historyMark = cluster.simulation.history.nextID
    }

    // MARK: - Choices

    /// Checks the rules after a choice. Returns a verdict if a rule is broken, or if no further choice is possible.
    func verdictOfChoice() throws(PuzzleError) -> [Phrase] {
        noteProgress()
        guard let attempt = state.value.attempt, let game, game.breach == nil else { return [] }
        try game.judge()
        guard let breach = game.breach else {
            guard let file = attempt.entry.file, !game.isSafe, !game.offersAnyChoice else {
                return []
            }
            return [PuzzleText.deadEnd(file)]
        }
        if attempt.hasForeignCommand { return [PuzzleText.notOffered(attempt.entry.file)] }
        if game.isSafe { return [PuzzleText.brokenDespiteSafeguard(breach)] }
        state.value.breaking = (attempt.entry, game.order)
        guard attempt.entry.file != nil else { return [PuzzleText.brokenByProgram(breach)] }
        state.value.reached[game.puzzle.source, default: []].insert(.isBroken)
        return [PuzzleText.broken(breach, in: game, comparesWithPar: !attempt.hasExtraTime)]
    }

    /// Adds a typed command to the order if it has changed the cluster. Returns the lines to print.
    func noteTyped(_ line: String, status: Int32) async -> [Phrase] {
        do { return try await addChoice(typedAs: line, status: status) } catch {
            return [error.text]
        }
    }

    private func addChoice(typedAs line: String, status: Int32) async throws(PuzzleError)
        -> [Phrase]
    {
        guard let attempt = state.value.attempt, let game else { return [] }
        let words = line.split(separator: " ").map(String.init)
        // `step` adds its own choices.
        if words.first == "step" { return [] }
        let isWait = words.starts(with: ["clock", "advance"]) || words.first == "sleep"
        let own = game.puzzle.command(typedAs: line)
        let isChange = own != nil || isWait || Self.faultWords.contains(words.first ?? "")
        guard hasTypedCommandWritten || isChange && status == 0 else { return [] }
        let isOffered = own.map { game.offers(.command($0)) } ?? false
        await game.add(command: own ?? line)
        if !isOffered, isWait { state.value.attempt?.hasExtraTime = true }
        guard !isOffered, !isWait, game.breach == nil else { return try verdictOfChoice() }
        state.value.attempt?.hasForeignCommand = true
        _ = try verdictOfChoice()
        return attempt.entry.file == nil ? [] : [PuzzleText.notOffered(attempt.entry.file)]
    }

    /// The commands that change the cluster without writing an object.
    static let faultWords: Set = [
        "crash", "disturb", "heal", "partition", "power", "restart",
    ]

    private var hasTypedCommandWritten: Bool {
        guard let command = TypedWork.current?.command else { return false }
        let history = cluster.simulation.history
        return (state.value.historyMark..<history.nextID).contains { id in
            history[id]?.write != nil && history[id]?.cause == .command(command)
        }
    }

    // MARK: - Replays and hints

    /// The order that `step --replay` plays: the latest order that broke a rule, or else the current order.
    var orderToReplay: (entry: Entry, order: [Puzzle.Choice])? {
        state.value.breaking
            ?? state.value.attempt.flatMap {
                $0.hasForeignCommand ? nil : ($0.entry, $0.game.order)
            }
    }

    /// Records that a replay has played the whole ``orderToReplay``, and no rule has broken.
    func noteHeld() {
        guard let game, game.isSafe, state.value.breaking != nil else { return }
        state.value.reached[game.puzzle.source, default: []].insert(.hasHeld)
    }

    /// Records the result of a hunt. `failure` is nil if the learner's program has passed.
    func noteHunt(of puzzle: Puzzle, failure: SearchResult.Failure?) {
        state.value.reached[puzzle.source] = failure == nil ? [.survives] : []
        guard let failure else { return }
        let entry = Entry(puzzle: puzzle, endsInFailureOfProgram: failure.breach.isFailureOfProgram)
        state.value.breaking = (entry, failure.order)
    }

    /// Names the next choice of the puzzle's solution, or of the order that `check` has found.
    var hint: Phrase {
        guard let attempt = state.value.attempt, let game else { return PuzzleText.noPuzzle }
        let guide =
            game.puzzle.solution.isEmpty ? state.value.breaking?.order ?? [] : game.puzzle.solution
        return PuzzleText.hint(from: guide, after: game.order, file: attempt.entry.file)
    }

    // MARK: - Goals

    /// Whether the learner has reached `goal` in the puzzle `name`, whose file has the text `source`.
    ///
    /// `source` is empty in the condition of a hint, which refers to the puzzle that was begun
    /// last.
    func outcome(of goal: PuzzleGoal, in source: String, named name: String) -> ConditionOutcome {
        let latest = state.value.attempt?.entry
        let isLatest = source.isEmpty && latest?.file?.hasSuffix(name + ".yaml") == true
        let text = isLatest ? latest?.puzzle.source ?? "" : source
        return state.value.reached[text]?.contains(goal) == true
            ? .holds : .differs(goal.shortfall(in: name))
    }
}
