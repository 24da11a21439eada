package import Simulation

extension EtcdProcess {
    /// Creates the data directory of a new cluster from a snapshot's keys, leases and users.
    ///
    /// The members and the log index are not restored, so that no old member can mistake the new cluster for the old
    /// one. The term is restored, because it records how often the cluster has started, and each start must use
    /// different random numbers. Otherwise a new object could get the uid of a restored object.
    ///
    /// - Throws: `.disk` if the snapshot is damaged, or the directory is in use.
    ///
    /// Upstream: etcd etcdutl/snapshot/v3_snapshot.go `Restore`.
    package static func restore(
        snapshot file: [UInt8], to directory: String, simulation: Simulation
    ) throws(EtcdError) {
        let contents = try SnapshotFile(file).contents
        _ = try MVCCStore(restoring: contents, now: simulation.now)
        guard sizeOfFile(directory + "/etcd.db") == nil else {
            throw .disk("data-dir \"\(directory)\" not empty or could not be read")
        }
        let disk = try SQLiteDisk(
            directory: directory,
            origin: DiskOrigin(seed: simulation.seed, start: simulation.now))
        var batch = DiskBatch(contents)
        // Clamp the term: the snapshot's cluster has started at least once, and the term needs room to grow.
        let fresh = DiskHeader()
        batch.header.raftTerm = min(max(contents.header.raftTerm, fresh.raftTerm + 1), 1 << 31)
        batch.header.raftIndex = fresh.raftIndex
        batch.header.instant = simulation.now
        do { try disk.commit(batch) } catch {
            disk.close()
            DataDirectory.removeFiles(in: directory)
            throw error
        }
        disk.close()
    }

    /// Frees the space of compacted data in a data directory that no etcd is using.
    ///
    /// - Throws: `.disk` if the directory has no data, is damaged, or is in use.
    package static func defragment(_ directory: String) throws(EtcdError) {
        guard sizeOfFile(directory + "/etcd.db") != nil else {
            throw .disk("etcd: there are no data in \(directory)")
        }
        let disk = try SQLiteDisk(directory: directory)
        defer { disk.close() }
        _ = try disk.validContents(now: SimulatedInstant(nanosecondsSinceEpoch: 0))
        try disk.defragment()
    }
}
