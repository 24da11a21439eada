package import Cluster
import Etcd
import PodNetwork

/// The groups of etcd members that can reach each other, and the number of members needed to commit a write.
package struct EtcdSides: Sendable {
    /// The members that belong to the cluster, running or not.
    package let voters: [String]
    /// The running voters, in groups whose members reach each other both ways.
    package private(set) var sides: [[String]] = []

    /// Whether the members are pods of the control-plane nodes.
    package let isStacked: Bool

    /// Returns nil if etcd has a single member.
    package init?(_ cluster: Cluster) {
        guard let group = cluster.etcdGroup, group.names.count > 1 else { return nil }
        isStacked = group.isStacked
        let members = group.names.compactMap { name in
            group.member(name).map { (name: name, member: $0) }
        }
        let newest = members.max {
            $0.member.standing?.appliedIndex ?? 0 < $1.member.standing?.appliedIndex ?? 0
        }
        let ids = newest?.member.voters ?? []
        voters = members.filter { ids.isEmpty || ids.contains($0.member.configuration.memberID) }
            .map(\.name)
        sides = at(group.presentState).sides
    }

    /// Returns the groups that these voters formed in a recorded `state`.
    package func at(_ state: RaftRecord.State) -> EtcdSides {
        var result = self
        result.sides = []
        for name in voters where state.members[name] != nil {
            let side = result.sides.firstIndex { side in
                side.allSatisfy { state.reaches(name, $0) && state.reaches($0, name) }
            }
            if let side { result.sides[side].append(name) } else { result.sides.append([name]) }
        }
        return result
    }

    /// More than half of the voters.
    package var quorum: Int { voters.count / 2 + 1 }

    /// Whether one of the groups can commit a write.
    package var hasQuorum: Bool { sides.contains { $0.count >= quorum } }

    package var down: [String] { voters.filter { !sides.joined().contains($0) } }
}
