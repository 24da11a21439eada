import API
import Etcd
import Simulation

/// Maintains the `kubernetes` Service and its endpoints, which give the API server an address inside the cluster.
///
/// If the cluster can have several servers, each server renews its own key under `/registry/masterleases/`. The
/// endpoints list the servers that have such a key.
///
/// Upstream: kubernetes pkg/controlplane/controller/kubernetesservice, pkg/controlplane/reconcilers/lease.go.
struct KubernetesService: Sendable {
    let registry: Registry
    let store: any KeyValueStore
    let configuration: APIServerProcess.Configuration
    let clusterIP: String

    private static let labels: Value = ["component": "apiserver", "provider": "kubernetes"]
    private static let leases = "/registry/masterleases/"
    private static let leaseSeconds: Int64 = 15

    /// Creates any missing object, and sets the endpoints to the servers' addresses and this server's port.
    func reconcile() async throws(Status) {
        try await registry.ensure(service)
        let addresses: [String]
        do {
            addresses = try await Routine.repeating(.commit) { () async throws(EtcdError) in
                try await servers()
            }
        } catch { throw Status(error) }
        try await registry.ensure(endpoints(addresses), keeping: ["subsets"])
        try await registry.ensure(endpointSlice(addresses), keeping: ["endpoints", "ports"])
    }

    /// Renews this server's key, and returns the addresses of all servers that have a key.
    private func servers() async throws(EtcdError) -> [String] {
        guard configuration.hasPeers else { return [configuration.advertiseAddress] }
        let lease = try await store.grantLease(timeToLive: Self.leaseSeconds, id: 0)
        let key = Key(Self.leases + configuration.advertiseAddress)
        _ = try await store.transaction(
            TransactionRequest(success: [.put(key, BytesPayload([]), lease: lease.id)]))
        return try await store.range(RangeRequest(.prefix(Key(Self.leases)))).keyValues.map {
            String($0.key.description.dropFirst(Self.leases.count))
        }
    }

    /// Reconciles every ten seconds, in case a user has deleted the Service.
    func run() async {
        await Routine(registry.simulation, .renewal, every: .seconds(10)).run {
            let services = GroupVersionResource(group: "", version: "v1", resource: "services")
            if configuration.hasPeers
                || registry.cached(services, namespace: "default", name: "kubernetes") == nil
            {
                guard (try? await reconcile()) != nil else { return .changed }
            }
            return .repeats
        }
    }

    private var service: Value {
        [
            "kind": "Service", "apiVersion": "v1",
            "metadata": [
                "name": "kubernetes", "namespace": "default", "labels": Self.labels,
            ],
            "spec": [
                "ports": [
                    [
                        "name": "https", "protocol": "TCP", "port": 443,
                        "targetPort": .int(Int64(configuration.port)),
                    ]
                ], "clusterIP": .string(clusterIP), "clusterIPs": [.string(clusterIP)],
                "type": "ClusterIP", "sessionAffinity": "None", "ipFamilies": ["IPv4"],
                "ipFamilyPolicy": "SingleStack", "internalTrafficPolicy": "Cluster",
            ],
        ]
    }

    private func endpoints(_ addresses: [String]) -> Value {
        [
            "kind": "Endpoints", "apiVersion": "v1",
            "metadata": [
                "name": "kubernetes", "namespace": "default",
                "labels": ["endpointslice.kubernetes.io/skip-mirror": "true"],
            ],
            "subsets": [
                [
                    "addresses": .array(addresses.map { ["ip": .string($0)] }),
                    "ports": [
                        [
                            "name": "https", "port": .int(Int64(configuration.port)),
                            "protocol": "TCP",
                        ]
                    ],
                ]
            ],
        ]
    }

    private func endpointSlice(_ addresses: [String]) -> Value {
        [
            "kind": "EndpointSlice", "apiVersion": "discovery.k8s.io/v1",
            "metadata": [
                "name": "kubernetes", "namespace": "default",
                "labels": ["kubernetes.io/service-name": "kubernetes"],
            ],
            "addressType": "IPv4",
            "endpoints": .array(
                addresses.map { ["addresses": [.string($0)], "conditions": ["ready": true]] }),
            "ports": [
                ["name": "https", "protocol": "TCP", "port": .int(Int64(configuration.port))]
            ],
        ]
    }
}
