/// What a leader knows about one member's log, and how it replicates to that member.
///
/// ```
///            accepted                       too far behind the log
///  ┌─────── probe ◀──────── rejected ──────┐     │
///  │  one message at a time,               │     ▼
///  │  looking for the last common entry    │  snapshot: nothing is sent
///  ▼                                       │     │      until it has arrived
/// replicate: a stream of messages ─────────┘ ◀───┘
/// ```
/// Upstream: etcd raft tracker/progress.go, which has the same three states.
package struct Progress: Sendable {
    /// How the leader replicates to the member.
    package enum State: Hashable, Sendable {
        case probe, replicate
        case snapshot(LogIndex)
    }

    package internal(set) var state = State.probe
    /// The highest index known to match the leader's log and to be on the member's disk.
    package internal(set) var match: LogIndex = 0
    /// The entry to send next.
    package internal(set) var next: LogIndex
    /// Whether the leader has heard from the member since the last quorum check.
    var isActive: Bool
    /// Whether a probe is in flight. In the state `probe`, only one message is sent at a time.
    var isProbeSent = false
    /// The last index of each message in flight, oldest first.
    var inflight: [LogIndex] = []
    /// The last round of heartbeats that the member has answered.
    var acknowledgedRound: UInt64 = 0
    /// The number of ticks since the snapshot was sent. It is used to detect a lost snapshot.
    var snapshotAge = 0

    init(next: LogIndex, isActive: Bool = false) {
        self.next = next
        self.isActive = isActive
    }

    func isPaused(maxInflight: Int) -> Bool {
        switch state {
        case .probe: isProbeSent
        case .replicate: inflight.count >= maxInflight
        case .snapshot: true
        }
    }

    mutating func becomeProbe() {
        enter(.probe)
        next = match.next
    }

    mutating func becomeReplicate() {
        enter(.replicate)
        next = match.next
    }

    mutating func becomeSnapshot(_ index: LogIndex) {
        enter(.snapshot(index))
        next = index.next
    }

    private mutating func enter(_ state: State) {
        self.state = state
        isProbeSent = false
        inflight = []
        snapshotAge = 0
    }

    mutating func sent(upTo last: LogIndex, isEmpty: Bool) {
        switch state {
        case .probe: isProbeSent = true
        case .replicate where !isEmpty:
            // Assume that the entries will arrive. If they do not, the follower's rejection corrects `next`.
            next = last.next
            inflight.append(last)
        case .replicate, .snapshot: break
        }
    }

    /// Records that the member has all entries up to `index`. Returns whether `match` advanced.
    mutating func accepted(_ index: LogIndex) -> Bool {
        let isNews = index > match
        match = max(match, index)
        next = max(next, match.next)
        switch state {
        case .probe where index == match: becomeReplicate()
        case .snapshot(let awaited) where match >= awaited: becomeReplicate()
        case .replicate: inflight.removeAll { $0 <= index }
        case .probe, .snapshot: break
        }
        return isNews
    }

    /// Records that the member lacks the entry at `index`. The next probe skips the indexes after `hint`.
    ///
    /// Returns false if the rejection is stale.
    mutating func rejected(_ index: LogIndex, hint: LogIndex) -> Bool {
        switch state {
        case .snapshot: return false
        case .replicate:
            guard index > match else { return false }
            becomeProbe()
        case .probe:
            guard index == next.previous else { return false }
            let earlier = max(min(index, hint.next), match.next)
            // No earlier index is left to try: the member has lost entries that it had
            // acknowledged. Retry with each heartbeat instead of at once.
            guard earlier < next else { return false }
            next = earlier
            isProbeSent = false
        }
        return true
    }
}
