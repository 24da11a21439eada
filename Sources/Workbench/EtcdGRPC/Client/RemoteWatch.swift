import Etcd
import Foundation
import GRPCCore
import Simulation

/// A watch on a real etcd. The watch resumes on another connection if its connection fails.
///
/// ```
///   etcd1 ── events … revision 41 ──✕
///   etcd2 ──────── create{start 42} ── events 42 … ──▶ the same watch
/// ```
/// Upstream: etcd client/v3/watch.go.
final class RemoteWatch: KeyValueWatch {
    private struct State {
        var failure: EtcdError?
        var isOver = false
        /// The task outside the simulation that reads the stream. It is cancelled with the watch.
        var pump: Task<Void, Never>?
        var requests: AsyncStream<WatchStreamRequest>.Continuation?
    }
    private let etcd: RemoteEtcd
    private let request: WatchRequest
    private let responses: Mailbox<WatchResponse>
    private let room: WaitQueue
    private let state: Confined<State>
    private let number: Int

    init(_ etcd: RemoteEtcd, _ request: WatchRequest) {
        self.etcd = etcd
        self.request = request
        responses = Mailbox(etcd.simulation)
        room = WaitQueue(etcd.simulation)
        state = Confined(etcd.simulation, State())
        number = etcd.ownWrites.begin(request.range)
        etcd.simulation.addOutsideSource()
    }

    // MARK: - In the simulation

    /// Opens the watch, and returns when etcd has confirmed it.
    ///
    /// - Throws: If permission is denied or no member can be reached.
    func open() async throws(EtcdError) {
        let (confirmations, confirmation) = AsyncStream.makeStream(of: EtcdError?.self)
        let pump = Task.detached(executorPreference: etcd.endpoints.executor) { [self] in
            await run(confirmation)
        }
        state.value.pump = pump
        let failure = await etcd.simulation.outside(on: etcd.endpoints.executor) {
            () async -> EtcdError? in
            for await outcome in confirmations { return outcome }
            return EtcdError.cancelled
        }
        guard let failure else { return }
        cancel()
        throw failure
    }

    func nextResponse() async throws(EtcdError) -> WatchResponse? {
        let response: WatchResponse?
        do { response = try await responses.next() } catch { throw .cancelled }
        room.wakeAll()
        if response == nil, let failure = state.value.failure { throw failure }
        return response
    }

    func requestProgress() { state.value.requests?.yield(.progress) }

    func cancel() {
        finish(nil)
        state.value.requests?.finish()
        state.value.pump?.cancel()
    }

    private func finish(_ failure: EtcdError?) {
        guard !state.value.isOver else { return }
        state.value.isOver = true
        state.value.failure = failure
        responses.finish()
        room.wakeAll()
        etcd.ownWrites.end(number)
        etcd.simulation.removeOutsideSource()
    }

    /// Queues a response, and waits while the reader is far behind.
    private func deliver(_ response: WatchResponse) async {
        responses.send(response)
        let last = response.events.last?.keyValue.modRevision
        etcd.ownWrites.saw(last ?? response.header.revision, on: number)
        while responses.count > Defaults.remoteWatchQueueMax, !state.value.isOver {
            do { try await room.wait() } catch { return }
        }
    }

    // MARK: - Outside

    /// Reads the watch from one member after another, until it is cancelled or refused.
    private func run(_ confirmation: AsyncStream<EtcdError?>.Continuation) async {
        let entrance = SimulationEntrance(simulation: etcd.simulation)
        let position = WatchPosition(request)
        var failingSince: ContinuousClock.Instant?
        var attempts = 0
        while !Task.isCancelled {
            attempts += 1
            let failure = await readOnce(entrance, position, confirmation)
            // If the caller required a leader, return the error, so that the caller can choose another member.
            let isConfirmed = await position.isConfirmed
            let isOrphan = failure == .unavailable && request.requiresLeader && isConfirmed
            guard failure.isOfTheConnection, !isOrphan else {
                confirmation.yield(failure)
                return await conclude(failure, entrance)
            }
            // Retry a watch that etcd has confirmed until its timeout expires. For an unconfirmed watch, try each
            // member once, and make one extra attempt in case the first connection was stale.
            let now = ContinuousClock.now
            if await position.takeProgress() || failingSince == nil { failingSince = now }
            let isLost = failingSince.map { now - $0 > etcd.endpoints.timeouts.watch } ?? false
            let isTriedEverywhere = attempts > etcd.endpoints.count
            if isLost || (!isConfirmed && isTriedEverywhere) {
                confirmation.yield(failure)
                return await conclude(failure, entrance)
            }
            try? await Task.sleep(for: Defaults.retryPause)
        }
        confirmation.yield(.cancelled)
    }

    private func conclude(_ failure: EtcdError, _ entrance: SimulationEntrance) async {
        let isQuiet = failure == .cancelled
        try? await entrance.ask { [self] () throws(EtcdError) in finish(isQuiet ? nil : failure) }
    }

    /// Reads from one member until the stream ends, and returns the reason.
    private func readOnce(
        _ entrance: SimulationEntrance, _ position: WatchPosition,
        _ confirmation: AsyncStream<EtcdError?>.Continuation
    ) async -> EtcdError {
        let connection: EtcdConnection
        do { connection = try await etcd.endpoints.connection() } catch {
            return .unreachable(error.description)
        }
        let (requests, requester) = AsyncStream.makeStream(of: WatchStreamRequest.self)
        requester.yield(.create(await position.request, id: 0, fragments: false))
        defer { requester.finish() }
        etcd.simulation.inject { [self] in state.value.requests = requester }
        do {
            var metadata = etcd.metadata
            if request.requiresLeader {
                metadata.addString(RequireLeader.value, forKey: RequireLeader.key)
            }
            try await connection.stream(EtcdMethods.watch, requests, metadata) {
                [self] response in
                if response.isCanceled { throw EtcdError(cancelled: response) }
                await position.note(response)
                if response.isCreated {
                    confirmation.yield(nil)
                } else {
                    let next = WatchResponse(header: response.header, events: response.events)
                    try await entrance.ask { [self] () throws(EtcdError) in
                        await deliver(next)
                    }
                }
                return true
            }
            return .unreachable("the stream has ended")
        } catch {
            // We cancelled the stream. Keep the connection, because other calls use it.
            if Task.isCancelled { return .cancelled }
            let failure = etcd.endpoints.described(EtcdError(error), connection)
            if failure.isOfTheConnection {
                await etcd.endpoints.abandon(connection, after: failure)
            }
            return failure
        }
    }
}

/// The position from which a watch resumes after a reconnect.
private actor WatchPosition {
    private(set) var request: WatchRequest
    private(set) var isConfirmed = false
    private var hasMoved = false

    init(_ request: WatchRequest) { self.request = request }

    func note(_ response: WatchStreamResponse) {
        isConfirmed = true
        hasMoved = true
        if let last = response.events.last {
            request.startRevision = last.keyValue.modRevision + 1
        } else if !response.isCreated {
            request.startRevision = max(request.startRevision, response.header.revision + 1)
        } else if request.startRevision == 0 {
            // The watch may have started before this revision was written, so include it.
            request.startRevision = response.header.revision
        }
    }

    /// Whether any response has arrived since the last call.
    func takeProgress() -> Bool {
        defer { hasMoved = false }
        return hasMoved
    }
}

extension EtcdError {
    fileprivate init(cancelled response: WatchStreamResponse) {
        if response.compactRevision != 0 {
            self = .compacted(compactRevision: response.compactRevision)
        } else if let range = response.cancelReason.range(of: " desc = ") {
            self = EtcdError(
                .permissionDenied, String(response.cancelReason[range.upperBound...]))
        } else {
            self = EtcdError(.unknown, response.cancelReason)
        }
    }
}
