import Encoding
import Etcd
import Simulation

// `etcdctl lease ...`. Upstream: etcd etcdctl/ctlv3/command/lease_command.go.

@Sendable
func leaseGrant(_ session: Session) async throws(Exit) {
    guard session.arguments.count == 1 else {
        throw Exit(.badArguments, "lease grant command needs TTL argument")
    }
    let parsed = GoText.integer(session.arguments[0], base: 10)
    guard case .success(let seconds) = parsed else {
        throw Exit(.badArguments, "bad TTL (\(parsed.failureText))")
    }
    let lease = try await session.call(
        "Lease/LeaseGrant", wrap: { "failed to grant lease (\($0))" }
    ) { store throws(EtcdError) in
        try await store.grantLease(timeToLive: seconds, id: 0)
    }
    switch session.format {
    case .simple:
        try await session.print(
            "lease \(hexadecimalID(lease.id)) granted with TTL(\(lease.timeToLive)s)")
    case .json:
        try await session.print(
            lease.header.json.dropLast()
                + ",\"ID\":\(lease.id),\"TTL\":\(lease.timeToLive),\"Error\":\"\"}")
    case .fields:
        try await session.print(
            lease.header.fields + "\"ID\" : \(lease.id)\n\"TTL\" : \(lease.timeToLive)")
    case .table: throw session.unsupportedFormat()
    case .protobuf: try await session.print(lease)
    }
}

@Sendable
func leaseRevoke(_ session: Session) async throws(Exit) {
    guard session.arguments.count == 1 else {
        throw Exit(.badArguments, "lease revoke command needs 1 argument")
    }
    let id = try leaseID(session.arguments[0])
    let header = try await session.call(
        "Lease/LeaseRevoke", wrap: { "failed to revoke lease (\($0))" }
    ) { store throws(EtcdError) in
        try await store.revokeLease(id)
    }
    try await session.show(header, simple: "lease \(hexadecimalID(id)) revoked")
}

@Sendable
func leaseTimeToLive(_ session: Session) async throws(Exit) {
    guard session.arguments.count == 1 else {
        throw Exit(.badArguments, "lease timetolive command needs lease ID as argument")
    }
    let id = try leaseID(session.arguments[0])
    let withKeys = session.flags.bool("keys")
    let lease = try await session.call("Lease/LeaseTimeToLive") { store throws(EtcdError) in
        try await store.leaseTimeToLive(id, withKeys: withKeys)
    }
    switch session.format {
    case .simple:
        if lease.granted == 0, lease.remaining == -1 {
            try await session.print("lease \(hexadecimalID(id)) already expired")
            return
        }
        var text = "lease \(hexadecimalID(id)) granted with TTL(\(lease.granted)s), "
        text += "remaining(\(lease.remaining)s)"
        if withKeys {
            let keys = lease.keys.map(\.description).joined(separator: " ")
            text += ", attached keys([\(keys)])"
        }
        try await session.print(text)
    case .json:
        let list = jsonArray(lease.keys.map { "\"\(Base64.encode($0.bytes))\"" }) ?? "null"
        try await session.print(
            lease.header.json.dropLast() + ",\"id\":\(id),\"ttl\":\(lease.remaining),"
                + "\"granted-ttl\":\(lease.granted),\"keys\":\(list)}")
    case .fields:
        var text = lease.header.fields
        text += "\"ID\" : \(id)\n\"TTL\" : \(lease.remaining)\n\"GrantedTTL\" : \(lease.granted)\n"
        text += lease.keys.map { "\"Key\" : \(GoText.quoted($0.bytes))\n" }.joined()
        try await session.print(Array(text.utf8))
    case .table: throw session.unsupportedFormat()
    case .protobuf: try await session.print(lease)
    }
}

@Sendable
func leaseList(_ session: Session) async throws(Exit) {
    let list = try await session.call("Lease/LeaseLeases") { store throws(EtcdError) in
        try await store.leases()
    }
    switch session.format {
    case .simple:
        try await session.print("found \(list.ids.count) leases")
        for id in list.ids { try await session.print(hexadecimalID(id)) }
    case .json:
        let leases = list.ids.map { "{\"id\":\($0)}" }.joined(separator: ",")
        try await session.print(list.header.json.dropLast() + ",\"leases\":[\(leases)]}")
    case .fields:
        let ids = list.ids.map { "\"ID\" : \($0)\n" }.joined()
        try await session.print(Array((list.header.fields + ids).utf8))
    case .table: throw session.unsupportedFormat()
    case .protobuf: try await session.print(list)
    }
}

/// Renews the lease once, or after each third of its TTL until the task is cancelled.
@Sendable
func leaseKeepAlive(_ session: Session) async throws(Exit) {
    guard session.arguments.count == 1 else {
        throw Exit(.badArguments, "lease keep-alive command needs lease ID as argument")
    }
    guard session.format == .simple else { throw session.unsupportedFormat() }
    let id = try leaseID(session.arguments[0])
    let store = try await session.connect("Lease/LeaseKeepAlive")
    let name = hexadecimalID(id)
    if session.flags.bool("once") {
        let seconds: Int64
        do { seconds = try await store.keepLeaseAlive(id).timeToLive } catch {
            throw error == .cancelled
                ? Exit(.cancelled, lines: "") : Exit(.badConnection, error.description)
        }
        return try await session.print("lease \(name) keepalived with TTL(\(seconds))")
    }
    try await session.keepAlive(id, store) { seconds throws(Exit) in
        try await session.print("lease \(name) keepalived with TTL(\(seconds))")
    }
    try await session.print("lease \(name) expired or revoked.")
}

extension Session {
    /// Renews a lease after each third of its TTL, and returns when the lease has ended.
    ///
    /// While etcd is unavailable, it retries until the lease must have expired.
    ///
    /// - Throws: If etcd refuses, or when the task is cancelled.
    ///
    /// Upstream: etcd client/v3/lease.go `recvKeepAliveLoop`, `deadlineLoop`.
    func keepAlive(
        _ lease: Int64, _ store: any EtcdService,
        onRenewal: @Sendable (_ seconds: Int64) async throws(Exit) -> Void = {
            (_: Int64) throws(Exit) in
        }
    ) async throws(Exit) {
        var end = time + firstRenewalMax
        while true {
            let renewal: Result<Int64, EtcdError>
            do throws(EtcdError) {
                renewal = .success(try await store.keepLeaseAlive(lease).timeToLive)
            } catch { renewal = .failure(error) }
            switch renewal {
            case .success(let seconds):
                end = time + .seconds(seconds)
                try await onRenewal(seconds)
                try await sleep(.seconds(max(1, seconds / 3)))
            case .failure(.cancelled): throw Exit(.cancelled, lines: "")
            case .failure(.leaseNotFound): return
            case .failure(let error):
                guard error.isRetryable else { throw Exit(.badConnection, error.description) }
                if time >= end { return }
                try await sleep(retryConnWait)
            }
        }
    }
}

/// How long etcdctl retries a lease's first renewal. Upstream: etcd client/v3/lease.go `defaultTTL`.
private let firstRenewalMax = Duration.seconds(5)

private func leaseID(_ text: String) throws(Exit) -> Int64 {
    let parsed = GoText.integer(text, base: 16)
    guard case .success(let id) = parsed else {
        throw Exit(.badArguments, "bad lease ID arg (\(parsed.failureText)), expecting ID in Hex")
    }
    return id
}

private func hexadecimalID(_ id: Int64) -> String {
    id < 0
        ? "-" + Hex.text(id.magnitude, width: 15) : Hex.text(id.magnitude, width: 16)
}
