import API
import Encoding
import Machine
import PodNetwork
import Simulation

/// `bridge`: uses a veth pair to connect a namespace to a bridge on the host.
///
/// ```
///   eth0 10.22.0.2 ══ veth… ─┐
///   eth0 10.22.0.3 ══ veth… ─┴─ cni0 10.22.0.1 (isGateway) ── the host's routes
/// ```
/// It adds no routes on other hosts, so only this host reaches these addresses.
///
/// Upstream: containernetworking/plugins plugins/main/bridge.
struct BridgePlugin: Plugin {
    func add(_ call: Invocation) async throws(PluginError) -> Value {
        let host = call.host
        let pod = try call.namespace()
        let bridge = call.configuration["bridge"].string ?? "cni0"
        host.addLink(bridge, .bridge)
        guard host.link(bridge)?.kind == .bridge else {
            throw PluginError(message: "\"\(bridge)\" already exists but is not a bridge")
        }
        guard pod.link(call.interface) == nil else {
            throw PluginError(
                message: "container veth name provided (\(call.interface)) already exists")
        }
        let veth = "veth" + Hex.text(call.machine.simulation.random("veth names").bytes(4))
        host.addVeth(veth, to: pod, as: call.interface)
        host.changeLink(veth) { $0.master = bridge }
        host.changeLink(bridge) { $0.isUp = true }
        var interfaces = [host.link(bridge), host.link(veth), pod.link(call.interface)].compactMap(
            \.self
        )
        .map { link -> Value in ["name": .string(link.name), "mac": .string(link.mac)] }
        interfaces[2]["sandbox"] = call.environment["CNI_NETNS"].map(Value.string)
        var result: Value = ["interfaces": .array(interfaces)]
        guard let ipam = call.configuration["ipam"]["type"].string else { return result }
        let lease = try await call.run(ipam)
        guard let ip = lease["ips"].array?.first,
            let address = InterfaceAddress(ip["address"].string ?? "")
        else {
            throw PluginError(message: "IPAM plugin returned missing IP config")
        }
        let gateway = IPv4Address(ip["gateway"].string ?? "") ?? address.network[1]
        try configure(
            pod, bridge, address, gateway: gateway, routes: lease["routes"].array ?? [], call)
        result["ips"] = [
            ["interface": 2, "address": .string("\(address)"), "gateway": .string("\(gateway)")]
        ]
        result["routes"] = lease["routes"]
        return result
    }

    func delete(_ call: Invocation) async throws(PluginError) {
        try? call.namespace().removeLink(call.interface)
        if call.configuration["ipMasq"].bool == true {
            call.host.network.rules(of: call.host).tables.nat.removeChains { $0 == chain(call) }
        }
        // With `bridge` as its own IPAM plugin, the plugin would call itself forever.
        if let ipam = call.configuration["ipam"]["type"].string, ipam != "bridge" {
            try await call.run(ipam)
        }
    }

    private func configure(
        _ pod: NetworkNamespace, _ bridge: String, _ address: InterfaceAddress,
        gateway: IPv4Address, routes: [Value], _ call: Invocation
    ) throws(PluginError) {
        let isDefault = call.configuration["isDefaultGateway"].bool == true
        if isDefault || call.configuration["isGateway"].bool == true {
            let own = InterfaceAddress(gateway, prefixLength: address.network.prefixLength)
            guard call.host.link(bridge)?.addresses.allSatisfy({ $0 == own }) == true else {
                throw PluginError(
                    message:
                        "failed to set bridge addr: \"\(bridge)\" already has an IP address different from \(own)"
                )
            }
            call.host.addAddress(own, to: bridge)
        }
        pod.addAddress(address, to: call.interface)
        let destinations =
            routes.compactMap { IPv4Block($0["dst"].string ?? "") }
            + (isDefault ? [IPRoute.everywhere] : [])
        for destination in destinations
        where !pod.routes.contains(where: { $0.destination == destination }) {
            pod.routes.append(IPRoute(destination, via: gateway, device: call.interface))
        }
        if call.configuration["ipMasq"].bool == true { masquerade(address, call) }
    }

    /// Uses the host's address as the source address of traffic that leaves the bridge's network.
    private func masquerade(_ address: InterfaceAddress, _ call: Invocation) {
        let rules = call.host.network.rules(of: call.host)
        let comment = Rule.Match.comment(call.ruleComment)
        let multicast = IPv4Block(IPv4Address(224, 0, 0, 0), prefixLength: 4)
        rules.tables.nat["POSTROUTING"].append(
            Rule([.source(address.address.block), comment], .jump(chain(call))))
        rules.tables.nat[chain(call)] = [
            Rule([.destination(address.network), comment], .accept),
            Rule([.not(.destination(multicast)), comment], .masquerade(randomPort: false)),
        ]
    }

    private func chain(_ call: Invocation) -> String { "CNI-" + call.ruleHash.prefix(24) }
}
