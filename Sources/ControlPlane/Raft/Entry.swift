/// A command for the replicated state machine.
package protocol RaftCommand: Sendable {
    /// The approximate size on the wire in bytes. It is used to limit the size of messages.
    var byteCount: Int { get }
}

/// One entry of the log.
package struct Entry<Command: RaftCommand>: Sendable {
    package var term: Term
    package var index: LogIndex
    package var payload: Payload

    /// The content of an entry.
    package enum Payload: Sendable {
        /// A no-op: a leader's first entry, which commits the entries left from earlier terms.
        ///
        /// Source: Raft §8.
        case noOperation
        /// A command for the state machine.
        case command(Command)
        /// A membership change, with an optional command for the state machine.
        case configuration(ConfigurationChange, Command?)
    }

    package init(term: Term, index: LogIndex, payload: Payload) {
        self.term = term
        self.index = index
        self.payload = payload
    }

    package var position: Position { Position(term: term, index: index) }

    var isConfigurationChange: Bool {
        if case .configuration = payload { true } else { false }
    }

    var byteCount: Int {
        switch payload {
        case .noOperation: 16
        case .command(let command): 16 + command.byteCount
        case .configuration(_, let command): 32 + (command?.byteCount ?? 0)
        }
    }
}

/// The state that a member must write to disk before it sends any message that depends on it.
///
/// Source: Raft figure 2, "Persistent state on all servers". Storing the commit index is optional. Without it, a
/// restarted member must wait for the next leader to announce the index.
package struct HardState: Hashable, Sendable {
    package var term: Term
    /// The candidate that this member voted for in `term`.
    package var vote: NodeID?
    package var commitIndex: LogIndex

    package init(term: Term = 0, vote: NodeID? = nil, commitIndex: LogIndex = 0) {
        self.term = term
        self.vote = vote
        self.commitIndex = commitIndex
    }
}

/// Describes a snapshot: the last log position it covers, and the membership at that position.
///
/// The snapshot's data belongs to the driver, which sends it along with the message.
package struct SnapshotMetadata: Hashable, Sendable {
    package var position: Position
    package var membership: Membership

    package init(position: Position, membership: Membership) {
        self.position = position
        self.membership = membership
    }
}
