import Cluster
import ContainerRuntime
import Diagnosis
import Machine
import Session
import Simulation
import Userland

/// A new simulated cluster for `what-if`, with helpers that type commands at its terminals.
final class Stage {
    let session: LearnerSession
    /// A recording with the cluster's seed and profile, but no input yet.
    private let start: SessionRecording
    let reader: ClusterReader

    init(_ setup: Setup, addOns: [String] = []) throws(InputError) {
        let profile = """
            kind: Profile
            machines: [\((["control-plane"] + setup.workers).joined(separator: ", "))]
            cpus: \(Defaults.cpus)
            memory: \(Defaults.memory)Gi
            addOns: [\(addOns.joined(separator: ", "))]

            """
        var recording = SessionRecording(seed: setup.seed, nodeCount: setup.nodeCount)
        do {
            let profile = try Profile(parsing: profile)
            recording.profile = profile
            session = try LearnerSession(
                LearnerSession.Configuration(
                    simulation: Cluster.world(seed: setup.seed, storage: .memory),
                    topology: recording.options.applied(to: profile.topology), pace: recording.pace,
                    programs: ["images": SilentProgram()])
            )
        } catch { throw InputError("\(error)") }
        start = recording
        reader = ClusterReader(session.cluster)
    }

    var now: SimulatedInstant { session.simulation.now }

    var recording: SessionRecording {
        var recording = start
        recording.entries = session.neededInput
        return recording
    }

    /// Writes a file on the control-plane node.
    func put(_ contents: [UInt8], at path: String) {
        session.feed(.labFile(path: path, contents: contents), to: "")
    }

    /// Registers an image that runs a dummy server, which replaces the user's program.
    ///
    /// This also types `images add`, so that the image exists when the user opens `recording` at
    /// the prompt.
    func addStandIn(_ name: String, habits: StandInHabits) {
        guard let image = ImageReference(name) else {
            preconditionFailure("\(name) is not the name of an image")
        }
        run("images add \(name) --start \(habits.startText) --on-sigterm \(habits.onSigterm)")
        session.cluster.images.addStandIn(image, ports: [], habits: habits)
    }

    /// Types `line`, and waits until the command has finished.
    @discardableResult
    func run(_ line: String, at terminal: String = "") -> ConsoleResult {
        begin(line, at: terminal)
        return end(at: terminal, within: Session.Defaults.commandLimit)
    }

    /// Types `line`, and returns without waiting for the command to finish.
    func begin(_ line: String, at terminal: String) {
        session.feed(.line(line), to: terminal)
        // Discard what background jobs have printed so far, so that it is not taken for this
        // command's output.
        _ = session.terminal(terminal).takeOutput()
    }

    func isAtPrompt(_ terminal: String) -> Bool { session.terminal(terminal).isWaiting }

    /// Waits for the command at `terminal`, and presses Ctrl-C after `limit`.
    @discardableResult
    func end(at terminal: String, within limit: Duration) -> ConsoleResult {
        let isDone = { self.isAtPrompt(terminal) }
        if !session.advance(until: isDone, limit: limit) {
            session.feed(.interrupt, to: terminal)
            session.advance(until: isDone, limit: Session.Defaults.interruptLimit)
        }
        session.feed(.commandFinished, to: terminal)
        return session.existingTerminal(terminal)?.takeResult() ?? ConsoleResult(exitCode: 1)
    }

    func wait(_ duration: Duration) { session.advance(until: { false }, limit: duration) }
}

/// Replaces Kubarium's `images` command with a command that does nothing, because
/// `Stage.addStandIn` registers the image directly.
private struct SilentProgram: Program {
    func run(_ process: Process) async -> Int32 { 0 }
}

extension SessionTerminal {
    /// Removes and returns the output and the record of the command that has just finished.
    fileprivate func takeResult() -> ConsoleResult {
        let (output, record) = takeOutputAndRecord()
        return ConsoleResult(
            output: SessionConsole.lines(output), exitCode: Int(lastStatus), prompt: prompt ?? "",
            record: record)
    }
}
