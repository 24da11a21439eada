import Etcd

/// Checks that the client has the permissions that a cluster needs, on a real etcd with authentication enabled.
///
/// The check runs before the first write. Without it, a missing permission would only show as a
/// cluster that does not start.
struct StoreAccess {
    let etcd: any EtcdService
    let store: ExternalStore

    /// A permission that the client's role must have.
    private enum Need: CaseIterable {
        case registry, record, compaction

        var range: KeyRange {
            switch self {
            case .registry: .prefix(Key("/registry/"))
            case .record: .prefix(Key("/kubarium/"))
            case .compaction: .key(Key("compact_rev_key"))
            }
        }

        /// An unused key in `range`, to test write access; nil if the cluster only reads the range.
        var freeKey: Key? {
            switch self {
            case .registry: Key("/registry/kubarium.access")
            case .record: Key("/kubarium/access")
            case .compaction: nil
            }
        }

        /// The arguments that follow `etcdctl role grant-permission ROLE`.
        var words: String {
            switch self {
            case .registry: "readwrite --prefix /registry/"
            case .record: "readwrite --prefix /kubarium/"
            case .compaction: "read compact_rev_key"
            }
        }
    }

    /// - Throws: If a permission is missing. The message names it.
    func check() async throws(ClusterError) {
        for need in Need.allCases {
            // etcd checks permissions for both branches of a transaction, so the probe need not really write.
            var read = RangeRequest(need.range)
            read.countOnly = true
            var probe = TransactionRequest(success: [.range(read)])
            if let key = need.freeKey {
                probe.compare = [.createRevision(key, .less, 0)]
                probe.success = [.put(key, BytesPayload([]), lease: 0)]
                probe.failure = [.range(read)]
            }
            do { _ = try await etcd.transaction(probe) } catch {
                throw ClusterError(sentence(error, need))
            }
        }
    }

    private func sentence(_ error: EtcdError, _ need: Need) -> String {
        switch error {
        case .permissionDenied:
            "etcd at \(store.description) does not let this client use all that a cluster needs; "
                + "allow it with: etcdctl role grant-permission ROLE \(need.words)"
        case .userEmpty, .userNotFound, .invalidAuthToken:
            "etcd at \(store.description) wants to know who asks (\(error)): name a client "
                + "certificate whose common name is one of its users"
        default: "cannot use etcd at \(store.description): \(error)"
        }
    }
}
