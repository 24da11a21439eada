/// The changes made by one or more commands, to be written to disk and sent to watchers.
struct StateChange: Sendable {
    var records: [Record] = []
    var dropped: [Revision] = []
    /// Whether a compaction ran. A compaction changes the compact revision even if it drops no records.
    var hasCompacted = false
    var granted: [(id: Int64, seconds: Int64)] = []
    var revoked: [Int64] = []
    /// Users, roles, alarms or members changed.
    var hasNewSettings = false

    var isEmpty: Bool {
        records.isEmpty && dropped.isEmpty && granted.isEmpty && revoked.isEmpty
            && !hasNewSettings && !hasCompacted
    }

    mutating func append(_ next: StateChange) {
        records += next.records
        dropped += next.dropped
        hasCompacted = hasCompacted || next.hasCompacted
        granted += next.granted
        revoked += next.revoked
        hasNewSettings = hasNewSettings || next.hasNewSettings
    }
}

/// The users, roles, alarms and members. They are small and rarely change, so they are stored as a whole.
struct StateSettings: Sendable, Hashable {
    var auth = AuthStore()
    var alarms = AlarmList()
    var members = MemberTable()
}

extension EtcdStateMachine {
    var settings: StateSettings { StateSettings(auth: auth, alarms: alarms, members: members) }
}
