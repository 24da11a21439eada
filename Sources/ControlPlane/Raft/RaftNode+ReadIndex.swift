/// Linearizable reads (ReadIndex). Such a read sees every acknowledged write, and needs no log entry.
///
/// A leader may have been replaced without knowing it, so it confirms its leadership with a
/// majority before it answers. A read records the commit index when it arrives, and waits for a
/// heartbeat round that began later. The requesting member then waits until it has applied that
/// index.
/// ```
///   read a  commit 7 ─▶ round 3 ─┐       acknowledged rounds   1: 4   2: 3   3: 2
///   read b  commit 9 ─▶ round 4  │       a majority is at 3: a is answered with 7, b waits
/// ```
/// Source: dissertation §6.4. Safety does not depend on clocks; the lease of §6.4.1 is not used.
package struct PendingReads: Sendable {
    struct Read: Sendable {
        var id: ReadID
        var from: NodeID
        var index: LogIndex
        var round: UInt64
    }
    /// The last round of heartbeats that was begun.
    var round: UInt64 = 0
    /// The pending reads, in the order of their heartbeat rounds.
    var reads: [Read] = []
    /// The reads that arrived before this leader had committed an entry in its term.
    var early: [(id: ReadID, from: NodeID)] = []
}

/// The result of a read request: the read may be served once all entries up to `index` are applied.
package struct ReadState: Hashable, Sendable {
    package var id: ReadID
    package var index: LogIndex
}

extension RaftNode {
    /// Requests the index for a read. The result arrives in a later `Ready`, unless a message is lost.
    ///
    /// Returns false if there is no leader to ask.
    package mutating func readIndex(_ id: ReadID) -> Bool {
        if role == .leader {
            read(id, from: self.id)
            return true
        }
        guard let leader else { return false }
        send(.readIndex(id), to: leader)
        return true
    }

    /// Handles read index requests from other members, and responses to this member's own requests.
    mutating func serve(_ message: Message<Command>) {
        switch message.body {
        case .propose(let payloads) where role == .leader: _ = propose(payloads)
        case .readIndex(let id) where role == .leader: read(id, from: message.from)
        case .readIndexResponse(let id, let index):
            readStates.append(ReadState(id: id, index: index))
        case .transferLeadership(let target) where role == .leader:
            transferLeadership(to: target)
        default: break
        }
    }

    private mutating func read(_ id: ReadID, from asker: NodeID) {
        guard log.term(at: log.commitIndex) == term else {
            // Entries of earlier terms may be committed without this leader knowing it. The leader learns the
            // commit index when its own first entry is committed (dissertation §6.4, step 1).
            leadership.reads.early.append((id, asker))
            return
        }
        leadership.reads.round += 1
        leadership.reads.reads.append(
            PendingReads.Read(
                id: id, from: asker, index: log.commitIndex, round: leadership.reads.round))
        if membership.voters != [self.id] { broadcastHeartbeat() }
        releaseReads()
    }

    /// Starts the reads that were waiting for the leader's first commit in this term.
    mutating func releaseWaitingReads() {
        let early = leadership.reads.early
        leadership.reads.early = []
        for waiting in early { read(waiting.id, from: waiting.from) }
    }

    mutating func acknowledged(_ round: UInt64, by peer: NodeID) {
        guard let known = leadership.progress[peer]?.acknowledgedRound, round > known else {
            return
        }
        leadership.progress[peer]?.acknowledgedRound = round
        releaseReads()
    }

    private mutating func releaseReads() {
        let leadership = leadership
        let id = id
        let confirmed = membership.quorum.reached { voter in
            // The leader counts as having acknowledged its own latest round.
            voter == id
                ? leadership.reads.round : leadership.progress[voter]?.acknowledgedRound ?? 0
        }
        guard let confirmed else { return }
        let released = leadership.reads.reads.prefix { $0.round <= confirmed }
        self.leadership.reads.reads.removeFirst(released.count)
        for read in released {
            if read.from == id {
                readStates.append(ReadState(id: read.id, index: read.index))
            } else {
                send(.readIndexResponse(read.id, read.index), to: read.from)
            }
        }
    }
}
