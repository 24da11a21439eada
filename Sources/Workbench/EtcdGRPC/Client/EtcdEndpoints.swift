import Etcd
import GRPCCore
import NIOCore
import NIOPosix
import NIOSSL

/// A client's endpoints for one etcd cluster, with one connection to a member that responds.
///
/// ```
///   etcd1 ✕ refused        etcd2 ● in use        etcd3   tried when etcd2 fails
/// ```
/// While no member can be reached, a request waits for one, as long as `timeouts` allows. Only reads
/// are retried after they were sent, because a write without a response may have been applied.
///
/// This actor runs outside the simulation. Call it on `executor`, because Swift's own threads may all be busy.
///
/// Upstream: etcd client/v3/retry_interceptor.go, with gRPC's `WaitForReady`.
actor EtcdEndpoints {
    private let addresses: [EtcdAddress]
    /// How many members are known.
    nonisolated var count: Int { addresses.count }
    private let tls: NIOSSLContext?
    nonisolated let timeouts: EtcdTimeouts
    /// The executor on whose thread the connections run.
    nonisolated let executor: EventLoopExecutor
    private var current: EtcdConnection?
    private var opening: Task<Result<EtcdConnection, EtcdGRPCError>, Never>?
    /// The index of the address to try first.
    private var position = 0
    /// Whether any member was ever reached. If not, a failure is reported at once, because the
    /// address or the credentials may be wrong.
    private var wasReached = false

    /// `tls` applies only to the addresses that require TLS.
    init(
        _ addresses: [EtcdAddress], tls: NIOSSLContext?, _ timeouts: EtcdTimeouts,
        on loop: any EventLoop
    ) {
        self.addresses = addresses
        self.tls = tls
        self.timeouts = timeouts
        executor = EventLoopExecutor(loop)
    }

    /// Returns an open connection. Tries each member once.
    ///
    /// - Throws: The error of the member that was tried last.
    func connection() async throws(EtcdGRPCError) -> EtcdConnection {
        if let current, current.isOpen { return current }
        let task = opening ?? Task(executorPreference: executor) { await self.open() }
        opening = task
        return try await task.value.get()
    }

    private func open() async -> Result<EtcdConnection, EtcdGRPCError> {
        defer { opening = nil }
        var failure = EtcdGRPCError("no address of etcd was given")
        for _ in addresses.indices {
            let address = addresses[position % addresses.count]
            do throws(ConnectFailure) {
                let connection = try await EtcdConnection.open(
                    address, tls: address.usesTLS ? tls : nil, timeouts, isOnlyOne: count == 1,
                    on: executor)
                current = connection
                wasReached = true
                return .success(connection)
            } catch {
                failure = EtcdGRPCError(error, address)
                position += 1
            }
        }
        return .failure(failure)
    }

    /// Switches to another member after `failure`, unless the client knows only one member.
    ///
    /// If the member returned an error, the other calls on its connection may still finish.
    func abandon(_ connection: EtcdConnection, after failure: EtcdError) {
        switch failure {
        case .unreachable: connection.close()
        case _ where count == 1: return
        case .timeout: connection.close()
        default: connection.finish()
        }
        guard connection === current else { return }
        current = nil
        position += 1
    }

    func close() {
        current?.close()
        current = nil
    }

    // MARK: - Calls

    func call<Request, Response>(
        _ method: EtcdMethod<Request, Response>, _ request: Request, _ metadata: Metadata = [:]
    ) async -> Result<Response, EtcdError> {
        let end = ContinuousClock.now + timeouts.request
        while true {
            let connection: EtcdConnection
            do { connection = try await self.connection() } catch {
                guard wasReached, await pause(before: end) else {
                    return .failure(.unreachable(error.description))
                }
                continue
            }
            let sending = SendingNote()
            do {
                return .success(
                    try await connection.unary(
                        method, request, metadata, timeout: limit(for: method, until: end),
                        sending))
            } catch {
                let failure = described(EtcdError(error), connection)
                guard failure.isOfTheConnection else { return .failure(failure) }
                abandon(connection, after: failure)
                guard method.isRepeatable || !sending.hasBegun, await pause(before: end) else {
                    return .failure(failure)
                }
            }
        }
    }

    /// The timeout of one attempt. With several members, a read gets a shorter timeout, because it can be retried.
    private func limit<Request, Response>(
        for method: EtcdMethod<Request, Response>, until end: ContinuousClock.Instant
    ) -> Duration {
        let left = max(.milliseconds(1), end - .now)
        return method.isRepeatable && count > 1 ? min(left, Defaults.memberTimeoutMax) : left
    }

    /// Waits before a retry. Returns false if the request's deadline would pass.
    private func pause(before end: ContinuousClock.Instant) async -> Bool {
        guard ContinuousClock.now + Defaults.retryPause < end else { return false }
        return (try? await Task.sleep(for: Defaults.retryPause)) != nil
    }

    /// If `error` is a connection error, adds to it the member's reason for closing the connection.
    nonisolated func described(_ error: EtcdError, _ connection: EtcdConnection) -> EtcdError {
        guard case .unreachable = error, let farewell = connection.farewell else { return error }
        if case .other = farewell { return error }
        return .unreachable(EtcdGRPCError(farewell, connection.address).description)
    }
}

extension EtcdGRPCError {
    init(_ failure: ConnectFailure, _ address: EtcdAddress) {
        self.init(failure.sentence(address))
        goText = failure.goText(address)
    }
}
