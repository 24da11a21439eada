/// The state of an idle member, which only sends or answers heartbeats.
///
/// If all members have the same `Rest`, a round of heartbeats only restarts the followers' election timers. If a driver
/// has access to all members and knows that the heartbeats would arrive, it need not send them. It may instead call
/// `tickAtRest(times:)` on the leader and `hearLeaderAtRest()` on each follower.
package struct Rest: Equatable, Sendable {
    package let term: Term
    package let leader: NodeID
    /// The last entry, which is on the disk, committed and applied.
    let last: LogIndex
}

extension RaftNode {
    /// The member's idle state; nil if it has work to do, is about to time out, or leads a follower that is not idle.
    package var rest: Rest? {
        guard let leader, !hasReady, log.appliedIndex == log.lastIndex,
            role == .leader ? hasRestingFollowers : isFollowingAfterNextTick
        else { return nil }
        return Rest(term: term, leader: leader, last: log.lastIndex)
    }

    /// Whether this follower will still trust its leader after the next tick. If so, the tick only advances the timer.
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

    /// Advances an idle leader by `times` ticks, assuming that all heartbeats are answered and all
    /// quorum checks pass.
    package mutating func tickAtRest(times: Int) {
        electionElapsed = (electionElapsed + times) % settings.electionTicks
    }

    /// Applies the effect of a heartbeat to an idle follower.
    package mutating func hearLeaderAtRest() { electionElapsed = 0 }
}
