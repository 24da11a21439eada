import API
import Client
package import Cluster
import JQ
package import Phrases
import Simulation

/// One order of a puzzle, played on a cluster: the choices made, the choices that are left, and the
/// verdict of the rules.
///
/// The prompt and the search both play through this class, so they agree on every verdict. The
/// caller makes a choice with ``play(_:)``, and then checks the rules with ``judge()``.
package final class PuzzleGame: Sendable {
    /// Runs a script on the master, and shows no output. Returns the script's last line of output
    /// if it fails.
    package typealias Shell = @Sendable (String) async -> String?

    private struct State {
        var order: [Puzzle.Choice] = []
        var tally = Tally()
        var story: [Phrase] = []
        var enclosure: Enclosure?
        /// Whether ``judge()`` has found an end-state rule that does not hold yet.
        var hasOpenRule = false
        var board = Board()
        /// The rules' current input. `previousInput` is their input before the last choice.
        var input = Object()
        var previousInput = Object()
        /// For each actor with a sync in progress, the contents of the actor's cache at each move of that sync.
        var cachesRead: [String: [[Value]]] = [:]
        /// The first write after a rule's `quietAfter` command.
        var needlessWrite: NeedlessWrite?
        var breach: Breach?
        var shownRule: Board.Rule?
    }

    package let puzzle: Puzzle
    /// Whether the safeguards that the puzzle normally removes have been restored.
    package let isSafe: Bool
    private let race: Race
    private let simulation: Simulation
    private let ruleInput: RuleInput
    private let readsPrevious: Bool
    private let shell: Shell
    private let state: Confined<State>

    package init(
        _ puzzle: Puzzle, isSafe: Bool, race: Race, cluster: Cluster, shell: @escaping Shell
    ) {
        self.puzzle = puzzle
        self.isSafe = isSafe
        self.race = race
        self.shell = shell
        simulation = cluster.simulation
        ruleInput = RuleInput(for: puzzle, on: cluster)
        readsPrevious = puzzle.wordsInRules.contains("previous")
        state = Confined(cluster.simulation, State())
    }

    // MARK: - The start

    /// Runs the puzzle's `cleanup` script.
    package func cleanUp() async throws(PuzzleError) {
        try await run(puzzle.cleanup, as: "cleanup")
    }

    /// Runs the puzzle's `setup` script, begins the race, and plays the `opening`.
    package func begin() async throws(PuzzleError) {
        try await run(puzzle.setup, as: "setup")
        var setup = Race.Setup(
            actors: puzzle.actors, removedSafeguards: isSafe ? [] : puzzle.removedSafeguards,
            electsLeaders: puzzle.electsLeaders, resources: puzzle.resources)
        if puzzle.isClosed {
            setup.namespace = Defaults.enclosureNamespace
            setup.enclosure = try await Enclosure(for: puzzle, on: race.cluster)
        }
        state.value.enclosure = setup.enclosure
        do { try await race.begin(setup) } catch {
            await setup.enclosure?.remove()
            throw PuzzleError(error.text)
        }
        for choice in puzzle.opening {
            switch choice {
            case .command(let command):
                try await run(command, as: "opening")
                await race.settle()
            // When the safeguards are in place, a move of the opening may be impossible because the actor has no work.
            case .move(let move) where isSafe && !race.moves.contains(move): continue
            case .move(let move):
                do { try await race.play(move) } catch {
                    throw Self.failure(of: "opening", Phrase("\(move): ") + error.text)
                }
            }
        }
        readCluster()
        state.value.previousInput = state.value.input
    }

    private func run(_ script: String, as key: String) async throws(PuzzleError) {
        guard !script.isEmpty, let line = await shell(script) else { return }
        throw Self.failure(of: key, Phrase(line))
    }

    private static func failure(of key: String, _ reason: Phrase) -> PuzzleError {
        PuzzleError(
            Phrase("the puzzle's \(key) has failed: {0}", "谜题的 \(key) 执行失败：{0}", reason))
    }

    // MARK: - Choices

    /// The choices made so far, without the opening.
    package var order: [Puzzle.Choice] { state.value.order }

    /// One sentence for each choice of the ``order``.
    package var story: [Phrase] { state.value.story }

    /// The choices that the puzzle offers now.
    var choices: Choices {
        tally.choices(
            in: puzzle, state.value.board.moves, hasTimer: hasTimer, isPossible: isPossible)
    }

    /// The next choice if no event is delayed and nothing fails; nil if the actors are idle.
    package var ordinaryChoice: Puzzle.Choice? {
        isAtEnd ? nil : choices.moves.first ?? .command(Puzzle.Intervention.wait.command)
    }

    private var tally: Tally { state.value.tally }

    private var isAtEnd: Bool { tally.isAtEnd(state.value.board.moves, hasTimer: hasTimer) }

    /// Whether an actor may act when time passes. A built-in component's timers are not visible, so
    /// a closed puzzle assumes a timer while an end-state rule does not hold.
    private var hasTimer: Bool {
        race.actors.contains { actor in
            race.registry.title(of: actor.role.name) == nil
                ? puzzle.isClosed && state.value.hasOpenRule : actor.memory.contains(.timer)
        }
    }

    private func isPossible(_ intervention: Puzzle.Intervention) -> Bool {
        // If the expression fails, offer the command anyway, so that playing it shows the error.
        intervention.writes.flatMap { try? state.value.enclosure?.writes(of: $0) }?.isEmpty != true
    }

    /// Whether the puzzle still offers a move or a command.
    package var offersAnyChoice: Bool {
        let choices = choices
        return !(choices.moves + choices.commands + choices.faults).isEmpty
    }

    /// Whether the puzzle offers `choice` now.
    package func offers(_ choice: Puzzle.Choice) -> Bool { choices.contains(choice) }

    /// Makes one choice. Returns the last line of output if the choice is a command that fails.
    ///
    /// - Throws: If the move is not possible now, or the puzzle allows no further fault of its kind.
    @discardableResult
    package func play(_ choice: Puzzle.Choice) async throws(PuzzleError) -> String? {
        switch choice {
        case .move(let move):
            _ = try await play(move)
            return nil
        case .command(let command):
            let failure =
                if let writes = puzzle.intervention(for: command)?.writes {
                    try await state.value.enclosure?.send(writes)
                } else {
                    await shell(command)
                }
            await add(command: command)
            return failure
        }
    }

    /// Makes an actor's move, and returns what the actor has done.
    package func play(_ move: Move) async throws(PuzzleError) -> Phrase {
        guard tally.allows(move.action, in: puzzle) else {
            throw PuzzleError(
                Phrase(
                    "this puzzle does not allow that move now; step --list shows the moves",
                    "这道谜题现在不允许这一步；step --list 会列出可走的步"))
        }
        let cache = belief(of: move.actor)?.cache.map(\.object) ?? []
        let step = move.action == .proceed ? race.registry.actor(named: move.actor)?.nextStep : nil
        let truth = state.value.board.truth
        let sentence: Phrase
        do { sentence = try await race.play(move) } catch { throw PuzzleError(error.text) }
        readCluster()
        if case .write(let write)? = step, tally.isProbing(in: puzzle),
            state.value.needlessWrite == nil
        {
            state.value.needlessWrite = NeedlessWrite(
                write, by: race.title(of: move.actor), before: truth, after: state.value.board.truth
            )
        }
        note(.move(move))
        state.value.story.append(state.value.board.story.last ?? sentence)
        if belief(of: move.actor)?.nextWrite == nil || move.action == .crash {
            state.value.cachesRead[move.actor] = nil
        } else if move.action == .proceed || move.action.writeFault != nil,
            state.value.cachesRead[move.actor]?.last != cache
        {
            state.value.cachesRead[move.actor, default: []].append(cache)
        }
        return sentence
    }

    /// Appends `command`, which has already run, to the order.
    package func add(command: String) async {
        await race.settle()
        readCluster()
        note(.command(command))
        state.value.story.append(puzzle.intervention(for: command)?.text ?? Phrase(command))
    }

    private func note(_ choice: Puzzle.Choice) {
        state.value.order.append(choice)
        state.value.tally.note(choice, in: puzzle)
    }

    private func readCluster() {
        state.value.board = race.board ?? Board()
        state.value.previousInput = state.value.input
        state.value.input = state.value.enclosure?.objects ?? ruleInput.read()
    }

    private func belief(of actor: String) -> Board.Belief? {
        state.value.board.actors.first { $0.name == actor }
    }

    // MARK: - The rules

    /// The first rule that ``judge()`` has found broken. It stays broken, whatever happens later.
    package var breach: Breach? { state.value.breach }

    /// Ends the order, because the learner's program has failed with `problem`.
    func noteFailureOfProgram(_ problem: Phrase) {
        state.value.breach = Breach(programHas: problem)
    }

    /// Checks the rules that apply now, and sets ``breach`` if one of them is broken.
    ///
    /// - Throws: If an expression of a rule fails.
    package func judge() throws(PuzzleError) {
        guard breach == nil else { return }
        var members = state.value.input
        members["used"] = tally.used
        if readsPrevious { members["previous"] = .object(state.value.previousInput) }
        let input = JQValue(object: .object(members))
        var rules: [Board.Rule] = []
        for rule in puzzle.rules { rules.append(try judge(rule, input)) }
        state.value.hasOpenRule = rules.contains(where: \.isBroken)
        for index in rules.indices where puzzle.rules[index].isForEnd && !isAtEnd {
            rules[index].isJudged = !rules[index].isBroken
            rules[index].isBroken = false
        }
        let broken = rules.first(where: \.isBroken)
        state.value.shownRule = broken ?? rules.first
        state.value.breach = broken.map { Breach(rule: $0.text, finding: $0.finding) }
    }

    /// Evaluates `rule`, whether or not it applies now.
    private func judge(_ rule: Rule, _ input: JQValue) throws(PuzzleError) -> Board.Rule {
        guard let condition = rule.condition else {
            let finding = state.value.needlessWrite?.finding
            return Board.Rule(text: rule.text, isBroken: finding != nil, finding: finding ?? "")
        }
        let verdict = try condition.judge(input, at: simulation.now)
        return Board.Rule(text: rule.text, isBroken: !verdict.holds, finding: verdict.finding)
    }

    /// Whether any rule is checked only when the actors are idle.
    package var hasRuleForEnd: Bool { !puzzle.rules.allSatisfy(\.isAlwaysDue) }

    // MARK: - What the learner and the search see

    /// The race's board with the puzzle's rule, par and interventions; nil once the race has ended.
    package var board: Board? {
        guard var board = race.board else { return nil }
        board.moves.removeAll { !tally.allows($0.action, in: puzzle) }
        board.interventions = tally.interventionsLeft(in: puzzle).filter(isPossible).map {
            Board.Intervention(command: $0.command, text: $0.text)
        }
        board.story = story
        for index in board.actors.indices where isSafe {
            board.actors[index].restoredSafeguards = puzzle.removedSafeguards.map(\.rawValue)
                .sorted()
        }
        board.directories = puzzle.directories.map {
            Board.Directory(
                name: $0.name, host: $0.host,
                entries: state.value.input[$0.name]?.array?.compactMap(\.string) ?? [])
        }
        board.rule = state.value.shownRule
        board.par = puzzle.solution.isEmpty || isSafe ? nil : puzzle.solution.count
        return board
    }

    /// Describes this moment for a search. `memory` is what a learner's program remembers.
    func position(memory: [Value]) -> Position {
        let state = state.value
        var fingerprint = Fingerprint()
        fingerprint.add(objects: state.board.truth.map(\.object))
        for (name, list) in state.input where !puzzle.resources.contains(name) {
            fingerprint.add(value: list)
        }
        for actor in state.board.actors {
            fingerprint.add(objects: actor.cache.map(\.object))
            fingerprint.add(objects: actor.events.map(\.item.object))
            fingerprint.add(actor.events.map(\.type))
            fingerprint.add(actor.queue)
            fingerprint.add(actor.notes)
            fingerprint.add(actor.nextWrite)
            // An unfinished sync has acted on an earlier state of the cache. The board does not show that state.
            fingerprint.add(objects: (state.cachesRead[actor.name] ?? []).map(Value.array))
        }
        fingerprint.add(objects: memory)
        fingerprint.add(tally)
        fingerprint.add(state.breach != nil)
        return Position(
            fingerprint: fingerprint.value, choices: choices, isBroken: state.breach != nil,
            size: Position.size(of: state.board.truth.map(\.object)))
    }
}
