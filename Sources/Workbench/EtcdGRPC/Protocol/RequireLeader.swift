/// The gRPC metadata by which a client asks to fail, not wait, when there is no leader.
///
/// Upstream: etcd api/v3rpc/rpctypes/metadatafields.go.
enum RequireLeader {
    static let key = "hasleader"
    static let value = "true"
}
