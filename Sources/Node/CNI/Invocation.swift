import API
import Digests
import Encoding
import Machine
import PodNetwork
import Simulation

/// An error that a plugin prints as JSON.
struct PluginError: Error {
    let message: String
    var code = 999
}

/// One call of a plugin. The parameters are in the environment, and the configuration is on standard input.
///
/// Source: CNI specification 1.0.0, section 2.
struct Invocation: Sendable {
    var configuration: Value
    let environment: Environment
    let machine: SimulatedMachine

    var containerID: String { environment["CNI_CONTAINERID"] ?? "" }
    var interface: String { environment["CNI_IFNAME"] ?? "" }
    var networkName: String { configuration["name"].string ?? "" }
    var host: NetworkNamespace { machine.network }

    /// The comment on this container's iptables rules.
    var ruleComment: String {
        "name: \(GoText.quoted(networkName)) id: \(GoText.quoted(containerID))"
    }
    /// The hash in the names of this container's iptables chains.
    var ruleHash: String { Digest.sha512.hex(Array((networkName + containerID).utf8)) }

    /// The value of the key `name` in `CNI_ARGS`, for a key such as `K8S_POD_NAME`.
    func argument(_ name: String) -> String {
        let pairs = (environment["CNI_ARGS"] ?? "").parts(between: ";")
        return pairs.first { $0.hasPrefix(name + "=") }?.splitOnce("=")?.1 ?? ""
    }

    /// The namespace that `CNI_NETNS` names.
    func namespace() throws(PluginError) -> NetworkNamespace {
        let path = environment["CNI_NETNS"] ?? ""
        guard let namespace = host.network.namespace(Path.name(path), on: host) else {
            throw PluginError(
                message:
                    "failed to open netns \"\(path)\": failed to Statfs \"\(path)\": no such file or directory"
            )
        }
        return namespace
    }

    /// Runs the plugin `type` as a process of the host; returns the result that it printed.
    @discardableResult
    func run(_ type: String) async throws(PluginError) -> Value? {
        let path = environment["CNI_PATH"] ?? ""
        guard !type.contains("/"),
            let plugin = try? machine.executable(for: [type], path: path, workingDirectory: "/")
        else {
            throw PluginError(message: "failed to find plugin \"\(type)\" in path [\(path)]")
        }
        let simulation = machine.simulation
        let output = CollectingSink(simulation)
        let errors = CollectingSink(simulation)
        let cause = Cause.current
        let process = machine.processes.start(
            ProgramWithCause(plugin.program, by: cause), arguments: plugin.arguments,
            environment: environment, workingDirectory: "/",
            streams: .init(
                input: FixedSource(simulation, JSONWriter.compact(configuration)), output: output,
                error: errors),
            on: machine, parent: 1, isInBackground: true, isSystem: true)
        let code = try? await process.wait()
        let answer = try? JSONParser.parse(output.bytes)
        guard code == 0 else {
            throw PluginError(
                message: answer["msg"].string ?? "netplugin failed: \(GoText.quoted(errors.text))")
        }
        return answer
    }
}

/// Runs a program with the given `Cause`, so that its writes are attributed to the calling reconcile.
private struct ProgramWithCause: Program {
    let program: any Program
    let cause: Cause?

    init(_ program: any Program, by cause: Cause?) {
        self.program = program
        self.cause = cause
    }

    func run(_ process: Process) async -> Int32 {
        await Cause.$current.withValue(cause) { await program.run(process) }
    }
}
