import Client
import Cluster
import Digests
import FoundationEssentials
import Machine
package import Phrases
import Races
import Simulation

/// The learner's programs that replace built-in components.
///
/// | file | runs | its answers on the session's cluster |
/// | --- | --- | --- |
/// | `NAME.sh` | in a `ScriptSandbox` | are computed again in a replay |
/// | any other | on the learner's computer, through ``ComputerPrograms`` | are entries of the session |
///
/// For a hunt, the session records only the result.
///
/// Only a live session with `--allow-program` can start real programs, so a replay never runs one.
///
/// A real program may depend on any file or package of the computer. So its answer is reused only
/// until the session's next input, such as a typed command.
package final class LearnerPrograms: Sendable {
    private struct Installation {
        var role: ProgramRole
        var path: String
        var machine: SimulatedMachine
        /// This installation's number. A real program's version includes it, so that old answers are not reused.
        var number: Int
        /// The program version that was last reported to the controller.
        var syncedVersion = ""
        var controller: ProgramController?
        var reportedProblem: Phrase?
    }

    private struct State {
        var source: ComputerPrograms?
        var isLive = false
        /// The command that starts this session again.
        var restartCommand = "kubarium"
        /// The installations, by role name.
        var installations: [String: Installation] = [:]
        var installationCount = 0
        /// For each version that was stopped by the time limit or Ctrl-C, the failed answer. Such a
        /// version does not run again on the session's cluster until the next installation.
        var hangs: [String: ProgramAnswer] = [:]
        var isCourseTyping = false
    }

    /// The version that is recorded for a real program if the command line does not allow that program.
    private static let notAllowed = "not allowed"

    private let cluster: Cluster
    private let answers: RecordedAnswers
    private let state: Confined<State>

    init(_ cluster: Cluster, answers: RecordedAnswers) {
        self.cluster = cluster
        self.answers = answers
        state = Confined(cluster.simulation, State())
    }

    /// Marks the session as live, and sets the runner for real programs (nil if none is allowed).
    package func use(_ source: ComputerPrograms?) {
        state.value.source = source
        state.value.isLive = true
    }

    /// Starts a replay, in which real programs are not run and their recorded answers are used.
    package func useRecording() {
        state.value.source = nil
        state.value.isLive = false
    }

    /// Whether the session takes its inputs from a learner, and not from a recording.
    var isLive: Bool { state.value.isLive }

    /// Calls `hunt` with the program that is installed for `role`, without recording its answers.
    ///
    /// A version that has hung before runs again in `hunt`. Returns nil if `role` has no program.
    func withUnrecordedProgram<Result>(in role: String, _ hunt: (ControllerProgram) -> Result)
        -> Result?
    {
        guard let installation = state.value.installations[role] else { return nil }
        let program = program(installation, isRecorded: false)
        let earlierHang = state.value.hangs.removeValue(forKey: program.version)
        defer {
            // A replay does not repeat the hunt, so a hang during the hunt must not affect the session's cluster.
            state.value.hangs[program.version] = earlierHang
            state.value.source?.endRuns()
        }
        return hunt(program)
    }

    /// Whether the real program `name` has stayed alive after its last run.
    func staysAlive(_ name: String) -> Bool { state.value.source?.isAlive(name) == true }

    /// Sets the command that restarts this session. The command is shown when a program is refused.
    package func setRestartCommand(_ command: String) { state.value.restartCommand = command }

    /// Checks which program files have changed. When the cluster next runs, those programs sync all objects again.
    func lookForEdits() {
        state.value.source?.endRuns()
        if state.value.installations.isEmpty { return }
        cluster.simulation.spawn("edits of programs") { [self] in
            for role in roles {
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

    /// Whether the running command was typed by the learner, as opposed to a course's script or `skip`.
    var isLearnerTyping: Bool { TypedWork.current != nil && !state.value.isCourseTyping }

    /// Whether the file runs in the simulation, and not on the learner's computer.
    package static func isScript(_ path: String) -> Bool { path.hasSuffix(".sh") }

    /// Installs the file at `path` as the program for `role`. Returns a failed answer if it cannot run.
    func install(_ path: String, on machine: SimulatedMachine, as role: ProgramRole)
        -> ProgramAnswer?
    {
        state.value.installationCount += 1
        let installation = Installation(
            role: role, path: path, machine: machine, number: state.value.installationCount)
        if Self.isScript(path) {
            if (try? machine.files.read(path)) == nil { return ProgramAnswer(.missing) }
        } else {
            guard let version = fileVersion(of: installation), version != Self.notAllowed else {
                return refusal
            }
            if version.isEmpty { return ProgramAnswer(.missing) }
        }
        state.value.installations[role.name] = installation
        state.value.hangs = [:]
        // Each sync looks up the file's current version, so an edit takes effect at once.
        var current = program(installation)
        state.value.installations[role.name]?.syncedVersion = current.version
        current.ask = { [self] input in
            installed(role.name)?.ask(input) ?? ProgramAnswer(.missing)
        }
        ProgramController.install(current, on: cluster) { [self] in
            state.value.installations[role.name]?.controller = $0
        }
        return nil
    }

    /// Removes the program for `role`. The built-in component, if there is one, resumes its work.
    func remove(_ role: String) {
        guard state.value.installations.removeValue(forKey: role) != nil else { return }
        cluster.actors.substitute(role, by: nil)
    }

    // MARK: - Installed programs

    /// The names of the roles that have a program, in alphabetical order.
    var roles: [String] { state.value.installations.keys.sorted() }

    /// The current version of the program for `role`; nil if there is none.
    func installed(_ role: String) -> ControllerProgram? {
        state.value.installations[role].map { program($0) }
    }

    /// The file name of the program for `role`.
    func name(in role: String) -> String? {
        state.value.installations[role].map { Self.name(of: $0.path) }
    }

    /// The controller that runs the program for `role`; nil until it has started.
    func controller(in role: String) -> ProgramController? {
        state.value.installations[role]?.controller
    }

    /// Returns the installed programs' problems that are new since the last call.
    package func takeProblems() -> [Phrase] {
        roles.compactMap { role in
            let problem = controller(in: role)?.problem
            defer { state.value.installations[role]?.reportedProblem = problem }
            return problem == state.value.installations[role]?.reportedProblem ? nil : problem
        }
    }

    /// For each installed program that is not allowed to run, a message that says how to allow it.
    package var missingPermissions: [Phrase] {
        roles.compactMap(name(in:))
            .filter { !Self.isScript($0) && state.value.source?.version(of: $0) == nil }
            .compactMap { ProgramProblem(refusal, of: $0)?.text }
    }

    /// Returns `path` relative to the home. The result is also the file's path relative to the workspace folder.
    static func name(of path: String) -> String { Workspace.name(inHome: path) ?? path }

    // MARK: - The two runners

    private func program(_ installation: Installation, isRecorded: Bool = true) -> ControllerProgram
    {
        Self.isScript(installation.path)
            ? script(installation) : realProgram(installation, isRecorded: isRecorded)
    }

    private func script(_ installation: Installation) -> ControllerProgram {
        let name = Self.name(of: installation.path)
        guard let text = try? installation.machine.files.read(installation.path) else {
            return ControllerProgram(role: installation.role, name: name, version: "") { _ in
                ProgramAnswer(.missing)
            }
        }
        let version = Digest.sha256.hex(Array(name.utf8) + text)
        let sandbox = ScriptSandbox(programsFrom: installation.machine.programs)
        return ControllerProgram(role: installation.role, name: name, version: version) {
            [self] input in
            unlessHanging(version) { sandbox.run(text, named: Path.name(name), input: input.bytes) }
                ?? ProgramAnswer(.missing)
        }
    }

    private func realProgram(_ installation: Installation, isRecorded: Bool) -> ControllerProgram {
        let name = Self.name(of: installation.path)
        let version = "\(installation.number) \(fileVersion(of: installation) ?? "")"
        let prefix = Array("\(version) \(name)\n".utf8)
        return ControllerProgram(role: installation.role, name: name, version: version) {
            [self] input in
            func run() -> ProgramAnswer? {
                unlessHanging(version) { state.value.source?.run(name, input: input.bytes) }
            }
            guard isRecorded else { return run() ?? refusal }
            let question = prefix + input.question
            let bytes = answers.answer(to: question, mayChange: true) {
                guard state.value.source != nil, let new = run() else { return nil }
                let last = answers.lastAnswer(to: question).flatMap(Self.answer)
                return new.repeats(last) ? nil : RecordedAnswers.bytes(of: new)
            }
            return bytes.flatMap(Self.answer) ?? refusal
        }
    }

    /// The answer for a real program that is not allowed to run. Its error output is the command to allow it.
    var refusal: ProgramAnswer {
        if answers.isFull { return ProgramAnswer(.sessionIsFull) }
        let start = state.value.restartCommand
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

    /// Calls `run`, unless this version has hung before. A hanging version would use up the time limit on every input.
    private func unlessHanging(_ version: String, _ run: () -> ProgramAnswer?) -> ProgramAnswer? {
        if let hang = state.value.hangs[version] { return hang }
        let answer = run()
        if answer?.failure == .tookTooLong || answer?.failure == .interrupted {
            state.value.hangs[version] = answer
        }
        return answer
    }

    private static func answer(in bytes: [UInt8]) -> ProgramAnswer? {
        try? JSONDecoder().decode(ProgramAnswer.self, from: Data(bytes))
    }
}

extension ProgramAnswer {
    /// Whether both this run and the `earlier` run succeeded, and printed the same output.
    ///
    /// Error output is ignored, because logs with timestamps would add a new answer to the recording at each
    /// `check`. A failed run never counts as a repeat, because its error output describes the current problem.
    fileprivate func repeats(_ earlier: ProgramAnswer?) -> Bool {
        guard let earlier else { return false }
        return output == earlier.output
            && [self, earlier].allSatisfy { $0.exitCode == 0 && $0.failure == nil }
    }
}
