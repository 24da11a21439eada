/// The whole v3 interface of one endpoint of etcd.
///
/// ```
/// etcdctl ──┐
/// gRPC    ──┼──▶ EtcdService ◀── API server (as KeyValueStore)
///           │        │
///           │        ├─ EtcdMember, EtcdProcess      an etcd of this program
///           └────────┴─ RemoteEtcd                   a real one, by gRPC
/// ```
/// The methods are grouped like etcd's own services. Each answer has a `ResponseHeader`.
///
/// Upstream: etcd api/etcdserverpb/rpc.proto.
package protocol EtcdService: KeyValueStore {
    /// Returns a client for the same endpoint that makes its requests as `caller`.
    func acting(as caller: EtcdCaller) -> any EtcdService

    // MARK: Leases

    @discardableResult
    func revokeLease(_ id: Int64) async throws(EtcdError) -> ResponseHeader
    /// Resets the lease to its full time to live.
    ///
    /// - Throws: `.leaseNotFound` if the lease has ended. etcd's protocol reports that as a time to live of 0, which
    ///   clients convert to this error.
    @discardableResult
    func keepLeaseAlive(_ id: Int64) async throws(EtcdError) -> LeaseRenewal
    func leaseTimeToLive(_ id: Int64, withKeys: Bool) async throws(EtcdError) -> LeaseTimeToLive
    func leases() async throws(EtcdError) -> LeaseList

    // MARK: Maintenance

    func status() async throws(EtcdError) -> StoreStatus
    @discardableResult
    func alarm(_ request: AlarmRequest) async throws(EtcdError) -> AlarmResponse
    /// Returns the space of compacted data to the file system.
    @discardableResult
    func defragment() async throws(EtcdError) -> ResponseHeader
    /// The hash of everything that the endpoint keeps.
    func hash() async throws(EtcdError) -> HashResponse
    /// The hash of all keys at `revision`, or at the current revision if it is 0. All members return the same hash.
    func hashKeyValues(at revision: Int64) async throws(EtcdError) -> HashResponse
    /// Everything that is needed to begin a new cluster with the same keys.
    func snapshot() async throws(EtcdError) -> SnapshotResponse
    /// - Throws: `.notLeader` if this endpoint is not the leader; `.badLeaderTransferee`.
    @discardableResult
    func moveLeader(to id: UInt64) async throws(EtcdError) -> ResponseHeader

    // MARK: Cluster

    /// Lists the members. A linearizable request needs a quorum; any other request gets the endpoint's local list.
    func members(isLinearizable: Bool) async throws(EtcdError) -> MemberList
    /// Applies one membership change, and returns the resulting member list.
    @discardableResult
    func changeMembership(_ change: MembershipChange) async throws(EtcdError) -> MemberList

    // MARK: Auth

    /// - Throws: `.authFailed`, `.authNotEnabled`.
    func authenticate(name: String, password: String) async throws(EtcdError) -> AuthToken
    func authStatus() async throws(EtcdError) -> AuthStatus
    @discardableResult
    func changeAuth(_ change: AuthChange) async throws(EtcdError) -> ResponseHeader
    /// The roles of a user.
    func user(_ name: String) async throws(EtcdError) -> NameList
    func users() async throws(EtcdError) -> NameList
    func role(_ name: String) async throws(EtcdError) -> RolePermissions
    func roles() async throws(EtcdError) -> NameList
}
