/// The members of the group: voters and learners.
///
/// Membership changes by one member at a time. Any majority of the old group then overlaps any majority of the new one,
/// so the two majorities can never decide differently (dissertation §4.1).
///
/// As in etcd, a Raft membership change takes effect when it is applied. In the dissertation, it takes effect
/// when it is appended. etcd's rule is safe because a leader proposes a change only after applying the
/// previous one, and no member campaigns while a committed change is unapplied. The drawback: in a group of
/// two, the removed voter may stop before the remaining voter learns that the removal is committed. The
/// remaining voter then waits forever. So a group of two should first grow to three, as etcd advises.
package struct Membership: Hashable, Sendable {
    package private(set) var voters: [NodeID]
    /// Learners receive the log but do not count toward a quorum (dissertation §4.2.1).
    package private(set) var learners: [NodeID]

    package init(voters: [NodeID] = [], learners: [NodeID] = []) {
        self.voters = voters.sorted()
        self.learners = learners.sorted()
    }

    package var quorum: Quorum { Quorum(voters: voters) }
    package var everyone: [NodeID] { (voters + learners).sorted() }

    package func isVoter(_ node: NodeID) -> Bool { voters.contains(node) }
    package func contains(_ node: NodeID) -> Bool {
        voters.contains(node) || learners.contains(node)
    }

    /// The membership after `change`; a change that is already in effect is ignored.
    package func applying(_ change: ConfigurationChange) -> Membership {
        switch change {
        case .addVoter(let node):
            return Membership(
                voters: voters.filter { $0 != node } + [node],
                learners: learners.filter { $0 != node })
        case .addLearner(let node):
            // Adding an existing voter as a learner has no effect, because a demotion would amount to a removal.
            if voters.contains(node) { return self }
            return Membership(
                voters: voters, learners: learners.filter { $0 != node } + [node])
        case .remove(let node):
            return Membership(
                voters: voters.filter { $0 != node }, learners: learners.filter { $0 != node })
        }
    }
}

/// A membership change that affects one member.
package enum ConfigurationChange: Hashable, Sendable {
    /// A new voter, or a learner that is promoted.
    case addVoter(NodeID)
    case addLearner(NodeID)
    case remove(NodeID)
}
