import API
import Client
import Digests
import Encoding
import Simulation

/// Signs `cluster-info` (the cluster's address and CA) with each bootstrap token. A new node reads this ConfigMap
/// first, and uses its own token to verify that the content was not tampered with.
///
/// ```
///   ConfigMap kube-public/cluster-info     data: kubeconfig                  what is signed
///                                                jws-kubeconfig-07401b      by the token 07401b
/// ```
/// Upstream: kubernetes pkg/controller/bootstrap/bootstrapsigner.go.
struct BootstrapSigner: Reconciler {
    let info: Informer<ConfigMap>
    let secrets: Informer<Secret>
    let client: KubeClient

    static let map = NamespacedName(namespace: "kube-public", name: "cluster-info")
    private static let signaturePrefix = "jws-kubeconfig-"

    static func start(
        _ informers: Informers, client: KubeClient, in group: inout TaskGroup<Void>
    ) {
        let controller = Controller(
            "bootstrap-signer", of: ConfigMap.kind, simulation: client.simulation,
            reconciler: Self(
                info: informers.clusterInfo, secrets: informers.bootstrapSecrets, client: client))
        let queue = controller.queue
        informers.clusterInfo.onChange { _ in queue.add(Self.map) }
        informers.bootstrapSecrets.onChange { _ in queue.add(Self.map) }
        controller.start(informers, in: &group)
    }

    func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        guard let present = info.get(name), let signed = present.data["kubeconfig"] else {
            return .done
        }
        var map = present
        map.data = map.data.filter { !$0.key.hasPrefix(Self.signaturePrefix) }
        for token in secrets.list().compactMap(BootstrapToken.init)
        where token.signs && !token.isOver(at: client.simulation.now) {
            map.data[Self.signaturePrefix + token.id] = DetachedSignature.make(
                of: Array(signed.utf8), keyID: token.id, secret: Array(token.secret.utf8))
        }
        if map.data != present.data { try await client.update(map) }
        return .done
    }
}
