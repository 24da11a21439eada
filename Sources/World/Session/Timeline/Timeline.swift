package import Simulation

/// The history of an etcd cluster's members: their roles, terms and logs, and the injected faults.
///
/// ```
/// TIME          etcd1          etcd2          etcd3
/// 22:11:10      -- partition etcd1 | etcd2 etcd3
/// 22:11:11.250  leader 2 9/9   candidate 3 9  follower 2 9
/// 22:11:11.262  leader 2 9/9   leader 3 10/9  follower 3 9/9
/// ```
/// A cell shows the role, the term, the last log index and the commit index.
package struct Timeline: Sendable, Hashable {
    /// A member's Raft state at one moment.
    package struct Standing: Sendable, Hashable {
        package enum Role: String, Sendable {
            case follower, candidate, leader, down
        }
        package var role: Role
        package var term: UInt64
        /// The index of the last entry of its log.
        package var last: UInt64
        /// The index of the last entry that it knows to be committed.
        package var committed: UInt64

        package init(_ role: Role, term: UInt64, last: UInt64, committed: UInt64) {
            self.role = role
            self.term = term
            self.last = last
            self.committed = committed
        }
    }

    /// Something that happened: to a member, or to the network between them.
    package enum Event: Sendable, Hashable {
        case member(String, Standing)
        case fault(String)
    }

    /// The events of one instant, and each member's state until the next such instant.
    package struct Moment: Sendable, Hashable {
        package var instant: SimulatedInstant
        package var faults: [String]
        /// The members' states, by name. A member that has had no event yet is missing.
        package var standings: [String: Standing]
    }

    /// The initial members in the cluster's order, followed by those that joined later.
    package private(set) var members: [String]
    /// The moments, in time order. A moment begins when a role or a term changes, or when a fault begins or ends. Each
    /// moment holds the log positions that the members had reached just before the next moment.
    package private(set) var moments: [Moment] = []

    package init(members: [String]) { self.members = members }

    /// Records an event. If only the log has changed, updates the last moment instead of adding a moment.
    ///
    /// `instant` must not be earlier than that of the last event.
    package mutating func note(_ event: Event, at instant: SimulatedInstant) {
        switch event {
        case .member(let name, let standing):
            if !members.contains(name) { members.append(name) }
            let before = moments.last?.standings[name]
            if before?.role != standing.role || before?.term != standing.term {
                beginMoment(at: instant)
            }
            moments[moments.count - 1].standings[name] = standing
        case .fault(let text):
            beginMoment(at: instant)
            moments[moments.count - 1].faults.append(text)
        }
    }

    /// Starts a new moment unless one began in this millisecond, so that an election stays together.
    private mutating func beginMoment(at instant: SimulatedInstant) {
        let millisecond = instant.nanosecondsSinceEpoch / 1_000_000
        if let last = moments.last, last.instant.nanosecondsSinceEpoch / 1_000_000 == millisecond {
            return
        }
        let standings = moments.last?.standings ?? [:]
        moments.append(Moment(instant: instant, faults: [], standings: standings))
    }
}
