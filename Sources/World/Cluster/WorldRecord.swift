import Etcd
import Simulation

/// The record that a cluster stores in a real etcd so that it can restart: the seed and time of
/// its first start, and the latest time on its clock.
///
/// The record is stored outside `/registry`, under keys that only Kubarium reads:
/// ```
/// /kubarium/world    seed=7 born=1678918200000000000 lives=2 newest=1678921800000000000
/// /kubarium/key      see `SecretStorage`
/// /kubarium/lock     host lab-3, process 4711, since 2026-12-24T07:41:10Z
/// ```
/// The lock keeps a second process out (`ExternalStore.claim`).
struct WorldRecord: Hashable {
    static let key = Key("/kubarium/world")

    var origin: DiskOrigin
    /// How many times a cluster has been started on this etcd.
    var lives: Int
    /// The latest time that was saved. Objects in the registry may be about a minute newer.
    var newest: SimulatedInstant

    init(origin: DiskOrigin, lives: Int, newest: SimulatedInstant) {
        self.origin = origin
        self.lives = lives
        self.newest = newest
    }

    // MARK: - As text

    init?(text: String) {
        var numbers: [Substring: Int64] = [:]
        var seed: UInt64?
        for word in text.split(separator: " ") {
            let parts = word.split(separator: "=")
            guard parts.count == 2 else { return nil }
            if parts[0] == "seed" { seed = UInt64(parts[1]) }
            numbers[parts[0]] = Int64(parts[1])
        }
        guard let seed, let born = numbers["born"], let lives = numbers["lives"],
            let newest = numbers["newest"]
        else { return nil }
        self.init(
            origin: DiskOrigin(
                seed: seed, start: SimulatedInstant(nanosecondsSinceEpoch: born)),
            lives: Int(lives), newest: SimulatedInstant(nanosecondsSinceEpoch: newest))
    }

    var text: String {
        "seed=\(origin.seed) born=\(origin.start.nanosecondsSinceEpoch) lives=\(lives) "
            + "newest=\(newest.nanosecondsSinceEpoch)"
    }

    // MARK: - In etcd

    /// Reads the record from `etcd`; nil if no cluster has used this etcd yet.
    ///
    /// Also locks the etcd for this process until the process exits.
    ///
    /// - Throws: If the etcd holds the registry of another cluster, another process has locked it,
    ///   or the client lacks a required permission.
    static func read(
        from etcd: any EtcdService, _ store: ExternalStore, _ simulation: Simulation
    ) async throws(ClusterError) -> WorldRecord? {
        try await StoreAccess(etcd: etcd, store: store).check()
        // Read before claiming the etcd, because the claim writes. Read again afterwards to see concurrent changes.
        _ = try await find(in: etcd, store)
        try await store.claim(simulation)
        return try await find(in: etcd, store)
    }

    private static func find(
        in etcd: any EtcdService, _ store: ExternalStore
    ) async throws(ClusterError) -> WorldRecord? {
        do {
            let found = try await etcd.range(RangeRequest(.key(key)))
            if let bytes = found.keyValues.first?.value.bytes,
                let record = WorldRecord(text: String(decoding: bytes, as: UTF8.self))
            {
                return record
            }
            var registry = RangeRequest(.prefix(Key("/registry/")))
            registry.countOnly = true
            guard try await etcd.range(registry).count > 0 else { return nil }
        } catch { throw ClusterError("cannot read from etcd at \(store.description): \(error)") }
        throw ClusterError(
            "etcd at \(store.description) holds a registry that Kubarium has not made; "
                + "use an empty one")
    }

    func write(to etcd: any EtcdService) async throws(EtcdError) {
        try await etcd.put(PutRequest(Self.key, BytesPayload(Array(text.utf8))))
    }

    /// Saves the current time every minute, until the task is cancelled.
    func keepUp(in etcd: any EtcdService, _ simulation: Simulation) async {
        var record = self
        await Routine(simulation, .renewal, every: Defaults.worldRecordInterval).run(
            startingNow: true
        ) {
            record.newest = simulation.now
            // Ignore a failure, since the write is repeated in a minute.
            await Routine.repeating(.commit) { try? await record.write(to: etcd) }
            return .repeats
        }
    }
}
