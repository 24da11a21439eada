package import Cluster
import Etcd
import PodNetwork

/// The groups of etcd members that reach each other, and how many of them a write needs.
package struct EtcdSides: Sendable {
    /// The members that belong to the cluster, running or not.
    package let voters: [String]
    /// The running voters, in groups whose members reach each other both ways.
    package private(set) var sides: [[String]] = []

    /// Nil for an etcd of one member.
    package init?(_ cluster: Cluster) {
        guard let group = cluster.etcdGroup else { return nil }
        let members = group.names.compactMap { name in
            group.member(name).map { (name: name, member: $0) }
        }
        let newest = members.max {
            $0.member.standing?.appliedIndex ?? 0 < $1.member.standing?.appliedIndex ?? 0
        }
        let ids = newest?.member.voters ?? []
        voters = members.filter { ids.isEmpty || ids.contains($0.member.configuration.memberID) }
            .map(\.name)
        for name in voters where group.member(name)?.isRunning == true {
            let side = sides.firstIndex { side in
                side.allSatisfy {
                    !cluster.network.isCut(name, $0) && !cluster.network.isCut($0, name)
                }
            }
            if let side { sides[side].append(name) } else { sides.append([name]) }
        }
    }

    /// More than half of the voters.
    package var quorum: Int { voters.count / 2 + 1 }

    package var down: [String] { voters.filter { !sides.joined().contains($0) } }
}
