import Encoding
import Machine
import PodNetwork
import Simulation
import Userland

/// One running `HostScript`, in its own bash process.
final class ScriptRun: Program, Sendable {
    private struct State {
        var process: RunningProcess?
        var shell: ShellSession?
        var before: ShellSession.Definitions?
        var output: [UInt8] = []
        /// What the current command has written to standard error.
        var errors: [UInt8] = []
        /// The error message of the last command that has failed.
        var lastMessage = ""
        var failures: [HostScript.Failure] = []
        var isStopped = false
    }

    private let script: HostScript
    private let startFiles: [String]
    private let isSetUp: Bool
    private let state: Confined<State>

    /// How many bytes at the end of the output are kept.
    private static let mostBytes = 1 << 15
    private static let mostFailures = 3

    /// Starts `script` in the home of `master`, after the shell has read `startFiles`.
    init(
        _ script: HostScript, on master: SimulatedMachine, after startFiles: [String] = [],
        isSetUp: Bool = false
    ) {
        self.script = script
        self.startFiles = startFiles
        self.isSetUp = isSetUp
        state = Confined(master.simulation, State())
        state.value.process = master.processes.start(
            self, arguments: ["bash", script.file], environment: MasterHost.environment,
            workingDirectory: Workspace.home,
            streams: Process.Streams(
                input: FixedSource(master.simulation),
                output: Sink(state: state, isForErrors: false),
                error: Sink(state: state, isForErrors: true)),
            on: master)
    }

    func run(_ process: Process) async -> Int32 {
        let shell = ShellSession(
            process: process, dialect: .bash, name: script.file, isInteractive: false)
        for path in startFiles { await shell.source(path) }
        state.value.shell = shell
        state.value.before = shell.definitions
        shell.onCommandEnd { [state, file = script.file] line, hasFailed in
            let errors = Self.lines(exchange(&state.value.errors, with: []))
            guard hasFailed, !state.value.isStopped else { return state.value.lastMessage = "" }
            // Standard error also contains the trace lines of `set -x`.
            let message = HostScript.reason(in: errors) ?? ""
            state.value.lastMessage = message
            if !message.isEmpty, state.value.failures.count < Self.mostFailures {
                state.value.failures.append(
                    .init(file: file, line: line, kind: .passedOver, message: message))
            }
        }
        let status = await SetUpTraffic.$isCurrent.withValue(isSetUp) { await runText(in: shell) }
        let ending = failure(.ended(status: status))
        await shell.close()
        if status != 0, !state.value.isStopped {
            state.value.failures.removeAll { $0.line == ending.line }
            state.value.failures.append(ending)
        }
        return status
    }

    private func runText(in shell: ShellSession) async -> Int32 {
        let place = GapLog.Script { [file = script.file] in
            GapLog.Place(file: file, line: shell.line)
        }
        return await GapLog.$script.withValue(place) { await shell.run(text: script.text) }
    }

    /// The exit code; nil while the script runs, or if it was stopped.
    var status: Int32? { state.value.isStopped ? nil : state.value.process?.exitCode }
    var isRunning: Bool { !state.value.isStopped && status == nil }

    var outcome: HostScript.Outcome {
        HostScript.Outcome(
            status: status, output: Self.lines(state.value.output), failures: state.value.failures)
    }

    /// Kills the script and its child processes, if it is still running.
    func stop(because kind: HostScript.Failure.Kind) {
        guard let root = state.value.process, isRunning else { return }
        state.value.failures.append(failure(kind))
        state.value.isStopped = true
        root.killWithDescendants()
    }

    /// The command that the script is currently running; empty if the script has ended.
    var standing: [HostScript.Failure] { isRunning ? [failure(.goesOn)] : [] }

    /// Gives `shell` the variables, aliases, functions and folder that the script has left.
    func copyDefinitions(to shell: ShellSession) {
        guard let own = state.value.shell, let before = state.value.before else { return }
        shell.adopt(own.definitions, since: before)
    }

    private func failure(_ kind: HostScript.Failure.Kind) -> HostScript.Failure {
        let pending = HostScript.reason(in: Self.lines(state.value.errors))
        let last = if case .ended = kind { state.value.lastMessage } else { "" }
        return HostScript.Failure(
            file: script.file, line: state.value.shell?.line ?? 1, kind: kind,
            message: pending ?? last)
    }

    /// Returns the lines still on screen after the last `clear`. Each keeps only the text after its
    /// last carriage return.
    private static func lines(_ bytes: [UInt8]) -> [String] {
        let text = String(decoding: bytes, as: UTF8.self).parts(between: "\u{1B}[H").last ?? ""
        return SessionConsole.lines(Array(text.utf8)).map { line in
            (line.parts(between: "\r", omittingEmpty: true).last ?? "").replacing(
                "\t", with: "    "
            )
            .withoutControlCharacters
        }
    }

    private struct Sink: ByteSink {
        let state: Confined<State>
        let isForErrors: Bool

        func write(_ bytes: [UInt8]) async throws(WriteError) {
            Self.add(bytes, to: &state.value.output)
            if isForErrors { Self.add(bytes, to: &state.value.errors) }
        }

        private static func add(_ bytes: [UInt8], to tail: inout [UInt8]) {
            tail += bytes
            if tail.count > 2 * mostBytes { tail = Array(tail.suffix(mostBytes)) }
        }
    }
}

extension RunningProcess {
    func killWithDescendants() {
        let table = process.machine.processes
        var family = [process.id]
        while let id = family.popLast() {
            family += table.all.filter { $0.parent == id }.map(\.id)
            _ = table.signal(id, .kill)
        }
    }
}
