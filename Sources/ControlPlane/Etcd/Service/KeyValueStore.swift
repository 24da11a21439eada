/// The part of etcd's interface that Kubernetes needs. The API server accesses etcd only through this protocol.
///
/// All methods are asynchronous, because the implementation may be a store in memory, one on
/// SQLite, a Raft group whose answer takes a round of messages, or a real etcd cluster. Errors
/// carry etcd's own texts. `EtcdService` is the whole of etcd's interface.
package protocol KeyValueStore: Sendable {
    /// Whether the store may also hold other etcd clients' keys, which the cluster may not be allowed to access.
    var isShared: Bool { get }
    /// False while the network blocks the connection to the store.
    var isReachable: Bool { get }
    func range(_ request: RangeRequest) async throws(EtcdError) -> RangeResponse
    /// Compares and writes in one step. A write without conditions is a transaction without
    /// `compare`.
    func transaction(_ request: TransactionRequest) async throws(EtcdError) -> TransactionResponse
    /// Opens a watch; events arrive in revision order, grouped by revision.
    ///
    /// If `isShared` is true, watch only the cluster's own keys.
    func watch(_ request: WatchRequest) async throws(EtcdError) -> any KeyValueWatch
    /// Drops the values that were superseded before `revision`. Reads at older revisions then fail with `.compacted`.
    @discardableResult
    func compact(to revision: Int64) async throws(EtcdError) -> ResponseHeader
    /// Grants a lease for `timeToLive` seconds. If `id` is 0, the store chooses the ID.
    func grantLease(timeToLive: Int64, id: Int64) async throws(EtcdError) -> LeaseGrant
}

extension KeyValueStore {
    package var isShared: Bool { false }
    package var isReachable: Bool { true }
}
