import Cluster
import Commands
import Etcd
import EtcdGRPC
import Simulation

extension StoreOptions {
    /// Returns the etcd that `--store` names, or nil if the cluster uses its own etcd.
    ///
    /// - Throws: If a file or an address in the options cannot be used.
    func external() throws(Failure) -> ExternalStore? {
        guard let store else { return nil }
        do {
            let hasCredentials = !(storeCa + storeCert).isEmpty
            let addresses = try store.split(separator: ",").map {
                try EtcdAddress(String($0), usesTLSByDefault: hasCredentials)
            }
            let credentials = try EtcdCredentials(
                authority: storeCa, certificate: storeCert, key: storeKey)
            let lock = try EtcdLock(
                Key("/kubarium/lock"), addresses: addresses, credentials: credentials)
            return ExternalStore(description: store) { simulation throws(ClusterError) in
                do {
                    let etcd = try RemoteEtcd(
                        simulation: simulation, addresses: addresses, credentials: credentials,
                        lock: lock)
                    try simulation.run { try await etcd.connect() }
                    return etcd
                } catch { throw ClusterError("\(error)") }
            } claim: { simulation throws(ClusterError) in
                try await Self.claim(store, with: lock, simulation)
            }
        } catch { throw Failure("--store: \(error)", code: 1) }
    }

    /// Locks the etcd against other processes until this process exits.
    private static func claim(
        _ store: String, with lock: EtcdLock, _ simulation: Simulation
    ) async throws(ClusterError) {
        do throws(EtcdGRPCError) {
            try await lock.take(in: simulation) { line in
                StandardError.write("kubarium: etcd at \(store): \(line)\n")
            }
        } catch { throw ClusterError("etcd at \(store) cannot be used: \(error)") }
        lock.releaseAtExit()
    }
}
