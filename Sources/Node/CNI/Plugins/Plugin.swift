import PodNetwork
import API
package import ContainerRuntime
package import Machine
import Simulation

/// A CNI plugin as a program: reads its `Invocation`, and prints a result or an error.
///
/// Upstream: containernetworking/cni pkg/skel.
/// Differs: CNI plugins have no command CHECK, and results have the form of version 1.0.0.
protocol Plugin: Program {
    /// Returns the result, without `cniVersion` and `dns`.
    func add(_ call: Invocation) async throws(PluginError) -> Value
    /// Succeeds even if there is nothing to delete.
    func delete(_ call: Invocation) async throws(PluginError)
}

/// The plugins that hosts have in `/opt/cni/bin`.
package enum CNIPlugins {
    static let versions = ["0.1.0", "0.2.0", "0.3.0", "0.3.1", "0.4.0", "1.0.0"]

    /// The plugin that Flannel's pod installs.
    package static let flannel = FlannelPlugin() as any Program
    /// The file from which the `flannel` plugin reads the node's address range.
    package static let flannelSubnet = "/run/flannel/subnet.env"

    /// The programs by name.
    package static func programs(calico: CalicoPlugin) -> [(name: String, program: any Program)] {
        [
            ("bridge", BridgePlugin()), ("calico", CalicoProgram(calico: calico)),
            ("host-local", HostLocalPlugin()),
            ("loopback", LoopbackPlugin()), ("portmap", PortMapPlugin()),
        ]
    }
}

extension Plugin {
    func run(_ process: Process) async -> Int32 {
        guard let command = process.environment["CNI_COMMAND"] else {
            try? await process.error.write(
                "CNI \(Path.name(process.arguments[0])) plugin v1.1.1\n"
                    + "CNI protocol versions supported: \(CNIPlugins.versions.joined(separator: ", "))\n"
            )
            return 0
        }
        do throws(PluginError) {
            if let result = try await answer(command, process) {
                try? await process.output.write(JSONWriter.pretty(result, indent: 4))
            }
            return 0
        } catch {
            let answer: Value = ["code": .int(Int64(error.code)), "msg": .string(error.message)]
            try? await process.output.write(JSONWriter.pretty(answer, indent: 4))
            return 1
        }
    }

    private func answer(_ command: String, _ process: Process) async throws(PluginError) -> Value? {
        switch command {
        case "VERSION":
            return [
                "cniVersion": "1.0.0",
                "supportedVersions": .array(CNIPlugins.versions.map(Value.string)),
            ]
        case "ADD":
            let call = try await invocation(
                process, needs: ["CONTAINERID", "NETNS", "IFNAME", "PATH"])
            var result: Value = ["cniVersion": call.configuration["cniVersion"] ?? "0.1.0"]
            for (name, value) in try await add(call).object ?? Object() { result[name] = value }
            result["dns"] = [:]
            return result
        case "DEL":
            try await delete(
                try await invocation(process, needs: ["CONTAINERID", "IFNAME", "PATH"]))
            return nil
        default:
            throw PluginError(
                message: "CNI_COMMAND \(command) is not supported by Kubarium", code: 4)
        }
    }

    private func invocation(_ process: Process, needs variables: [String]) async throws(PluginError)
        -> Invocation
    {
        let missing = variables.map { "CNI_" + $0 }.filter { process.environment[$0] == nil }
        guard missing.isEmpty else {
            throw PluginError(
                message: "required env variables [\(missing.joined(separator: ","))] missing",
                code: 4)
        }
        var input: [UInt8] = []
        while input.count < 1 << 20, let more = try? await process.input.read(upTo: 1 << 20) {
            input += more
        }
        let configuration: Value
        do { configuration = try JSONParser.parse(input) } catch {
            throw PluginError(message: "error unmarshall network config: \(error.message)", code: 6)
        }
        guard let name = configuration["name"].string, !name.isEmpty else {
            throw PluginError(message: "missing network name", code: 7)
        }
        guard !name.contains("/") else {
            throw PluginError(message: "invalid characters found in network name", code: 7)
        }
        guard CNIPlugins.versions.contains(configuration["cniVersion"].string ?? "0.1.0") else {
            throw PluginError(message: "incompatible CNI versions", code: 1)
        }
        return Invocation(
            configuration: configuration, environment: process.environment, machine: process.machine
        )
    }
}

/// `loopback`: reports `lo`, which is always up here.
private struct LoopbackPlugin: Plugin {
    func add(_ call: Invocation) throws(PluginError) -> Value {
        _ = try call.namespace()
        return call.configuration["prevResult"] ?? [
            "interfaces": [["name": "lo"]], "ips": [["interface": 0, "address": "127.0.0.1/8"]],
        ]
    }

    func delete(_ call: Invocation) {}
}

/// `calico`: calls `CalicoPlugin` for the pod that `CNI_ARGS` names.
private struct CalicoProgram: Plugin {
    let calico: CalicoPlugin

    func add(_ call: Invocation) async throws(PluginError) -> Value {
        let sandbox = attachment(call, try call.namespace())
        do { try await calico.attach(sandbox) } catch { throw PluginError(message: error.message) }
        return ["ips": .array(sandbox.network.addresses.map { ["address": .string("\($0)/32")] })]
    }

    /// After a reboot the namespace is gone, but the address must still be freed.
    func delete(_ call: Invocation) async {
        await calico.detach(attachment(call, (try? call.namespace()) ?? call.host))
    }

    private func attachment(_ call: Invocation, _ namespace: NetworkNamespace) -> PodAttachment {
        PodAttachment(
            sandboxID: call.containerID, podName: call.argument("K8S_POD_NAME"),
            podNamespace: call.argument("K8S_POD_NAMESPACE"), network: namespace)
    }
}
