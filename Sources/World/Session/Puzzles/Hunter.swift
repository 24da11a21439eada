import API
import FoundationEssentials
import Phrases
import Races
import Simulation

/// Runs the *hunts* of a session: searches of a puzzle, with the learner's program as its actor.
///
/// The learner's cluster is paused during a hunt. `step --replay` then plays a failing order on it.
final class Hunter: Sendable {
    /// How a hunt has ended, as the session records it.
    private enum HuntEnding: Codable {
        /// `wasRestarted` is true if a real program had to be started again for each input.
        case result(HuntResult, wasRestarted: Bool = false)
        case error(PuzzleError)
    }

    private struct State {
        var takeInterrupt: (() -> Bool)?
        var hasHunted = false
    }

    /// Cached results for scripts, by puzzle and version. A script's version is a digest of its
    /// text, so a result is valid in every session, including the many sessions that `lint` plays.
    private static let huntsOfScripts = Locked(RecentValues<[UInt8], HuntResult>(capacity: 100))

    private let programs: LearnerPrograms
    private let answers: RecordedAnswers
    private let puzzles: PuzzleTracker
    private let state: Confined<State>

    init(
        _ simulation: Simulation, programs: LearnerPrograms, answers: RecordedAnswers,
        puzzles: PuzzleTracker
    ) {
        self.programs = programs
        self.answers = answers
        self.puzzles = puzzles
        state = Confined(simulation, State())
    }

    /// Sets the function that says whether Ctrl-C was pressed since its last call.
    func use(_ takeInterrupt: (() -> Bool)?) { state.value.takeInterrupt = takeInterrupt }

    /// Hunts with the puzzle that has the text `source`.
    func hunt(_ source: String) -> HuntVerdict {
        state.value.hasHunted = true
        do throws(PuzzleError) {
            let puzzle = try Puzzle(parsing: source)
            let (result, wasRestarted) = try result(of: puzzle)
            puzzles.noteHunt(of: puzzle.applying(result.situation), failure: result.failure)
            let advice =
                result.failure != nil
                ? [PuzzleText.howToReplayHunt] : wasRestarted ? [PuzzleText.howToStayAlive] : []
            return HuntVerdict(
                isPassed: result.failure == nil, lines: result.lines(for: puzzle) + advice)
        } catch { return HuntVerdict(failure: error.text) }
    }

    /// Returns whether a hunt has stopped the cluster since the last call.
    func takeHasHunted() -> Bool { exchange(&state.value.hasHunted, with: false) }

    private func result(of puzzle: Puzzle) throws(PuzzleError) -> (HuntResult, wasRestarted: Bool) {
        let role = puzzle.actors.first(where: programs.roles.contains) ?? puzzle.actors[0]
        switch programs.withUnrecordedProgram(in: role, { ending(of: puzzle, against: $0) }) {
        case .result(let result, let wasRestarted)?: return (result, wasRestarted)
        case .error(let error)?: throw error
        case nil:
            throw PuzzleError(
                Phrase(
                    "Your program is not installed. Install it with: controller \(role) FILE",
                    "你的程序还没有安装。请输入：controller \(role) FILE"))
        }
    }

    /// A live session runs the hunt and records the result. A replay only reads that result.
    private func ending(of puzzle: Puzzle, against program: ControllerProgram) -> HuntEnding {
        let watched = program.role.watched.map(\.name).joined(separator: ",")
        let question = Array("hunt of \(program.version) with \(watched)\n\(puzzle.source)".utf8)
        let isScript = LearnerPrograms.isScript(program.name)
        func run() -> HuntEnding {
            if isScript, let known = Self.huntsOfScripts.withLock({ $0[question] }) {
                return .result(known)
            }
            let hunt = Hunt(puzzle, program: program, boot: LearnerSession.freshStage)
            return Simulation.apartFromCaller {
                do throws(PuzzleError) {
                    let result = try hunt.run { [self] in
                        programs.isLive && state.value.takeInterrupt?() == true
                    }
                    if isScript { Self.huntsOfScripts.withLock { $0[question] = result } }
                    return .result(
                        result, wasRestarted: !isScript && !programs.staysAlive(program.name))
                } catch { return .error(error) }
            }
        }
        // Do not consult a full recording. It could only return an earlier result, which may be out of date.
        let recorded =
            answers.isFull
            ? nil
            : answers.answer(to: question, mayChange: true) {
                programs.isLive ? RecordedAnswers.bytes(of: run()) : nil
            }
        if let recorded,
            let ending = try? JSONDecoder().decode(HuntEnding.self, from: Data(recorded))
        {
            return ending
        }
        guard !isScript, let problem = ProgramProblem(programs.refusal, of: program.name) else {
            return run()
        }
        return .error(PuzzleError(problem.text))
    }
}
