import Cluster
import Etcd
import Simulation

/// Injects faults into a cluster's own etcd and records the history of its members.
final class ClusterFaults: EtcdFaults {
    private let simulation: Simulation
    private let cluster: Cluster
    private let group: EtcdGroup?
    private let record: Confined<Timeline>

    /// Call this before the cluster boots, so that the first election is recorded.
    init(_ cluster: Cluster) {
        self.cluster = cluster
        simulation = cluster.simulation
        group = cluster.etcdGroup
        let simulation = cluster.simulation
        let record = Confined(simulation, Timeline(members: group?.names ?? []))
        self.record = record
        group?.observe { member, event in
            let standing = Timeline.Standing(event, record.value.standing(of: member))
            record.value.note(.member(member, standing), at: simulation.now)
        }
    }

    var members: [String] { group?.names ?? [] }
    var hosts: [String] { cluster.hostNames }
    var isStacked: Bool { cluster.topology.isStacked }
    var timeline: Timeline { record.value }

    /// Returns the machines in the unnamed group. A partition among external etcd members does not affect the nodes.
    func rest(beside named: [String]) -> [String] {
        let parted = !isStacked && named.allSatisfy(members.contains) ? members : hosts
        return parted.filter { !named.contains($0) && $0 != bystander(of: named) }
    }

    /// Returns the load balancer if `named` includes a control-plane node. The load balancer stays connected to both
    /// sides, so that clients can still reach the minority.
    func bystander(of named: [String]) -> String? {
        guard let name = cluster.topology.balancer?.name, !named.contains(name),
            cluster.controlPlanes.contains(where: { named.contains($0.plan.name) })
        else { return nil }
        return name
    }

    func partition(_ groups: [[String]]) {
        cluster.heal()
        for (index, side) in groups.enumerated() {
            for (other, far) in groups.enumerated() where other != index {
                for source in side { for target in far { cluster.cut(from: source, to: target) } }
            }
        }
        let sides = groups.map { $0.joined(separator: " ") }
        note("partition " + sides.joined(separator: " | "))
    }

    func cut(from source: String, to target: String) {
        cluster.cut(from: source, to: target)
        note("traffic from \(source) to \(target) is blocked")
    }

    func heal() {
        cluster.heal()
        note("heal")
    }

    func crash(_ member: String) -> Bool {
        guard let group, group.member(member)?.isRunning == true else { return false }
        note("crash \(member)")
        group.crash(member)
        return true
    }

    func restart(_ member: String) -> Bool {
        guard let group, group.member(member)?.isRunning == false else { return false }
        note("restart \(member)")
        return (try? group.start(member)) != nil
    }

    /// The timeline does not show the faults that a lab's hidden script injects.
    private func note(_ fault: String) {
        guard TypedWork.current != nil else { return }
        record.value.note(.fault(fault), at: simulation.now)
    }
}

extension Timeline {
    fileprivate func standing(of member: String) -> Standing? { moments.last?.standings[member] }
}

extension Timeline.Standing {
    /// A member's state after `event`. A member that has crashed keeps its last log position.
    fileprivate init(_ event: EtcdGroup.Event, _ before: Self?) {
        switch event {
        case .news(let news):
            let standing = news.standing
            let role: Role =
                switch standing.role {
                case .leader: .leader
                case .follower: .follower
                case .candidate: .candidate
                }
            self.init(
                role, term: standing.term, last: standing.lastIndex,
                committed: standing.commitIndex)
        case .death:
            self.init(
                .down, term: before?.term ?? 0, last: before?.last ?? 0,
                committed: before?.committed ?? 0)
        }
    }
}
