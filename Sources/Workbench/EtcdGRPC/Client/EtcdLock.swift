package import Etcd
import Foundation
package import Simulation
import Synchronization

/// A lock that gives one process exclusive use of an etcd.
///
/// ```
/// /kubarium/lock    host lab-3, process 4711, since 2026-12-24T07:41:10Z       under a lease
///
///   take ──▶ no key ────────▶ put it, and renew the lease every 2 s ──▶ release
///        └─▶ another's key ─┬─ its lease is renewed: refused
///                           └─ its lease runs down: the holder has crashed; wait for the end
/// ```
/// The lock uses real time and runs outside the simulation, whose clock may be stopped.
///
/// - Invariant: A client sends no request if the lock's lease may have expired. This machine may have slept, and
///   another process may have taken the lock.
package final class EtcdLock: Sendable {
    private struct State {
        var lease: Int64?
        /// When the lease was last granted or renewed.
        var renewed = ContinuousClock.now
        var renewal: Task<Void, Never>?
        var loss: EtcdError?
    }
    private let key: Key
    private let holder: String
    private let endpoints: EtcdEndpoints
    /// How long the lease lasts, and how often it is renewed.
    private let seconds: Int64
    private let renewal: Duration
    private let state = Mutex(State())

    /// Creates a lock at `key` in the etcd whose members are at `addresses`, without taking the lock.
    ///
    /// - Throws: If the credentials cannot be used.
    package convenience init(
        _ key: Key, addresses: [EtcdAddress], credentials: EtcdCredentials = .none
    ) throws(EtcdGRPCError) {
        try self.init(
            key, addresses: addresses, credentials: credentials, seconds: Defaults.lockSeconds,
            renewal: Defaults.lockRenewal)
    }

    init(
        _ key: Key, addresses: [EtcdAddress], credentials: EtcdCredentials, seconds: Int64,
        renewal: Duration
    ) throws(EtcdGRPCError) {
        self.key = key
        self.seconds = seconds
        self.renewal = renewal
        holder = Self.ownName
        endpoints = try EtcdEndpoints(addresses, credentials, .ofServer)
    }

    private static var ownName: String {
        let host = ProcessInfo.processInfo.hostName
        let now = SimulatedInstant(secondsSinceEpoch: Int64(Date().timeIntervalSince1970))
        return "host \(host), process \(getpid()), since \(CivilTime(now).rfc3339)"
    }

    // MARK: - Taking

    /// Takes the lock, unless this object holds it already. The cluster's clock is paused meanwhile.
    ///
    /// If the holder has crashed, this method passes a notice to `onWait`, and waits for the holder's lease to expire.
    ///
    /// - Throws: If another process holds the lock, or etcd cannot be reached.
    package func take(
        in simulation: Simulation, onWait: @escaping @Sendable (String) -> Void = { _ in }
    ) async throws(EtcdGRPCError) {
        try await simulation.outside(on: endpoints.executor) {
            [self] () async -> Result<Void, EtcdGRPCError> in
            do throws(EtcdGRPCError) { return .success(try await take(onWait)) } catch {
                return .failure(error)
            }
        }.get()
    }

    private func take(_ onWait: @Sendable (String) -> Void) async throws(EtcdGRPCError) {
        if state.withLock({ $0.lease != nil }) { return }
        var first = (lease: Int64(0), seen: ContinuousClock.now)
        var isTold = false
        while let other = try await acquire() {
            if first.lease != other.lease { first = (other.lease, .now) }
            let watched: Duration = ContinuousClock.now - first.seen
            let lease = try await leaseState(of: other.lease)
            // Without a renewal, `watched + left` is at most `granted`, plus a second of rounding.
            // A key without a lease never expires. A lease with no time left may have just expired,
            // and then its key is gone too.
            let isRenewed = lease.left > .zero && watched + lease.left > lease.granted + .seconds(1)
            guard other.lease != 0, !isRenewed else {
                throw EtcdGRPCError(
                    "another Kubarium uses it (\(other.holder)): end that one, or use another etcd")
            }
            let leastIfRenewed: Duration = lease.granted - renewal * 2 - .seconds(1)
            if !isTold, lease.left < leastIfRenewed {
                isTold = true
                let seconds = max(1, lease.left.components.seconds)
                onWait(
                    "the Kubarium that used this etcd last (\(other.holder)) has not given it "
                        + "back; waiting \(seconds) s for its lease to end")
            }
            do { try await Task.sleep(for: Defaults.lockPoll) } catch {
                throw EtcdGRPCError("interrupted")
            }
        }
        let task = Task.detached(executorPreference: endpoints.executor) { [weak self] in
            while let self, await self.renew() {}
        }
        state.withLock { $0.renewal = task }
    }

    /// Creates the key if it is absent. Otherwise returns the lock's holder and the key's lease.
    private func acquire() async throws(EtcdGRPCError) -> (holder: String, lease: Int64)? {
        let read = RangeRequest(.key(key))
        if let present = try await ask(EtcdMethods.range, read).keyValues.first {
            return (String(decoding: present.value.bytes, as: UTF8.self), present.lease)
        }
        let now = ContinuousClock.now
        let lease = try await ask(
            EtcdMethods.leaseGrant, LeaseGrantRequest(timeToLive: seconds, id: 0)
        ).id
        let put = TransactionRequest(
            compare: [.createRevision(key, .equal, 0)],
            success: [.put(key, BytesPayload(Array(holder.utf8)), lease: lease)])
        guard try await ask(EtcdMethods.transaction, put).succeeded else {
            _ = try await ask(EtcdMethods.leaseRevoke, IDMessage(UInt64(bitPattern: lease)))
            return try await acquire()
        }
        state.withLock {
            $0.lease = lease
            $0.renewed = now
        }
        return nil
    }

    /// Returns a lease's granted duration and its remaining time. Both are 0 if `lease` is 0, which means no lease.
    private func leaseState(
        of lease: Int64
    ) async throws(EtcdGRPCError) -> (granted: Duration, left: Duration) {
        if lease == 0 { return (.zero, .zero) }
        let found = try await ask(
            EtcdMethods.leaseTimeToLive, LeaseTimeToLiveRequest(id: lease, withKeys: false))
        return (.seconds(found.granted), .seconds(max(0, found.remaining)))
    }

    private func ask<Request, Response>(
        _ method: EtcdMethod<Request, Response>, _ request: Request
    ) async throws(EtcdGRPCError) -> Response {
        do throws(EtcdError) { return try await endpoints.call(method, request).get() } catch {
            throw EtcdGRPCError(error.description)
        }
    }

    // MARK: - Holding

    /// Waits, then renews the lease. Returns false if the lock was released or lost.
    private func renew() async -> Bool {
        try? await Task.sleep(for: renewal)
        guard !Task.isCancelled, let lease = state.withLock(\.lease) else { return false }
        let now = ContinuousClock.now
        let answer = await endpoints.call(
            EtcdMethods.leaseKeepAlive, IDMessage(UInt64(bitPattern: lease)))
        // If etcd does not answer, try again at the next renewal.
        guard case .success(let renewal) = answer else { return true }
        if renewal.timeToLive > 0 {
            state.withLock { $0.renewed = now }
            return true
        }
        // The lease has expired, because etcd was unreachable for too long or this machine slept.
        guard let other = try? await acquire(), other.holder != holder else { return true }
        let why =
            "another Kubarium has taken over the etcd of this cluster (\(other.holder)): "
            + "nothing is read or written here any more"
        state.withLock { $0.loss = .other(.failedPrecondition, why) }
        return false
    }

    /// Returns once the lock is known to be held.
    ///
    /// - Throws: If another process holds it, or if that cannot be determined.
    func confirm() async throws(EtcdError) {
        let end = ContinuousClock.now + endpoints.timeouts.request
        while true {
            let (lease, renewed, loss) = state.withLock { ($0.lease, $0.renewed, $0.loss) }
            if let loss { throw loss }
            // The lock is not taken yet, so requests are allowed.
            if lease == nil { return }
            let now = ContinuousClock.now
            if now - renewed < .seconds(seconds) { return }
            guard now < end else { throw .timeout }
            do { try await Task.sleep(for: Defaults.retryPause) } catch { throw .cancelled }
        }
    }

    // MARK: - Giving back

    /// Releases the lock, so that the next process can take it at once.
    package func release() async {
        let (lease, renewal) = state.withLock { state in
            defer {
                state.lease = nil
                state.renewal = nil
            }
            return (state.lease, state.renewal)
        }
        renewal?.cancel()
        guard let lease else { return }
        _ = await endpoints.call(
            EtcdMethods.leaseRevoke, IDMessage(UInt64(bitPattern: lease)))
        await endpoints.close()
    }

    private static let heldUntilExit = Mutex<[EtcdLock]>([])

    /// Releases the lock when the program calls `exit`. After a crash, the lease expires by itself.
    package func releaseAtExit() {
        let isFirst = Self.heldUntilExit.withLock { locks in
            locks.append(self)
            return locks.count == 1
        }
        guard isFirst else { return }
        atexit {
            let done = DispatchSemaphore(value: 0)
            let locks = EtcdLock.heldUntilExit.withLock { $0 }
            Task.detached(executorPreference: locks.first?.endpoints.executor) {
                for lock in locks { await lock.release() }
                done.signal()
            }
            _ = done.wait(timeout: .now() + Defaults.lockReleaseMax.inSeconds)
        }
    }
}
