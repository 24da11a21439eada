package import Simulation

/// What a data directory records about its earlier runs.
package struct DataDirectoryHistory: Sendable, Hashable {
    /// The time of the newest commit, by the cluster's clock.
    package var newest: SimulatedInstant
    /// How many times etcd has been started on this directory.
    package var starts: Int
}

extension EtcdProcess {
    /// The history of `directory`; nil if nothing was ever written there.
    ///
    /// Call it before creating the simulation, because the simulated clock must not start before the last commit.
    ///
    /// - Throws: `.disk` if the directory cannot be used or is damaged.
    package static func history(of directory: String) throws(EtcdError) -> DataDirectoryHistory? {
        let members = MemberFile.members(below: directory)
        if !members.isEmpty { return try groupHistory(of: members, below: directory) }
        guard sizeOfFile(directory + "/etcd.db") != nil else { return nil }
        let disk = try SQLiteDisk(directory: directory)
        defer { disk.close() }
        let header = try disk.validContents(now: SimulatedInstant(nanosecondsSinceEpoch: 0)).header
        guard header.revision > 1 else { return nil }
        return DataDirectoryHistory(newest: header.instant, starts: Int(header.raftTerm) - 1)
    }

    /// The newest history among all members.
    ///
    /// - Throws: `.disk`. One cause is a member that has lost its directory: that member would no
    ///   longer know its vote or the entries that it acknowledged.
    private static func groupHistory(
        of names: [String], below directory: String
    ) throws(EtcdError) -> DataDirectoryHistory? {
        var newest: DataDirectoryHistory?
        for name in names {
            let here = DiskOrigin(seed: 0, start: SimulatedInstant(nanosecondsSinceEpoch: 0))
            let file = try MemberFile("\(directory)/\(name)", members: names.count, origin: here)
            defer { file.close() }
            let header = try file.load().header
            guard header.starts > 0 else { continue }
            guard header.members == names.count else {
                throw .disk(
                    "etcd: \(directory) has the data of \(names.count) of \(header.members) "
                        + "members: one that has lost its data cannot go on as the same")
            }
            newest = DataDirectoryHistory(
                newest: max(newest?.newest ?? header.instant, header.instant),
                starts: max(newest?.starts ?? 0, Int(header.starts)))
        }
        return newest
    }
}

extension EtcdProcess {
    /// Whether `directory` itself holds the data of a single-member etcd.
    package static func holdsSingleMember(_ directory: String) -> Bool {
        sizeOfFile(directory + "/etcd.db") != nil
    }
}

extension SQLiteDisk {
    /// The directory's contents, after checking that they form a valid store.
    ///
    /// - Throws: `.disk` if the data is damaged. The disk is then closed.
    func validContents(now: SimulatedInstant) throws(EtcdError) -> DiskContents {
        do {
            let contents = try load()
            _ = try MVCCStore(restoring: contents, now: now)
            return contents
        } catch {
            close()
            throw error.naming(directory)
        }
    }
}
