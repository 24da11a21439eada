package import ContainerRuntime
import Encoding
import Machine
package import Simulation
import Userland

/// `containerd`: the runtime answers its clients while this process runs. Containers outlive it.
///
/// Differs: containerd reads no `config.toml`.
struct ContainerdProgram: Applet {
    static let usage = "(run by: systemctl start containerd)"

    let runtime: NodeRuntime

    func main(_ call: Call) async throws -> Int32 {
        if let word = call.arguments.first { throw AppletFailure.unsupported(word) }
        guard !runtime.isServing else {
            throw AppletFailure("listen unix \(NodeRuntime.socket): address already in use")
        }
        if case let file = "/etc/containerd/config.toml", call.files.exists(file) {
            call.simulation.gaps.note(.setting(file, owner: "containerd"))
        }
        runtime.isServing = true
        defer { runtime.isServing = false }
        call.process.endOnRequest()
        try await call.print(
            NodeRuntime.logLine("info", "containerd successfully booted", at: call.simulation.now))
        try await call.flush()
        await call.simulation.waitUntilCancelled()
        return 0
    }
}

extension NodeRuntime {
    /// A line of containerd's log.
    package static func logLine(_ level: String, _ message: String, at instant: SimulatedInstant)
        -> String
    {
        "time=\"\(CivilTime(instant).rfc3339)\" level=\(level) msg=\(GoText.quoted(message))"
    }

    /// The container whose id begins with `prefix`.
    func container(withPrefix prefix: String) throws(CRI.Failure) -> CRI.ContainerStatus {
        let found = containers(ofPod: nil).filter { $0.id.hasPrefix(prefix) }
        guard found.count == 1 else {
            throw CRI.Failure(
                .notFound,
                "an error occurred when try to find container \"\(prefix)\": "
                    + (found.isEmpty ? "not found" : "ambiguous prefix"))
        }
        return found[0]
    }

    /// Runs `command` in a container on the caller's streams, and returns its exit code.
    func run(_ command: [String], in prefix: String, for call: Call) async throws -> Int32 {
        guard !command.isEmpty else {
            throw AppletFailure("name a container and a command", showsUsage: true)
        }
        let process = try exec(
            container(withPrefix: prefix).id, command, streams: call.process.streams)
        defer { process.signal(.kill) }
        return try await process.wait()
    }
}
