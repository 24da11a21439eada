/// How a leader replicates its log to the other members (Raft §5.3, §5.4.2, §7).
extension RaftNode {
    /// The outcome of a proposal. Accepted does not mean committed: the leader may still fail.
    package enum Outcome: Hashable, Sendable {
        /// The proposals were appended to this leader's log. The last one has this index.
        case appended(LogIndex)
        case forwarded(to: NodeID)
        case dropped(Refusal)
    }

    /// Why a proposal was not taken.
    package enum Refusal: Hashable, Sendable {
        case noLeader
        /// A leadership transfer is in progress.
        case transferring
        /// Another membership change is pending, or the leader does not know yet whether one is.
        case changePending
    }

    /// Proposes `commands`, which every member will apply in this order once they are committed.
    package mutating func propose(_ commands: [Command]) -> Outcome {
        propose(commands.map { .command($0) })
    }

    /// Proposes a membership change; `command` describes it to the state machine.
    package mutating func propose(
        _ change: ConfigurationChange, command: Command? = nil
    ) -> Outcome {
        propose([.configuration(change, command)])
    }

    mutating func propose(_ payloads: [Entry<Command>.Payload]) -> Outcome {
        guard role == .leader else {
            guard let leader else { return .dropped(.noLeader) }
            send(.propose(payloads), to: leader)
            return .forwarded(to: leader)
        }
        if leadership.transferee != nil { return .dropped(.transferring) }
        for payload in payloads {
            guard case .configuration = payload else { continue }
            // One change at a time (dissertation §4.1).
            guard payloads.count == 1, leadership.pendingChange <= log.appliedIndex else {
                return .dropped(.changePending)
            }
            leadership.pendingChange = log.lastIndex.next
        }
        append(payloads)
        return .appended(log.lastIndex)
    }

    mutating func append(_ payloads: [Entry<Command>.Payload]) {
        for payload in payloads { log.append(payload, term: term) }
        broadcastAppend()
    }

    // MARK: - Sending

    private var peers: [NodeID] { membership.everyone.filter { $0 != id } }

    mutating func broadcastAppend() {
        for peer in peers { sendAppend(to: peer, evenIfEmpty: true) }
    }

    /// Sends `peer` the next entries, or a snapshot if they have been compacted.
    ///
    /// Returns false if there was nothing to send, or sending is paused.
    @discardableResult
    mutating func sendAppend(to peer: NodeID, evenIfEmpty: Bool) -> Bool {
        guard let progress = leadership.progress[peer],
            !progress.isPaused(maxInflight: settings.maxInflightMessages)
        else { return false }
        let previous = progress.next.previous
        guard let previousTerm = log.term(at: previous) else {
            sendSnapshot(to: peer)
            return true
        }
        let entries = log.entries(from: progress.next, maxBytes: settings.maxMessageBytes)
        if entries.isEmpty, !evenIfEmpty { return false }
        send(
            .append(
                previous: Position(term: previousTerm, index: previous), entries: entries,
                commitIndex: log.commitIndex), to: peer)
        leadership.progress[peer]?.sent(
            upTo: entries.last?.index ?? previous, isEmpty: entries.isEmpty)
        return true
    }

    /// Sends an empty append to check whether the entries in flight arrived. If they did not, the follower rejects the
    /// append, and replication restarts at the lost entries.
    private mutating func probeStream(to peer: NodeID) {
        guard let progress = leadership.progress[peer], progress.state == .replicate else {
            return
        }
        guard let term = log.term(at: progress.next.previous) else {
            // The entries may have been compacted since they were sent.
            sendSnapshot(to: peer)
            return
        }
        let previous = Position(term: term, index: progress.next.previous)
        send(
            .append(previous: previous, entries: [], commitIndex: log.commitIndex), to: peer)
    }

    private mutating func sendSnapshot(to peer: NodeID) {
        let index = log.appliedIndex
        guard let term = log.term(at: index) else { return }
        let position = Position(term: term, index: index)
        events.append(.sentSnapshot(to: peer, index))
        send(
            .installSnapshot(SnapshotMetadata(position: position, membership: membership)),
            to: peer)
        leadership.progress[peer]?.becomeSnapshot(index)
    }

    /// Resumes replication that stalled because a snapshot or its acknowledgement was lost.
    mutating func retrySnapshots() {
        for peer in peers {
            guard case .snapshot = leadership.progress[peer]?.state else { continue }
            leadership.progress[peer]?.snapshotAge += settings.heartbeatTicks
            if leadership.progress[peer]?.snapshotAge ?? 0 >= settings.snapshotRetryTicks {
                leadership.progress[peer]?.becomeProbe()
            }
        }
    }

    mutating func broadcastHeartbeat() {
        for peer in peers {
            // A follower must not commit entries that it does not have.
            let known = leadership.progress[peer]?.match ?? 0
            send(
                .heartbeat(
                    commitIndex: min(known, log.commitIndex), round: leadership.reads.round),
                to: peer)
        }
    }

    // MARK: - Hearing back

    mutating func lead(_ message: Message<Command>) {
        let peer = message.from
        guard role == .leader, leadership.progress[peer] != nil else { return }
        leadership.progress[peer]?.isActive = true
        switch message.body {
        case .appendAccepted(let matched): accepted(matched, by: peer)
        case .appendRejected(let rejected, let hint):
            let match = log.lastPossibleMatch(hint)
            if leadership.progress[peer]?.rejected(rejected, hint: match.index) == true {
                sendAppend(to: peer, evenIfEmpty: true)
            }
        case .heartbeatResponse(let round):
            leadership.progress[peer]?.isProbeSent = false
            acknowledged(round, by: peer)
            guard let match = leadership.progress[peer]?.match, match < log.lastIndex else {
                return
            }
            if !sendAppend(to: peer, evenIfEmpty: false) { probeStream(to: peer) }
        default: break
        }
    }

    private mutating func accepted(_ index: LogIndex, by peer: NodeID) {
        // Ignore an acknowledged index beyond the leader's last index, because it cannot refer to this log.
        guard index <= log.lastIndex else { return }
        let wasPaused = leadership.progress[peer]?
            .isPaused(maxInflight: settings.maxInflightMessages)
        let isNews = leadership.progress[peer]?.accepted(index) == true
        if isNews, advanceCommit() {
            broadcastAppend()
        } else if wasPaused == true {
            // The follower may not know the latest commit index.
            sendAppend(to: peer, evenIfEmpty: true)
        }
        while sendAppend(to: peer, evenIfEmpty: false) {}
        completeTransfer()
    }

    /// Commits the entries that a majority has. Returns whether the commit index advanced.
    ///
    /// Only an entry of the leader's own term is committed by counting replicas. Earlier entries are committed with it,
    /// by the Log Matching Property. Even if a majority has an entry from an older term, a later leader that lacks the
    /// entry could still overwrite it (Raft §5.4.2, figure 8).
    mutating func advanceCommit() -> Bool {
        let progress = leadership.progress
        guard let index = membership.quorum.reached({ progress[$0]?.match ?? 0 }),
            index > log.commitIndex, log.term(at: index) == term || settings.commitsEarlierTerms
        else { return false }
        log.commit(to: index)
        releaseWaitingReads()
        return true
    }
}
