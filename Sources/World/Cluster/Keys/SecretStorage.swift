import Etcd
import PKI
import Simulation
import UserFiles

/// Where a stored cluster keeps its `ClusterSecret`: a file of its data folder, or a key of its real etcd.
///
/// The first `serve` without `--seed` stores the secret. Every later start uses it, at the prompt too.
enum SecretStorage {
    case folder(PrivateFolder)
    case etcd(any EtcdService, Simulation)

    private static let fileName = "cluster.key"
    private static let etcdKey = "/kubarium/key"

    /// The stored secret; nil if the cluster has none yet.
    ///
    /// - Throws: If the secret is damaged or cannot be read.
    func read() throws(ClusterError) -> ClusterSecret? {
        let bytes: [UInt8]?
        do {
            switch self {
            case .folder(let folder): bytes = try folder.read(Self.fileName)
            case .etcd(let etcd, let simulation):
                bytes = try simulation.run {
                    try await etcd.range(RangeRequest(.key(Key(Self.etcdKey)))).keyValues.first?
                        .value.bytes
                }
            }
        } catch { throw ClusterError("cannot read \(place): \(error)") }
        guard let bytes else { return nil }
        guard let secret = ClusterSecret(text: String(decoding: bytes, as: UTF8.self)) else {
            throw ClusterError(
                "\(place) is damaged; restore it from a backup, or remove it to give the cluster new keys"
            )
        }
        return secret
    }

    /// - Precondition: This process holds the lock of the folder or of the etcd.
    func write(_ secret: ClusterSecret) throws(ClusterError) {
        let bytes = Array(secret.text.utf8)
        do {
            switch self {
            case .folder(let folder): try folder.write(bytes, to: Self.fileName)
            case .etcd(let etcd, let simulation):
                try simulation.run {
                    _ = try await etcd.put(PutRequest(Key(Self.etcdKey), BytesPayload(bytes)))
                }
            }
        } catch { throw ClusterError("cannot write \(place): \(error)") }
    }

    private var place: String {
        switch self {
        case .folder(let folder): "\(folder.path)/\(Self.fileName)"
        case .etcd: "the key \(Self.etcdKey) in etcd"
        }
    }
}
