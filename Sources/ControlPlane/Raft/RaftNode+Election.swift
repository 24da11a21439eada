/// Leader election (Raft §5.2, §5.4.1; dissertation §3.10, §6.2, §9.6).
///
/// When its election timeout expires, a member first asks whether it could win (pre-vote). This
/// keeps a partitioned member from returning with a high term and disrupting the group. The member
/// begins a new term and requests real votes only if a majority grants the pre-vote.
extension RaftNode {
    /// Whether this member may start an election.
    ///
    /// A member must first apply any committed membership change, or it could count votes from the wrong members.
    var canCampaign: Bool {
        guard role != .leader, membership.isVoter(id), restored == nil else { return false }
        return !log.entries(after: log.appliedIndex, upTo: log.commitIndex)
            .contains(where: \.isConfigurationChange)
    }

    /// Starts an election at once, for example when this member is the only one.
    package mutating func campaign() {
        if canCampaign { campaign(isPreVote: true) }
    }

    mutating func campaign(isPreVote: Bool, isTransfer: Bool = false) {
        events.append(.startedElection(term, isPreVote: isPreVote))
        let asked = term.next
        if isPreVote {
            // A pre-vote changes neither the term nor the vote.
            enter(term, .preCandidate)
            setLeader(nil)
        } else {
            enter(asked, .candidate)
            setLeader(nil)
            vote = id
        }
        for peer in membership.voters where peer != id {
            send(
                .requestVote(last: log.last, isPreVote: isPreVote, isTransfer: isTransfer),
                to: peer, term: asked)
        }
        count(true, from: id, isPreVote: isPreVote)
    }

    /// Starts an election without a pre-vote, because the leader asked this member to take over.
    mutating func takeOver() {
        if canCampaign { campaign(isPreVote: false, isTransfer: true) }
    }

    /// Whether this member has heard from its leader within the minimum election timeout.
    ///
    /// While this is true for a majority of members, the leader can be sure that no other member is
    /// elected (check-quorum; dissertation §6.2).
    var isLeaderAlive: Bool { leader != nil && electionElapsed < settings.electionTicks }

    // MARK: - Voting

    /// Handles RequestVote on the receiver's side (Raft figure 2).
    ///
    /// A learner votes if asked, because the candidate may already know that the learner has been promoted.
    mutating func answerVoteRequest(
        _ message: Message<Command>, last: Position, isPreVote: Bool
    ) {
        let candidate = message.from
        let isFree = vote == candidate || (vote == nil && leader == nil)
        let mayVote = isFree || (isPreVote && message.term > term)
        guard mayVote, last >= log.last else {
            events.append(.refused(candidate, term, isPreVote: isPreVote))
            send(.voteResponse(isGranted: false, isPreVote: isPreVote), to: candidate)
            return
        }
        events.append(.voted(for: candidate, message.term, isPreVote: isPreVote))
        send(
            .voteResponse(isGranted: true, isPreVote: isPreVote), to: candidate,
            term: message.term)
        if !isPreVote {
            vote = candidate
            electionElapsed = 0
        }
    }

    mutating func count(_ isGranted: Bool, from voter: NodeID, isPreVote: Bool) {
        guard role == (isPreVote ? .preCandidate : .candidate) else { return }
        if voter != id {
            events.append(
                .receivedVote(from: voter, isGranted: isGranted, isPreVote: isPreVote))
        }
        // Only a voter's first response counts; duplicates are ignored.
        if votes[voter] == nil { votes[voter] = isGranted }
        switch membership.quorum.verdict(votes) {
        case .won where isPreVote: campaign(isPreVote: false)
        case .won: becomeLeader()
        case .lost: becomeFollower(term: term, leader: nil)
        case .open: break
        }
    }

    private mutating func becomeLeader() {
        enter(term, .leader)
        setLeader(id)
        for member in membership.everyone {
            leadership.progress[member] = Progress(next: log.lastIndex.next)
        }
        leadership.progress[id]?.match = log.stableIndex
        // Any entry from an earlier term could be a membership change that is still pending.
        leadership.pendingChange = log.lastIndex
        append([.noOperation])
    }

    // MARK: - Staying leader

    /// A leader steps down if it has not heard from a majority for one election timeout. A new
    /// leader may exist, and clients should look for it (dissertation §6.2).
    mutating func checkQuorum() {
        let active = membership.voters.count { voter in
            voter == id || leadership.progress[voter]?.isActive == true
        }
        for member in leadership.progress.keys { leadership.progress[member]?.isActive = false }
        if active < membership.quorum.size {
            events.append(.quorumLost(term))
            becomeFollower(term: term, leader: nil)
        }
    }
}
