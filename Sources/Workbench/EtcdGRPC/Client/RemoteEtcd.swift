package import Etcd
import GRPCCore
import NIOPosix
import NIOSSL
package import Simulation

/// A gRPC client for a real etcd cluster, used from inside the simulation.
///
/// ```
///   API server ──▶ RemoteEtcd ──▶ Simulation.outside ──▶ EtcdEndpoints ──TLS──▶ etcd
///                      ▲                                                          │
///                      └────────── RemoteWatch ◀──────────────────────────────────┘
/// ```
/// The cluster's clock is paused during a request. After a write, it stays paused until the cluster's watches deliver
/// that write (`OwnWrites`). So the store appears to have no latency at any pace.
///
/// Differs: leases in a real etcd expire by the wall clock, not by the cluster's clock.
package final class RemoteEtcd: EtcdService {
    let simulation: Simulation
    let endpoints: EtcdEndpoints
    let metadata: Metadata
    let ownWrites: OwnWrites
    /// The lock that must be held while this client is used.
    private let lock: EtcdLock?

    private init(
        _ simulation: Simulation, _ endpoints: EtcdEndpoints, _ metadata: Metadata,
        _ ownWrites: OwnWrites, _ lock: EtcdLock?
    ) {
        self.simulation = simulation
        self.endpoints = endpoints
        self.metadata = metadata
        self.ownWrites = ownWrites
        self.lock = lock
    }

    /// A client of the members at `addresses`. It connects at the first request.
    ///
    /// With a `lock`, every request fails after another process has taken the lock.
    ///
    /// - Throws: If the credentials cannot be used.
    package convenience init(
        simulation: Simulation, addresses: [EtcdAddress], credentials: EtcdCredentials = .none,
        timeouts: EtcdTimeouts = .ofServer, lock: EtcdLock? = nil
    ) throws(EtcdGRPCError) {
        self.init(
            simulation, try EtcdEndpoints(addresses, credentials, timeouts), [:],
            OwnWrites(simulation), lock)
    }

    /// Other clients may also write to this etcd.
    package var isShared: Bool { true }

    /// Connects now, so that connection problems are reported at start-up.
    ///
    /// - Throws: If no member can be reached. The message says why.
    package func connect() async throws(EtcdGRPCError) {
        let outcome = await simulation.outside(on: endpoints.executor) {
            [endpoints] () async -> Result<Void, EtcdGRPCError> in
            do throws(EtcdGRPCError) {
                _ = try await endpoints.connection()
                return .success(())
            } catch { return .failure(error) }
        }
        try outcome.get()
        // A rejected client certificate is noticed only at the first request.
        do { _ = try await status() } catch {
            if case .unreachable(let why) = error { throw EtcdGRPCError(why) }
        }
    }

    package func close() async {
        await simulation.outside(on: endpoints.executor) { [endpoints] in await endpoints.close() }
    }

    package func acting(as caller: EtcdCaller) -> any EtcdService {
        var metadata = Metadata()
        if let token = caller.token { metadata.addString(token, forKey: "token") }
        return RemoteEtcd(simulation, endpoints, metadata, ownWrites, lock)
    }

    /// Sends a request. The cluster's clock is paused until the response arrives.
    private func call<Request, Response>(
        _ method: EtcdMethod<Request, Response>, _ request: Request
    ) async throws(EtcdError) -> Response {
        let endpoints = endpoints
        let metadata = metadata
        let lock = lock
        return try await simulation.outside(on: endpoints.executor) {
            () async -> Result<Response, EtcdError> in
            do throws(EtcdError) { try await lock?.confirm() } catch { return .failure(error) }
            return await endpoints.call(method, request, metadata)
        }.get()
    }

    // MARK: - Keys

    package func range(_ request: RangeRequest) async throws(EtcdError) -> RangeResponse {
        try await call(EtcdMethods.range, request)
    }

    package func transaction(
        _ request: TransactionRequest
    ) async throws(EtcdError) -> TransactionResponse {
        let response = try await call(EtcdMethods.transaction, request)
        ownWrites.note(request, response)
        return response
    }

    package func watch(_ request: WatchRequest) async throws(EtcdError) -> any KeyValueWatch {
        let watch = RemoteWatch(self, request)
        try await watch.open()
        return watch
    }

    @discardableResult
    package func compact(to revision: Int64) async throws(EtcdError) -> ResponseHeader {
        try await call(
            EtcdMethods.compact, CompactionRequest(revision: revision, isPhysical: false)
        ).header
    }

    // MARK: - Leases

    package func grantLease(timeToLive: Int64, id: Int64) async throws(EtcdError) -> LeaseGrant {
        try await call(EtcdMethods.leaseGrant, LeaseGrantRequest(timeToLive: timeToLive, id: id))
    }

    @discardableResult
    package func revokeLease(_ id: Int64) async throws(EtcdError) -> ResponseHeader {
        try await call(EtcdMethods.leaseRevoke, IDMessage(UInt64(bitPattern: id))).header
    }

    @discardableResult
    package func keepLeaseAlive(_ id: Int64) async throws(EtcdError) -> LeaseRenewal {
        // LeaseKeepAlive is a streaming RPC, but with one message it works like a unary call.
        let renewal = try await call(
            EtcdMethods.leaseKeepAlive, IDMessage(UInt64(bitPattern: id)))
        guard renewal.timeToLive > 0 else { throw .leaseNotFound }
        return renewal
    }

    package func leaseTimeToLive(
        _ id: Int64, withKeys: Bool
    ) async throws(EtcdError) -> LeaseTimeToLive {
        try await call(
            EtcdMethods.leaseTimeToLive, LeaseTimeToLiveRequest(id: id, withKeys: withKeys))
    }

    package func leases() async throws(EtcdError) -> LeaseList {
        try await call(EtcdMethods.leases, EmptyMessage())
    }

    // MARK: - Maintenance

    package func status() async throws(EtcdError) -> StoreStatus {
        try await call(EtcdMethods.status, EmptyMessage())
    }

    @discardableResult
    package func alarm(_ request: AlarmRequest) async throws(EtcdError) -> AlarmResponse {
        try await call(EtcdMethods.alarm, request)
    }

    @discardableResult
    package func defragment() async throws(EtcdError) -> ResponseHeader {
        try await call(EtcdMethods.defragment, EmptyMessage()).header
    }

    package func hash() async throws(EtcdError) -> HashResponse {
        try await call(EtcdMethods.hash, EmptyMessage())
    }

    package func hashKeyValues(at revision: Int64) async throws(EtcdError) -> HashResponse {
        try await call(EtcdMethods.hashKV, HashKVRequest(revision: revision))
    }

    package func snapshot() async throws(EtcdError) -> SnapshotResponse {
        let endpoints = endpoints
        let metadata = metadata
        return try await simulation.outside(on: endpoints.executor) {
            await endpoints.snapshot(metadata)
        }.get()
    }

    @discardableResult
    package func moveLeader(to id: UInt64) async throws(EtcdError) -> ResponseHeader {
        try await call(EtcdMethods.moveLeader, IDMessage(id)).header
    }

    // MARK: - Cluster

    package func members(isLinearizable: Bool) async throws(EtcdError) -> MemberList {
        try await call(
            EtcdMethods.memberList, MemberListRequest(isLinearizable: isLinearizable))
    }

    @discardableResult
    package func changeMembership(
        _ change: MembershipChange
    ) async throws(EtcdError) -> MemberList {
        switch change {
        case .add(let peerURLs, let isLearner):
            return try await call(
                EtcdMethods.memberAdd,
                MemberAddRequest(peerURLs: peerURLs, isLearner: isLearner)
            ).list
        case .remove(let id): return try await call(EtcdMethods.memberRemove, IDMessage(id))
        case .promote(let id):
            return naming(id, try await call(EtcdMethods.memberPromote, IDMessage(id)))
        case .update(let id, let peerURLs):
            return naming(
                id,
                try await call(
                    EtcdMethods.memberUpdate, MemberUpdateRequest(id: id, peerURLs: peerURLs)))
        }
    }

    private func naming(_ id: UInt64, _ list: MemberList) -> MemberList {
        var list = list
        list.changed = list.members.first { $0.id == id }
        return list
    }

    // MARK: - Auth

    package func authenticate(
        name: String, password: String
    ) async throws(EtcdError) -> AuthToken {
        try await call(
            EtcdMethods.authenticate, AuthenticateRequest(name: name, password: password))
    }

    package func authStatus() async throws(EtcdError) -> AuthStatus {
        try await call(EtcdMethods.authStatus, EmptyMessage())
    }

    @discardableResult
    package func changeAuth(_ change: AuthChange) async throws(EtcdError) -> ResponseHeader {
        try await call(EtcdMethods.auth(change.method), change).header
    }

    package func user(_ name: String) async throws(EtcdError) -> NameList {
        try await call(EtcdMethods.userGet, NameMessage(name))
    }

    package func users() async throws(EtcdError) -> NameList {
        try await call(EtcdMethods.userList, EmptyMessage())
    }

    package func role(_ name: String) async throws(EtcdError) -> RolePermissions {
        try await call(EtcdMethods.roleGet, NameMessage(name))
    }

    package func roles() async throws(EtcdError) -> NameList {
        try await call(EtcdMethods.roleList, EmptyMessage())
    }
}

extension EtcdEndpoints {
    /// - Throws: If the credentials cannot be used.
    init(
        _ addresses: [EtcdAddress], _ credentials: EtcdCredentials, _ timeouts: EtcdTimeouts
    ) throws(EtcdGRPCError) {
        let tls: NIOSSLContext?
        do {
            let isNeeded = addresses.contains(where: \.usesTLS)
            tls = isNeeded ? try EtcdTLS.clientContext(credentials) : nil
        } catch {
            throw EtcdGRPCError("cannot use the client certificate with its key: \(error)")
        }
        self.init(
            addresses, tls: tls, timeouts, on: MultiThreadedEventLoopGroup.singleton.next())
    }

    /// Downloads a snapshot, and joins its pieces.
    func snapshot(_ metadata: Metadata) async -> Result<SnapshotResponse, EtcdError> {
        let file = PiecedFile()
        do {
            let connection = try await connection()
            let question = AsyncStream { continuation in
                continuation.yield(EmptyMessage())
                continuation.finish()
            }
            try await connection.stream(EtcdMethods.snapshot, question, metadata) { piece in
                await file.add(piece)
                return true
            }
            return .success(await file.whole)
        } catch let error as EtcdGRPCError {
            return .failure(.unreachable(error.description))
        } catch { return .failure(EtcdError(error)) }
    }

    private actor PiecedFile {
        var whole = SnapshotResponse(header: ResponseHeader(revision: 0), bytes: [])

        func add(_ piece: SnapshotPiece) {
            whole.header = piece.header
            whole.bytes += piece.bytes
        }
    }
}
