package import API
package import ContainerRuntime
import Encoding
package import Machine
import PodNetwork
import Simulation

/// The runtime's side of CNI: calls the plugins listed in the first file in `/etc/cni/net.d`.
///
/// Upstream: containerd/go-cni; containernetworking/cni libcni.
package final class CNINetwork: NetworkPlugin {
    /// The folder of a host's network configurations.
    package static let configurations = "/etc/cni/net.d"
    /// The folder of a host's plugins.
    package static let binaries = "/opt/cni/bin"

    private struct State {
        /// The configuration file that was read last. It is cached so that it is parsed again only after a change.
        var file: (path: String, bytes: [UInt8])?
        var fixed: NetworkList?
        var list: NetworkList?
        /// The network configuration of each sandbox, so that teardown uses the same one as setup.
        var attached: [String: NetworkList] = [:]
    }

    private let machine: SimulatedMachine
    private let log: @Sendable (String) -> Void
    private let state: Confined<State>

    /// `log` receives the error if a configuration cannot be loaded.
    package init(_ machine: SimulatedMachine, log: @escaping @Sendable (String) -> Void) {
        self.machine = machine
        self.log = log
        state = Confined(machine.simulation, State())
    }

    /// Creates a network that uses only `plugin`, and ignores the host's configuration files.
    package convenience init(_ machine: SimulatedMachine, plugin: Value) {
        self.init(machine) { _ in }
        state.value.fixed = try? NetworkList(path: "", bytes: JSONWriter.compact(plugin))
    }

    package var failure: String? { list == nil ? "cni plugin not initialized" : nil }

    package func attach(_ sandbox: PodAttachment) async throws(CRI.Failure) {
        guard let list else { throw CRI.Failure(.unknown, failure ?? "") }
        state.value.attached[sandbox.sandboxID] = list
        var result: Value?
        for plugin in list.plugins {
            var call = invocation("ADD", plugin, sandbox)
            call.configuration["prevResult"] = result
            let type = plugin["type"].string ?? ""
            do { result = try await call.run(type) } catch {
                throw CRI.Failure(
                    .unknown, "plugin type=\"\(type)\" failed (add): \(error.message)")
            }
        }
    }

    package func detach(_ sandbox: PodAttachment) async {
        for plugin in state.value.attached.removeValue(forKey: sandbox.sandboxID)?.plugins
            .reversed() ?? []
        {
            _ = try? await invocation("DEL", plugin, sandbox).run(plugin["type"].string ?? "")
        }
    }

    private var list: NetworkList? {
        if let fixed = state.value.fixed { return fixed }
        let names = (try? machine.files.list(Self.configurations)) ?? []
        let path = names.first { [".conf", ".conflist", ".json"].contains(where: $0.hasSuffix) }.map
        { "\(Self.configurations)/\($0)" }
        let file = (path: path ?? "", bytes: path.flatMap { try? machine.files.read($0) } ?? [])
        if let known = state.value.file, known == file { return state.value.list }
        state.value.file = file
        state.value.list = nil
        do throws(PluginError) {
            if path == nil {
                throw PluginError(message: "no network config found in \(Self.configurations)")
            }
            state.value.list = try NetworkList(path: file.path, bytes: file.bytes)
        } catch { log("cni config load failed: \(error.message)") }
        return state.value.list
    }

    private func invocation(_ command: String, _ plugin: Value, _ sandbox: PodAttachment)
        -> Invocation
    {
        var configuration = plugin
        if plugin["capabilities"]["portMappings"].bool == true, !sandbox.portMappings.isEmpty {
            let mappings = sandbox.portMappings.map { mapping -> Value in
                [
                    "hostPort": .int(Int64(mapping.frontend.port)),
                    "containerPort": .int(Int64(mapping.containerPort)),
                    "protocol": .string(mapping.transport.name),
                    "hostIP": .string(mapping.frontend.address.description),
                ]
            }
            configuration["runtimeConfig"] = ["portMappings": .array(mappings)]
        }
        let environment: Environment = [
            "CNI_COMMAND": command, "CNI_CONTAINERID": sandbox.sandboxID,
            "CNI_NETNS": "/run/netns/" + sandbox.network.name,
            "CNI_IFNAME": "eth0", "CNI_PATH": Self.binaries,
            "CNI_ARGS": "K8S_POD_NAMESPACE=\(sandbox.podNamespace);K8S_POD_NAME=\(sandbox.podName)",
        ]
        return Invocation(configuration: configuration, environment: environment, machine: machine)
    }
}
