import Encoding
import Machine
package import PodNetwork
import Simulation

/// The interfaces and routes of a network namespace, as `ip`, `bridge`, `route` and `ifconfig` print them.
///
/// Differs: interfaces have no IPv6 addresses and no counters, and `lo` is always up.
package struct NetworkText {
    private let namespace: NetworkNamespace

    /// Creates a formatter for `namespace`.
    package init(_ namespace: NetworkNamespace) { self.namespace = namespace }

    /// Prints `lines`. Arguments other than `-a` and `-n` are ignored and noted as a gap.
    static func show(_ lines: (NetworkText) -> [String], _ call: Call) async throws -> Int32 {
        let others = call.arguments.filter { !["-a", "-n"].contains($0) }
        if !others.isEmpty {
            call.simulation.gaps.note(.setting(others.joined(separator: " "), owner: call.name))
        }
        try await call.print(lines(NetworkText(call.process.network)))
        return 0
    }

    /// The output of `ip link` or `ip addr` for `lo`.
    func loopback(withAddresses: Bool, isBrief: Bool) -> [String] {
        let zeros = "00:00:00:00:00:00"
        if isBrief {
            return [
                brief(
                    "lo", "UNKNOWN",
                    withAddresses ? "127.0.0.1/8" : zeros + " <LOOPBACK,UP,LOWER_UP>")
            ]
        }
        return [
            "1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN qlen 1000",
            "    link/loopback \(zeros) brd \(zeros)",
        ]
            + (withAddresses ? ["    inet 127.0.0.1/8 scope host lo", Self.lifetime] : [])
    }

    /// The output of `ip link` or `ip addr` for one interface.
    func lines(_ link: Link, withAddresses: Bool, isBrief: Bool) -> [String] {
        let state = link.isUp ? "UP" : "DOWN"
        if isBrief {
            let addresses = link.addresses.map(\.description).joined(separator: " ")
            return [
                brief(name(link), state, withAddresses ? addresses : "\(link.mac) \(flags(link))")
            ]
        }
        let master = link.master.map { " master \($0)" } ?? ""
        let peer = link.peer.map { $0.host == nil ? "" : " link-netns \($0.name)" } ?? ""
        return [
            "\(head(link)) qdisc \(link.kind == .ether ? "fq_codel" : "noqueue")\(master) state \(state)",
            "    link/ether \(link.mac) brd ff:ff:ff:ff:ff:ff\(peer)",
        ]
            + (withAddresses ? link.addresses : []).flatMap { address in
                let broadcast =
                    address.network.count > 1
                    ? " brd \(address.network[address.network.count - 1])" : ""
                return ["    inet \(address)\(broadcast) scope global \(link.name)", Self.lifetime]
            }
    }

    /// The output of `bridge link`.
    package var bridgePorts: [String] {
        namespace.links.compactMap { link in
            link.master.map {
                "\(head(link)) master \($0) state \(link.isUp ? "forwarding" : "disabled") priority 32 cost 2"
            }
        }
    }

    /// All routes, sorted by destination.
    var routes: [IPRoute] {
        (namespace.routes + namespace.network.announcedRoutes(for: namespace)).sorted {
            $0.destination.base < $1.destination.base
        }
    }

    /// One line of `ip route`.
    func line(_ route: IPRoute) -> String {
        let destination = route.destination
        var words = [
            destination == IPRoute.everywhere
                ? "default" : destination.shortDescription
        ]
        if let gateway = route.gateway { words.append("via \(gateway)") }
        words.append("dev \(route.device)")
        if let origin = route.origin { words.append("proto \(origin)") }
        if route.gateway == nil { words.append("scope link") }
        if let own = namespace.link(route.device)?.addresses.first(where: {
            $0.network == destination
        }) {
            words.append("src \(own.address)")
        }
        return words.joined(separator: " ") + " "
    }

    var routingTable: [String] {
        [
            "Kernel IP routing table",
            "Destination     Gateway         Genmask         Flags Metric Ref    Use Iface",
        ]
            + routes.map { route in
                let flags =
                    "U" + (route.gateway == nil ? "" : "G")
                    + (route.destination.count == 1 ? "H" : "")
                let cells = [
                    route.destination == IPRoute.everywhere
                        ? "default" : "\(route.destination.base)",
                    route.gateway?.description ?? "*", mask(route.destination),
                ]
                return cells.map { $0.leftAligned(16) }.joined() + flags.leftAligned(6)
                    + "0      0        0 " + route.device
            }
    }

    var ifconfig: [String] {
        namespace.links.flatMap { link -> [String] in
            let name = link.name.leftAligned(9)
            var lines = ["\(name) Link encap:Ethernet  HWaddr \(link.mac.uppercased())  "]
            lines += link.addresses.prefix(1).map {
                "          inet addr:\($0.address)  Bcast:0.0.0.0  Mask:\(mask($0.network))"
            }
            lines.append("          UP BROADCAST RUNNING MULTICAST  MTU:\(link.mtu)  Metric:1\n")
            return lines
        } + [
            "lo        Link encap:Local Loopback  ",
            "          inet addr:127.0.0.1  Mask:255.0.0.0",
            "          UP LOOPBACK RUNNING  MTU:65536  Metric:1\n",
        ]
    }

    private static let lifetime = "       valid_lft forever preferred_lft forever"

    private func name(_ link: Link) -> String {
        link.name + (link.kind == .veth ? "@if\(link.peerIndex)" : "")
    }

    private func flags(_ link: Link) -> String {
        "<BROADCAST," + (link.kind == .dummy ? "NOARP" : "MULTICAST")
            + (link.isUp ? ",UP,LOWER_UP>" : ">")
    }

    private func head(_ link: Link) -> String {
        "\(link.index): \(name(link)): \(flags(link)) mtu \(link.mtu)"
    }

    private func brief(_ name: String, _ state: String, _ rest: String) -> String {
        "\(name.leftAligned(16)) \(state.leftAligned(14)) \(rest)"
    }

    private func mask(_ block: IPv4Block) -> String {
        IPv4Address(bits: ~UInt32(block.count - 1)).description
    }
}
