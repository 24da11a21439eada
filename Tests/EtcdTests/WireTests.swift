import Encoding
import Simulation
import TestSupport
import Testing

@testable import Etcd

@Suite("etcd's wire format", .contained)
struct WireTests {
    private func bytes(_ hex: String) -> [UInt8] {
        let digits = hex.filter(\.isHexDigit)
        return stride(from: 0, to: digits.count, by: 2).compactMap { offset in
            UInt8(digits.dropFirst(offset).prefix(2), radix: 16)
        }
    }

    private func hex(_ message: some WireMessage) -> String {
        message.wireBytes.map { byte in
            let text = String(byte, radix: 16)
            return text.count == 1 ? "0" + text : text
        }.joined()
    }

    @Test("the messages of a real etcdctl are decoded, and encoded to identical bytes")
    func recorded() throws {
        // etcdctl 3.4.23: get foo --prefix --limit 2
        let range = try RangeRequest(wireBytes: bytes("0a03666f6f 1203666f70 1802"))
        #expect(range.range == .between(Key("foo"), Key("fop")) && range.limit == 2)
        #expect(hex(range) == "0a03666f6f1203666f701802")
        // put foo bar --lease=7
        let put = try PutRequest(wireBytes: bytes("0a03666f6f 1203626172 1807"))
        #expect(put.key == Key("foo") && put.value.bytes == Array("bar".utf8) && put.lease == 7)
        #expect(hex(put) == "0a03666f6f12036261721807")
        // txn: version("a") = "0"; put a 1
        let text = "0a07 10001a0161 2000 1208 1206 0a0161 120131"
        let transaction = try TransactionRequest(wireBytes: bytes(text))
        #expect(transaction.compare == [.version(Key("a"), .equal, 0)])
        #expect(transaction.success.count == 1 && transaction.failure.isEmpty)
        // watch --prefix a --rev 5 --prev-kv
        let watch = try WatchStreamRequest(wireBytes: bytes("0a0a 0a0161 120162 1805 3001"))
        guard case .create(let request, id: 0, fragments: false) = watch else {
            Issue.record("not a creation")
            return
        }
        #expect(request.range == .between(Key("a"), Key("b")))
        #expect(request.startRevision == 5 && request.withPrevious)
    }

    /// A message of every type, with a value in every field.
    private static let samples: [any WireMessage] = {
        let header = ResponseHeader(clusterID: .max, memberID: 2, revision: 3, raftTerm: 4)
        let keyValue = KeyValue(
            key: Key("k"), value: BytesPayload([0, 255]), createRevision: 1, modRevision: 2,
            version: 3, lease: -4)
        var range = RangeRequest(.from(Key("a")))
        range.limit = 5
        range.revision = 6
        range.sortOrder = .descend
        range.sortTarget = .value
        range.isSerializable = true
        range.keysOnly = true
        range.countOnly = true
        range.modRevisions = .init(min: 1, max: 2)
        range.createRevisions = .init(min: 3, max: 4)
        let found = RangeResponse(
            header: header, keyValues: [keyValue, keyValue], count: 7, hasMore: true)
        var put = PutRequest(Key("k"), BytesPayload([1]), lease: 2, withPrevious: true)
        put.ignoresValue = true
        put.ignoresLease = true
        let deletion = DeleteRangeRequest(.all, withPrevious: true)
        let deleted = DeleteRangeResponse(header: header, deleted: 2, previous: [keyValue])
        let inner = TransactionRequest(
            compare: [
                .version(Key("a"), .equal, 0), .createRevision(Key("a"), .greater, 1),
                .modRevision(Key("a"), .less, 2), .lease(Key("a"), .equal, 4),
                .init(.prefix(Key("a")), .notEqual, .value([])),
            ], success: [.range(range), .put(put)], failure: [.deleteRange(deletion)])
        let answer = TransactionResponse(
            header: header, succeeded: true,
            results: [
                .range(found), .put(PutResponse(header: header, previous: keyValue)),
                .deleteRange(deleted),
            ])
        let member = StoreMember(
            id: 9, name: "etcd1", peerURLs: ["a", "b"], clientURLs: ["c"], isLearner: true)
        var watch = WatchRequest(.prefix(Key("/a")))
        watch.startRevision = 4
        watch.wantsProgress = true
        watch.withPrevious = true
        watch.excluded = [.put, .delete]
        var events = WatchStreamResponse(
            header: header, id: 4,
            events: [KeyValueEvent(kind: .delete, keyValue: keyValue, previous: keyValue)])
        events.isCreated = true
        events.isCanceled = true
        events.isFragment = true
        events.compactRevision = 5
        events.cancelReason = "why"
        var status = StoreStatus(header: header)
        status.errors = ["a", ""]
        status.isLearner = true
        status.leader = 7
        status.raftIndex = 8
        status.raftAppliedIndex = 9
        status.databaseSize = 10
        return [
            header, keyValue, range, found, put, deletion, deleted,
            TransactionRequest(success: [.transaction(inner)]),
            TransactionResponse(header: header, succeeded: true, results: [.transaction(answer)]),
            CompactionRequest(revision: 4, isPhysical: true),
            WatchStreamRequest.create(watch, id: 3, fragments: true),
            WatchStreamRequest.cancel(id: 3), WatchStreamRequest.progress, events,
            LeaseGrantRequest(timeToLive: 5, id: 6),
            LeaseGrant(header: header, id: 1, timeToLive: 2),
            LeaseRenewal(header: header, id: 1, timeToLive: 2),
            LeaseTimeToLiveRequest(id: 2, withKeys: true),
            LeaseTimeToLive(
                header: header, id: 1, remaining: -1, granted: 3, keys: [Key("a"), Key("b")]),
            LeaseList(header: header, ids: [1, -2]), status, AlarmRequest(.activate),
            AlarmResponse(header: header, alarms: [Alarm(memberID: 3, kind: .corrupt)]),
            HashResponse(header: header, hash: .max, hashRevision: 4, compactRevision: 3),
            HashKVRequest(revision: 3),
            SnapshotPiece(header: header, remaining: 4, bytes: [1, 2], version: "3.6.0"),
            MemberList(header: header, members: [member, member]),
            MemberAddResponse(MemberList(header: header, members: [member], changed: member)),
            MemberAddRequest(peerURLs: ["a"], isLearner: true),
            MemberUpdateRequest(id: 3, peerURLs: ["a"]), MemberListRequest(isLinearizable: true),
            AuthenticateRequest(name: "root", password: "pw"),
            AuthToken(header: header, token: "t.1"),
            AuthStatus(header: header, isEnabled: true, revision: 5),
            NameList(header: header, names: ["a", "b"]),
            RolePermissions(
                header: header, permissions: [Permission(.readWrite, .between(Key("a"), Key("b")))]),
            IDMessage(.max), NameMessage("n"), HeaderMessage(header), EmptyMessage(),
        ]
    }()

    private static let commands: [EtcdCommand] = {
        let hash = PasswordHash(salt: [1], digest: [2, 3])
        let changes: [AuthChange] = [
            .enable, .disable, .addUser("u", .hashed(hash)), .addUser("u", .none),
            .addUser("u", .password("")), .deleteUser("u"),
            .changePassword("u", .password("p")), .grantRole(user: "u", role: "r"),
            .revokeRole(user: "u", role: "r"), .addRole("r"), .deleteRole("r"),
            .grantPermission(role: "r", Permission(.write, .all)),
            .revokePermission(role: "r", .key(Key("a"))),
        ]
        let actions: [EtcdCommand.Action] = [
            .transaction(TransactionRequest(success: [])), .compact(to: 0),
            .grantLease(id: 1, seconds: 2), .revokeLease(-1), .alarm(AlarmRequest(.get)),
            .authenticate(user: "u", tokenPrefix: "x"),
            .addMember(StoreMember(id: 0, name: "", peerURLs: [], clientURLs: [])),
            .promoteMember(1), .removeMember(.max), .updateMember(3, peerURLs: ["a"]),
            .publish(4, name: "n", clientURLs: ["c"]),
        ]
        return (actions + changes.map { .auth($0) }).map {
            EtcdCommand($0, by: Author(name: "u", authRevision: 4))
        }
    }()

    /// Encodes and decodes the message, and returns the descriptions of the original and the copy.
    private func returned<Message: WireMessage>(_ message: Message) throws -> (String, String) {
        let copy = try Message(wireBytes: message.wireBytes)
        // Equal full descriptions show that the round trip lost nothing.
        return ("\(message)", "\(copy)")
    }

    @Test("every etcd message survives a round trip")
    func roundTrip() throws {
        for message in Self.samples + Self.commands {
            let (sent, received) = try returned(message)
            // A range that was given as a prefix is decoded as a start and an end.
            let isRenamed = sent.contains("prefix(")
            if !isRenamed { #expect(sent == received) }
            let again = try type(of: message).init(wireBytes: message.wireBytes)
            #expect(again.wireBytes == message.wireBytes)
        }
    }

    @Test("each kind of log entry has a distinct encoding, and an empty entry is rejected")
    func commandsDiffer() {
        #expect(Set(Self.commands.map(\.wireBytes)).count == Self.commands.count)
        #expect(throws: WireError.truncated) { try EtcdCommand(wireBytes: []) }
    }

    @Test("random bytes are refused, or read as a message that survives a round trip")
    func fuzz() throws {
        let random = Simulation(seed: 7).random("fuzz")
        let types = (Self.samples + Self.commands).map { type(of: $0) }
        for round in 0..<4000 {
            var bytes = random.bytes(random.int(in: 0..<60))
            if round.isMultiple(of: 2) {
                // A valid message with a few changed bytes reaches deeper into the parser.
                let all = Self.samples + Self.commands
                bytes = all[random.int(in: 0..<all.count)].wireBytes
                for _ in 0..<3 where !bytes.isEmpty {
                    bytes[random.int(in: 0..<bytes.count)] = UInt8(random.int(in: 0..<256))
                }
            }
            let type = types[random.int(in: 0..<types.count)]
            guard let written = try? type.init(wireBytes: bytes).wireBytes else { continue }
            #expect(try type.init(wireBytes: written).wireBytes == written)
        }
    }
}
