import Raft
import Simulation

/// The ticks of a healthy group between two requests, without tasks and messages.
///
/// A round of heartbeats is skipped only if it would be over before any other task runs. So no request, fault or look
/// has to wake the group: each finds every member, down to its election timer, as if all heartbeats had been sent.
extension GroupLog {
    /// The followers of a leader, all at rest and within reach.
    struct RestingGroup {
        /// The start of the quiet span in which this holds.
        let since: SimulatedInstant
        var followers: [(log: GroupLog, latency: Duration)] = []
        /// How long a round of heartbeats takes, until the last answer is back.
        var roundTime = Duration.zero
    }

    /// The `Ticker.Shortcut` of the member's clock.
    func skipTick(at instant: SimulatedInstant, in quiet: Range<SimulatedInstant>) -> Bool {
        guard watchable.failure == nil else { return false }
        if state.value.node.isFollowingAfterNextTick {
            countTick(at: instant)
        } else {
            guard skipHeartbeats(at: instant, in: quiet) else { return false }
            state.value.ticks += 1
            state.value.node.tickAtRest()
        }
        state.value.leaderlessTicks = 0
        return true
    }

    /// Lets the followers hear the round that begins at `instant`; false if its messages have to be sent.
    private func skipHeartbeats(at instant: SimulatedInstant, in quiet: Range<SimulatedInstant>)
        -> Bool
    {
        if state.value.resting?.since != quiet.lowerBound {
            state.value.resting = restingGroup(since: quiet.lowerBound)
        }
        guard let group = state.value.resting, group.roundTime < Defaults.raftTick,
            quiet.contains(instant.advanced(by: group.roundTime)),
            !isLeaseCheckNext || !watchable.machine.value.store.lessor.hasExpired(at: instant)
        else { return false }
        for (follower, latency) in group.followers {
            follower.state.value.node.hearLeaderAtRest()
            follower.state.value.skippedArrival = instant.advanced(by: latency)
        }
        return true
    }

    private var isLeaseCheckNext: Bool { (state.value.ticks + 1) % Defaults.leaseCheckTicks == 0 }

    /// Nil also while a request waits, because it tries again at each heartbeat.
    private var rest: Rest? {
        watchable.failure == nil && progress.isEmpty ? state.value.node.rest : nil
    }

    /// Nil unless this member leads, and all members are at rest.
    private func restingGroup(since: SimulatedInstant) -> RestingGroup? {
        guard let rest, rest.leader == NodeID(id) else { return nil }
        var group = RestingGroup(since: since)
        for peer in state.value.node.leadership.progress.keys where peer != rest.leader {
            guard
                let link = transport.idleLink(
                    from: id, to: peer.rawValue, term: rest.term.rawValue),
                let follower = link.member.groupLog, follower.rest == rest
            else { return nil }
            group.followers.append((follower, link.latency))
            group.roundTime = max(group.roundTime, link.latency * 2)
        }
        return group
    }
}
