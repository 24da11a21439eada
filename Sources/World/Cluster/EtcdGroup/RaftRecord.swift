package import Etcd
import Simulation

/// The latest elections, writes and faults of an `EtcdGroup`, for the film of `draw raft`.
///
/// Members constantly repeat heartbeats and vote requests, so a repeated message is recorded only
/// once between two faults. Nothing in the cluster reads this record.
package struct RaftRecord: Sendable {
    /// A message between two members, by their names.
    package struct Message: Hashable, Sendable {
        package let sender: String
        package let receiver: String
        /// The message's purpose. For `.entries`, routine entries (`isRoutine`) are left out.
        package let purpose: PeerMessage.Purpose
        package let term: UInt64
        package let hasArrived: Bool
        /// The entries in the receiver's log that this message has overwritten.
        package let overwritten: [LogLine]
    }

    /// What has happened.
    package enum Event: Hashable, Sendable {
        case message(Message)
        /// The network between the members was cut or repaired.
        case networkChange
        case crash(String)
        case start(String)
    }

    /// The members at one instant.
    package struct State: Sendable {
        /// The running members, by name.
        package let members: [String: MemberDetails]
        /// For each sender, the members that its packets do not reach.
        let cuts: [String: [String]]

        /// Whether the network lets the packets of `sender` through to `receiver`.
        package func reaches(_ sender: String, _ receiver: String) -> Bool {
            cuts[sender]?.contains(receiver) != true
        }
    }

    /// An event, and the state right after it.
    package struct Entry: Sendable {
        /// The entry's sequence number, which increases with each added entry.
        package let number: Int
        /// `History` entries with a lower ID happened before this event.
        package let historyMark: Int
        package let event: Event
        package let state: State
    }

    private static let entriesMax = 1200

    /// The entries, oldest first.
    package private(set) var entries: [Entry] = []
    /// The messages since the last fault.
    private var known: Set<Message> = []
    /// For each member, the index of the last recorded log entry that it received. Removed when the member confirms it.
    private var unconfirmed: [String: UInt64] = [:]

    /// Returns the message in the form to record, or nil if the message is routine or a repetition.
    mutating func news(
        _ message: PeerMessage, from sender: String, to receiver: String, hasArrived: Bool,
        overwritten: [LogLine]
    ) -> Message? {
        guard let (sent, term) = message.purpose else { return nil }
        var purpose = sent
        switch purpose {
        case .entries(let lines):
            let written = lines.filter { !$0.isRoutine }
            if written.isEmpty, overwritten.isEmpty { return nil }
            if hasArrived, let last = written.last { unconfirmed[receiver] = last.index }
            purpose = .entries(written)
        case .accepted(let index):
            guard let due = unconfirmed[sender], index >= due else { return nil }
            unconfirmed[sender] = nil
            purpose = .accepted(due)
        default: break
        }
        if known.count >= Self.entriesMax { known = known.filter { $0.purpose == .heartbeat } }
        let news = Message(
            sender: sender, receiver: receiver, purpose: purpose, term: term,
            hasArrived: hasArrived, overwritten: overwritten
        )
        return known.insert(news).inserted ? news : nil
    }

    /// Whether the same heartbeat has already arrived since the last fault.
    func hasHeartbeat(from sender: String, to receiver: String, term: UInt64) -> Bool {
        known.contains(
            Message(
                sender: sender, receiver: receiver, purpose: .heartbeat, term: term,
                hasArrived: true, overwritten: []))
    }

    mutating func add(_ event: Event, at historyMark: Int, _ state: State) {
        if case .message = event {} else { known = [] }
        // One `partition` command blocks several links. Record them as a single event.
        if event == .networkChange, entries.last?.event == event { entries.removeLast() }
        if entries.count >= Self.entriesMax { entries.removeFirst(Self.entriesMax / 4) }
        entries.append(
            Entry(
                number: (entries.last?.number ?? 0) + 1, historyMark: historyMark, event: event,
                state: state))
    }
}

extension LogLine {
    private static let routineKeys = [
        "/registry/leases/", "/registry/masterleases/", "/registry/events/", "/registry/minions/",
        "compact_rev_key",
    ]

    /// Whether the entry writes no key at all, or writes a key that the cluster itself updates constantly.
    package var isRoutine: Bool {
        key.map { key in Self.routineKeys.contains(where: key.hasPrefix) } ?? true
    }
}
