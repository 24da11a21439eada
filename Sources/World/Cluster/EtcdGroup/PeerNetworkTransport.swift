import Etcd
import Kubeadm
import PodNetwork
import Simulation

/// The peer transport between etcd members: whole messages over the simulated network.
///
/// A message is lost if the network is blocked or the receiver is down, at the time of sending or
/// of arrival. Raft retransmits what it needs.
///
/// Differs: a one-way cut between etcd members affects only that direction; real members use TCP
/// connections, so they notice it in both.
final class PeerNetworkTransport: PeerTransport {
    private struct Peer {
        weak var member: EtcdMember?
        var network: NetworkNamespace
        /// Identifies the etcd cluster. Messages between different clusters are dropped.
        var lineage: Int
    }
    private let network: SimulatedNetwork
    /// The peers, by member ID.
    private let peers: Confined<[UInt64: Peer]>
    let record: Confined<RaftRecord>
    let trust: PeerTrust

    init(_ network: SimulatedNetwork) {
        self.network = network
        peers = Confined(network.simulation, [:])
        record = Confined(network.simulation, RaftRecord())
        trust = PeerTrust(network.simulation)
    }

    /// Adds `member`, replacing any other member on `machine`.
    func add(_ member: EtcdMember, on machine: NetworkNamespace, lineage: Int = 0) {
        remove(from: machine.name)
        peers.value[member.configuration.memberID] = Peer(
            member: member, network: machine, lineage: lineage)
    }

    func remove(from machine: String) {
        peers.value = peers.value.filter { $0.value.network.name != machine }
    }

    func send(_ message: PeerMessage) {
        guard let time = passage(of: message) else { return note(message, hasArrived: false) }
        network.simulation.spawn("etcd peers") { [self] in
            guard (try? await network.simulation.sleep(for: time)) != nil else { return }
            guard passage(of: message) != nil, let member = peers.value[message.to]?.member else {
                return note(message, hasArrived: false)
            }
            let before = member.replacedEntries.last
            member.receive(message)
            let overwritten = member.replacedEntries.reversed().prefix { $0 != before }
            note(message, hasArrived: true, overwritten: overwritten.reversed())
        }
    }

    /// The current state of the members, and the partitions between them.
    var state: RaftRecord.State {
        let names = peers.value.values.map(\.network.name).sorted()
        var members: [String: MemberDetails] = [:]
        var cuts: [String: [String]] = [:]
        for peer in peers.value.values {
            let name = peer.network.name
            members[name] = peer.member?.details
            cuts[name] = names.filter { network.isCut(name, $0) }
        }
        return RaftRecord.State(members: members, cuts: cuts)
    }

    func note(_ event: RaftRecord.Event) {
        let state = state
        record.value.add(event, at: network.simulation.history.nextID, state)
    }

    private func note(_ message: PeerMessage, hasArrived: Bool, overwritten: [LogLine] = []) {
        guard let sender = peers.value[message.from]?.network.name,
            let receiver = peers.value[message.to]?.network.name,
            let news = record.value.news(
                message, from: sender, to: receiver, hasArrived: hasArrived,
                overwritten: overwritten)
        else { return }
        note(.message(news))
    }

    /// The message's latency; nil if the message is lost.
    private func passage(of message: PeerMessage) -> Duration? {
        passage(from: message.from, to: message.to)
    }

    func connects(_ one: UInt64, _ other: UInt64) -> Bool {
        peers.value[other]?.member?.isRunning == true && passage(from: one, to: other) != nil
    }

    func idleLink(from leader: UInt64, to follower: UInt64, term: UInt64) -> PeerLink? {
        guard let latency = passage(from: leader, to: follower),
            passage(from: follower, to: leader) == latency,
            let sender = peers.value[leader], let receiver = peers.value[follower],
            let member = receiver.member,
            record.value.hasHeartbeat(
                from: sender.network.name, to: receiver.network.name, term: term)
        else { return nil }
        return PeerLink(to: member, latency: latency)
    }

    private func passage(from one: UInt64, to other: UInt64) -> Duration? {
        guard let source = peers.value[one], let target = peers.value[other],
            source.lineage == target.lineage, let address = target.network.addresses.first,
            trust.accepts(one, other)
        else { return nil }
        return network.passage(
            from: source.network, to: PodNetwork.Endpoint(address, ComponentPorts.etcdPeer))
    }
}
