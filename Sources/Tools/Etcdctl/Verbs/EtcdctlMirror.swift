import Etcd
import Simulation

/// `etcdctl make-mirror DESTINATION`: copies keys to another etcd, and then mirrors every change to those keys.
///
/// ```
///   source  ── range, 1000 keys at a time ──▶ puts ─┐
///           ── watch from the next revision ─▶ txns ─┴──▶ destination
/// ```
/// The changes of one source revision are applied as one revision at the destination.
///
/// Upstream: etcd etcdctl/ctlv3/command/make_mirror_command.go, client/v3/mirror/syncer.go.
@Sendable
func makeMirror(_ session: Session) async throws(Exit) {
    guard session.arguments.count == 1 else {
        throw Exit(.badArguments, "make-mirror takes one destination argument")
    }
    let flags = session.flags
    guard !flags.bool("no-dest-prefix") || flags.string("dest-prefix").isEmpty else {
        throw Exit(
            .badArguments,
            "`--dest-prefix` and `--no-dest-prefix` cannot be set at the same time, choose one")
    }
    let destination = try await session.asDestination().connect("KV/Put")
    let mirror = Mirror(session, to: destination, from: try await session.connect("KV/Range"))
    let reports = session.simulation.spawn("etcdctl make-mirror") { await mirror.report() }
    defer { reports.cancel() }
    do { try await mirror.run(from: max(0, flags.integer("rev") - 1)) } catch {
        throw error == .cancelled
            ? Exit(.cancelled, lines: "") : Exit(.error, error.description)
    }
}

extension Session {
    /// A copy of this session that uses the destination's address, certificates and user.
    fileprivate func asDestination() -> Session {
        var session = self
        session.flags.values["endpoints"] = arguments[0]
        for name in ["cacert", "cert", "key"] {
            session.flags.values[name] = flags.string("dest-" + name)
        }
        let name = flags.string("dest-user")
        session.user = name.isEmpty ? nil : (name, flags.string("dest-password"))
        return session
    }
}

/// A running mirror.
private struct Mirror: Sendable {
    let session: Session
    let source: any EtcdService
    let destination: any EtcdService
    let prefix: Key
    /// The prefix that replaces the source prefix at the destination.
    let newPrefix: Key
    let count: Confined<Int>

    /// The number of keys in one request. Upstream: etcd client/v3/mirror/syncer.go `batchLimit`.
    private static let pageKeys = 1000

    init(_ session: Session, to destination: any EtcdService, from source: any EtcdService) {
        self.session = session
        self.source = source
        self.destination = destination
        let flags = session.flags
        prefix = Key(flags.string("prefix"))
        let isRenamed = flags.bool("no-dest-prefix") || !flags.string("dest-prefix").isEmpty
        newPrefix = isRenamed ? Key(flags.string("dest-prefix")) : prefix
        count = Confined(session.simulation, 0)
    }

    /// Copies the existing keys, unless a `start` revision is given, and then mirrors changes.
    func run(from start: Int64) async throws(EtcdError) {
        var revision = start
        if start == 0 { revision = try await copyKeys() }
        var request = WatchRequest(range)
        request.startRevision = revision + 1
        let watch = try await source.watch(request)
        defer { watch.cancel() }
        while let events = try await watch.next() { try await applyToDestination(events) }
    }

    /// Every 30 seconds, prints the number of changes made.
    func report() async {
        while (try? await session.sleep(.seconds(30))) != nil {
            guard (try? await session.print("\(count.value)")) != nil else { return }
        }
    }

    private var range: KeyRange { prefix.bytes.isEmpty ? .all : .prefix(prefix) }

    private func renamed(_ key: Key) -> Key {
        Key(newPrefix.bytes + key.bytes.dropFirst(prefix.bytes.count))
    }

    /// Copies the existing keys, and returns the source revision at which they were read.
    private func copyKeys() async throws(EtcdError) -> Int64 {
        var request = RangeRequest(range)
        request.limit = Self.pageKeys
        while true {
            let page = try await source.range(request)
            // Read all pages at the same revision.
            if request.revision == 0 { request.revision = page.header.revision }
            for keyValue in page.keyValues {
                try await destination.put(PutRequest(renamed(keyValue.key), keyValue.value))
                count.value += 1
            }
            guard page.hasMore, let last = page.keyValues.last?.key else {
                return request.revision
            }
            request.range = KeyRange(
                key: last.bytes + [0], rangeEnd: range.keyAndEnd.rangeEnd)
        }
    }

    /// Applies `events` at the destination, with one transaction for each revision.
    private func applyToDestination(_ events: [KeyValueEvent]) async throws(EtcdError) {
        let limit = max(1, Int(session.flags.integer("max-txn-ops")))
        var operations: [TransactionRequest.Operation] = []
        var revision: Int64 = 0
        for event in events {
            if event.keyValue.modRevision > revision || operations.count == limit {
                try await carryOut(&operations)
            }
            revision = event.keyValue.modRevision
            let key = renamed(event.keyValue.key)
            operations.append(
                event.kind == .put
                    ? .put(PutRequest(key, event.keyValue.value))
                    : .deleteRange(DeleteRangeRequest(.key(key))))
            count.value += 1
        }
        try await carryOut(&operations)
    }

    private func carryOut(
        _ operations: inout [TransactionRequest.Operation]
    ) async throws(EtcdError) {
        guard !operations.isEmpty else { return }
        _ = try await destination.transaction(TransactionRequest(success: operations))
        operations = []
    }
}
