import API
import Encoding
import PodNetwork

/// `portmap`: forwards host ports to the address that the previous plugin assigned (`hostPort`).
///
/// Upstream: containernetworking/plugins plugins/meta/portmap.
struct PortMapPlugin: Plugin {
    private static let mark: UInt32 = 0x2000

    func add(_ call: Invocation) throws(PluginError) -> Value {
        guard let previous = call.configuration["prevResult"] else {
            throw PluginError(message: "must be called as chained plugin")
        }
        let mappings = call.configuration["runtimeConfig"]["portMappings"].array ?? []
        guard !mappings.isEmpty,
            let pod = InterfaceAddress(previous["ips"].array?.first?["address"].string ?? "")
        else { return previous }
        let rules = call.host.network.rules(of: call.host)
        var nat = rules.tables.nat
        if nat.chains["CNI-HOSTPORT-DNAT"] == nil { addCommonChains(to: &nat) }
        for mapping in mappings {
            guard
                let transport = PacketRules.Transport(
                    rawValue: (mapping["protocol"].string ?? "tcp").uppercased()),
                let port = mapping["hostPort"].int, let target = mapping["containerPort"].int
            else { continue }
            var matches: [Rule.Match] = [.transport(transport), .port(transport, port)]
            if let address = IPv4Address(mapping["hostIP"].string ?? ""), address != .any {
                matches.insert(.destination(address.block), at: 0)
            }
            nat["CNI-HOSTPORT-DNAT"].append(
                Rule(
                    [
                        .transport(transport), .comment("dnat " + call.ruleComment),
                        .port(transport, port),
                    ], .jump(chain(call))))
            nat[chain(call)] += [pod.network, IPv4Address.loopback.block].map {
                Rule([.source($0)] + matches, .jump("CNI-HOSTPORT-SETMARK"))
            }
            nat[chain(call)].append(Rule(matches, .dnat(PodNetwork.Endpoint(pod.address, target))))
        }
        rules.tables.nat = nat
        return previous
    }

    func delete(_ call: Invocation) {
        guard call.configuration["runtimeConfig"]["portMappings"] != nil else { return }
        call.host.network.rules(of: call.host).tables.nat.removeChains { [own = chain(call)] in
            $0 == own
        }
    }

    private func addCommonChains(to nat: inout RuleTable) {
        for base in ["PREROUTING", "OUTPUT"] {
            nat[base].append(Rule([.localDestination], .jump("CNI-HOSTPORT-DNAT")))
        }
        nat["POSTROUTING"].insert(
            Rule([.comment("CNI portfwd requiring masquerade")], .jump("CNI-HOSTPORT-MASQ")), at: 0)
        nat["CNI-HOSTPORT-MASQ"] = [Rule([.mark(Self.mark)], .masquerade(randomPort: false))]
        nat["CNI-HOSTPORT-SETMARK"] = [
            Rule([.comment("CNI portfwd masquerade mark")], .setMark(Self.mark))
        ]
    }

    private func chain(_ call: Invocation) -> String { "CNI-DN-" + call.ruleHash.prefix(21) }
}
