import API
import Client
import Simulation

/// The informers that all controllers of this process share, and the list of their work queues.
final class Informers: Sendable {
    let queues: ControllerQueues
    let all: SharedInformers
    let namespaces: Informer<Namespace>
    let serviceAccounts: Informer<ServiceAccount>
    let configMaps: Informer<ConfigMap>
    /// Only the Secrets of type `AccountTokens.type`.
    let tokenSecrets: Informer<Secret>
    let bootstrapSecrets: Informer<Secret>
    /// The ConfigMap that `BootstrapSigner` signs.
    let clusterInfo: Informer<ConfigMap>
    let pods: Informer<Pod>
    let podsByController: ControllerIndex<Pod>
    let podsByLabel: LabelIndex<Pod>
    let podsByNode: InformerIndex<Pod>
    /// The live (unfinished) pods by controller. The cache itself can also hold up to 12,500 finished pods.
    let livePodsByController: ControllerIndex<Pod>
    let livePodsByLabel: LabelIndex<Pod>
    /// The live pods, indexed by the `NAMESPACE/NAME` of each PersistentVolumeClaim that they use.
    let livePodsByClaim: InformerIndex<Pod>
    let backends: BackendCache
    let nodes: Informer<Node>
    let leases: Informer<Lease>
    let services: Informer<Service>
    let servicesBySelector: SelectorIndex<Service>
    let endpoints: Informer<Endpoints>
    let endpointSlices: Informer<EndpointSlice>
    let slicesByLabel: LabelIndex<EndpointSlice>
    let replicaSets: Informer<ReplicaSet>
    let replicaSetsByController: ControllerIndex<ReplicaSet>
    let deployments: Informer<Deployment>
    let daemonSets: Informer<DaemonSet>
    let controllerRevisions: Informer<ControllerRevision>
    let revisionsByController: ControllerIndex<ControllerRevision>
    let statefulSets: Informer<StatefulSet>
    let replicationControllers: Informer<ReplicationController>
    let replicationControllersByController: ControllerIndex<ReplicationController>
    let jobs: Informer<Job>
    let jobsByController: ControllerIndex<Job>
    let cronJobs: Informer<CronJob>
    let quotas: Informer<ResourceQuota>
    let budgets: Informer<PodDisruptionBudget>
    let clusterRoles: Informer<ClusterRole>
    let certificateRequests: Informer<CertificateSigningRequest>
    let claims: Informer<PersistentVolumeClaim>
    let volumes: Informer<PersistentVolume>
    let volumesByClaim: VolumeIndex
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
        podsByController = ControllerIndex(pods)
        podsByLabel = LabelIndex(pods)
        podsByNode = InformerIndex(pods) { $0.spec.nodeName }
        livePodsByController = ControllerIndex(pods) { !$0.isTerminal }
        livePodsByLabel = LabelIndex(pods) { !$0.isTerminal }
        livePodsByClaim = InformerIndex(
            pods, keys: { $0.isTerminal ? [] : $0.volumeClaims.map(\.description) })
        backends = BackendCache(pods, client.simulation)
        nodes = all.make()
        leases = all.make(namespace: "kube-node-lease")
        services = all.make()
        servicesBySelector = SelectorIndex(services, selector: ServiceEndpoints.selector)
        endpoints = all.make()
        endpointSlices = all.make()
        slicesByLabel = LabelIndex(endpointSlices)
        replicaSets = all.make()
        replicaSetsByController = ControllerIndex(replicaSets)
        deployments = all.make()
        daemonSets = all.make()
        controllerRevisions = all.make()
        revisionsByController = ControllerIndex(controllerRevisions)
        statefulSets = all.make()
        replicationControllers = all.make()
        replicationControllersByController = ControllerIndex(replicationControllers)
        jobs = all.make()
        jobsByController = ControllerIndex(jobs)
        cronJobs = all.make()
        quotas = all.make()
        budgets = all.make()
        clusterRoles = all.make()
        certificateRequests = all.make()
        claims = all.make()
        volumes = all.make()
        volumesByClaim = VolumeIndex(volumes)
        storageClasses = all.make()
        attributesClasses = all.make()
        autoscalers = all.make()
        resourceClaims = all.make()
        resourceClaimTemplates = all.make()
    }
}
