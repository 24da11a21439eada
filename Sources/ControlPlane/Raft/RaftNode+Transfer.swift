/// Leadership transfer: how a leader hands over without a timeout (dissertation §3.10).
///
/// The leader stops accepting proposals, brings the target's log up to date, and tells it to start
/// an election at once. A transfer that does not finish within an election timeout is aborted.
extension RaftNode {
    /// Requests a transfer of leadership to `target`; a follower forwards the request to the leader.
    package mutating func transferLeadership(to target: NodeID) {
        guard role == .leader else {
            if let leader { send(.transferLeadership(to: target), to: leader) }
            return
        }
        guard target != id, membership.isVoter(target), leadership.transferee != target else {
            return
        }
        electionElapsed = 0
        leadership.transferee = target
        events.append(.transferring(to: target))
        completeTransfer()
        if leadership.progress[target]?.match != log.lastIndex {
            sendAppend(to: target, evenIfEmpty: true)
        }
    }

    /// Tells the transfer's target to start an election, if the target's log is up to date.
    mutating func completeTransfer() {
        guard let target = leadership.transferee,
            leadership.progress[target]?.match == log.lastIndex
        else { return }
        send(.timeoutNow, to: target)
    }

    mutating func abortTransfer() {
        guard let target = leadership.transferee else { return }
        events.append(.transferAborted(to: target))
        leadership.transferee = nil
    }
}
