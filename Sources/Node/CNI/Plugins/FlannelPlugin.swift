import API
import Encoding
import Machine

/// `flannel`: calls `bridge` with the node's address range, which flanneld has written to a file.
///
/// Upstream: flannel-io/cni-plugin flannel.go.
struct FlannelPlugin: Plugin {
    func add(_ call: Invocation) async throws(PluginError) -> Value {
        try await bridge(call).run("bridge") ?? [:]
    }

    func delete(_ call: Invocation) async throws(PluginError) {
        try await bridge(call).run("bridge")
    }

    private func bridge(_ call: Invocation) throws(PluginError) -> Invocation {
        let path = CNIPlugins.flannelSubnet
        let line = call.machine.files.text(path)?.firstMatch(of: /FLANNEL_SUBNET=(\S+)/)
        guard let subnet = line.flatMap({ IPv4Block(String($0.1)) }) else {
            throw PluginError(
                message:
                    "failed to load flannel 'subnet.env' file: open \(path): no such file or directory"
            )
        }
        var bridge = call
        bridge.configuration = [
            "cniVersion": call.configuration["cniVersion"] ?? "0.3.1",
            "name": .string(call.networkName), "type": "bridge", "isDefaultGateway": true,
            "ipam": ["type": "host-local", "subnet": .string(subnet.description)],
        ]
        return bridge
    }
}
