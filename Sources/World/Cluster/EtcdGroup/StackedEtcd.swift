import Encoding
import Etcd
import Machine
import PodNetwork
import Simulation

/// Determines which Raft member a control-plane node's etcd pod runs, based on the pod's data directory and flags.
///
/// ```
///   the directory names a disk              the member that has run on it, whatever the flags say
///   it has a snapshot                       a founder of a new cluster with these data
///   empty, --initial-cluster-state=new      a founder of a new cluster
///   empty, --initial-cluster-state=existing the member that `member add` has announced to the others
/// ```
/// Differs: a copy of a stacked member's data directory is a backup
/// only while that member is alone, and on another machine.
final class StackedEtcd: Sendable {
    /// The members that were configured to start one etcd cluster together.
    private struct Lineage {
        let founders: [EtcdConfiguration]
        var begun: Set<UInt64> = []
    }

    private struct State {
        /// Every member that has been created. A data directory stores an index into this array.
        var disks: [EtcdGroup.Seat] = []
        var lineages: [Lineage] = []
        /// The disks whose member has had peers.
        var shared: Set<Int> = []
    }

    private let group: EtcdGroup
    private let state: Confined<State>

    init?(_ group: EtcdGroup?) {
        guard let group, group.isStacked else { return nil }
        self.group = group
        state = Confined(group.network.simulation, State())
    }

    /// Creates data directories on the control-plane nodes, as members of one etcd cluster.
    func found(on nodes: [ClusterNode], directory path: String) throws {
        let founders = nodes.map {
            Topology.etcdConfiguration(of: .init(name: $0.plan.name, address: $0.plan.address))
        }
        for (node, own) in zip(nodes, founders) {
            let disk = try found(own, among: founders, on: node, snapshot: nil)
            try EtcdDirectory(files: node.files, path: path).setDisk(disk)
            group.take(state.value.disks[disk])
        }
    }

    /// The member for `directory`, and the number of its disk. `initial` is `--initial-cluster`.
    ///
    /// - Throws: The error that etcd logs before it exits.
    func open(
        _ directory: EtcdDirectory, as own: EtcdConfiguration, initial: [EtcdConfiguration],
        joins: Bool, on node: ClusterNode
    )
        throws -> (member: EtcdMember, disk: Int)
    {
        if group.member(node.plan.name)?.isRunning == true {
            throw ClusterError("another etcd process is using this machine's member")
        }
        let snapshot = try directory.snapshot()
        let known = directory.disk.flatMap { disk in
            state.value.disks.indices.contains(disk)
                && state.value.disks[disk].network === node.network
                && (snapshot == nil || state.value.shared.contains(disk)) ? disk : nil
        }
        let founders = initial.contains { $0.memberID == own.memberID } ? initial : [own]
        let disk =
            if let known { known } else if joins, snapshot == nil {
                try join(own, peers: initial, on: node)
            } else {
                try found(
                    own, among: directory.restoredMembers(like: own) ?? founders, on: node,
                    snapshot: snapshot)
            }
        let seat = state.value.disks[disk]
        try directory.show(seat.member)
        try directory.setDisk(disk)
        group.take(seat)
        return (seat.member, disk)
    }

    /// Ends the process of the member of `disk`.
    func stop(_ disk: Int) {
        let seat = state.value.disks[disk]
        if seat.member.knownMembers.count > 1 { state.value.shared.insert(disk) }
        seat.member.stop()
        group.report(.death, of: seat.host.name)
    }

    /// Whether the member that uses `disk`, or any peer that it can reach, knows that the member has been removed.
    func isRemoved(_ disk: Int) -> Bool {
        let own = state.value.disks[disk]
        return reached(from: own.network).contains {
            $0.lineage == own.lineage && $0.member.knowsAsRemoved(own.member.configuration.memberID)
        }
    }

    private func reached(from host: NetworkNamespace) -> [EtcdGroup.Seat] {
        group.seats.filter { $0.member.isRunning && group.network.connects(host, $0.network) }
    }

    private func found(
        _ own: EtcdConfiguration, among founders: [EtcdConfiguration], on node: ClusterNode,
        snapshot: [UInt8]?
    ) throws -> Int {
        let ids = Set(founders.map(\.memberID))
        let others = reached(from: node.network).filter {
            ids.contains($0.member.configuration.memberID)
        }
        if snapshot == nil,
            others.flatMap(\.member.knownMembers).contains(where: {
                $0.id == own.memberID && !$0.clientURLs.isEmpty
            }),
            state.value.lineages.contains(where: { $0.begun.contains(own.memberID) })
        {
            throw ClusterError(
                "member \(String(own.memberID, radix: 16)) has already been bootstrapped")
        }
        let last = state.value.lineages.lastIndex { Set($0.founders.map(\.memberID)) == ids }
        let number =
            last.flatMap { state.value.lineages[$0].begun.contains(own.memberID) ? nil : $0 }
            ?? state.value.lineages.count
        if number == state.value.lineages.count {
            state.value.lineages.append(Lineage(founders: founders))
        }
        let disk = try make(own, lineage: number, on: node)
        if let snapshot { try state.value.disks[disk].member.restore(snapshot) }
        state.value.lineages[number].begun.insert(own.memberID)
        return disk
    }

    private func join(_ own: EtcdConfiguration, peers: [EtcdConfiguration], on node: ClusterNode)
        throws -> Int
    {
        let urls = Set(peers.map(\.peerURL))
        guard
            let peer = reached(from: node.network).first(where: {
                urls.contains($0.member.configuration.peerURL)
            })
        else {
            throw ClusterError(
                "cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs"
            )
        }
        let members = peer.member.knownMembers
        guard members.count == peers.count,
            let entry = members.first(where: { $0.peerURLs.contains(own.peerURL) })
        else {
            throw ClusterError("error validating peerURLs: member count is unequal")
        }
        // This member has run before and lost its data, but the leader assumes that the member still has its log.
        guard entry.name.isEmpty else {
            throw ComponentExit(
                line:
                    "panic: tocommit(\(peer.member.standing?.commitIndex ?? 0)) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?",
                status: 2)
        }
        var added = own
        added.addedID = entry.id
        return try make(added, lineage: peer.lineage, on: node)
    }

    private func make(_ configuration: EtcdConfiguration, lineage: Int, on node: ClusterNode) throws
        -> Int
    {
        let name = node.plan.name
        let member = try EtcdMember(
            simulation: group.network.simulation, configuration: configuration,
            group: state.value.lineages[lineage].founders,
            transport: group.wires
        ) { [weak group] in group?.report(.news($0), of: name) }
        state.value.disks.append(
            .init(
                host: .init(name: name, address: node.plan.address), member: member,
                network: node.network, lineage: lineage))
        return state.value.disks.count - 1
    }
}
