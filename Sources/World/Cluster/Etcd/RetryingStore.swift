import Etcd
import Simulation

/// An API server's client of the etcd member on the same node. While etcd has no leader, a read is
/// retried for up to a minute. A write is tried only once, since the members may still apply it.
///
/// Source: Tests/Recordings/failover.txt.
struct RetryingStore: KeyValueStore {
    let base: any KeyValueStore
    let simulation: Simulation

    var isReachable: Bool { base.isReachable }

    func range(_ request: RangeRequest) async throws(EtcdError) -> RangeResponse {
        let deadline = simulation.now.advanced(by: Defaults.requestLimit)
        while simulation.now < deadline {
            do { return try await base.range(request) } catch {
                if error != .requestTimedOut { throw error }
            }
        }
        throw .timeout
    }

    func transaction(_ request: TransactionRequest) async throws(EtcdError) -> TransactionResponse {
        try await base.transaction(request)
    }

    func watch(_ request: WatchRequest) async throws(EtcdError) -> any KeyValueWatch {
        try await base.watch(request)
    }

    func compact(to revision: Int64) async throws(EtcdError) -> ResponseHeader {
        try await base.compact(to: revision)
    }

    func grantLease(timeToLive: Int64, id: Int64) async throws(EtcdError) -> LeaseGrant {
        try await base.grantLease(timeToLive: timeToLive, id: id)
    }
}
