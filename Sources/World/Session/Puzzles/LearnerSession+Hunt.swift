import Cluster
import Phrases
package import Races
import Simulation

extension LearnerSession {
    /// What one session remembers of its hunts.
    struct Hunts {
        /// By the puzzle's text and the script's version.
        var resultsOfScripts: [[String]: SearchResult] = [:]
        /// The same for real programs. An input of the session drops them if the answers may change.
        var resultsOfRealPrograms: [[String]: SearchResult] = [:]
        /// How many hunts Ctrl-C has ended.
        var interruptions = 0
        /// Whether a hunt has run since the last call of `takeHasHunted()`.
        var isRecent = false
    }

    /// The results for scripts, by puzzle and version. A script's version is a digest of its text,
    /// so a result is valid in every session, such as the many that `lint` and `grade` replay.
    private static let huntsOfScripts = Locked(RecentValues<[String], SearchResult>(capacity: 100))

    /// This session as the stage of a search. The puzzle's commands run in the master's home.
    package var stage: Search.Stage {
        Search.Stage(
            cluster: cluster, race: control.race,
            shell: PuzzleShell(machine: master, folder: "/root").run)
    }

    /// Boots the default cluster with the default seed, as the stage of a search.
    package static func freshStage() throws -> Search.Stage {
        try LearnerSession(Configuration(simulation: Simulation(seed: Defaults.seed))).stage
    }

    /// Runs a *hunt*: searches the puzzle with the text `source` on a fresh cluster, with the
    /// learner's program as its actor.
    ///
    /// The learner's cluster stands still meanwhile. `step --replay` then plays a failing order on it.
    func hunt(_ source: String) -> HuntVerdict {
        hunts.isRecent = true
        do throws(PuzzleError) {
            let puzzle = try Puzzle(parsing: source)
            let result = try result(of: puzzle, against: try program(for: puzzle))
            control.puzzles.noteHunt(of: puzzle, failure: result.failure)
            let advice = Phrase(
                "step --replay plays these moves on the board. It first deletes the objects in your cluster that would disturb them.",
                "step --replay 会在棋盘上重走这些步；它会先删除你集群中可能造成干扰的对象。")
            return HuntVerdict(
                isPassed: result.failure == nil,
                lines: result.lines(for: puzzle) + (result.failure == nil ? [] : [advice]))
        } catch { return HuntVerdict(failure: error.text) }
    }

    /// Returns whether a hunt has stopped the cluster since the last call. That real time is no lag.
    package func takeHasHunted() -> Bool { exchange(&hunts.isRecent, with: false) }

    private func program(for puzzle: Puzzle) throws(PuzzleError) -> ControllerProgram {
        let roles = puzzle.actors.compactMap(ProgramRole.init(rawValue:))
        guard let role = roles.first else {
            throw PuzzleError("No actor of this puzzle can be a learner's program.")
        }
        guard let program = programs.installed(role) else {
            throw PuzzleError(
                Phrase(
                    "Your program is not installed. Install it with: controller \(role.rawValue) FILE",
                    "你的程序还没有安装。请输入：controller \(role.rawValue) FILE"))
        }
        return program
    }

    private func result(of puzzle: Puzzle, against program: ControllerProgram) throws(PuzzleError)
        -> SearchResult
    {
        let key = [puzzle.source, program.version]
        let search = Search(puzzle, program: program, boot: Self.freshStage)
        if LearnerPrograms.isScript(program.name) { return try resultOfScript(search, key: key) }
        if let known = hunts.resultsOfRealPrograms[key] { return known }
        try programs.prepareHunt(against: program)
        let result = try search.run { orders in isHuntInterrupted(key + [String(orders)]) }
        hunts.resultsOfRealPrograms[key] = result
        return result
    }

    private func resultOfScript(_ search: Search, key: [String]) throws(PuzzleError) -> SearchResult
    {
        if let known = hunts.resultsOfScripts[key] { return known }
        // A replay may know a script's result without a search, so it must learn of Ctrl-C before that.
        if isHuntInterrupted(key) { throw Search.interruption }
        let result: SearchResult
        if let known = Self.huntsOfScripts.withLock({ $0[key] }) {
            result = known
        } else {
            result = try search.run { _ in isHuntInterrupted(key) }
        }
        Self.huntsOfScripts.withLock { $0[key] = result }
        hunts.resultsOfScripts[key] = result
        return result
    }

    /// Whether Ctrl-C ends a hunt at `place`. The session records that, so a replay stops there, too.
    private func isHuntInterrupted(_ place: [String]) -> Bool {
        let question = (["Ctrl-C number \(hunts.interruptions)"] + place).joined(separator: "\n")
        let answer = answers.answer(to: Array(question.utf8)) {
            takeInterrupt?() == true ? Array("yes".utf8) : nil
        }
        if answer != nil { hunts.interruptions += 1 }
        return answer != nil
    }
}
