import Raft

/// Deliberate bugs that test the checkers.
extension Swarm {
    /// Lets a candidate count a vote twice.
    mutating func repeatVote(_ message: Message<RegisterCommand>) {
        guard case .voteResponse(isGranted: true, _) = message.body,
            let voters = members[message.to]?.node?.membership.voters,
            let other = voters.first(where: { $0 != message.to && $0 != message.from })
        else { return }
        var forged = message
        forged.from = other
        members[message.to]?.node?.step(forged)
    }

    /// Crashes a member after it has written entries, but before it has sent them.
    ///
    /// Returns whether the member was crashed. The Raft paper's figure 8 starts with a leader whose
    /// entry is only on its own disk.
    mutating func diesUnheard(_ id: NodeID, with ready: Ready<RegisterCommand>) -> Bool {
        guard !isCalm, plan.sabotage == .oldTermCommit, !ready.entries.isEmpty,
            members[id]?.node?.role == .leader, chance(percent: 50)
        else { return false }
        crash(id)
        events.plan(.restart(id), at: now + random(100...2000))
        return true
    }

    /// Crashes a member when that is most likely to expose the bug, so that few seeds suffice.
    mutating func aggravate(_ id: NodeID, after ready: Ready<RegisterCommand>) {
        guard !isCalm else { return }
        switch plan.sabotage {
        case .forgottenVote where ready.messages.contains(where: \.isVote):
            // Restart quickly, because another candidate may ask for a vote in the same term.
            crash(id)
            events.plan(.restart(id), at: now + random(1...20))
        case .oldTermCommit where !ready.committed.isEmpty && members[id]?.node?.role == .leader:
            // In the log, the leader's own entry comes after the entry that the leader has just committed.
            guard chance(percent: 50) else { return }
            crash(id)
            events.plan(.restart(id), at: now + random(2000...4000))
        default: break
        }
    }
}

extension Message {
    fileprivate var isVote: Bool {
        if case .voteResponse(isGranted: true, isPreVote: false) = body { true } else { false }
    }
}
