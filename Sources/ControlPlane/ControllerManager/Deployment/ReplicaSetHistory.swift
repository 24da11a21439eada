import API
import Encoding
import Simulation

/// A Deployment's ReplicaSets, sorted by age and divided into the new one and the old ones.
///
/// Upstream: kubernetes pkg/controller/deployment/util/deployment_util.go.
struct ReplicaSetHistory: Sendable {
    let deployment: Deployment
    /// The ReplicaSets, oldest first.
    let sets: [ReplicaSet]
    /// The oldest ReplicaSet that has the current template.
    let newSet: ReplicaSet?
    let oldSets: [ReplicaSet]

    init(_ deployment: Deployment, _ sets: [ReplicaSet]) {
        self.deployment = deployment
        self.sets = sets.sorted(
            on: { ($0.metadata.creationTimestamp ?? "", $0.metadata.name) }, by: <)
        let wanted = Self.comparable(deployment.spec.template)
        newSet = self.sets.first {
            let template = $0.spec.template
            // Compare the specs first: most templates differ there, and a spec needs no normalization.
            return template.value["spec"] == wanted["spec"] && Self.comparable(template) == wanted
        }
        let uid = newSet?.metadata.uid
        oldSets = self.sets.filter { $0.metadata.uid != uid }
    }

    var nextRevision: Int { (oldSets.map(\.revision).max() ?? 0).addingOrClamped(1) }

    /// The template without the label that the controller adds.
    static func comparable(_ template: PodTemplateSpec) -> Value {
        var template = template
        template.metadata.labels[DeploymentNames.hashLabel] = nil
        return template.value
    }

    func annotations(of set: ReplicaSet?, revision: Int) -> [String: String] {
        var result = set?.metadata.annotations ?? [:]
        for (key, value) in deployment.metadata.annotations
        where !DeploymentNames.notCopied.contains(key) { result[key] = value }
        let old = set?.revision ?? 0
        if old < revision {
            result[DeploymentNames.revision] = "\(revision)"
            if old > 0 {
                let history = result[DeploymentNames.revisionHistory].map { "\($0),\(old)" }
                result[DeploymentNames.revisionHistory] = history ?? "\(old)"
            }
        }
        if set == nil { sizes(into: &result) }
        return result
    }

    /// Records the Deployment's current replica count, with and without surge, in a ReplicaSet's `annotations`.
    func sizes(into annotations: inout [String: String]) {
        let wanted = deployment.spec.replicas
        annotations[DeploymentNames.desiredReplicas] = "\(wanted)"
        annotations[DeploymentNames.maxReplicas] = "\(wanted + deployment.maxSurge)"
    }

    /// A ReplicaSet for the current template, with as many replicas as the strategy allows now.
    func makeSet() -> ReplicaSet {
        let template = deployment.spec.template
        let hash = TemplateHash.text(
            of: template.value, collisions: deployment.status.collisionCount)
        var set = ReplicaSet(
            namespace: deployment.metadata.namespace, name: "\(deployment.metadata.name)-\(hash)")
        set.metadata.labels = template.metadata.labels
        set.metadata.labels[DeploymentNames.hashLabel] = hash
        set.metadata.annotations = annotations(of: nil, revision: nextRevision)
        set.metadata.ownerReferences = [OwnerReference(controller: deployment)]
        let total = oldSets.reduce(0) { $0 + $1.spec.replicas }
        set.spec.replicas = RolloutPlan.newSize(deployment, new: 0, all: total)
        if deployment.spec.minReadySeconds > 0 {
            set.spec.minReadySeconds = deployment.spec.minReadySeconds
        }
        var selector = deployment.spec.selector
        selector.matchLabels[DeploymentNames.hashLabel] = hash
        set.spec.selector = selector
        var labelled = template
        labelled.metadata.labels[DeploymentNames.hashLabel] = hash
        set.spec.template = labelled
        return set
    }

    /// The old ReplicaSets that are empty and exceed the history limit, lowest revision first.
    var forgettable: [ReplicaSet] {
        let living = oldSets.filter { !$0.metadata.isBeingDeleted }
        let excess = living.count - deployment.spec.revisionHistoryLimit
        guard excess > 0 else { return [] }
        return living.sorted { ($0.revision, $0.metadata.name) < ($1.revision, $1.metadata.name) }
            .prefix(excess).filter {
                $0.status.replicas == 0 && $0.spec.replicas == 0
                    && $0.metadata.generation ?? 0 <= $0.status.observedGeneration
            }
    }
}
