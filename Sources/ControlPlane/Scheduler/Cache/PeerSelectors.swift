import API
import Client

/// Finds the selectors of a pod's Services and of its owner. Pods that match all these selectors are the pod's peers.
/// The default topology spread constraints spread a pod among its peers.
///
/// Upstream: kubernetes pkg/scheduler/framework/plugins/helper/spread.go DefaultSelector.
struct PeerSelectors: Sendable {
    private let services: Informer<Service>
    private let servicesByLabel: SelectorIndex<Service>
    private let replicaSets: Informer<ReplicaSet>
    private let statefulSets: Informer<StatefulSet>
    private let controllers: Informer<ReplicationController>

    init(_ informers: SharedInformers) {
        services = informers.make()
        servicesByLabel = SelectorIndex(services) {
            $0.spec.selector.isEmpty ? nil : LabelSelector(matchLabels: $0.spec.selector)
        }
        replicaSets = informers.make()
        statefulSets = informers.make()
        controllers = informers.make()
    }

    /// Empty for a pod without peers.
    func of(_ pod: Pod) -> [LabelSelector] {
        let ofServices = servicesByLabel.selecting(pod.metadata).compactMap(services.get)
            .map { LabelSelector(matchLabels: $0.spec.selector) }
        return (ofServices + [ofOwner(pod)].compactMap(\.self)).filter { !$0.isEmpty }
    }

    private func ofOwner(_ pod: Pod) -> LabelSelector? {
        guard let owner = pod.metadata.controller else { return nil }
        let name = NamespacedName(namespace: pod.metadata.namespace, name: owner.name)
        switch (owner.apiVersion, owner.kind) {
        case ("apps/v1", ReplicaSet.kind): return replicaSets.get(name)?.spec.selector
        case ("apps/v1", StatefulSet.kind):
            return statefulSets.get(name)?.value["spec"]["selector"].map { LabelSelector($0) }
        case ("v1", ReplicationController.kind):
            return controllers.get(name)?.value["spec"]["selector"].map {
                LabelSelector(["matchLabels": $0])
            }
        default: return nil
        }
    }
}

private struct StatefulSet: APIObject {
    static let kind = "StatefulSet"
    static let resource = GroupVersionResource(
        group: "apps", version: "v1", resource: "statefulsets")
    static let isNamespaced = true
    var value: Value

    init(_ value: Value) { self.value = value }
}

private struct ReplicationController: APIObject {
    static let kind = "ReplicationController"
    static let resource = GroupVersionResource(
        group: "", version: "v1", resource: "replicationcontrollers")
    static let isNamespaced = true
    var value: Value

    init(_ value: Value) { self.value = value }
}
