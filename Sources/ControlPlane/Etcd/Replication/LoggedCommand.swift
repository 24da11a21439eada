import Raft

/// A command in the Raft log, with the id of the request that waits for its result.
struct LoggedCommand: RaftCommand {
    /// The member that proposed it.
    var origin: UInt64
    /// The request's number on the member that proposed it.
    var request: UInt64
    var command: EtcdCommand

    var byteCount: Int {
        guard case .transaction(let request) = command.action else { return 64 }
        return (try? request.check()) ?? 64
    }
}

extension EtcdCommand.Action {
    /// The command's Raft membership change; nil for other commands.
    var configurationChange: ConfigurationChange? {
        switch self {
        case .addMember(let member):
            member.isLearner ? .addLearner(NodeID(member.id)) : .addVoter(NodeID(member.id))
        case .promoteMember(let id): .addVoter(NodeID(id))
        case .removeMember(let id): .remove(NodeID(id))
        default: nil
        }
    }
}
