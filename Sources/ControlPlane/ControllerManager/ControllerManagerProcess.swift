package import API
package import Client
package import Encoding
import Simulation

/// kube-controller-manager: control loops that each reconcile one kind of object.
///
/// ```
///   informers ──names──▶ work queue ──▶ reconciler ──writes──▶ API server
///       ▲                                                          │
///       └──────────────────────── watch ◀──────────────────────────┘
/// ```
/// No controller calls another: the Deployment controller creates ReplicaSets, and the ReplicaSet
/// controller sees them through its own watch.
///
/// The caller must ensure that only one instance runs (`LeaderElector`).
///
/// Differs: of upstream's forty or so controllers, only those of `ControllerName` run.
package final class ControllerManagerProcess: Sendable {
    package let name = "kube-controller-manager"
    private let client: KubeClient
    private let rootAuthority: String
    private let signer: (any RequestSigner)?
    private let tokenSigner: TokenSigner?
    private let clientFor: @Sendable (String) -> KubeClient
    private let options: ControllerOptions
    private let queues: ControllerQueues
    private let collector: Confined<GarbageCollector?>

    /// Signs JSON claims with the service account key, and returns the token.
    package typealias TokenSigner = @Sendable (_ claims: [UInt8]) -> String?

    /// `rootAuthority` is the PEM text of the CA that signed the API server's certificate.
    ///
    /// `signer` signs certificate requests with the CA's key, and may be nil. If `tokenSigner` is nil, Secrets get no
    /// tokens.
    ///
    /// `clientFor` takes the name of a service account in `kube-system`, such as
    /// `replicaset-controller`, and returns a client for it, as with
    /// `--use-service-account-credentials`. If `clientFor` is nil, all controllers use `client`.
    package init(
        client: KubeClient, rootAuthority: String, signer: (any RequestSigner)? = nil,
        tokenSigner: TokenSigner? = nil, options: ControllerOptions = ControllerOptions(),
        clientFor: (@Sendable (String) -> KubeClient)? = nil
    ) {
        self.client = client
        self.rootAuthority = rootAuthority
        self.signer = signer
        self.tokenSigner = tokenSigner
        self.options = options
        self.clientFor = clientFor ?? { _ in client }
        queues = ControllerQueues(client.simulation)
        collector = Confined(client.simulation, nil)
    }

    /// The metrics of the controllers' work queues.
    package var metrics: [MetricFamily] { queues.families }

    /// The work queue of a controller such as `deployment-controller`; nil if it does not run here.
    package func queue(of controller: String) -> WorkQueue<NamespacedName>? {
        queues.queue(of: controller)
    }

    /// Runs all controllers until the task is cancelled.
    package func run() async {
        let informers = Informers(client: client, queues: queues)
        let graph = makeGarbageCollector(standby: queues.standby(of: .garbageCollector))
        collector.value = graph
        await withTaskGroup(of: Void.self) { group in
            informers.all.run(in: &group)
            group.addTask { [self] in await graph.run(collects: runs(.garbageCollector)) }
            group.addTask { [self] in
                do { try await informers.all.waitUntilSynced() } catch { return }
                await start(options.controllers, informers, graph)
            }
        }
    }

    private func runs(_ name: ControllerName) -> Bool { options.controllers.contains(name) }

    private func makeGarbageCollector(standby: Standby? = nil) -> GarbageCollector {
        GarbageCollector(
            watching: client, client: clientFor(Self.collectorAccount), standby: standby)
    }

    private func start(
        _ names: Set<ControllerName>, _ informers: Informers, _ graph: GarbageCollector
    ) async {
        await withTaskGroup(of: Void.self) { group in
            for (name, account, start) in keepers(graph) + workloads where names.contains(name) {
                informers.queues.addLoops(of: name) { start(informers, clientFor(account), &group) }
            }
        }
    }

    // MARK: - Races

    /// The running controllers that can be replaced by actors during a race.
    package var raceHosts: [RaceHost] {
        ControllerName.actors.filter(runs).compactMap { name in
            guard let standby = queues.standby(of: name) else { return nil }
            var host = RaceHost(
                name.rawValue, standby: standby, client: { [self] in clientFor(account(of: name)) },
                runInstance: { [self] in await runAlone(name) })
            host.dueKeys = { [self] in
                name == .garbageCollector
                    ? collector.value?.dueKeys ?? [] : queues.dueKeys(of: name)
            }
            return host
        }
    }

    private func account(of name: ControllerName) -> String {
        let entries = keepers(collector.value ?? makeGarbageCollector()) + workloads
        return entries.first { $0.0 == name }?.1 ?? Self.collectorAccount
    }

    /// Runs one controller with caches of its own, as if it had a process to itself.
    private func runAlone(_ name: ControllerName) async {
        let graph = makeGarbageCollector()
        if name == .garbageCollector { return await graph.run() }
        let informers = Informers(client: client, queues: ControllerQueues(client.simulation))
        await withTaskGroup(of: Void.self) { group in
            informers.all.run(in: &group)
            if name == .resourcequota { group.addTask { await graph.run(collects: false) } }
            do { try await informers.all.waitUntilSynced() } catch { return }
            await start([name], informers, graph)
        }
    }

    // MARK: - The controllers

    private static let collectorAccount = "generic-garbage-collector"

    private typealias Start = (Informers, KubeClient, inout TaskGroup<Void>) -> Void
    /// A controller, its service account, and the function that starts the controller with that account's client.
    private typealias Entry = (ControllerName, String, Start)

    /// The controllers for namespaces, Services, workloads and nodes.
    private var workloads: [Entry] {
        [
            (.namespace, "namespace-controller", NamespaceReconciler.start),
            (.serviceaccount, "service-account-controller", ServiceAccountReconciler.start),
            (
                .rootCAPublisher, "root-ca-cert-publisher",
                { [self] in
                    RootCAPublisher.start($0, client: $1, certificate: rootAuthority, in: &$2)
                }
            ),
            (.endpoints, "endpoint-controller", EndpointsReconciler.start),
            (.endpointslice, "endpointslice-controller", EndpointSliceReconciler.start),
            (
                .endpointSliceMirroring, "endpointslicemirroring-controller",
                EndpointSliceMirroring.start
            ),
            (.replicaset, "replicaset-controller", limited(ReplicaSetReconciler<ReplicaSet>.start)),
            (.deployment, "deployment-controller", DeploymentReconciler.start),
            (
                .replicationcontroller, "replication-controller",
                limited(ReplicaSetReconciler<ReplicationController>.start)
            ),
            (.daemonset, "daemon-set-controller", limited(DaemonSetReconciler.start)),
            (.statefulset, "statefulset-controller", limited(StatefulSetReconciler.start)),
            (.cronjob, "cronjob-controller", CronJobReconciler.start),
            (
                .job, "job-controller",
                limited { [self] in
                    let ttl =
                        runs(.ttlAfterFinished) ? clientFor("ttl-after-finished-controller") : nil
                    JobReconciler.start($0, client: $1, ttlClient: ttl, in: &$2)
                }
            ),
            (
                .autoscaler, "horizontal-pod-autoscaler",
                { [options] in
                    HorizontalReconciler.start(
                        $0, client: $1, downscaleWindow: options.downscaleWindow, in: &$2)
                }
            ),
            (
                .nodeLifecycle, "node-controller",
                { [options] in
                    NodeLifecycle.start($0, client: $1, options: options, in: &$2)
                }
            ),
            (
                .nodeIPAM, "node-controller",
                { [options] in
                    NodeRanges.start($0, client: $1, ranges: options.podRanges, in: &$2)
                }
            ),
            (.ttl, "ttl-controller", NodeTTL.start),
            (.taintEviction, "node-controller", TaintEvictionReconciler.start),
            (
                .podGarbageCollector, "pod-garbage-collector",
                { [options] in
                    PodGarbageCollector.start(
                        $0, client: $1, threshold: options.terminatedPodThreshold, in: &$2)
                }
            ),
        ]
    }

    /// Limits the request rate of a controller that creates pods. If a node keeps rejecting the
    /// pods, this limit is the only throttle for most such controllers, as in upstream.
    ///
    /// Differs: only the controllers that create pods have a client rate limit.
    private func limited(_ start: @escaping Start)
        -> Start
    {
        { [options] informers, client, group in
            var client = client
            client.limiter = RateLimiter(
                client.simulation, perSecond: options.requestsPerSecond, burst: options.requestBurst
            )
            start(informers, client, &group)
        }
    }

    /// The controllers for policies, storage and credentials.
    private func keepers(_ graph: GarbageCollector) -> [Entry] {
        [
            (
                .resourcequota, "resourcequota-controller",
                {
                    ResourceQuotaReconciler.start($0, graph: graph, client: $1, in: &$2)
                }
            ),
            (.disruption, "disruption-controller", DisruptionReconciler.start),
            (.resourceclaim, "resource-claim-controller", ResourceClaimReconciler.start),
            (
                .clusterRoleAggregation, "clusterrole-aggregation-controller",
                ClusterRoleAggregation.start
            ),
            (.binder, "persistent-volume-binder", ClaimBinder.start),
            (.attachDetach, "attachdetach-controller", AttachDetach.start),
            (.ephemeralVolume, "ephemeral-volume-controller", EphemeralVolumes.start),
            (.claimProtection, "pvc-protection-controller", ClaimProtection.start),
            (.volumeProtection, "pv-protection-controller", VolumeProtection.start),
            (
                .attributesClassProtection, "volumeattributesclass-protection-controller",
                AttributesClassProtection.start
            ),
            (.certificateApproving, "certificate-controller", CertificateApprover.start),
            (.certificateCleaner, "certificate-controller", CertificateCleaner.start),
            (.bootstrapSigner, "bootstrap-signer", BootstrapSigner.start),
            (.tokenCleaner, "token-cleaner", TokenCleaner.start),
            // This controller uses the manager's client, because the other controllers' clients
            // depend on tokens.
            (
                .serviceAccountToken, "",
                { [self] informers, _, group in
                    guard let tokenSigner else { return }
                    AccountTokens.start(
                        informers, client: client, authority: rootAuthority, sign: tokenSigner,
                        in: &group)
                }
            ),
            (
                .certificateSigning, "certificate-controller",
                { [self] informers, client, group in
                    guard let signer else { return }
                    CertificateSigner.start(
                        informers, client: client, signer: signer,
                        lifetime: options.certificateLifetime, in: &group)
                }
            ),
        ]
    }
}
