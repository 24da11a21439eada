/// The status of one endpoint, as `etcdctl endpoint status` shows it.
package struct StoreStatus: Sendable {
    package var header: ResponseHeader
    /// The version of etcd that answers.
    package var version = Defaults.version
    package var storageVersion = Defaults.storageVersion
    package var compactRevision: Int64 = 0
    /// The allocated size of the database, in bytes.
    package var databaseSize: Int64 = 0
    /// The size of the part of the database that is in use, in bytes.
    package var databaseSizeInUse: Int64 = 0
    /// The maximum size of the database, in bytes.
    package var databaseQuota: Int64 = Defaults.quotaBytes
    /// The leader's member ID; 0 while there is no leader.
    package var leader: UInt64 = 0
    package var isLearner = false
    package var raftIndex: UInt64 = 0
    package var raftAppliedIndex: UInt64 = 0
    /// The endpoint's problems as messages, such as a missing leader or an alarm.
    package var errors: [String] = []

    package var revision: Int64 { header.revision }
    package var memberID: UInt64 { header.memberID }
    package var clusterID: UInt64 { header.clusterID }
    package var raftTerm: UInt64 { header.raftTerm }

    package init(header: ResponseHeader) { self.header = header }
}

/// An alarm that makes a member reject writes until it is disarmed.
package struct Alarm: Sendable, Hashable {
    package enum Kind: Int, Sendable, Comparable {
        /// In a request, this matches any kind.
        case none
        case noSpace
        case corrupt

        package static func < (left: Kind, right: Kind) -> Bool { left.rawValue < right.rawValue }
    }

    package var memberID: UInt64
    package var kind: Kind

    package init(memberID: UInt64, kind: Kind) {
        self.memberID = memberID
        self.kind = kind
    }

    /// The alarm as Go's protobuf library prints it, including a trailing space: `memberID:1 alarm:NOSPACE `.
    package var description: String {
        switch kind {
        case .none: "memberID:\(memberID) "
        case .noSpace: "memberID:\(memberID) alarm:NOSPACE "
        case .corrupt: "memberID:\(memberID) alarm:CORRUPT "
        }
    }
}

package struct AlarmRequest: Sendable, Hashable {
    package enum Action: Int, Sendable { case get, activate, deactivate }
    package var action: Action
    /// Member 0 matches every member, and the kind `.none` matches every kind.
    package var alarm: Alarm

    package init(_ action: Action, _ alarm: Alarm = Alarm(memberID: 0, kind: .none)) {
        self.action = action
        self.alarm = alarm
    }
}

package struct AlarmResponse: Sendable, Hashable {
    package var header: ResponseHeader
    /// For `.get`, the active alarms. For other requests, the alarms that the request changed.
    package var alarms: [Alarm]

    package init(header: ResponseHeader, alarms: [Alarm]) {
        self.header = header
        self.alarms = alarms
    }
}

package struct HashResponse: Sendable, Hashable {
    package var header: ResponseHeader
    package var hash: UInt32
    /// The revision up to which keys were hashed.
    package var hashRevision: Int64
    /// -1 if nothing was ever compacted.
    package var compactRevision: Int64

    package init(
        header: ResponseHeader, hash: UInt32, hashRevision: Int64, compactRevision: Int64
    ) {
        self.header = header
        self.hash = hash
        self.hashRevision = hashRevision
        self.compactRevision = compactRevision
    }
}

package struct SnapshotResponse: Sendable {
    package var header: ResponseHeader
    /// The whole file, with its hash at the end.
    package var bytes: [UInt8]
    /// The version of the storage's format.
    package var version = Defaults.storageVersion

    package init(header: ResponseHeader, bytes: [UInt8]) {
        self.header = header
        self.bytes = bytes
    }
}
