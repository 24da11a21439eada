import Raft
import Simulation

/// Decides whether a healthy group is idle, so that the simulation may skip its ticks until the next change.
extension GroupLog {
    private typealias Follower = (log: GroupLog, latency: Duration)

    /// Returns whether the group is idle. If so, also records how skipped ticks affect the election timers.
    func prepareToSkipTicks() -> Bool {
        guard state.value.node.role == .leader else {
            Routine.pass?.onSkip { [state] in
                if $0.last > state.value.lastHeard { state.value.node.tick() }
            }
            return !simulation.hasChanged(since: state.value.lastFoundAtRest)
        }
        guard let followers = restingFollowers else { return false }
        for follower in followers { follower.log.state.value.lastFoundAtRest = simulation.now }
        Routine.pass?.onSkip { [state] skipped in
            state.value.node.tickAtRest(times: skipped.count)
            for (follower, latency) in followers {
                follower.state.value.node.hearLeaderAtRest()
                follower.state.value.lastHeard = max(
                    follower.state.value.lastHeard, skipped.last.advanced(by: latency))
            }
        }
        return true
    }

    /// The node's idle state. It is nil while a request is pending, because the request is retried
    /// at each heartbeat.
    private var rest: Rest? {
        watchable.failure == nil && progress.isEmpty ? state.value.node.rest : nil
    }

    /// This leader's followers. Non-nil only if all members are idle and each follower can answer before the next tick.
    private var restingFollowers: [Follower]? {
        guard let rest else { return nil }
        var followers: [Follower] = []
        for peer in state.value.node.leadership.progress.keys where peer != rest.leader {
            guard
                let link = transport.idleLink(
                    from: id, to: peer.rawValue, term: rest.term.rawValue),
                link.latency * 2 < Defaults.raftTick,
                let follower = link.member.groupLog, follower.rest == rest
            else { return nil }
            followers.append((follower, link.latency))
        }
        return followers
    }
}
