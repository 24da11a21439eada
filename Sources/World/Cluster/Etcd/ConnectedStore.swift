import Etcd
import PodNetwork
import Simulation

/// An API server's connection to one etcd. While a packet rule or a partition blocks the
/// connection, requests and events wait.
struct ConnectedStore: KeyValueStore {
    let base: any KeyValueStore
    let route: SimulatedNetwork.Route

    var isShared: Bool { base.isShared }
    var isReachable: Bool { route.path.isOpen }

    func range(_ request: RangeRequest) async throws(EtcdError) -> RangeResponse {
        if !route.path.isOpen { try await waitUntilOpen() }
        return try await base.range(request)
    }

    func transaction(_ request: TransactionRequest) async throws(EtcdError) -> TransactionResponse {
        if !route.path.isOpen { try await waitUntilOpen() }
        return try await base.transaction(request)
    }

    func watch(_ request: WatchRequest) async throws(EtcdError) -> any KeyValueWatch {
        if !route.path.isOpen { try await waitUntilOpen() }
        return ConnectedWatch(base: try await base.watch(request), route: route)
    }

    func compact(to revision: Int64) async throws(EtcdError) -> ResponseHeader {
        if !route.path.isOpen { try await waitUntilOpen() }
        return try await base.compact(to: revision)
    }

    func grantLease(timeToLive: Int64, id: Int64) async throws(EtcdError) -> LeaseGrant {
        if !route.path.isOpen { try await waitUntilOpen() }
        return try await base.grantLease(timeToLive: timeToLive, id: id)
    }

    /// - Throws: `.timeout` if the connection is still blocked after `Defaults.requestLimit`.
    private func waitUntilOpen() async throws(EtcdError) {
        let network = route.namespace.network
        let deadline = network.simulation.now.advanced(by: Defaults.requestLimit)
        while !route.path.isOpen {
            let rest = network.simulation.now.duration(to: deadline)
            guard rest > .zero else { throw .timeout }
            do { _ = try await network.changes.wait(for: rest) } catch { throw .cancelled }
        }
    }
}

/// A watch that delays each response while the connection is blocked.
private struct ConnectedWatch: KeyValueWatch {
    let base: any KeyValueWatch
    let route: SimulatedNetwork.Route

    func nextResponse() async throws(EtcdError) -> WatchResponse? {
        let response = try await base.nextResponse()
        do { try await route.waitUntilOpen() } catch { throw .cancelled }
        return response
    }

    func requestProgress() { base.requestProgress() }
    func cancel() { base.cancel() }
}
