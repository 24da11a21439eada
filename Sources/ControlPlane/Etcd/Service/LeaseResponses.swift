package struct LeaseGrant: Sendable, Hashable {
    package var header: ResponseHeader
    package var id: Int64
    /// The granted time to live, which may be longer than requested. Unit: seconds.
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
    /// The time to live from now. Unit: seconds.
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
    /// Unit: seconds left; -1 for a lease that does not exist.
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
    /// Sorted by expiry, earliest first.
    package var ids: [Int64]

    package init(header: ResponseHeader, ids: [Int64]) {
        self.header = header
        self.ids = ids
    }
}
