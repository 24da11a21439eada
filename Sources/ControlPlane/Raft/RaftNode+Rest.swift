/// The state of a member that has nothing to do but to send or answer heartbeats.
///
/// If all members have the same `Rest`, a round of heartbeats only restarts the followers' election timers. A driver
/// that holds all members, and knows that the messages would arrive, may then call `tickAtRest(times:)` on the leader and
/// `hearLeaderAtRest()` on each follower instead of sending them.
package struct Rest: Equatable, Sendable {
    package let term: Term
    package let leader: NodeID
    /// The last entry, which is on the disk, committed and applied.
    let last: LogIndex
}

extension RaftNode {
    /// Nil while the member has work to do, or its leader or a follower is about to time out.
    package var rest: Rest? {
        guard let leader, !hasReady, log.appliedIndex == log.lastIndex,
            role == .leader ? hasRestingFollowers : isFollowingAfterNextTick
        else { return nil }
        return Rest(term: term, leader: leader, last: log.lastIndex)
    }

    /// Whether the next tick only advances the timer, because the member still trusts its leader afterwards.
    private var isFollowingAfterNextTick: Bool {
        role == .follower && leader != nil && electionElapsed + 1 < settings.electionTicks
    }

    /// Whether each follower has confirmed all entries and reads, and has answered since the last quorum check.
    private var hasRestingFollowers: Bool {
        guard leadership.transferee == nil, settings.heartbeatTicks == 1 else { return false }
        return leadership.progress.allSatisfy { member, progress in
            member == id
                || progress.isActive && progress.state == .replicate
                    && progress.match == log.lastIndex
                    && progress.acknowledgedRound == leadership.reads.round
        }
    }

    /// Applies the effect of `times` ticks and their heartbeat responses to an idle leader, whose
    /// quorum checks all pass.
    package mutating func tickAtRest(times: Int) {
        electionElapsed = (electionElapsed + times) % settings.electionTicks
    }

    /// Applies the effect of a heartbeat to an idle follower.
    package mutating func hearLeaderAtRest() { electionElapsed = 0 }
}
