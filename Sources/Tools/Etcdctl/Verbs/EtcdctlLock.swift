import Etcd
import Simulation

/// `etcdctl lock NAME`: waits for the lock, prints its key, and holds it until interrupted.
///
/// `etcdctl lock NAME COMMAND ...` runs the command instead, holds the lock while it runs, and
/// exits with its exit code.
///
/// Upstream: etcd etcdctl/ctlv3/command/lock_command.go.
@Sendable
func lock(_ session: Session) async throws(Exit) {
    guard let name = session.arguments.first else {
        throw Exit(
            .badArguments, "lock takes a lock name argument and an optional command to execute")
    }
    let command = Array(session.arguments.dropFirst())
    let store = try await session.connect("KV/Txn")
    try await hold(
        session, store, name, value: "", timeToLive: session.flags.integer("ttl"),
        during: command.isEmpty ? nil : command)
}

/// `etcdctl elect NAME PROPOSAL` leads until interrupted; `elect -l NAME` prints who leads.
///
/// Upstream: etcd etcdctl/ctlv3/command/elect_command.go.
@Sendable
func elect(_ session: Session) async throws(Exit) {
    guard (1...2).contains(session.arguments.count) else {
        throw Exit(
            .badArguments,
            "elect takes one election name argument and an optional proposal argument")
    }
    let store = try await session.connect("KV/Txn")
    if session.flags.bool("listen") {
        try await observe(session, store, session.arguments[0])
        return
    }
    guard session.arguments.count == 2 else {
        throw Exit(.badArguments, "no proposal argument but -l not set")
    }
    // Upstream: etcd client/v3/concurrency/session.go `defaultSessionTTL`.
    try await hold(
        session, store, session.arguments[0], value: session.arguments[1], timeToLive: 60)
}

/// Acquires the lock and holds it while `command` runs. Without a command, prints the key and holds
/// the lock until cancelled.
private func hold(
    _ session: Session, _ store: any EtcdService, _ name: String, value: String,
    timeToLive: Int64, during command: [String]? = nil
) async throws(Exit) {
    let waiter: LockWaiter
    do {
        waiter = try await LockWaiter(name, value: value, timeToLive: timeToLive, store: store)
    } catch { throw Exit(.error, error.description) }
    let isHolder = Confined(session.simulation, false)
    let failure = await withTaskGroup(of: HoldEnd.self) { group -> Exit? in
        group.addTask {
            try? await session.keepAlive(waiter.lease, store)
            return .lease
        }
        group.addTask {
            do throws(Exit) {
                try await waiter.waitUntilFirst(session)
                isHolder.value = true
                if let command {
                    try await runWhileHolding(waiter, session, command)
                } else {
                    try await showWhileHolding(waiter, session)
                }
                return .work(nil)
            } catch {
                // Without a command, an interruption is the normal way to end.
                let isMeant = command == nil && error.status == Exit.Code.cancelled.rawValue
                return .work(isMeant ? nil : error)
            }
        }
        defer { group.cancelAll() }
        for await end in group {
            switch end {
            case .work(let failure): return failure
            // As upstream, a running command continues even if the lease is lost.
            case .lease where command != nil && isHolder.value || Task.isCancelled: continue
            case .lease: return Exit(.error, "session expired")
            }
        }
        return nil
    }
    await waiter.leave(session.simulation)
    if let failure { throw failure }
}

/// The event that ended the wait for a lock or leadership, or that ended the holder's turn.
private enum HoldEnd: Sendable {
    /// The lease has ended, so the place in the queue is lost.
    case lease
    /// The wait for the lock, or the work under the lock, has ended. The value is nil on success.
    case work(Exit?)
}

/// Runs the command to its end; throws unless it succeeds.
private func runWhileHolding(
    _ waiter: LockWaiter, _ session: Session, _ command: [String]
) async throws(Exit) {
    let code = try await session.execute(
        command,
        [("ETCD_LOCK_KEY", "\(waiter.key)"), ("ETCD_LOCK_REV", "\(waiter.revision)")])
    if code != 0 { throw Exit(of: code) }
}

/// Prints this client's key, and returns when interrupted.
private func showWhileHolding(_ waiter: LockWaiter, _ session: Session) async throws(Exit) {
    let own: KeyValue?
    do {
        own = try await waiter.store.range(RangeRequest(.key(waiter.key))).keyValues.first
    } catch { throw ended(error) }
    guard let own else { throw Exit(.error, "lock lost on init") }
    try await session.print(own.simple())
    // Only sleep here. The lease's task detects a lost lock.
    while (try? await session.sleep(.hours(1))) != nil {}
}

/// Prints the election's oldest key, and prints the new one whenever the oldest key changes.
private func observe(
    _ session: Session, _ store: any EtcdService, _ name: String
) async throws(Exit) {
    let range = KeyRange.prefix(Key(name + "/"))
    var shown: Int64 = 0
    while true {
        let found: RangeResponse
        do {
            var request = RangeRequest(range)
            request.sortTarget = .create
            request.sortOrder = .ascend
            request.limit = 1
            found = try await store.range(request)
        } catch { throw ended(error) }
        if let leader = found.keyValues.first, leader.modRevision != shown {
            shown = leader.modRevision
            try await session.print(leader.simple())
        }
        do { try await waitForChange(of: range, after: found.revision, store) } catch {
            throw ended(error)
        }
    }
}

private func waitForChange(
    of range: KeyRange, after revision: Int64, _ store: any EtcdService
) async throws(EtcdError) {
    var request = WatchRequest(range)
    request.startRevision = revision + 1
    let watch = try await store.watch(request)
    defer { watch.cancel() }
    _ = try await watch.next()
}

private func ended(_ error: EtcdError) -> Exit {
    error == .cancelled ? Exit(.cancelled, lines: "") : Exit(.error, error.description)
}
