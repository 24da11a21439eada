import Machine
import Simulation

/// `nsenter`: runs a program in the host's file system, from a privileged container that has mounted it.
///
/// ```
///   nsenter --mount=/rootfs/proc/1/ns/mnt -- sh -c 'mkdir /tmp/disk'
/// ```
/// Differs: `nsenter` can enter only the mount namespace, given by its file.
struct NamespaceEntryProgram: Applet {
    static let usage = "--mount=FILE [--] PROG ARGS"

    private static let suffix = "/proc/1/ns/mnt"

    func main(_ call: Call) async throws -> Int32 {
        var words = call.arguments[...]
        guard let option = words.popFirst(), option.hasPrefix("--mount=") else {
            throw AppletFailure.unsupported("a call that does not begin with --mount=FILE")
        }
        if words.first == "--" { words.removeFirst() }
        let file = String(option.dropFirst("--mount=".count))
        let root = String(file.dropLast(Self.suffix.count))
        guard file.hasSuffix(Self.suffix),
            let mount = call.files.mounts.last(where: { $0.path == root && $0.sourcePath == "/" })
        else { throw AppletFailure("can't open '\(file)': No such file or directory") }
        let outer = call.process.machine
        guard outer.privileges.isPrivileged, outer.privileges.userNamespace == .host else {
            throw AppletFailure("setns: Operation not permitted")
        }
        let host = SimulatedMachine(
            simulation: call.simulation, files: mount.source, network: outer.network,
            hostname: outer.hostname, programs: outer.programs, hardware: outer.hardware,
            privileges: outer.privileges, processes: outer.processes)
        let arguments = words.isEmpty ? ["sh"] : Array(words)
        let found: Executable
        do throws(LaunchError) {
            found = try host.executable(
                for: arguments, path: SimulatedMachine.defaultPath, workingDirectory: "/")
        } catch {
            throw AppletFailure(
                "can't execute '\(arguments[0])': No such file or directory", status: 127)
        }
        return try await outer.processes.start(
            found.program, arguments: found.arguments, environment: call.process.environment,
            workingDirectory: "/", streams: call.process.streams, on: host,
            parent: call.process.id
        ).wait()
    }
}
