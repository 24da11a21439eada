import Encoding

/// The buckets of etcd's backend, and their contents.
///
/// | bucket                | key                | value                                   |
/// | --------------------- | ------------------ | --------------------------------------- |
/// | `key`                 | revision           | key and value as a message              |
/// | `lease`               | id                 | id and seconds as a message             |
/// | `meta`                | `term`, ...        | numbers, most significant byte first    |
/// | `auth`                | `authEnabled`, ... | whether auth is on; the auth revision   |
/// | `authUsers`           | name               | password's hash and roles as a message  |
/// | `authRoles`           | name               | permissions as a message                |
/// | `alarm`               | member and kind    | nothing                                 |
/// | `members`             | id in hexadecimal  | JSON                                    |
/// | `members_removed`     | id in hexadecimal  | `removed`                               |
/// | `cluster`             | `clusterVersion`   | the version                             |
///
/// Upstream: etcd server/storage/schema/.
///
/// Differs: etcd snapshots hold our own password hashes (`PasswordHash`), so passwords must be set
/// again after moving a snapshot to or from a real etcd.
enum EtcdBuckets {
    static let key = "key"
    static let meta = "meta"
}

// MARK: - Writing

extension DiskContents {
    var buckets: [BoltBucket] {
        typealias Item = BoltBucket.Item
        func texts(_ items: [(String, [UInt8])]) -> [Item] {
            items.map { Item(key: Array($0.0.utf8), value: $0.1) }
        }
        let compacted = Revision(main: header.compactRevision).backendKey
        let auth = settings.auth
        return [
            BoltBucket(
                EtcdBuckets.key,
                records.map { Item(key: $0.backendKey, value: $0.backendValue) }),
            BoltBucket(
                "lease",
                leases.map { id, seconds in
                    Item(
                        key: id.bigEndianBytes,
                        value: LeaseMessage(id: id, seconds: seconds).wireBytes)
                }),
            BoltBucket(
                EtcdBuckets.meta,
                texts(
                    [
                        ("consistent_index", UInt64(header.raftIndex).bigEndianBytes),
                        ("term", UInt64(header.raftTerm).bigEndianBytes),
                        ("storageVersion", Array(Defaults.storageVersion.utf8)),
                    ]
                        + (header.compactRevision > 0
                            ? [
                                ("scheduledCompactRev", compacted),
                                ("finishedCompactRev", compacted),
                            ] : []))),
            BoltBucket(
                "auth",
                texts([
                    ("authEnabled", [auth.isEnabled ? 1 : 0]),
                    ("authRevision", auth.revision.bigEndianBytes),
                ])),
            BoltBucket(
                "authUsers",
                texts(auth.users.map { ($0, UserRow(name: $0, user: $1).wireBytes) })),
            BoltBucket(
                "authRoles",
                texts(
                    auth.roles.map { name, role in
                        (name, RoleMessage(name: name, permissions: role.permissions).wireBytes)
                    })),
            BoltBucket(
                "alarm", settings.alarms.active.map { Item(key: $0.wireBytes, value: []) }),
            BoltBucket(
                "members",
                texts(settings.members.all.map { ($0.rowName, Array($0.rowJSON.utf8)) })),
            BoltBucket(
                "members_removed",
                texts(
                    settings.members.removed.map {
                        (String($0, radix: 16), Array("removed".utf8))
                    })),
            BoltBucket(
                "cluster", texts([("clusterVersion", Array(Defaults.storageVersion.utf8))])),
        ]
    }
}

// MARK: - Reading

extension DiskContents {
    /// - Throws: If a row is not what etcd writes.
    init(_ buckets: [BoltBucket]) throws(WireError) {
        self.init()
        func items(_ name: String) -> [BoltBucket.Item] {
            buckets.first { $0.name == name }?.items ?? []
        }
        for item in items(EtcdBuckets.key) {
            guard let revision = Revision(backendKey: item.key) else { throw .truncated }
            var keyValue = try KeyValue(wireBytes: item.value)
            keyValue.modRevision = revision.main
            records.append(
                Record(
                    revision: revision, isTombstone: item.key.last == UInt8(ascii: "t"),
                    keyValue: keyValue))
        }
        for item in items("lease") {
            let lease = try LeaseMessage(wireBytes: item.value)
            leases[lease.id] = lease.seconds
        }
        let meta = buckets.first { $0.name == EtcdBuckets.meta }
        func number(_ name: String) -> Int64 {
            Int64(truncatingIfNeeded: UInt64(littleEndian: (meta?[name] ?? []).reversed()))
        }
        header.raftIndex = number("consistent_index")
        header.raftTerm = number("term")
        header.revision = records.last?.revision.main ?? 1
        // A real etcd also drops a tombstone whose revision equals the compaction revision.
        let compacted = meta?["finishedCompactRev"].flatMap { Revision(backendKey: $0) }
        header.compactRevision = min(compacted?.main ?? 0, header.revision)
        settings = try StateSettings(items)
    }
}

extension StateSettings {
    fileprivate init(_ items: (String) -> [BoltBucket.Item]) throws(WireError) {
        for item in items("auth") {
            if item.key == Array("authEnabled".utf8) { auth.isEnabled = item.value == [1] }
            if item.key == Array("authRevision".utf8) {
                auth.revision = UInt64(littleEndian: item.value.reversed())
            }
        }
        for item in items("authUsers") {
            let row = try UserRow(wireBytes: item.value)
            auth.users[row.name] = row.user
        }
        for item in items("authRoles") {
            let row = try RoleMessage(wireBytes: item.value)
            auth.roles[row.name] = AuthStore.Role(permissions: row.permissions)
        }
        var alarms: [Alarm] = []
        for item in items("alarm") { alarms.append(try Alarm(wireBytes: item.key)) }
        self.alarms = AlarmList(alarms)
    }
}

// MARK: - Rows

extension Revision {
    /// The revision as a 17-byte key: `main`, an underscore and `sub`.
    var backendKey: [UInt8] { main.bigEndianBytes + [UInt8(ascii: "_")] + sub.bigEndianBytes }

    /// Nil unless the key begins with a revision; any further bytes are ignored.
    init?(backendKey: [UInt8]) {
        guard backendKey.count >= 17, backendKey[8] == UInt8(ascii: "_") else { return nil }
        self.init(
            main: Int64(littleEndian: backendKey[..<8].reversed()),
            sub: Int64(littleEndian: backendKey[9..<17].reversed()))
    }
}

/// Upstream: etcd api/authpb/auth.proto `User`, `UserAddOptions`.
private struct UserRow: WireMessage {
    var name: String
    var user: AuthStore.User

    init(name: String, user: AuthStore.User) {
        self.name = name
        self.user = user
    }

    init(_ fields: WireFields) throws(WireError) {
        name = try fields.text(1)
        user = AuthStore.User(roles: Set(try fields.texts(3)))
        let hash = try fields.bytes(2)
        let options: Options? = try fields.message(4)
        if options?.hasNoPassword != true { user.password = PasswordHash(rowBytes: hash) }
    }

    func write(to writer: inout WireWriter) {
        writer.text(1, name)
        writer.content(2, user.password?.rowBytes ?? [])
        writer.texts(3, user.roles.sorted())
        if user.password == nil { writer.message(4, Options(hasNoPassword: true)) }
    }

    private struct Options: WireMessage {
        var hasNoPassword: Bool

        init(hasNoPassword: Bool) { self.hasNoPassword = hasNoPassword }
        init(_ fields: WireFields) throws(WireError) { hasNoPassword = try fields.bool(1) }
        func write(to writer: inout WireWriter) { writer.bool(1, hasNoPassword) }
    }
}

extension PasswordHash {
    /// The size in bytes of the SHA-256 digest at the end of a row's hash.
    private static let digestBytes = 32

    fileprivate var rowBytes: [UInt8] { salt + digest }

    /// A hash from a real etcd is preserved, but no password matches it.
    fileprivate init(rowBytes: [UInt8]) {
        self.init(
            salt: rowBytes.dropLast(Self.digestBytes), digest: rowBytes.suffix(Self.digestBytes))
    }
}

extension StoreMember {
    fileprivate var rowName: String { String(id, radix: 16) }

    /// Upstream: etcd server/etcdserver/api/membership/member.go `Member`.
    fileprivate var rowJSON: String {
        func list(_ texts: [String]) -> String {
            "[" + texts.map { "\"\($0)\"" }.joined(separator: ",") + "]"
        }
        return "{\"id\":\(id),\"peerURLs\":\(list(peerURLs))"
            + (isLearner ? ",\"isLearner\":true" : "")
            + (name.isEmpty ? "" : ",\"name\":\"\(name)\"")
            + (clientURLs.isEmpty ? "" : ",\"clientURLs\":\(list(clientURLs))") + "}"
    }
}
