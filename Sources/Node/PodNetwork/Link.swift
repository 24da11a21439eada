import Simulation
package import Encoding

/// An interface's address and its network prefix length, such as `10.22.0.2/24`.
package struct InterfaceAddress: Hashable, Sendable, CustomStringConvertible {
    package let address: IPv4Address
    package let network: IPv4Block

    /// `prefixLength` is 0 to 32.
    package init(_ address: IPv4Address, prefixLength: Int) {
        self.address = address
        network = IPv4Block(address, prefixLength: prefixLength)
    }

    /// Reads `10.22.0.2/24`; an address alone has the prefix length 32.
    package init?(_ text: String) {
        guard let address = IPv4Address(String(text.prefix { $0 != "/" })),
            let block = text.contains("/") ? IPv4Block(text) : address.block
        else { return nil }
        self.init(address, prefixLength: block.prefixLength)
    }

    package var description: String { "\(address)/\(network.prefixLength)" }
}

/// A network interface other than `lo`.
package struct Link: Sendable {
    /// What an interface is connected to.
    package enum Kind: String, Sendable {
        /// The local network of the hosts.
        case ether
        /// One end of a virtual cable. The other end is in the namespace `peer`.
        case veth
        /// A switch that connects the links whose `master` is this bridge.
        case bridge
        case dummy
    }

    package let name: String
    package let kind: Kind
    package let index: Int
    package let mac: String
    package internal(set) var addresses: [InterfaceAddress] = []
    /// The peer is boxed in an object, because a weak reference in the struct would slow down each copy of a link.
    fileprivate var otherEnd: WeakNamespace?
    package internal(set) var peerIndex = 0
    package var master: String?
    package var isUp = true
    package var mtu = 1500

    /// The namespace that holds the other end of a veth pair.
    package var peer: NetworkNamespace? { otherEnd?.value }
}

private final class WeakNamespace: Sendable {
    weak let value: NetworkNamespace?

    init(_ value: NetworkNamespace) { self.value = value }
}

/// An entry of a routing table.
package struct IPRoute: Hashable, Sendable {
    package let destination: IPv4Block
    package let gateway: IPv4Address?
    package let device: String
    /// What added the route, such as `kernel` or `bird`; nil if an administrator added it.
    package let origin: String?

    /// The block of all addresses, which is the destination of the default route.
    package static let everywhere = IPv4Block(.any, prefixLength: 0)

    /// Without a gateway, the destination is directly on the device's network.
    package init(
        _ destination: IPv4Block, via gateway: IPv4Address? = nil, device: String,
        origin: String? = nil
    ) {
        self.destination = destination
        self.gateway = gateway
        self.device = device
        self.origin = origin
    }
}

extension NetworkNamespace {
    /// The interface called `name`.
    package func link(_ name: String) -> Link? { position(ofLink: name).map { links[$0] } }

    /// The index of an interface. Using the index avoids copying the links; a node has one link per pod.
    private func position(ofLink name: String) -> Int? {
        let links = links
        return links.indices.first { links[$0].name == name }
    }

    /// Changes the interface called `name`, if there is one.
    package func changeLink(_ name: String, _ change: (inout Link) -> Void) {
        if let index = position(ofLink: name) { change(&links[index]) }
    }

    /// Adds an interface, unless an interface with that name exists.
    package func addLink(_ name: String, _ kind: Link.Kind) {
        guard link(name) == nil else { return }
        var random = SeededGenerator(seed: 0, stream: self.name + name)
        let mac = ([2] + random.bytes(5)).map { Hex.text($0, width: 2) }.joined(separator: ":")
        links.append(Link(name: name, kind: kind, index: takeLinkIndex(), mac: mac))
    }

    /// Connects this host to `pod` by a veth pair.
    package func addVeth(
        _ name: String, to pod: NetworkNamespace, as peerName: String, mtu: Int = 1500
    ) {
        addLink(name, .veth)
        pod.addLink(peerName, .veth)
        let own = link(name)?.index ?? 0
        let other = pod.link(peerName)?.index ?? 0
        changeLink(name) {
            $0.otherEnd = WeakNamespace(pod)
            $0.peerIndex = other
            $0.mtu = mtu
        }
        pod.changeLink(peerName) {
            $0.otherEnd = WeakNamespace(self)
            $0.peerIndex = own
            $0.mtu = mtu
        }
    }

    /// Adds an address to an interface, and adds a route to that address's network.
    package func addAddress(_ address: InterfaceAddress, to name: String) {
        guard link(name)?.addresses.contains(address) == false else { return }
        changeLink(name) { $0.addresses.append(address) }
        updateAddresses()
        if address.network.count > 1 {
            routes.append(IPRoute(address.network, device: name, origin: "kernel"))
        }
    }

    /// Replaces the addresses of an interface with /32 addresses, which need no routes.
    package func setAddresses(_ addresses: [IPv4Address], of name: String) {
        changeLink(name) { $0.addresses = addresses.map { InterfaceAddress($0, prefixLength: 32) } }
        updateAddresses()
    }

    /// Deletes an interface and its routes. For a veth pair, also deletes the other end.
    package func removeLink(_ name: String) {
        guard let link = link(name) else { return }
        links.removeAll { $0.name == name }
        routes.removeAll { $0.device == name }
        for index in links.indices where links[index].master == name { links[index].master = nil }
        if !link.addresses.isEmpty { updateAddresses() }
        if let peer = link.peer, let end = peer.links.first(where: { $0.index == link.peerIndex }) {
            peer.removeLink(end.name)
        }
    }

    /// The most specific route (longest prefix) to `address`.
    package func route(to address: IPv4Address) -> IPRoute? {
        let routes = routes
        return routes.indices.lazy.filter { routes[$0].destination.contains(address) }
            .max { routes[$0].destination.prefixLength < routes[$1].destination.prefixLength }
            .map { routes[$0] }
    }
}
