package struct LeaseGrant: Sendable, Hashable {
    package var header: ResponseHeader
    package var id: Int64
    /// The granted time to live in seconds, which may be longer than requested.
    package var timeToLive: Int64

    package init(header: ResponseHeader, id: Int64, timeToLive: Int64) {
        self.header = header
        self.id = id
        self.timeToLive = timeToLive
    }
}

package struct LeaseRenewal: Sendable, Hashable {
    package var header: ResponseHeader
    package var id: Int64
    /// The remaining time to live, in seconds.
    package var timeToLive: Int64

    package init(header: ResponseHeader, id: Int64, timeToLive: Int64) {
        self.header = header
        self.id = id
        self.timeToLive = timeToLive
    }
}

package struct LeaseTimeToLive: Sendable, Hashable {
    package var header: ResponseHeader
    package var id: Int64
    /// The remaining time in seconds; -1 if the lease does not exist.
    package var remaining: Int64
    package var granted: Int64
    package var keys: [Key]

    package init(
        header: ResponseHeader, id: Int64, remaining: Int64, granted: Int64, keys: [Key]
    ) {
        self.header = header
        self.id = id
        self.remaining = remaining
        self.granted = granted
        self.keys = keys
    }
}

package struct LeaseList: Sendable, Hashable {
    package var header: ResponseHeader
    /// The lease IDs, sorted by expiry with the earliest first.
    package var ids: [Int64]

    package init(header: ResponseHeader, ids: [Int64]) {
        self.header = header
        self.ids = ids
    }
}
