import Diagnosis
import Machine
import Phrases
import Races
import Simulation
import Userland

/// `step`: lets one thing happen, and says what it was.
///
/// | words | what happens |
/// | --- | --- |
/// | `step [COUNT]` | at the pace `step`, the oldest reconcile that compares or writes something runs |
/// | `step NAME ...` | an actor of a race makes a move; at the pace `step`, NAME becomes an actor first |
/// | `step change NAME` | an intervention of a closed puzzle happens |
/// | `step --list` | nothing; the possible moves are listed |
/// | `step --replay` | a puzzle begins again, and its last order is played |
struct StepProgram: Applet {
    static let usage =
        "[COUNT] | NAME [hear KIND | refuse | lose | drop | expire KIND | crash] | --list | --replay [COUNT] [--safe]"

    let control: SessionControl

    private var race: Race { control.race }

    func main(_ call: Call) async throws -> Int32 {
        control.isStepping = true
        defer { control.isStepping = false }
        let words = call.arguments
        if words == ["--list"] { return try await list(call) }
        if words.contains("--replay") { return try await replay(call) }
        if words.count <= 1, let count = Int(words.first ?? "1"), count > 0 {
            return try await runReconciles(count, call)
        }
        let choice = Puzzle.Choice((["step"] + words).joined(separator: " "))
        if case .command = choice, let game = control.puzzles.game, game.offers(choice) {
            try await PuzzleWords(control: control, call: call).play(choice, in: game)
            return 0
        }
        guard let move = Move(words: words) else {
            throw AppletFailure("", status: 2, showsUsage: true)
        }
        do {
            try await play(race.spelledOut(move), call)
        } catch let error as RaceError {
            throw failure(error.text)
        }
        return 0
    }

    /// Whether components that are not actors must wait for `step`.
    private var holdsOthers: Bool { control.pace == .step && race.setup?.freesOthers != true }

    private func failure(_ text: Phrase) -> AppletFailure {
        AppletFailure(text.text(in: control.language))
    }

    private var runsByItself: AppletFailure {
        failure(
            Phrase(
                "the cluster runs by itself; begin a race (help race), or stop it with: clock pace step",
                "集群正在自行运行；请开始一场竞态（help race），或这样让它停下：clock pace step"))
    }

    // MARK: - Moves

    private func play(_ move: Move, _ call: Call) async throws {
        guard race.isRunning || holdsOthers else { throw runsByItself }
        if holdsOthers, race.setup?.actors.contains(move.actor) != true {
            try await makeActor(move.actor, call)
        }
        if let game = control.puzzles.game {
            return try await PuzzleWords(control: control, call: call).play(.move(move), in: game)
        }
        let sentence = try await race.play(move)
        try await call.print(race.lines(of: move, sentence, in: control.language))
    }

    private func replay(_ call: Call) async throws -> Int32 {
        let options = try Options(call.arguments, table: "replay safe")
        let counts = options.operands.compactMap { Int($0) }.filter { $0 >= 0 }
        guard options.operands.count <= 1, counts.count == options.operands.count else {
            throw AppletFailure("", status: 2, showsUsage: true)
        }
        try await PuzzleWords(control: control, call: call).replay(
            count: counts.first, isSafe: options.has("safe"))
        return 0
    }

    private func makeActor(_ name: String, _ call: Call) async throws {
        if race.isRunning {
            try await race.add(name)
        } else {
            var setup = Race.Setup(actors: [name])
            setup.freesOthers = false
            try await race.begin(setup)
        }
        let notice = Phrase(
            "In the namespace default, \(name) now acts only on your moves, until: race --end",
            "在命名空间 default 中，\(name) 现在只在你走棋时行动，直到你输入：race --end")
        try await call.print(notice.text(in: control.language))
    }

    private func list(_ call: Call) async throws -> Int32 {
        guard race.isRunning || holdsOthers else { throw runsByItself }
        let board = control.board ?? Board()
        var rows = board.moves.map { "\($0)\t" + race.preview(of: $0).text(in: control.language) }
        rows += board.interventions.map { "\($0.command)\t" + $0.text.text(in: control.language) }
        for (name, key) in holdsOthers ? race.dueComponents : [] {
            let preview = Phrase("look at \(key)", "查看 \(key)")
            rows.append("\(Move(name, .proceed))\t" + preview.text(in: control.language))
        }
        if rows.isEmpty {
            return try await call.succeed(Self.nothingIsDue.text(in: control.language))
        }
        try await call.printTable(rows, padding: 3)
        return 0
    }

    // MARK: - Whole reconciles

    private static let nothingIsDue = Phrase(
        "No reconcile is due. To let time pass: clock advance 1m",
        "目前没有待执行的调谐。让时间流逝：clock advance 1m")

    private func runReconciles(_ count: Int, _ call: Call) async throws -> Int32 {
        if race.setup?.freesOthers == true {
            throw failure(
                Phrase(
                    "in a race, name the actor that moves. See: step --list",
                    "在竞态中，请指明由哪个参与者行动。请查看：step --list"))
        }
        guard call.simulation.reconciles.isClosed else { throw runsByItself }
        for _ in 0..<count {
            guard let lines = try await step(call.process) else {
                return try await call.succeed(Self.nothingIsDue.text(in: control.language))
            }
            try await call.print(lines)
            try await call.flush()
        }
        return 0
    }

    /// Runs the next reconcile that does something, and returns its description; nil if no such reconcile is due.
    private func step(_ process: Process) async throws -> [String]? {
        let simulation = process.simulation
        let history = process.simulation.history
        let deadline = simulation.now.advanced(by: Defaults.stepLimit)
        while simulation.now < deadline {
            let first = history.nextID
            guard try await simulation.reconciles.step(within: Defaults.stepLimit) else { break }
            // A kubelet writes the pod's status just after its sync.
            try await simulation.sleep(for: .milliseconds(5))
            let added = (first..<history.nextID).compactMap { history[$0] }
            guard let entry = added.first(where: { $0.reconcile != nil }),
                let reconcile = entry.reconcile
            else { continue }
            let writes = added.filter { $0.cause == .reconcile(entry.id) }
            if writes.isEmpty, reconcile.findings.isEmpty, reconcile.report == nil { continue }
            let text = HistoryText(
                chain: CausalChain(history), secondsFromUTC: process.machine.secondsFromUTC,
                language: control.language)
            let preposition: String = Phrase("for ", "")[control.language]
            let awaited: [String] = reconcile.awaited.map { [preposition + $0] } ?? []
            return text.paragraphs([entry] + writes).joined()
                + text.rows(Phrase("  waits", "  等待"), awaited)
        }
        return nil
    }
}

extension Race {
    /// The actor's name and `sentence`, in lines that fit a terminal of 80 columns.
    func lines(of move: Move, _ sentence: Phrase, in language: Language) -> [String] {
        let indent = "    "
        let text = title(of: move.actor) + "  " + sentence.text(in: language)
        if TextWidth.columns(text) <= 80 { return [text] }
        let lines = TextWidth.wrapWords(text, to: 80 - indent.count)
        return lines.prefix(1) + lines.dropFirst().map { indent + $0 }
    }
}
