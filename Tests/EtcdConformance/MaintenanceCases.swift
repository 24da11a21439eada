import Etcd

let maintenanceCases: [ConformanceCase] = [
    ConformanceCase("what was compacted is gone, and said to be so") { context in
        let first = try await context.put("a", "1")
        let second = try await context.put("a", "2")
        try await context.etcd.compact(to: second)
        try context.expect(try await context.texts { $0.revision = second }, is: ["a=2"], "exact")
        try await context.expect(.compacted(compactRevision: second)) {
            _ = try await context.texts { $0.revision = first }
        }
        try await context.expect(.compacted(compactRevision: second)) {
            try await context.etcd.compact(to: second)
        }
        try await context.expect(.futureRevision) {
            try await context.etcd.compact(to: second + 1_000_000)
        }
    },
    ConformanceCase("a hash is of the keys at a revision") { context in
        let first = try await context.put("a", "1")
        try await context.etcd.compact(to: first)
        let before = try await context.etcd.hashKeyValues(at: 0)
        try context.expect(before.hashRevision, is: first, "the revision hashed")
        try context.expect(before.compactRevision, is: first, "the revision compacted to")
        try await context.put("a", "2")
        let after = try await context.etcd.hashKeyValues(at: 0)
        try context.expect(before.hash != after.hash, "another value, another hash")
        let again = try await context.etcd.hashKeyValues(at: first)
        try context.expect(again.hash, is: before.hash, "the hash of the same revision")
        try await context.expect(.futureRevision) {
            _ = try await context.etcd.hashKeyValues(at: first + 1_000_000)
        }
    },
    ConformanceCase("defragmenting changes no key") { context in
        try await context.put("a", "1")
        try await context.etcd.defragment()
        try context.expect(try await context.texts(), is: ["a=1"], "the keys")
    },
    ConformanceCase("the space alarm refuses puts and leases until it is disarmed") { context in
        try await context.put("a", "1")
        let member = try await context.etcd.status().memberID
        let alarm = Alarm(memberID: member, kind: .noSpace)
        let raised = try await context.etcd.alarm(AlarmRequest(.activate, alarm))
        try context.expect(raised.alarms, is: [alarm], "the alarm raised")
        do {
            try await context.expect(.noSpace) { try await context.put("a", "2") }
            try await context.expect(.noSpace) {
                _ = try await context.etcd.grantLease(timeToLive: 60, id: 0)
            }
            try context.expect(try await context.texts(), is: ["a=1"], "reads go on")
            try await context.delete("a")
            let active = try await context.etcd.alarm(AlarmRequest(.get)).alarms
            try context.expect(active, is: [alarm], "the alarms")
            let errors = try await context.etcd.status().errors
            try context.expect(errors.contains { $0.contains("NOSPACE") }, "said in the status")
        } catch {
            try await context.etcd.alarm(AlarmRequest(.deactivate))
            throw error
        }
        let disarmed = try await context.etcd.alarm(AlarmRequest(.deactivate, alarm)).alarms
        try context.expect(disarmed, is: [alarm], "disarmed")
        try await context.put("a", "3")
    },
    ConformanceCase("the alarm of corruption refuses everything about keys") { context in
        let member = try await context.etcd.status().memberID
        let alarm = Alarm(memberID: member, kind: .corrupt)
        try await context.etcd.alarm(AlarmRequest(.activate, alarm))
        do {
            try await context.expect(.corrupt) { try await context.put("a", "1") }
            try await context.expect(.corrupt) { _ = try await context.texts() }
        } catch {
            try await context.etcd.alarm(AlarmRequest(.deactivate, alarm))
            throw error
        }
        try await context.etcd.alarm(AlarmRequest(.deactivate, alarm))
        try context.expect(
            try await context.etcd.alarm(AlarmRequest(.get)).alarms, is: [], "alarms")
    },
    ConformanceCase("an answer says who answered, and when") { context in
        let put = try await context.etcd.put(PutRequest(context.key("a"), BytesPayload([])))
        let status = try await context.etcd.status()
        try context.expect(put.header.clusterID, is: status.clusterID, "the cluster")
        try context.expect(put.header.raftTerm, is: status.raftTerm, "the term")
        try context.expect(status.clusterID != 0 && status.memberID != 0, "ids are not zero")
        try context.expect(status.leader != 0, "there is a leader")
        try context.expect(status.databaseSize >= status.databaseSizeInUse, "sizes")
        try context.expect(status.databaseSizeInUse > 0, "something is in use")
    },
    ConformanceCase("a snapshot has the hash of its bytes at its end") { context in
        try await context.put("a", "1")
        let snapshot = try await context.etcd.snapshot()
        // A snapshot is a multiple of 512 bytes of pages or records, followed by a 32-byte SHA-256 digest.
        try context.expect(snapshot.bytes.count % 512, is: 32, "bytes behind the last page")
    },
    ConformanceCase("nobody leads but a member") { context in
        let status = try await context.etcd.status()
        let isLeader = status.leader == status.memberID
        try await context.expect(isLeader ? .badLeaderTransferee : .notLeader) {
            try await context.etcd.moveLeader(to: 0xdead)
        }
    },
]
