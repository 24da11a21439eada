package import Encoding

/// A packet of a connection. Later packets get the same translation as the connection's first packet.
package struct Packet: Hashable, Sendable {
    package var source: Endpoint
    package var destination: Endpoint
    package let transport: PacketRules.Transport
    /// A mark that one rule can set and later rules on the same host can match.
    var mark: UInt32 = 0
}

/// One rule of the kernel's packet filter: if a packet meets all conditions, the action is taken.
///
/// `iptables` and `nft` are two notations for the same rules.
package struct Rule: Hashable, Sendable {
    package var matches: [Match]
    package var action: Action

    /// The matches are evaluated and printed in the given order.
    package init(_ matches: [Match] = [], _ action: Action) {
        self.matches = matches
        self.action = action
    }

    /// A condition on a packet.
    package indirect enum Match: Hashable, Sendable {
        case not(Match)
        case source(IPv4Block)
        case destination(IPv4Block)
        case transport(PacketRules.Transport)
        /// Matches the destination port; nil matches any port.
        case port(PacketRules.Transport, Int?)
        case localSource
        case localDestination
        /// Matches at random, with the probability `fraction` / 2^31.
        case random(fraction: Int)
        case mark(UInt32)
        /// Matches conntrack states, such as `NEW` (the first packet) and `ESTABLISHED` (later packets and replies).
        case state([String])
        case member(Key, set: String)
        /// Matches if the source was added to `list` within the last `seconds`.
        case recent(list: String, seconds: Int)
        /// Always matches, and adds the source to `list`.
        case remember(list: String)
        /// Always matches.
        case comment(String)
        /// Always matches; names an nfacct counter.
        case accounting(String)

        /// Matches one out of every `count` packets, at random.
        package static func one(in count: Int) -> Match {
            .random(fraction: Int((Double(1 << 31) / Double(count)).rounded()))
        }
    }

    /// What happens to a packet that matches.
    package enum Action: Hashable, Sendable {
        case accept, drop, reject, `return`
        case jump(String)
        /// Like `jump`, but does not return to the calling chain.
        case goto(String)
        case gotoRandom([String])
        /// Looks up the packet in `map`, and takes the action that is found, if any.
        case lookUp(Key, map: String)
        case setMark(UInt32)
        case toggleMark(UInt32)
        /// Replaces the destination.
        case dnat(Endpoint)
        /// Replaces the destination with a port of this host.
        case redirect(port: Int)
        /// Replaces the source with the address of the outgoing interface.
        case masquerade(randomPort: Bool)
    }

    /// The parts of a packet's destination that form the lookup key of a set or a map.
    package enum Key: Hashable, Sendable {
        case address, port, addressAndPort

        /// The key as nftables writes it: `10.96.0.1 . tcp . 443`.
        package func text(_ endpoint: Endpoint, _ transport: PacketRules.Transport) -> String {
            switch self {
            case .address: "\(endpoint.address)"
            case .port: "\(transport.name) . \(endpoint.port)"
            case .addressAndPort: "\(endpoint.address) . \(transport.name) . \(endpoint.port)"
            }
        }
    }
}

extension IPv4Block {
    /// The block as Linux tools print it: a single address has no `/32`.
    package var shortDescription: String { count == 1 ? base.description : description }
}

extension IPv4Address {
    /// The block that has only this address.
    package var block: IPv4Block { IPv4Block(self, prefixLength: 32) }
}
