import Machine
import Phrases
import Races
import Userland

/// What `race` and `step` do in a puzzle: `race FILE`, `race --hint`, a move, and `step --replay`.
struct PuzzleWords {
    let control: SessionControl
    let call: Call

    private var tracker: PuzzleTracker { control.puzzles }

    /// Whether `word` names a puzzle's file, and not an actor.
    static func isFile(_ word: String) -> Bool { word.contains("/") || word.hasSuffix(".yaml") }

    /// Begins the puzzle in `file`, or begins it again.
    func begin(file: String, isSafe: Bool) async throws {
        let (puzzle, folder) = try read(file)
        let entry = PuzzleTracker.Entry(puzzle: puzzle, file: file, folder: folder)
        try await say(PuzzleText.introduction(to: try await begin(entry, isSafe: isSafe)))
    }

    /// Returns the puzzle in `file`, and the folder of that file.
    func read(_ file: String) throws -> (puzzle: Puzzle, folder: String) {
        func text(at path: String) -> String? {
            (try? call.process.files.read(path)).map { String(decoding: $0, as: UTF8.self) }
        }
        let path = call.process.resolve(file)
        let folder = "/" + path.split(separator: "/").dropLast().joined(separator: "/")
        guard let own = text(at: path) else {
            throw failure(
                Phrase("cannot read \(file); ls shows the files", "无法读取 \(file)；ls 可以列出文件"))
        }
        do {
            let source = try Puzzle.source(of: own) { text(at: folder + "/" + $0) }
            return (try Puzzle(parsing: source), folder)
        } catch { throw failure(Phrase("\(file): ") + error.text) }
    }

    func hint() async throws { try await say([tracker.hint]) }

    /// Makes a choice, and prints what it has done and whether it has broken a rule.
    func play(_ choice: Puzzle.Choice, in game: PuzzleGame) async throws {
        do {
            switch choice {
            case .move(let move):
                let sentence = try await game.play(move)
                try await call.print(control.race.lines(of: move, sentence, in: control.language))
            case .command:
                let failure = try await game.play(choice)
                try await say(game.story.suffix(1) + (failure.map { [Phrase("  \($0)")] } ?? []))
            }
            try await say(try tracker.verdictOfChoice())
        } catch let error as PuzzleError {
            throw failure(error.text)
        }
    }

    /// Begins the puzzle again, and plays the last order, or only its first `count` choices.
    func replay(count: Int?, isSafe: Bool) async throws {
        guard let (entry, order) = tracker.orderToReplay else { throw failure(PuzzleText.noOrder) }
        let staysSafe = tracker.game.map { $0.isSafe && $0.puzzle.source == entry.puzzle.source }
        let game = try await begin(entry, isSafe: isSafe || staysSafe == true)
        if entry.file == nil, count != 0 { try await say([PuzzleText.beforeReplayOfHunt]) }
        for choice in order.prefix(count ?? .max) where game.breach == nil {
            try Task.checkCancellation()
            if case .move(let move) = choice, !game.offers(choice) {
                try await say([PuzzleText.skipped(move)])
            } else {
                try await play(choice, in: game)
            }
        }
        guard count ?? .max >= order.count else { return try await hint() }
        if entry.endsInFailureOfProgram {
            let actor = game.puzzle.actors.first ?? ""
            return try await say([PuzzleText.lastRun(of: actor), PuzzleText.afterReplayOfHunt])
        }
        if game.hasRuleForEnd { try await playUntilRest(game) }
        if game.breach == nil, !game.hasRuleForEnd || game.ordinaryChoice == nil {
            tracker.noteHeld()
            // In a hunt, a rule's finding is worded as a failure, so do not show the finding here.
            let hasFinding = entry.file != nil && !game.puzzle.isClosed
            try await say([PuzzleText.held(hasFinding ? game.board?.rule?.finding ?? "" : nil)])
        }
        if entry.file == nil { try await say([PuzzleText.afterReplayOfHunt]) }
    }

    private func playUntilRest(_ game: PuzzleGame) async throws {
        for index in 0..<Defaults.movesAfterReplay {
            guard game.breach == nil, let choice = game.ordinaryChoice else { return }
            try Task.checkCancellation()
            if index == 0 { try await say([PuzzleText.playingOn]) }
            try await play(choice, in: game)
        }
    }

    private func begin(_ entry: PuzzleTracker.Entry, isSafe: Bool) async throws -> PuzzleGame {
        // The set-up may wait for pods. Use pace `instant`, so that it needs no real time and no `step`.
        let pace = control.pace
        control.pace = .instant
        defer { control.pace = pace }
        let shell = PuzzleShell(machine: call.process.machine, folder: entry.folder)
        let game: PuzzleGame
        do { game = try await tracker.begin(entry, isSafe: isSafe, shell: shell) } catch {
            throw failure(error.text)
        }
        if entry.puzzle.isClosed { try await say([PuzzleText.inEnclosure]) }
        return game
    }

    private func say(_ lines: [Phrase]) async throws {
        for line in lines { try await call.print(line.text(in: control.language)) }
    }

    private func failure(_ text: Phrase) -> AppletFailure {
        AppletFailure(text.text(in: control.language))
    }
}
