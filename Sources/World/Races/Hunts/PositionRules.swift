import API
import Client
import JQ
import Phrases
import Simulation

/// Applies a closed puzzle's choices to a ``ProgramPosition``, and checks the puzzle's rules.
///
/// The program, the API server and the puzzle's expressions are pure functions, so each result is
/// computed only once for all situations of a hunt.
final class PositionRules {
    /// One run of the program.
    private struct Run {
        var answer: ProgramAnswer
        var plan: Result<ProgramPlan, ProgramProblem>
    }

    /// What a choice has done.
    struct Report {
        /// Returns a description of the choice.
        var sentence: () -> Phrase
        var commandFailure: String?
    }

    private let program: ControllerProgram
    private let server: HuntServer
    private let resources: [String]
    private let readsPrevious: Bool
    // Cached results. Each key is a hash of all the inputs of its result.
    private var runs: [Int: Run] = [:]
    private var writes: [Int: [ProgramWrite]] = [:]
    private var breaches: [Int: Breach?] = [:]
    private var inputs: [Int: JQValue] = [:]

    init(_ puzzle: Puzzle, program: ControllerProgram, server: HuntServer) throws(PuzzleError) {
        self.program = program
        self.server = server
        resources = try puzzle.resources(in: server.catalog).map(\.name)
        readsPrevious = puzzle.wordsInRules.contains("previous")
    }

    // MARK: - Positions

    /// Creates the objects of `puzzle`, and starts the program.
    func start(of puzzle: Puzzle) throws(PuzzleError) -> ProgramPosition {
        var position = ProgramPosition(program.role, stored: StoredObjects(), at: server.now)
        for expression in puzzle.start {
            if let failure = try send(expression, at: &position) {
                throw PuzzleError(failedStart: failure)
            }
        }
        position.crash()
        position.breach = try breach(of: puzzle, at: position, previous: position.stored)
        return position
    }

    /// What a search needs to know of `position`.
    func summary(of position: ProgramPosition, in puzzle: Puzzle) -> Position {
        let choices = position.tally.choices(
            in: puzzle, position.moves, hasTimer: !position.state.timers.isEmpty
        ) { intervention in
            // If the expression fails, offer the command anyway, so that playing it shows the error.
            intervention.writes.flatMap { try? writes(of: $0, for: position.stored) }?.isEmpty
                != true
        }
        return Position(
            fingerprint: position.fingerprint, choices: choices, isBroken: position.breach != nil,
            size: Position.size(of: position.stored.tables.values.flatMap(\.objects.values)))
    }

    // MARK: - Choices

    /// Makes a choice that `puzzle` offers at `position`, and judges the rules.
    func play(_ choice: Puzzle.Choice, of puzzle: Puzzle, at position: inout ProgramPosition)
        throws(PuzzleError) -> Report
    {
        let previous = position.stored
        let report: Report
        switch choice {
        case .move(let move):
            let deed = try play(move.action, of: puzzle, at: &position)
            report = Report { [name = program.name] in Phrase(name + " ") + deed() }
        case .command(let command):
            let intervention = puzzle.intervention(for: command)
            var failure: String?
            if let writes = intervention?.writes {
                failure = try send(writes, at: &position)
            } else {
                position.wait(for: .minutes(Defaults.waitMinutes))
            }
            report = Report(sentence: { intervention?.text ?? "" }, commandFailure: failure)
        }
        position.tally.note(choice, in: puzzle)
        if position.breach == nil {
            position.breach = try breach(of: puzzle, at: position, previous: previous)
        }
        return report
    }

    private func play(_ action: Move.Action, of puzzle: Puzzle, at position: inout ProgramPosition)
        throws(PuzzleError) -> () -> Phrase
    {
        switch action {
        case .hear(let resource), .expire(let resource):
            let lane = position.lane(of: resource)
            position.hear(resource, asNewList: action.fault != nil)
            return {
                lane.map(action.fault == nil ? MoveWording.hearing : MoveWording.expiry) ?? ""
            }
        case .crash:
            let before = position
            position.crash()
            return { [self] in
                MoveWording.crash(
                    before: before.sync?.writes.first.map { wording(of: $0, at: before).intent })
            }
        case .proceed, .loseAnswer, .loseRequest, .refuse:
            guard let write = position.sync?.writes.first else {
                return try runProgram(at: &position)
            }
            return try send(write, with: action.writeFault, of: puzzle, at: &position)
        }
    }

    private func runProgram(at position: inout ProgramPosition) throws(PuzzleError) -> () -> Phrase
    {
        guard let name = position.takeName() else { return { "" } }
        let kind = program.role.subject.kind
        let looks = {
            Phrase(
                "looks at \(kind.lowercased())/\(name.name)",
                "查看了 \(kind.lowercased())/\(name.name)")
        }
        guard let subject = position.state.subject(name) else { return looks }
        let input = position.state.input(about: subject, at: position.now)
        let key = input.document.hashValue
        let run = runs[key] ?? ask(input, namespace: name.namespace)
        runs[key] = run
        switch run.plan {
        case .success(let plan):
            position.accept(plan, about: name)
            return { [state = position.state] in
                state.remarks(on: run.answer, about: name).reduce(looks()) { $0 + $1.clause }
            }
        case .failure(let problem):
            // A run that was aborted, for example by Ctrl-C, does not count as a broken rule.
            if run.answer.failure != nil { throw PuzzleError(problem.text) }
            position.breach = Breach(programHas: problem.text)
            return looks
        }
    }

    private func ask(_ input: ProgramInput, namespace: String) -> Run {
        let answer = program.ask(input)
        let plan = Result { () throws(ProgramProblem) in
            try ProgramPlan(answer, of: program.name, namespace: namespace, catalog: server.catalog)
        }
        return Run(answer: answer, plan: plan)
    }

    private func send(
        _ write: ProgramWrite, with fault: WriteFault?, of puzzle: Puzzle,
        at position: inout ProgramPosition
    ) throws(PuzzleError) -> () -> Phrase {
        let before = position
        let effect =
            fault?.isHandled == false
            ? nil : try server.send(write, to: position.stored, byProgram: true)
        if let effect { position.apply(effect, to: write.changedResource) }
        position.finishWrite(
            with: fault.map { .failure($0.status) } ?? effect?.answer ?? .success(.null))
        if case .failure(let status)? = effect?.answer,
            let problem = try server.missingPermission(for: write, in: status, of: program)
        {
            position.breach = Breach(programHas: problem.text)
        } else if position.tally.isProbing(in: puzzle),
            let rule = puzzle.rules.first(where: { $0.probe != nil })
        {
            let items = [before, position].map { position in
                position.stored[write.changedResource].map {
                    Board.Item(resource: write.changedResource, object: $0)
                }
            }
            let needless = NeedlessWrite(
                request(of: write), by: program.name, before: items[0], after: items[1])
            position.breach = Breach(rule: rule.text, finding: needless.finding)
        }
        return { [self] in
            let result = effect?.answer.map { Optional($0) }
            let words = wording(of: write, at: before, answer: try? result?.get())
            return MoveWording.outcome(of: words, result, fault: fault)
        }
    }

    private func request(of write: ProgramWrite) -> RaceActor.Write {
        RaceActor.Write(write.request(of: server.client))
    }

    private func wording(of write: ProgramWrite, at position: ProgramPosition, answer: Value? = nil)
        -> WriteWording
    {
        WriteWording(
            request(of: write), cached: position.lane(of: write.changedResource)?[write.name],
            answer: answer, isKubelet: false)
    }

    // MARK: - The puzzle's expressions

    /// Sends the writes of `expression` until one fails, and returns the message of that failure.
    private func send(_ expression: Rule.Expression, at position: inout ProgramPosition)
        throws(PuzzleError) -> String?
    {
        for write in try writes(of: expression, for: position.stored) {
            let effect = try server.send(write, to: position.stored, byProgram: false)
            if case .failure(let status) = effect.answer { return status.message }
            position.apply(effect, to: write.changedResource)
        }
        return nil
    }

    private func writes(of expression: Rule.Expression, for stored: StoredObjects)
        throws(PuzzleError)
        -> [ProgramWrite]
    {
        let key = [expression.hash, stored.fingerprint].hashValue
        let result =
            if let known = writes[key] { known } else {
                try expression.writes(
                    for: input(of: stored), namespace: Defaults.namespace, catalog: server.catalog)
            }
        writes[key] = result
        return result
    }

    private func input(of stored: StoredObjects) -> JQValue {
        let input =
            inputs[stored.fingerprint] ?? JQValue(object: .object(stored.lists(of: resources)))
        inputs[stored.fingerprint] = input
        return input
    }

    /// Returns the first rule that applies at `position` and does not hold.
    private func breach(of puzzle: Puzzle, at position: ProgramPosition, previous: StoredObjects)
        throws(PuzzleError) -> Breach?
    {
        let isAtEnd = position.tally.isAtEnd(
            position.moves, hasTimer: !position.state.timers.isEmpty)
        let used = position.tally.used
        let key = [
            position.stored.fingerprint, readsPrevious ? previous.fingerprint : 0, used.hashValue,
            isAtEnd.hashValue, position.now.hashValue,
        ].hashValue
        if let known = breaches[key] { return known }
        guard case .object(var members, _) = input(of: position.stored) else { return nil }
        members["used"] = JQValue(object: used)
        if readsPrevious { members["previous"] = input(of: previous) }
        var breach: Breach?
        for rule in puzzle.rules where breach == nil && (isAtEnd || !rule.isForEnd) {
            guard let verdict = try rule.condition?.judge(JQValue(members), at: position.now),
                !verdict.holds
            else { continue }
            breach = Breach(rule: rule.text, finding: verdict.finding)
        }
        breaches[key] = .some(breach)
        return breach
    }
}
