import API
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
/// Differs: of upstream's forty or so controllers, only those listed in `startAll` run.
package final class ControllerManagerProcess: Sendable {
    package let name = "kube-controller-manager"
    private let client: KubeClient
    private let rootAuthority: String
    private let signer: (any RequestSigner)?
    private let tokenSigner: TokenSigner?
    private let clientFor: @Sendable (String) -> KubeClient
    private let podRanges: [String]
    private let terminatedPodThreshold: Int
    private let requestLimit: (perSecond: Int, burst: Int)
    private let queues: ControllerQueues

    /// Makes a token of claims, JSON text, with the key for service accounts.
    package typealias TokenSigner = @Sendable (_ claims: [UInt8]) -> String?

    /// `rootAuthority` is the PEM text of the CA that signed the API server's certificate.
    ///
    /// `signer` has the key of the CA that certificate requests are signed with; nil for none.
    /// Without `tokenSigner` Secrets get no tokens.
    ///
    /// `podRanges` are those that nodes get for their pods; nil for `--cluster-cidr=10.244.0.0/16`.
    ///
    /// `requestsPerSecond` and `requestBurst` limit each controller that creates pods; nil for
    /// upstream's defaults.
    ///
    /// `clientFor` gives a controller the client of its own service account in `kube-system`,
    /// whose name it is called with (`replicaset-controller`, `root-ca-cert-publisher`), as
    /// `--use-service-account-credentials` does; without it all use `client`.
    package init(
        client: KubeClient, rootAuthority: String, signer: (any RequestSigner)? = nil,
        tokenSigner: TokenSigner? = nil, podRanges: [String]? = nil,
        terminatedPodThreshold: Int? = nil, requestsPerSecond: Int? = nil, requestBurst: Int? = nil,
        clientFor: (@Sendable (String) -> KubeClient)? = nil
    ) {
        (self.client, self.rootAuthority, self.signer) = (client, rootAuthority, signer)
        self.tokenSigner = tokenSigner
        self.terminatedPodThreshold = terminatedPodThreshold ?? Defaults.terminatedPodThreshold
        requestLimit = (
            requestsPerSecond ?? Defaults.requestsPerSecond, requestBurst ?? Defaults.requestBurst
        )
        self.podRanges = podRanges ?? Defaults.podRanges
        self.clientFor = clientFor ?? { _ in client }
        queues = ControllerQueues(client.simulation)
    }

    /// The metrics of the controllers' work queues.
    package var metrics: [MetricFamily] { queues.families }

    /// Runs all controllers until the task is cancelled.
    package func run() async {
        let informers = Informers(client: client, queues: queues)
        let graph = GarbageCollector(
            watching: client, client: clientFor("generic-garbage-collector"))
        await withTaskGroup(of: Void.self) { group in
            informers.all.run(in: &group)
            group.addTask { await graph.run() }
            group.addTask { [self] in
                do { try await informers.all.waitUntilSynced() } catch { return }
                await startAll(informers, graph)
            }
        }
    }

    private func startAll(_ informers: Informers, _ graph: GarbageCollector) async {
        await withTaskGroup(of: Void.self) { group in
            startKeepers(informers, graph, in: &group)
            NamespaceReconciler.start(
                informers, client: clientFor("namespace-controller"), in: &group)
            ServiceAccountReconciler.start(
                informers, client: clientFor("service-account-controller"), in: &group)
            RootCAPublisher.start(
                informers, client: clientFor("root-ca-cert-publisher"),
                certificate: rootAuthority, in: &group)
            EndpointsReconciler.start(
                informers, client: clientFor("endpoint-controller"), in: &group)
            EndpointSliceReconciler.start(
                informers, client: clientFor("endpointslice-controller"), in: &group)
            EndpointSliceMirroring.start(
                informers, client: clientFor("endpointslicemirroring-controller"), in: &group)
            ReplicaSetReconciler<ReplicaSet>.start(
                informers, client: limitedClient("replicaset-controller"), in: &group)
            DeploymentReconciler.start(
                informers, client: clientFor("deployment-controller"), in: &group)
            ReplicaSetReconciler<ReplicationController>.start(
                informers, client: limitedClient("replication-controller"), in: &group)
            DaemonSetReconciler.start(
                informers, client: limitedClient("daemon-set-controller"), in: &group)
            StatefulSetReconciler.start(
                informers, client: limitedClient("statefulset-controller"), in: &group)
            CronJobReconciler.start(
                informers, client: clientFor("cronjob-controller"), in: &group)
            JobReconciler.start(
                informers, client: limitedClient("job-controller"),
                ttlClient: clientFor("ttl-after-finished-controller"), in: &group)
            HorizontalReconciler.start(
                informers, client: clientFor("horizontal-pod-autoscaler"), in: &group)
            NodeLifecycle.start(informers, client: clientFor("node-controller"), in: &group)
            NodeRanges.start(
                informers, client: clientFor("node-controller"), ranges: podRanges, in: &group)
            NodeTTL.start(informers, client: clientFor("ttl-controller"), in: &group)
            TaintEvictionReconciler.start(
                informers, client: clientFor("node-controller"), in: &group)
            PodGarbageCollector.start(
                informers, client: clientFor("pod-garbage-collector"),
                threshold: terminatedPodThreshold, in: &group)
        }
    }

    /// A rate-limited client for controllers that create pods. When a node keeps rejecting pods,
    /// this limit is all that slows down most of these controllers, also upstream.
    ///
    /// Differs: only the controllers that create pods have a client rate limit.
    private func limitedClient(_ account: String) -> KubeClient {
        var client = clientFor(account)
        client.limiter = RateLimiter(
            client.simulation, perSecond: requestLimit.perSecond, burst: requestLimit.burst)
        return client
    }

    /// Starts the controllers for policies and storage, as opposed to workloads.
    private func startKeepers(
        _ informers: Informers, _ graph: GarbageCollector, in group: inout TaskGroup<Void>
    ) {
        ResourceQuotaReconciler.start(
            informers, graph: graph, client: clientFor("resourcequota-controller"), in: &group)
        DisruptionReconciler.start(
            informers, client: clientFor("disruption-controller"), in: &group)
        ResourceClaimReconciler.start(
            informers, client: clientFor("resource-claim-controller"), in: &group)
        ClusterRoleAggregation.start(
            informers, client: clientFor("clusterrole-aggregation-controller"), in: &group)
        ClaimBinder.start(
            informers, client: clientFor("persistent-volume-binder"), in: &group)
        AttachDetach.start(informers, client: clientFor("attachdetach-controller"), in: &group)
        EphemeralVolumes.start(
            informers, client: clientFor("ephemeral-volume-controller"), in: &group)
        ClaimProtection.start(
            informers, client: clientFor("pvc-protection-controller"), in: &group)
        VolumeProtection.start(
            informers, client: clientFor("pv-protection-controller"), in: &group)
        AttributesClassProtection.start(
            informers, client: clientFor("volumeattributesclass-protection-controller"),
            in: &group)
        CertificateApprover.start(
            informers, client: clientFor("certificate-controller"), in: &group)
        BootstrapSigner.start(informers, client: clientFor("bootstrap-signer"), in: &group)
        TokenCleaner.start(informers, client: clientFor("token-cleaner"), in: &group)
        if let tokenSigner {
            // Others need tokens to have a client of their own, so this one uses the manager's.
            AccountTokens.start(
                informers, client: client, authority: rootAuthority, sign: tokenSigner, in: &group)
        }
        if let signer {
            CertificateSigner.start(
                informers, client: clientFor("certificate-controller"), signer: signer, in: &group)
        }
    }
}
