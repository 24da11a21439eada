/// The gRPC metadata that makes a request fail, instead of waiting, when etcd has no leader.
///
/// Upstream: etcd api/v3rpc/rpctypes/metadatafields.go.
enum RequireLeader {
    static let key = "hasleader"
    static let value = "true"
}
