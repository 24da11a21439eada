import Client
import Cluster
import Digests
import Foundation
import Machine
package import Phrases
package import Races
import Simulation

/// Runs the programs of the learner's own computer that `--allow-program` names.
///
/// A program's `name` is its path below the workspace folder.
package protocol ProgramSource {
    /// Returns a text that changes when the program is edited.
    ///
    /// - Returns: An empty text if the file is missing; nil if the program is not allowed.
    func version(of name: String) -> String?

    /// Runs the program once. Returns nil if the program is not allowed.
    func run(_ name: String, input: [UInt8]) -> ProgramAnswer?
}

/// The programs that a learner has put in the place of built-in components.
///
/// | file | runs | its answers |
/// | --- | --- | --- |
/// | `NAME.sh` | in a `ScriptSandbox` | are computed again in a replay |
/// | any other | on the learner's computer, through a ``ProgramSource`` | are entries of the session |
///
/// Only a live session with `--allow-program` has a source, so a replay runs no real program.
///
/// A real program may depend on any file or package of the computer. So its answer is reused only
/// until the session's next input, such as a typed command.
package final class LearnerPrograms: Sendable {
    private struct Installation {
        var path: String
        /// The machine that has the file.
        var machine: SimulatedMachine
        /// The number of this installation. It is part of a real program's version, so earlier answers are not reused.
        var number: Int
        /// The version of the program that the controller has last been told about.
        var syncedVersion = ""
        var controller: ProgramController?
        /// The last problem that was shown to the learner.
        var reportedProblem: Phrase?
    }

    private struct State {
        var source: (any ProgramSource)?
        var isLive = false
        /// The name of the open lab.
        var lab: String?
        var installations: [ProgramRole: Installation] = [:]
        var installationCount = 0
        /// By the digest of the script and the input.
        var scriptAnswers: [String: ProgramAnswer] = [:]
        /// The answer of each version that the time limit or Ctrl-C has ended. Such a version is not run again
        /// before the next installation or hunt.
        var hangs: [String: ProgramAnswer] = [:]
        var isCourseTyping = false
    }

    /// The recorded version of a real program that the command line does not allow.
    private static let notAllowed = "not allowed"

    private let cluster: Cluster
    private let answers: RecordedAnswers
    private let state: Confined<State>

    init(_ cluster: Cluster, answers: RecordedAnswers) {
        self.cluster = cluster
        self.answers = answers
        state = Confined(cluster.simulation, State())
    }

    /// Says that the session is live, and sets the runner for real programs; nil if none is allowed.
    package func use(_ source: (any ProgramSource)?) {
        state.value.source = source
        state.value.isLive = true
    }

    /// Says that a replay begins, in which real programs have only their recorded answers.
    package func useRecording() {
        state.value.source = nil
        state.value.isLive = false
    }

    /// Whether a real program may answer differently after the next input of the session.
    var mayAnswerDifferently: Bool {
        state.value.isLive || answers.expectsAnswers || answers.isFull
    }

    /// Lets the real program `program` run again, even if it has hung before.
    ///
    /// - Throws: If the session cannot record what the program answers now.
    func prepareHunt(against program: ControllerProgram) throws(PuzzleError) {
        if answers.isFull, let problem = ProgramProblem(refusal, of: program.name) {
            throw PuzzleError(problem.text)
        }
        state.value.hangs[program.version] = nil
    }

    func noteLab(_ name: String) { state.value.lab = name }

    /// Syncs all objects again for each program whose file has changed, as soon as the cluster runs.
    func lookForEdits() {
        if state.value.installations.isEmpty { return }
        cluster.simulation.spawn("edits of programs") { [self] in
            for role in ProgramRole.allCases {
                guard let version = installed(role)?.version,
                    version != state.value.installations[role]?.syncedVersion
                else { continue }
                state.value.installations[role]?.syncedVersion = version
                controller(in: role)?.syncAllAgain()
            }
        }
    }

    func noteCourseTypes(_ begins: Bool) { state.value.isCourseTyping = begins }

    // MARK: - Installing and removing a program

    /// Whether the learner has typed the running command, and not a course's script or `skip`.
    var isLearnerTyping: Bool { TypedWork.current != nil && !state.value.isCourseTyping }

    /// Whether the file runs in the simulation, and not on the learner's computer.
    package static func isScript(_ path: String) -> Bool { path.hasSuffix(".sh") }

    /// Puts the file at `path` in the place of `role`. Returns a failed answer if that file cannot run.
    func install(_ path: String, on machine: SimulatedMachine, as role: ProgramRole)
        -> ProgramAnswer?
    {
        state.value.installationCount += 1
        let installation = Installation(
            path: path, machine: machine, number: state.value.installationCount)
        if Self.isScript(path) {
            if (try? machine.files.read(path)) == nil { return ProgramAnswer(.missing) }
        } else {
            guard let version = fileVersion(of: installation), version != Self.notAllowed else {
                return refusal
            }
            if version.isEmpty { return ProgramAnswer(.missing) }
        }
        state.value.installations[role] = installation
        state.value.hangs = [:]
        // Each sync looks up the file's current version, so an edit takes effect at once.
        var current = program(installation, as: role)
        state.value.installations[role]?.syncedVersion = current.version
        current.ask = { [self] input in
            installed(role)?.ask(input) ?? ProgramAnswer(.missing)
        }
        cluster.actors.substitute(role.rawValue, title: current.name) {
            [self, current] client in
            let controller = ProgramController(current, client: client)
            state.value.installations[role]?.controller = controller
            await controller.run()
        }
        return nil
    }

    /// Gives `role` back to the built-in component.
    func remove(_ role: ProgramRole) {
        guard state.value.installations.removeValue(forKey: role) != nil else { return }
        cluster.actors.substitute(role.rawValue, by: nil)
    }

    // MARK: - Installed programs

    /// The program in the place of `role`, in its present version; nil if the built-in component works.
    package func installed(_ role: ProgramRole) -> ControllerProgram? {
        state.value.installations[role].map { program($0, as: role) }
    }

    /// The name of the file in the place of `role`.
    func name(in role: ProgramRole) -> String? {
        state.value.installations[role].map { Self.name(of: $0.path) }
    }

    /// The controller that asks the program in the place of `role`; nil until it has started.
    func controller(in role: ProgramRole) -> ProgramController? {
        state.value.installations[role]?.controller
    }

    /// Returns the problems of the installed programs that have arisen since the last call.
    package func takeProblems() -> [Phrase] {
        ProgramRole.allCases.compactMap { role in
            let problem = controller(in: role)?.problem
            defer { state.value.installations[role]?.reportedProblem = problem }
            return problem == state.value.installations[role]?.reportedProblem ? nil : problem
        }
    }

    /// Says for each installed program that may not run now how to allow it.
    package var missingPermissions: [Phrase] {
        ProgramRole.allCases.compactMap(name(in:))
            .filter { !Self.isScript($0) && state.value.source?.version(of: $0) == nil }
            .compactMap { ProgramProblem(refusal, of: $0)?.text }
    }

    /// The path below the home, which is also the path below the workspace folder.
    static func name(of path: String) -> String { Workspace.name(inHome: path) ?? path }

    // MARK: - The two runners

    private func program(_ installation: Installation, as role: ProgramRole) -> ControllerProgram {
        Self.isScript(installation.path)
            ? script(installation, as: role) : realProgram(installation, as: role)
    }

    private func script(_ installation: Installation, as role: ProgramRole) -> ControllerProgram {
        let name = Self.name(of: installation.path)
        guard let text = try? installation.machine.files.read(installation.path) else {
            return ControllerProgram(role: role, name: name, version: "") { _ in
                ProgramAnswer(.missing)
            }
        }
        let version = Digest.sha256.hex(Array(name.utf8) + text)
        let sandbox = ScriptSandbox(programsFrom: installation.machine.programs)
        return ControllerProgram(
            role: role, name: name, version: version,
            ask: { [self] input in
                let key = version + Digest.sha256.hex(input)
                if let kept = state.value.scriptAnswers[key] { return kept }
                let answer = unlessHanging(version) {
                    sandbox.run(text, named: Path.name(name), input: input)
                }
                state.value.scriptAnswers[key] = answer
                return answer ?? ProgramAnswer(.missing)
            })
    }

    private func realProgram(_ installation: Installation, as role: ProgramRole)
        -> ControllerProgram
    {
        let name = Self.name(of: installation.path)
        let version = "\(installation.number) \(fileVersion(of: installation) ?? "")"
        let prefix = Array("\(version) \(name)\n".utf8)
        return ControllerProgram(
            role: role, name: name, version: version,
            ask: { [self] input in
                let question = prefix + input
                let bytes = answers.answer(to: question, mayChange: true) {
                    guard let source = state.value.source,
                        let new = unlessHanging(version, { source.run(name, input: input) })
                    else { return nil }
                    let last = answers.lastAnswer(to: question).flatMap(Self.answer)
                    return new.repeats(last) ? nil : Self.bytes(of: new)
                }
                return bytes.flatMap(Self.answer) ?? refusal
            })
    }

    /// The answer of a real program that cannot be asked. Its error output is the command that allows it.
    private var refusal: ProgramAnswer {
        if answers.isFull { return ProgramAnswer(.sessionIsFull) }
        let start = state.value.lab.map { "kubarium run \($0) --continue" } ?? "kubarium"
        return ProgramAnswer(
            .notAllowed, errors: Array("\(start) --workspace . --allow-program .".utf8))
    }

    /// The version of a real program's file, which is read again after each input of the session.
    private func fileVersion(of installation: Installation) -> String? {
        let name = Self.name(of: installation.path)
        let question = Array("version of installation \(installation.number): \(name)".utf8)
        return answers.answer(to: question, mayChange: true) {
            guard state.value.isLive else { return nil }
            return Array((state.value.source?.version(of: name) ?? Self.notAllowed).utf8)
        }
        .map { String(decoding: $0, as: UTF8.self) }
    }

    /// Calls `run`, unless this version has hung before: each further input would cost the whole time limit.
    private func unlessHanging(_ version: String, _ run: () -> ProgramAnswer?) -> ProgramAnswer? {
        if let hang = state.value.hangs[version] { return hang }
        let answer = run()
        if answer?.failure == .tookTooLong || answer?.failure == .interrupted {
            state.value.hangs[version] = answer
        }
        return answer
    }

    private static func bytes(of answer: ProgramAnswer) -> [UInt8]? {
        let encoder = JSONEncoder()
        encoder.outputFormatting = .sortedKeys
        return (try? encoder.encode(answer)).map { Array($0) }
    }

    private static func answer(in bytes: [UInt8]) -> ProgramAnswer? {
        try? JSONDecoder().decode(ProgramAnswer.self, from: Data(bytes))
    }
}

extension ProgramAnswer {
    /// Whether this run and the `earlier` one have succeeded with the same output.
    ///
    /// Their error output does not count, because a log with times would fill the session at each `check`.
    /// The error output of a failed run does count, because it says what is wrong now.
    fileprivate func repeats(_ earlier: ProgramAnswer?) -> Bool {
        guard let earlier else { return false }
        return output == earlier.output
            && [self, earlier].allSatisfy { $0.exitCode == 0 && $0.failure == nil }
    }
}
