import Cluster
import Encoding
import Machine
import Simulation
import Userland

/// A lab's own shell script, which changes the cluster and its machines without being shown.
///
/// The script runs on the master in a temporary folder, with the administrator's credentials
/// regardless of changes to `~/.kube/config`. It does not appear in any terminal, history or
/// recording, and nothing that it writes reaches the workspace folder.
struct HiddenScript {
    let text: String
    /// Whether outside clients are served while the script runs.
    var letsClientsIn = false

    /// Runs the script with `bash -e`. Returns its last line of output if it fails.
    func run(in session: LearnerSession) -> String? {
        session.onHiddenScript?()
        let master = session.master
        let simulation = session.simulation
        let folder = Cluster.administratorFolder
        defer { try? master.files.removeAll(folder) }
        var environment = MasterHost.environment
        do { environment.merge(try session.cluster.layOutAdministrator(in: master.files)) } catch {
            return error.text
        }
        environment["HOME"] = folder
        let sink = CollectingSink(simulation)
        let process = master.processes.start(
            ShellProgram(.bash), arguments: ["bash", "-e", "-c", text], environment: environment,
            workingDirectory: folder,
            streams: Process.Streams(input: FixedSource(simulation), output: sink, error: sink),
            on: master)
        let exit = Confined<Int32?>(simulation, nil)
        let wait: @Sendable () async -> Void = {
            await simulation.reconciles.whileOpen { exit.value = try? await process.wait() }
        }
        let hasWaited = session.home.keepingFromWorkspace {
            guard letsClientsIn else {
                return session.runUntilInterrupt(limit: Defaults.hiddenScriptLimit, wait)
            }
            simulation.spawn("hidden script", wait)
            return session.advanceWithClients(limit: Defaults.hiddenScriptLimit) {
                exit.value != nil
            }
        }
        session.cluster.keepNotes(from: master.files)
        guard let status = exit.value else {
            process.killWithDescendants()
            return hasWaited
                ? "it has not ended after \(Defaults.hiddenScriptLimit.components.seconds / 60) minutes"
                : "Ctrl-C has ended it"
        }
        if status == 0 { return nil }
        return SessionConsole.lines(Array(sink.text.utf8)).last ?? "exit code \(status)"
    }
}
