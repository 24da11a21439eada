import API
import Client
import Cluster
import Encoding
import FoundationEssentials
import Phrases
import Simulation
import UserFiles

/// Plays orders of one puzzle on a whole cluster.
///
/// A built-in component is a set of suspended tasks, which only a fork can copy. So the player sets up the puzzle once.
/// A forked copy plays an order, and forks again at each position where another order branches off. If the process
/// cannot fork, it boots a new cluster for each order. The results are the same.
///
/// A copy never runs a learner's program itself. It passes each input to its parent process instead.
final class ClusterPlayer: OrderPlayer {
    /// What a forked copy sends to its parent.
    private enum Reply<Answer: Codable>: Codable {
        case answer(Answer)
        case failure(PuzzleError)
    }

    /// A puzzle that has begun on a cluster of its own.
    private struct RunningPuzzle {
        let cluster: Cluster
        let game: PuzzleGame
        /// The running instance of the learner's program.
        let controller: Confined<ProgramController?>

        func run<Answer: Sendable>(_ body: @escaping @Sendable () async throws -> Answer)
            throws(PuzzleError) -> Answer
        {
            do { return try cluster.simulation.run(limit: Defaults.choiceLimit, body) } catch {
                throw error as? PuzzleError
                    ?? PuzzleError(Phrase("a command of the puzzle does not end", "谜题中有一条命令无法结束"))
            }
        }

        /// Like ``PuzzleGame/play(_:)``, but a failure of the learner's program counts as a broken rule.
        ///
        /// - Throws: If the choice cannot be played, or if the program's run was aborted. An aborted run does not
        ///   break a rule.
        @discardableResult
        func play(_ choice: Puzzle.Choice) throws(PuzzleError) -> String? {
            let failure = try run { [game] in try await game.play(choice) }
            guard let problem = controller.value?.problem else { return failure }
            guard controller.value?.notableRun?.answer.failure == nil else {
                throw PuzzleError(problem)
            }
            game.noteFailureOfProgram(problem)
            return failure
        }

        /// Plays `plan` from its starting position.
        func play(_ plan: Plan, isKnown: (Position) -> Bool) throws(PuzzleError) -> Plan.Outcome {
            try plan.playFromStart(isKnown: isKnown) {
                (choice: Puzzle.Choice) throws(PuzzleError) -> Position in
                let failure = try play(choice)
                var position = try position()
                position.commandFailure = failure
                return position
            }
        }

        func position() throws(PuzzleError) -> Position {
            try game.judge()
            return game.position(memory: controller.value?.memory ?? [])
        }
    }

    private let puzzle: Puzzle
    private let isSafe: Bool
    private let program: ControllerProgram?
    private let boot: () throws -> Search.Stage
    /// Sends a question to the parent process. Nil unless this process is a forked copy.
    private let askParent = Locked<ProcessCopy.Ask?>(nil)
    /// A puzzle that has been set up, but in which no choice has been made yet.
    private var unplayed: RunningPuzzle?

    init(
        _ puzzle: Puzzle, isSafe: Bool, program: ControllerProgram?,
        boot: @escaping () throws -> Search.Stage
    ) {
        self.puzzle = puzzle
        self.isSafe = isSafe
        self.program = program
        self.boot = boot
    }

    func shutDown() {
        unplayed?.cluster.shutDown()
        unplayed = nil
    }

    // MARK: - Orders

    let reachesAnyPosition = false

    func startPosition() throws(PuzzleError) -> Position { try begin().position() }

    func playNext(of graph: OrderGraph, limit: Int) throws(PuzzleError) -> [Plan.Outcome] {
        let limit = ThisComputer.current.canCopyProcess ? min(limit, Defaults.ordersInCopy) : 1
        return try fromStart { (running: RunningPuzzle) throws(PuzzleError) -> [Plan.Outcome] in
            var graph = graph
            var walked: [Puzzle.Choice] = []
            var outcomes: [Plan.Outcome] = []
            while outcomes.count < limit, outcomes.last?.isEndless != true,
                let plan = graph.nextPlan(), plan.prefix.starts(with: walked)
            {
                for choice in plan.prefix.dropFirst(walked.count) { try running.play(choice) }
                walked = plan.prefix
                let outcome = try inCopy { () throws(PuzzleError) -> Plan.Outcome in
                    try running.play(plan, isKnown: graph.knows)
                }
                graph.add(outcome.steps, of: plan)
                outcomes.append(outcome)
            }
            return outcomes
        }
    }

    func narrate(_ order: [Puzzle.Choice]) throws(PuzzleError) -> Narration {
        try fromStart { (running: RunningPuzzle) throws(PuzzleError) -> Narration in
            let game = running.game
            try game.judge()
            for choice in order where game.breach == nil && game.offers(choice) {
                try running.play(choice)
                try game.judge()
            }
            return Narration(order: game.order, story: game.story, breach: game.breach)
        }
    }

    // MARK: - Clusters and forked copies

    private func begin() throws(PuzzleError) -> RunningPuzzle {
        if let unplayed { return unplayed }
        let stage: Search.Stage
        do { stage = try boot() } catch { throw PuzzleError(Phrase("\(error)")) }
        let cluster = stage.cluster
        let game = PuzzleGame(
            puzzle, isSafe: isSafe, race: stage.race, cluster: cluster, shell: stage.shell)
        let running = RunningPuzzle(
            cluster: cluster, game: game, controller: Confined(cluster.simulation, nil))
        unplayed = running
        if let program = program.map(askedThroughParent) {
            ProgramController.install(program, on: cluster) { [instance = running.controller] in
                instance.value = $0
            }
        }
        try running.run {
            try await game.cleanUp()
            try await game.begin()
        }
        if let problem = running.controller.value?.problem { throw PuzzleError(problem) }
        return running
    }

    private func askedThroughParent(_ original: ControllerProgram) -> ControllerProgram {
        var program = original
        program.ask = { [askParent] input in
            guard let ask = askParent.withLock({ $0 }) else { return original.ask(input) }
            return ask(input.bytes).flatMap { Self.decoded($0) } ?? ProgramAnswer(.missing)
        }
        return program
    }

    private func fromStart<Answer: Codable>(_ body: (RunningPuzzle) throws(PuzzleError) -> Answer)
        throws(PuzzleError) -> Answer
    {
        let running = try begin()
        defer { if !ThisComputer.current.canCopyProcess { shutDown() } }
        return try inCopy { () throws(PuzzleError) -> Answer in try body(running) }
    }

    /// Runs `body` in a forked copy, or in this process if it cannot fork.
    private func inCopy<Answer: Codable>(_ body: () throws(PuzzleError) -> Answer)
        throws(PuzzleError) -> Answer
    {
        guard ThisComputer.current.canCopyProcess else { return try body() }
        let copy = ThisComputer.current.startCopy(seconds: Defaults.secondsPerOrder) { ask in
            askParent.withLock { $0 = ask }
            do throws(PuzzleError) { return Self.encoded(Reply.answer(try body())) } catch {
                return Self.encoded(Reply<Answer>.failure(error))
            }
        }
        let result = copy?.finish(within: nil) { bytes in
            let input = ProgramInput(document: (try? JSONParser.parse(bytes)) ?? .null)
            return Self.encoded(program.map(askedThroughParent)?.ask(input))
        }
        guard let result, let reply: Reply<Answer> = Self.decoded(result) else {
            throw PuzzleError(
                Phrase(
                    "one order has crashed, or has needed too much time or memory",
                    "有一种顺序崩溃了，或者耗用了过多的时间或内存"))
        }
        switch reply {
        case .answer(let answer): return answer
        case .failure(let error): throw error
        }
    }

    private static func encoded(_ message: some Encodable) -> [UInt8] {
        (try? Array(JSONEncoder().encode(message))) ?? []
    }

    private static func decoded<Message: Decodable>(_ bytes: [UInt8]) -> Message? {
        try? JSONDecoder().decode(Message.self, from: Data(bytes))
    }
}
