import Simulation
import TestSupport
import Testing

@testable import Etcd

@Suite("A group of members", .contained)
struct GroupTests {
    @Test("a write reaches all members, which agree on the leader", arguments: [1, 3, 5])
    func agrees(count: Int) throws {
        let bed = try Testbed(count)
        try bed.simulation.run {
            try bed.start()
            let leader = try await bed.leader()
            for (index, member) in bed.all.enumerated() {
                _ = try await member.transaction(put("k\(index)", "v\(index)"))
            }
            for member in bed.all {
                do {
                    let found = try await member.value("k0")
                    #expect(found == "v0")
                }
                let status = try await member.status()
                #expect(status.leader == leader.configuration.memberID)
                #expect(status.header.revision == Int64(count) + 1)
            }
            let hashes = try await withHashes(bed.all)
            #expect(Set(hashes).count == 1)
            let list = try await bed.all[0].members(isLinearizable: true).members
            #expect(list.map(\.name).sorted() == (1...count).map { "etcd\($0)" })
        }
    }

    @Test("a change of members is refused if it would end the quorum")
    func guardedChanges() throws {
        let bed = try Testbed(5)
        try bed.simulation.run {
            try bed.start()
            let leader = try await bed.leader()
            try await bed.simulation.sleep(for: .seconds(1))
            let others = bed.all.filter { $0 !== leader }
            bed.part(Array(others.suffix(2)), from: bed.all)
            try await expectFailure(.unhealthyCluster) {
                try await leader.changeMembership(.remove(others[0].configuration.memberID))
            }
            try await expectFailure(.unhealthyCluster) {
                try await leader.changeMembership(
                    .add(peerURLs: ["https://10.0.0.9:2380"], isLearner: false))
            }
            let left = try await leader.changeMembership(.remove(others[3].configuration.memberID))
            #expect(left.members.count == 4)
        }
    }

    @Test("the only member cannot be removed")
    func lastMember() throws {
        let bed = try Testbed(1)
        try bed.simulation.run {
            try bed.start()
            let only = try await bed.leader()
            try await expectFailure(.notEnoughStartedMembers) {
                try await only.changeMembership(.remove(only.configuration.memberID))
            }
        }
    }

    private func withHashes(_ members: [EtcdMember]) async throws -> [UInt32] {
        var hashes: [UInt32] = []
        for member in members {
            _ = try await member.value("k0")
            hashes.append(try await member.hashKeyValues(at: 0).hash)
        }
        return hashes
    }

    @Test("requests at a leaderless member do not wake each other before they time out")
    func crowdWithoutLeader() throws {
        let bed = try Testbed(3)
        try bed.simulation.run {
            try bed.start()
            let alone = try await bed.leader()
            bed.part([alone], from: bed.all.filter { $0 !== alone })
            try await bed.simulation.sleep(for: .seconds(5))
            #expect(alone.standing?.leader == 0)
            let failures = Confined<[EtcdError]>(bed.simulation, [])
            for number in 0..<6 {
                bed.simulation.spawn("client") {
                    do {
                        if number.isMultiple(of: 2) {
                            _ = try await alone.transaction(put("k", "v"))
                        } else {
                            _ = try await alone.value("k")
                        }
                    } catch let error as EtcdError { failures.value.append(error) } catch {}
                }
            }
            try await bed.simulation.sleep(for: .seconds(20))
            #expect(failures.value == Array(repeating: .requestTimedOut, count: 6))
        }
    }

    @Test("a partitioned group continues on the majority side; the minority catches up later")
    func brainSplit() throws {
        let bed = try Testbed(5)
        try bed.simulation.run {
            try bed.start()
            let old = try await bed.leader()
            let friend = try #require(bed.all.first { $0 !== old })
            let minority = [old, friend]
            let majority = bed.all.filter { member in !minority.contains { $0 === member } }
            _ = try await old.transaction(put("colour", "blue"))
            _ = try await majority[0].value("colour")
            bed.part(minority, from: majority)

            // The old leader still takes a write into its log, and can never commit it.
            let before = bed.simulation.now
            try await expectFailure(.requestTimedOut) {
                _ = try await old.transaction(put("colour", "red"))
            }
            #expect(before.duration(to: bed.simulation.now) == Defaults.requestTimeout)
            let new = try await bed.leader(among: majority)
            _ = try await majority[0].transaction(put("colour", "green"))
            do {
                let found = try await new.value("colour")
                #expect(found == "green")
            }

            // The read is stale, which a serializable request allows.
            do {
                let found = try await friend.value("colour", isSerializable: true)
                #expect(found == "blue")
            }
            try await expectFailure(.requestTimedOut) {
                _ = try await friend.value("colour")
            }
            let errors = try await friend.status().errors
            #expect(errors.contains("etcdserver: no leader"))

            bed.heal()
            try await bed.simulation.sleep(for: .seconds(3))
            for member in bed.all {
                do {
                    let found = try await member.value("colour", isSerializable: true)
                    #expect(found == "green")
                }
            }
            #expect(bed.log.contains { $0.contains("found conflict at index") })
        }
    }

    @Test("members keep their data across a crash; without a majority nothing is written")
    func crashes() throws {
        let bed = try Testbed(3)
        try bed.simulation.run {
            try bed.start()
            let leader = try await bed.leader()
            _ = try await leader.transaction(put("a", "1"))
            leader.stop()
            let others = bed.all.filter { $0 !== leader }
            // As in etcd, a request that is sent to a leader that has just died is lost.
            try await bed.simulation.sleep(for: .seconds(3))
            _ = try await others[0].transaction(put("a", "2"))
            others[1].stop()
            try await expectFailure(.requestTimedOut) {
                _ = try await others[0].transaction(put("a", "3"))
            }
            try leader.start()
            do {
                let found = try await leader.value("a")
                #expect(found != "1")
            }
            _ = try await leader.transaction(put("a", "4"))
            try others[1].start()
            for member in bed.all { #expect(try await member.value("a") == "4") }
        }
    }

    @Test("a lease expires once for the whole group, and can be renewed through a follower")
    func leases() throws {
        let bed = try Testbed(3)
        try bed.simulation.run {
            try bed.start()
            let leader = try await bed.leader()
            let follower = try #require(bed.all.first { $0 !== leader })
            _ = try await follower.grantLease(timeToLive: 10, id: 7)
            var request = PutRequest(Key("x"), BytesPayload([1]))
            request.lease = 7
            _ = try await follower.transaction(TransactionRequest(success: [.put(request)]))
            try await bed.simulation.sleep(for: .seconds(8))
            do {
                let found = try await follower.keepLeaseAlive(7).timeToLive
                #expect(found == 10)
            }
            try await bed.simulation.sleep(for: .seconds(8))
            do {
                let found = try await follower.value("x")
                #expect(found != nil)
            }
            try await bed.simulation.sleep(for: .seconds(4))
            for member in bed.all { #expect(try await member.value("x") == nil) }
            try await expectFailure(.leaseNotFound) {
                _ = try await follower.keepLeaseAlive(7)
            }
        }
    }

    @Test("a member that is far behind gets a snapshot, and its watchers miss nothing")
    func snapshots() throws {
        let bed = try Testbed(3)
        try bed.simulation.run {
            try bed.start()
            let leader = try await bed.leader()
            let late = try #require(bed.all.first { $0 !== leader })
            _ = try await late.transaction(put("w", "0"))
            let watch = try await late.watch(WatchRequest(.key(Key("w"))))
            bed.part([late], from: bed.all.filter { $0 !== late })
            let count = 300
            for number in 1...count { _ = try await leader.transaction(put("w", "\(number)")) }
            bed.heal()
            try await bed.simulation.sleep(for: .seconds(8))
            #expect(bed.log.contains { $0.contains("restored snapshot") })
            do {
                let found = try await late.value("w", isSerializable: true)
                #expect(found == "\(count)")
            }
            var told = 0
            while told < count { told += try await watch.nextResponse()?.events.count ?? count }
            #expect(told == count)
        }
    }

    @Test("leadership can be handed over, and a client finds the majority by itself")
    func movesAndBalances() throws {
        let bed = try Testbed(3)
        try bed.simulation.run {
            try bed.start()
            let leader = try await bed.leader()
            let other = try #require(bed.all.first { $0 !== leader })
            try await expectFailure(.notLeader) {
                _ = try await other.moveLeader(to: leader.configuration.memberID)
            }
            _ = try await leader.moveLeader(to: other.configuration.memberID)
            #expect(other.standing?.role == .leader)
            let client = EtcdBalancer(bed.simulation, bed.all) { _ in true }
            _ = try await client.transaction(put("b", "1"))
            bed.part([bed.all[0]], from: Array(bed.all[1...]))
            try await expectFailure(.requestTimedOut) {
                _ = try await client.transaction(put("b", "2"))
            }
            _ = try await client.transaction(put("b", "3"))
            bed.all[1].stop()
            bed.heal()
            try await bed.simulation.sleep(for: .seconds(3))
            _ = try await client.transaction(put("b", "4"))
        }
    }

    @Test("all members report the same cluster ID, and each its own member ID")
    func headers() throws {
        let bed = try Testbed(3)
        try bed.simulation.run {
            try bed.start()
            _ = try await bed.all[0].transaction(put("a", "1"))
            var headers: [ResponseHeader] = []
            for member in bed.all {
                headers.append(try await member.range(RangeRequest(.key(Key("a")))).header)
            }
            let ids = bed.all.map(\.configuration.memberID)
            #expect(headers.map(\.memberID) == ids)
            let expected = EtcdConfiguration.clusterID(of: ids)
            #expect(headers.map(\.clusterID) == [expected, expected, expected])
        }
    }

    @Test("losing the leader ends only the watches that require one; the others miss nothing")
    func orphans() throws {
        let bed = try Testbed(3)
        try bed.simulation.run(limit: .minutes(5)) {
            try bed.start()
            let leader = try await bed.leader()
            let alone = try #require(bed.all.first { $0 !== leader })
            _ = try await alone.transaction(put("w", "0"))
            var request = WatchRequest(.key(Key("w")))
            let patient = try await alone.watch(request)
            request.requiresLeader = true
            let orphan = try await alone.watch(request)
            bed.part([alone], from: bed.all.filter { $0 !== alone })
            _ = try await leader.transaction(put("w", "1"))
            let before = bed.simulation.now
            try await expectFailure(.unavailable) { _ = try await orphan.nextResponse() }
            #expect(EtcdError.unavailable.description == "etcdserver: no leader")
            // The member needs one election timeout to notice the lost leader, and ends the watch three timeouts later.
            let waited = before.duration(to: bed.simulation.now)
            #expect((.seconds(3)...(.seconds(6))).contains(waited))
            try await expectFailure(.unavailable) { _ = try await alone.watch(request) }
            bed.heal()
            let told = try await patient.nextResponse()?.events.map(\.keyValue.value.bytes)
            #expect(told == [Array("1".utf8)])
        }
    }
}
