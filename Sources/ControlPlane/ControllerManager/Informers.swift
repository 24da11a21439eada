import API
import Client
import Simulation

/// The informers that all controllers of this process share, and the list of their work queues.
struct Informers: Sendable {
    let queues: ControllerQueues
    let all: SharedInformers
    let namespaces: Informer<Namespace>
    let serviceAccounts: Informer<ServiceAccount>
    let configMaps: Informer<ConfigMap>
    /// Only those of type `AccountTokens.type`.
    let tokenSecrets: Informer<Secret>
    let bootstrapSecrets: Informer<Secret>
    /// The one that `BootstrapSigner` signs.
    let clusterInfo: Informer<ConfigMap>
    let pods: Informer<Pod>
    /// The pods that have not ended, by namespace. Up to 12,500 that have ended are kept besides.
    let livePods: InformerIndex<String, Pod>
    /// With those that have ended; orphans have an empty kind and name.
    let podsByController: InformerIndex<History.Subject, Pod>
    let podsByNode: InformerIndex<String, Pod>
    let nodes: Informer<Node>
    let leases: Informer<Lease>
    let services: Informer<Service>
    let endpoints: Informer<Endpoints>
    let endpointSlices: Informer<EndpointSlice>
    let replicaSets: Informer<ReplicaSet>
    let deployments: Informer<Deployment>
    let daemonSets: Informer<DaemonSet>
    let controllerRevisions: Informer<ControllerRevision>
    let statefulSets: Informer<StatefulSet>
    let replicationControllers: Informer<ReplicationController>
    let jobs: Informer<Job>
    let cronJobs: Informer<CronJob>
    let quotas: Informer<ResourceQuota>
    let budgets: Informer<PodDisruptionBudget>
    let clusterRoles: Informer<ClusterRole>
    let certificateRequests: Informer<CertificateSigningRequest>
    let claims: Informer<PersistentVolumeClaim>
    let volumes: Informer<PersistentVolume>
    let storageClasses: Informer<StorageClass>
    let attributesClasses: Informer<VolumeAttributesClass>
    let autoscalers: Informer<HorizontalPodAutoscaler>
    let resourceClaims: Informer<ResourceClaim>
    let resourceClaimTemplates: Informer<ResourceClaimTemplate>

    init(client: KubeClient, queues: ControllerQueues) {
        self.queues = queues
        all = SharedInformers(client)
        namespaces = all.make()
        serviceAccounts = all.make()
        configMaps = all.make(fieldSelector: "metadata.name=kube-root-ca.crt")
        tokenSecrets = all.make(fieldSelector: "type=" + AccountTokens.type)
        bootstrapSecrets = all.make(
            namespace: "kube-system",
            fieldSelector: "type=" + BootstrapToken.secretType)
        clusterInfo = all.make(
            namespace: BootstrapSigner.map.namespace,
            fieldSelector: "metadata.name=" + BootstrapSigner.map.name)
        pods = all.make()
        livePods = InformerIndex(pods, client.simulation) {
            $0.isTerminal ? nil : $0.metadata.namespace
        }
        podsByController = InformerIndex(pods, client.simulation) { pod in
            let owner = pod.metadata.controller
            return .init(
                kind: owner?.kind ?? "", namespace: pod.metadata.namespace, name: owner?.name ?? "")
        }
        podsByNode = InformerIndex(pods, client.simulation) { $0.spec.nodeName }
        nodes = all.make()
        leases = all.make(namespace: "kube-node-lease")
        services = all.make()
        endpoints = all.make()
        endpointSlices = all.make()
        replicaSets = all.make()
        deployments = all.make()
        daemonSets = all.make()
        controllerRevisions = all.make()
        statefulSets = all.make()
        replicationControllers = all.make()
        jobs = all.make()
        cronJobs = all.make()
        quotas = all.make()
        budgets = all.make()
        clusterRoles = all.make()
        certificateRequests = all.make()
        claims = all.make()
        volumes = all.make()
        storageClasses = all.make()
        attributesClasses = all.make()
        autoscalers = all.make()
        resourceClaims = all.make()
        resourceClaimTemplates = all.make()
    }

    /// The pods that the `kind` called `name` controls or could adopt, in the order of their names.
    func pods(claimableBy kind: String, _ name: NamespacedName) -> [Pod] {
        let own = podsByController[.init(kind, name)]
        let orphans = podsByController[.init(kind: "", namespace: name.namespace, name: "")]
        return orphans.isEmpty
            ? own : (own + orphans).sorted { $0.metadata.name < $1.metadata.name }
    }
}
