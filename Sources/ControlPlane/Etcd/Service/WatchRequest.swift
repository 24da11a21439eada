/// The keys to watch, and the revision to start from.
package struct WatchRequest: Sendable, Hashable {
    package var range: KeyRange
    /// The first revision to report; 0 to report only future changes.
    package var startRevision: Int64 = 0
    package var withPrevious = false
    /// Kinds of events that are not wanted.
    package var excluded: Set<KeyValueEvent.Kind> = []
    /// Whether to send periodic progress notifications while there are no events.
    package var wantsProgress = false
    /// Whether the watch ends when its member has had no leader for a while. Otherwise it stays
    /// open without events.
    ///
    /// Upstream: etcd client/v3/ctx.go `WithRequireLeader`; `hasleader: true` on the wire.
    package var requiresLeader = false

    package init(_ range: KeyRange) { self.range = range }
}

package struct KeyValueEvent: Sendable {
    package enum Kind: Sendable { case put, delete }
    package var kind: Kind
    /// The key and its new value. For a deletion, only the key and `modRevision` (the deletion's revision) are set.
    package var keyValue: KeyValue
    /// The key's previous value, if the watch requested it.
    package var previous: KeyValue?

    package init(kind: Kind, keyValue: KeyValue, previous: KeyValue?) {
        self.kind = kind
        self.keyValue = keyValue
        self.previous = previous
    }
}

/// One response of a watch: either events or a progress notification. The events belong to one revision, or to several
/// revisions in order while the watch is catching up.
package struct WatchResponse: Sendable {
    package var header: ResponseHeader
    /// Empty in a progress notification: all events up to `header.revision` have been sent.
    package var events: [KeyValueEvent]

    package var isProgress: Bool { events.isEmpty }

    package init(header: ResponseHeader, events: [KeyValueEvent] = []) {
        self.header = header
        self.events = events
    }
}

/// An open watch.
///
/// It has no id: etcd's watch ids belong to the shared gRPC stream, so the wire layer assigns them.
package protocol KeyValueWatch: Sendable {
    /// The next response; nil once the watch is cancelled.
    ///
    /// - Throws: `.compacted` when the start lies before the last compaction, `.cancelled` when the
    ///   reading task is cancelled.
    func nextResponse() async throws(EtcdError) -> WatchResponse?
    /// Asks for a progress notification, which is sent once the watch has caught up.
    func requestProgress()
    func cancel()
}

extension KeyValueWatch {
    /// The next events, which cover one or more complete revisions; nil once the watch is cancelled.
    package func next() async throws(EtcdError) -> [KeyValueEvent]? {
        while let response = try await nextResponse() {
            if !response.isProgress { return response.events }
        }
        return nil
    }
}
