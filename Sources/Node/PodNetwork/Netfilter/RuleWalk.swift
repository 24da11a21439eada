import Encoding
import Simulation

/// Runs one packet through the rules of one host.
///
/// Upstream: Linux net/netfilter/nf_tables_core.c nft_do_chain.
struct RuleWalk {
    private(set) var packet: Packet
    private let host: NetworkNamespace
    private let rules: PacketRules
    /// The host's rule tables; nil if no rule can act on the packet.
    private let tables: RuleSet?
    /// Whether the packet belongs to an established connection; false for the first packet of a new connection.
    private let isEstablished: Bool
    /// The address that masquerading gives to the packet.
    private var outgoing = IPv4Address.any
    /// The number of jumps left. If chains form a loop, the number reaches 0 and the packet is dropped.
    private var jumpsLeft = Defaults.jumpsMax

    /// The chain that gave the last verdict on the packet, through a rule or through its policy; nil for IPVS.
    private(set) var decidingChain: String?
    /// The chain whose rule has replaced the destination.
    private(set) var rewritingChain: String?

    private enum Outcome { case undecided, accepted, returned }

    init(_ packet: Packet, on host: NetworkNamespace, isEstablished: Bool = false) {
        self.packet = packet
        self.isEstablished = isEstablished
        self.host = host
        rules = host.network.rules(of: host)
        self.packet.mark = 0
        tables = rules.inspects(packet.destination.port) ? rules.tables : nil
    }

    /// - Throws: `.refused` if a rule rejects the packet, `.timedOut` if one drops it.
    mutating func pass(_ hook: Hook, leavingFrom address: IPv4Address = .any) throws(SocketError) {
        guard let tables else { return }
        outgoing = address
        let bases = isEstablished ? tables.filterBases(at: hook) : tables.bases(at: hook)
        for (table, base) in bases {
            if try run(base.chain, of: table) != .accepted, base.dropsByDefault {
                decidingChain = base.chain
                throw .timedOut
            }
        }
    }

    /// Lets IPVS choose a real server, if the packet is for one of the virtual services.
    mutating func balance() throws(SocketError) {
        guard
            let index = rules.virtualServices.firstIndex(where: {
                $0.frontend == packet.destination && $0.transport == packet.transport
            })
        else { return }
        let now = host.network.simulation.now
        decidingChain = nil
        rewritingChain = nil
        guard let server = rules.virtualServices[index].choose(for: packet.source.address, at: now)
        else { throw .refused }
        packet.destination = server
    }

    private mutating func run(_ chain: String, of table: RuleTable) throws(SocketError) -> Outcome {
        jumpsLeft -= 1
        guard jumpsLeft > 0 else { throw .timedOut }
        for rule in table[chain] where rule.matches.allSatisfy({ holds($0, table) }) {
            decidingChain = chain
            switch try take(rule.action, table) {
            case .undecided: continue
            case .accepted: return .accepted
            case .returned: return .undecided
            }
        }
        return .undecided
    }

    private func holds(_ match: Rule.Match, _ table: RuleTable) -> Bool {
        switch match {
        case .not(let inner): return !holds(inner, table)
        case .source(let block): return block.contains(packet.source.address)
        case .destination(let block): return block.contains(packet.destination.address)
        case .transport(let transport): return transport == packet.transport
        case .port(let transport, let port):
            return transport == packet.transport && (port == nil || port == packet.destination.port)
        case .localSource: return host.owns(packet.source.address)
        case .localDestination: return host.owns(packet.destination.address)
        // TCP retransmits, so a random rule stops an open connection only if the rule matches every packet.
        case .random(let fraction) where isEstablished: return fraction >= 1 << 31
        case .random(let fraction): return rules.random.int(in: 0..<1 << 31) < fraction
        case .mark(let bits): return packet.mark & bits == bits
        case .state(let states): return states.contains(isEstablished ? "ESTABLISHED" : "NEW")
        case .member(let key, let set): return element(key, set, table) != nil
        case .recent(let list, let seconds):
            return rules.isRecent(packet.source.address, in: list, seconds: seconds)
        case .remember(let list):
            rules.remember(packet.source.address, in: list)
            return true
        case .comment, .accounting: return true
        }
    }

    private mutating func take(_ action: Rule.Action, _ table: RuleTable) throws(SocketError)
        -> Outcome
    {
        switch action {
        case .drop: throw .timedOut
        case .reject: throw .refused
        case .return: return .returned
        case .jump(let chain): return try run(chain, of: table)
        case .goto(let chain): return try run(chain, of: table) == .accepted ? .accepted : .returned
        case .gotoRandom(let chains):
            return try take(.goto(chains[rules.random.int(in: chains.indices)]), table)
        case .lookUp(let key, let map):
            guard let found = element(key, map, table)?.action else { return .undecided }
            return try take(found, table)
        case .setMark(let bits):
            packet.mark |= bits
            return .undecided
        case .toggleMark(let bits):
            packet.mark ^= bits
            return .undecided
        case .accept: break
        case .dnat(let endpoint):
            packet.destination = endpoint
            rewritingChain = decidingChain
        case .redirect(let port):
            packet.destination = Endpoint(host.addresses.first ?? .loopback, port)
            rewritingChain = decidingChain
        case .masquerade(let randomPort):
            if outgoing != .any { packet.source.address = outgoing }
            if randomPort { packet.source.port = rules.random.int(in: 1024..<65_536) }
        }
        return .accepted
    }

    private func element(_ key: Rule.Key, _ set: String, _ table: RuleTable) -> (
        action: Rule.Action?, comment: String?
    )? {
        table.sets.first { $0.name == set }?.elements[
            key.text(packet.destination, packet.transport)]
    }
}
