import Simulation

extension EtcdProcess {
    func memberList(isLinearizable: Bool) async throws(EtcdError) -> MemberList {
        if isLinearizable { try await settle() } else { try await settleHere() }
        return MemberList(header: timelessHeader, members: machine.members.all)
    }

    func changeMembership(
        _ change: MembershipChange, by caller: EtcdCaller
    ) async throws(EtcdError) -> MemberList {
        try await checkAdministrator(caller)
        let answer = try await propose(try action(for: change), by: try author(caller))
        guard case .member(let member) = answer else {
            preconditionFailure("a change of members is answered by the member")
        }
        return MemberList(header: timelessHeader, members: machine.members.all, changed: member)
    }

    /// A header without a revision, because membership is not part of the key history.
    private var timelessHeader: ResponseHeader { completed(ResponseHeader(revision: 0)) }

    private var voters: [StoreMember] { machine.members.all.filter { !$0.isLearner } }

    private func reaches(_ member: StoreMember) -> Bool {
        let own = configuration.memberID
        return member.id == own || group?.transport.connects(own, member.id) == true
    }

    /// Whether the `members` that have started at least once form a majority in a group of `count` voters.
    private static func areEnoughStarted(_ members: [StoreMember], for count: Int) -> Bool {
        members.count { !$0.name.isEmpty } > count / 2
    }

    /// - Throws: If the cluster would have no quorum until the new member starts.
    ///
    /// Upstream: etcd server/etcdserver/server.go, `mayAddMember`.
    /// Differs: for a change of members, a peer counts as soon as it can be reached; upstream wants it to have been
    /// connected for five seconds.
    private func checkAddition(ofLearner isLearner: Bool) throws(EtcdError) {
        // A single voter is exempt from this check, because it could otherwise never add a second member.
        guard isLearner || voters.count == 1 || Self.areEnoughStarted(voters, for: voters.count + 1)
        else { throw .notEnoughStartedMembers }
        guard voters.allSatisfy(reaches) else { throw .unhealthyCluster }
    }

    /// - Throws: If the remaining voters would have no quorum.
    ///
    /// Upstream: etcd server/etcdserver/server.go, `mayRemoveMember`.
    private func checkRemoval(of id: UInt64) throws(EtcdError) {
        guard let leaving = voters.first(where: { $0.id == id }) else { return }
        let others = voters.filter { $0.id != id }
        guard Self.areEnoughStarted(others, for: others.count) else {
            throw .notEnoughStartedMembers
        }
        if reaches(leaving), others.count(where: reaches) <= others.count / 2 {
            throw .unhealthyCluster
        }
    }

    private func action(
        for change: MembershipChange
    ) throws(EtcdError) -> EtcdCommand.Action {
        switch change {
        case .add(let peerURLs, let isLearner):
            guard !peerURLs.isEmpty else { throw .badMemberURLs }
            try checkAddition(ofLearner: isLearner)
            // The time is part of the hash, so a member that rejoins gets a new ID.
            let id = EtcdConfiguration.memberID(
                peerURLs: peerURLs, clusterToken: configuration.clusterToken,
                seconds: simulation.now.secondsSinceEpoch)
            return .addMember(
                StoreMember(
                    id: id, name: "", peerURLs: peerURLs.sorted(), clientURLs: [],
                    isLearner: isLearner))
        case .promote(let id):
            // A learner that has never started cannot be in sync.
            if let member = machine.members[id], member.isLearner, member.name.isEmpty {
                throw .learnerNotReady
            }
            return .promoteMember(id)
        case .remove(let id):
            try checkRemoval(of: id)
            return .removeMember(id)
        case .update(let id, let peerURLs): return .updateMember(id, peerURLs: peerURLs)
        }
    }
}
