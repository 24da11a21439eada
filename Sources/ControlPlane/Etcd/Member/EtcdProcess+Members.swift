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

    /// Membership is not part of the keys' history: its answers name no revision.
    private var timelessHeader: ResponseHeader { completed(ResponseHeader(revision: 0)) }

    /// Upstream: etcd server/etcdserver/server.go, `mayRemoveMember`.
    /// Differs: only the members on several control-plane nodes refuse a removal that would end their quorum.
    private func isNeededForQuorum(_ id: UInt64) -> Bool {
        guard let group else { return false }
        let own = configuration.memberID
        let active = group.voters.filter { $0 == own || group.transport.connects(own, $0) }
        return active.contains(id) && active.count - 1 <= (group.voters.count - 1) / 2
    }

    private func action(
        for change: MembershipChange
    ) throws(EtcdError) -> EtcdCommand.Action {
        switch change {
        case .add(let peerURLs, let isLearner):
            guard !peerURLs.isEmpty else { throw .badMemberURLs }
            // Including the time gives a member that rejoins a new id.
            let id = EtcdConfiguration.memberID(
                peerURLs: peerURLs, clusterToken: configuration.clusterToken,
                seconds: simulation.now.secondsSinceEpoch)
            return .addMember(
                StoreMember(
                    id: id, name: "", peerURLs: peerURLs.sorted(), clientURLs: [],
                    isLearner: isLearner))
        case .promote(let id):
            // One that has not even started cannot be in sync.
            if let member = machine.members[id], member.isLearner, member.name.isEmpty {
                throw .learnerNotReady
            }
            return .promoteMember(id)
        case .remove(let id):
            if configuration.guardsQuorum, isNeededForQuorum(id) { throw .unhealthyCluster }
            return .removeMember(id)
        case .update(let id, let peerURLs): return .updateMember(id, peerURLs: peerURLs)
        }
    }
}
