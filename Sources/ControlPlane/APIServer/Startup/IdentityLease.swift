import API
import Digests
import Encoding
import Simulation

/// Renews the API server's identity Lease in kube-system, which shows that the server is alive.
///
/// ```
/// apiserver-wlv32tlttr4jl3gtroqexyxapa    renewed every 10 s, forgotten after an hour of silence
/// ```
/// Upstream: kubernetes pkg/controlplane/apiserver/server.go,
/// pkg/controlplane/controller/apiserverleasegc.
///
/// The name of the API server's identity Lease is derived from the host name alone; upstream
/// derives it differently.
struct IdentityLease: Sendable {
    private let registry: Registry
    private let hostname: String
    private let name: String
    private let random: RandomStream

    private static let namespace = "kube-system"
    private static let label = "apiserver.kubernetes.io/identity"
    private static let server = "kube-apiserver"

    init(_ registry: Registry, hostname: String) {
        self.registry = registry
        self.hostname = hostname
        let digest = Digest.sha256.bytes(of: Array(hostname.utf8)).prefix(16)
        name = "apiserver-" + Base32.encode(digest).lowercased()
        random = registry.simulation.random("identity lease")
    }

    // MARK: - Its own

    /// Renews the Lease until the task is cancelled; a failed renewal is retried in the next pass.
    func run() async {
        let holder = "\(name)_\(random.uuid())"
        let simulation = registry.simulation
        let jitter = Routine.Jitter(
            upTo: APIServerDefaults.identityRenewJitter,
            SeededGenerator(seed: simulation.seed, stream: holder))
        await Routine(
            simulation, .renewal, every: APIServerDefaults.identityRenewInterval, jitter: jitter
        ).run(startingNow: true) {
            await Routine.repeating(.commit) {
                (try? await renew(as: holder)) == nil ? .changed : .repeats
            }
        }
    }

    /// Creates or renews the Lease. An existing Lease keeps its holder identity, even after the server restarts.
    private func renew(as holder: String) async throws(Status) {
        var new = Lease(namespace: Self.namespace, name: name)
        new.spec.holderIdentity = holder
        new.spec.leaseDurationSeconds = APIServerDefaults.identityLeaseSeconds
        _ = try await registry.store(Lease.resource)?.update(
            namespace: Self.namespace, name: name,
            options: WriteOptions(user: .apiServer, fieldManager: Self.server)
        ) { [new] old in
            var lease = old.map { Lease($0) } ?? new
            lease.metadata.labels[Self.label] = Self.server
            lease.metadata.labels["kubernetes.io/hostname"] = hostname
            lease.spec.renewTime = CivilTime(registry.simulation.now).rfc3339(fractionDigits: 6)
            return lease.value
        }
    }

    // MARK: - Those of others

    /// Removes the Leases of servers that are gone, once an hour.
    func collectExpired() async {
        let simulation = registry.simulation
        await Routine(simulation, every: APIServerDefaults.identityCollectionPeriod).run(
            startingNow: true
        ) {
            for lease in registry.cachedList(Lease.resource, namespace: Self.namespace)
                .map({ Lease($0) })
            where lease.metadata.name != name && lease.metadata.label(Self.label) == Self.server {
                let renewed =
                    lease.spec.renewTime.flatMap { CivilTime(rfc3339: $0) }?.instant ?? .distantPast
                let end = renewed.advanced(by: .seconds(lease.spec.leaseDurationSeconds ?? 0))
                // The other server may have stopped if it has not renewed its Lease since the cluster's last change.
                if simulation.hasChanged(since: renewed) { Routine.pass?.holds(until: end) }
                guard end < simulation.now else { continue }
                _ = try? await registry.store(Lease.resource)?.delete(
                    namespace: Self.namespace, name: lease.metadata.name,
                    options: DeleteOptions(), user: .apiServer)
            }
            return .repeats
        }
    }
}
