import Simulation

extension EtcdStateMachine {
    /// Restores the state that was saved in `contents`.
    ///
    /// - Throws: `.disk` if the contents contradict themselves.
    init(restoring contents: DiskContents, now: SimulatedInstant) throws(EtcdError) {
        store = try MVCCStore(restoring: contents, now: now)
        auth = contents.settings.auth
        alarms = contents.settings.alarms
        members = contents.settings.members
    }
}

extension MVCCStore {
    /// Restores the store that was saved in `contents`.
    ///
    /// As in etcd, leases restart with their full time to live, because the length of the downtime is unknown.
    ///
    /// - Throws: `.disk` if the contents contradict themselves.
    init(restoring contents: DiskContents, now: SimulatedInstant) throws(EtcdError) {
        revision = contents.header.revision
        compactRevision = contents.header.compactRevision
        guard contents.records.last?.revision.main ?? 1 == revision, compactRevision <= revision
        else { throw .disk("the newest revision is missing") }
        for (id, seconds) in contents.leases.sorted(by: { $0.key < $1.key }) {
            _ = try lessor.grant(id: id, seconds: seconds, now: now)
        }
        var last = Revision(main: 0)
        for record in contents.records {
            guard record.revision > last else { throw .disk("revisions are out of order") }
            last = record.revision
            try restore(record)
        }
    }

    private mutating func restore(_ record: Record) throws(EtcdError) {
        let key = record.keyValue.key
        let previous = current(key)
        log.append(record)
        if !record.isTombstone {
            index.put(key, at: record.revision)
            lessor.attach(key, from: previous?.lease ?? 0, to: record.keyValue.lease)
        } else if previous != nil {
            index.tombstone(key, at: record.revision)
            lessor.attach(key, from: previous?.lease ?? 0, to: 0)
        } else if record.revision.main <= compactRevision {
            index.restoreTombstone(key, at: record.revision)
        } else {
            throw .disk("a deletion of a key that did not exist")
        }
    }
}
