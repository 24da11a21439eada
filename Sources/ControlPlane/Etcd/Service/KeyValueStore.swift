/// What Kubernetes needs of etcd, and all that the API server knows of it.
///
/// All methods are asynchronous, because the implementation may be a store in memory, one on
/// SQLite, a Raft group whose answer takes a round of messages, or a real etcd cluster. Errors
/// carry etcd's own texts. `EtcdService` is the whole of etcd's interface.
package protocol KeyValueStore: Sendable {
    /// Whether the store may also hold other users' keys, which the cluster may not be allowed to
    /// access.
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
    /// Drops the values that were superseded before `revision`; later reads below it fail with `.compacted`.
    @discardableResult
    func compact(to revision: Int64) async throws(EtcdError) -> ResponseHeader
    /// Unit: `timeToLive` in whole seconds; `id` 0 lets the store choose one.
    func grantLease(timeToLive: Int64, id: Int64) async throws(EtcdError) -> LeaseGrant
}

extension KeyValueStore {
    package var isShared: Bool { false }
    package var isReachable: Bool { true }
}
